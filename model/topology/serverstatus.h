// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "model/topology/policy.h"

#include <QStringList>
#include <optional>

namespace baton {

/// How current our knowledge of a server is.
struct Freshness {
    bool valid = false;                         ///< the newest finished check got a complete answer
    bool upToDate = false;                      ///< that check is at most InstancePollSeconds old
    bool recentlyChecked = false;               ///< … at most 5 × InstancePollSeconds old
    std::optional<qint64> secondsSinceLastSeen; ///< nothing when never seen

    bool trusted() const { return valid && recentlyChecked; }
};

/// From this process's own observation where it has contacted the server; for a server that is only known from the
/// store (`Contact::Never`) from the wall times that are recorded with it.
Freshness freshnessOf(const Observation &observation, const Policy &policy, Mono now, Wall wallNow);

/// Its lag, apart from a configured delay, is within ReasonableMaintenanceReplicationLagSeconds. Unknown counts as 0.
bool hasReasonableMaintenanceLag(const Instance &instance, const Policy &policy);

/// The `Problems` of the wire: at most one of `last_check_invalid`, `not_recently_checked`, `not_replicating`,
/// `replication_lag`; besides them `errant_gtid` and `group_replication_member_not_online`.
QStringList problemsOf(const Instance &instance, const Policy &policy, const Freshness &freshness);

} // namespace baton
