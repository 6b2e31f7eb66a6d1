// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/store/sql/database.h"
#include "server/usecases/history/audittrail.h"

namespace baton {

/// A recovery, or a line of the audit.
struct Happening {
    Wall at;
    QString server;
    QString what; ///< `recovery`, or the audit's type
    QString text; ///< one line
};

/// What happened to one server, newest first: the last 100 recoveries and lines of the audit. Blocking (SQL).
Result<QList<Happening>> happeningsOf(Database &database, PlannedActs &planned, const InstanceKey &key);
/// The same in a cluster, also under the names that it had before its masters were replaced.
Result<QList<Happening>> happeningsOf(Database &database, PlannedActs &planned, const Cluster &cluster);

} // namespace baton
