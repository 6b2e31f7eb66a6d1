// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/mysql/session.h"

namespace baton {

/// InnoDB refreshes its list of transactions only if nobody has read it for 100 ms.
constexpr Duration kTransactionListPause = 110ms;

enum class SessionsToKill { BetweenTransactions, All };

/// Kills the sessions that come from these addresses of a proxy, and returns the addresses of those killed. A session that waits for a
/// semi-sync acknowledgement is spared.
Result<QList<InstanceKey>> killProxiedSessions(Session &session, const QList<InstanceKey> &origins,
                                               SessionsToKill which);

} // namespace baton
