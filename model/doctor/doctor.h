// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/proxyfacts.h"
#include "model/doctor/check.h"
#include "model/doctor/cure.h"
#include "model/doctor/serverconfig.h"
#include "model/readiness/protection.h"
#include "model/readiness/serverproblems.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

namespace baton {

struct DurabilityRecord;
struct Readiness;
using ServerConfigs = QHash<InstanceKey, ServerConfig>;

/// The rule that names the proxies and stores which may not lead to the master.
inline constexpr QStringView kRouteRule = u"route";

/// The rule that reports the trial of RebuildOldMasterProcesses.
inline constexpr QStringView kRebuildHookRule = u"rebuild-hook";

/// For advice about the whole fleet, which is given once.
struct FleetSize {
    qsizetype clusters = 0; ///< those with replicas
    QString firstCluster;   ///< by name; its results carry that advice
};
FleetSize fleetSizeOf(const QList<ClusterPtr> &clusters);

/// The data centres of what Baton needs for a failover: its raft nodes, or else its backend.
struct BatonSites {
    bool isRaft = false;
    QStringList dataCenters{}; ///< one for each host, and empty where it is unknown; none if nobody has looked
};

/// A cluster, and all that is known of it.
struct Examination {
    const Cluster &cluster;
    const ServerConfigs &configs;
    const Policy &policy;
    QStringList silenced{};
    FleetSize fleet{};
    QList<ServerProblem> problems{}; ///< see problemsWithoutMarks()
    QList<ProxyFacts> proxies{};
    std::optional<Protection> protection{}; ///< the service's result, for a cluster that was read without its records
    BatonSites sites{};
    const DurabilityRecord *record = nullptr; ///< the master's, for such a cluster
};

/// Applies all rules but the silenced ones. Worst first; servers with the same result share one.
QList<Check> checkCluster(const Examination &examination);

/// The remedies of all its warnings and critical results, in an order that keeps replication working.
Cure cureOf(const Examination &examination);

/// Why the cluster cannot have a durability policy, even after the remedies of cureOf(); empty if it can.
Phrase obstacleToPolicy(const Cluster &cluster, const Server &master, const Policy &policy);

/// Leaves out what the text, the blockers or the warnings of `readiness` say already.
QList<Check> withoutRepeats(QList<Check> checks, const Readiness &readiness);

/// The rules that can be silenced, in the order of the table.
QStringList doctorRuleNames();
/// One line for each: its name, and what it finds.
QString doctorRulesText();
/// Why this name cannot be silenced; empty if it can.
QString silencingProblem(const QString &name);

} // namespace baton
