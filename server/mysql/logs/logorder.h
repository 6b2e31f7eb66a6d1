// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"
#include "server/mysql/session.h"

namespace baton {

// Parallel workers may commit in another order than the master did. Pseudo-GTID cannot see that: SHOW BINLOG EVENTS shows the same text for
// all row changes of one table, and transactions can also overtake an entry.

/// The setting that lets a server's workers commit out of order, as `name=value`; empty if they keep the order.
Result<QString> reorderingSetting(Session &session, const ServerVersion &version);

struct LogOrder {
    Instance server;
    QString reordering; ///< see reorderingSetting()
};
using AskLogOrder = std::function<Result<LogOrder>(const InstanceKey &)>;

/// Conflict if the binlog of `master` may have another order than the relay log of `replica`. That depends on all servers between them and
/// their common ancestor; the search for it ends at a server that is unreachable.
Status checkSameOrder(const LogOrder &replica, const LogOrder &master, const AskLogOrder &ask);

} // namespace baton
