// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/serverrecord.h"
#include "model/topology/policy.h"

namespace baton {

// Which clusters get a durability policy, and which replicas acknowledge under it.

/// What the configuration asks for one cluster.
struct ConfiguredDurability {
    DurabilityPolicy policy = DurabilityPolicy::Unmanaged;
    bool isNamed = false; ///< a filter other than `*` matches
    bool acrossDataCenters = false;
    std::optional<FailureDomain> failureDomain{}; ///< nothing if no filter matches
};

/// A filter that names the cluster wins over `*`. Of several such filters, the strictest value wins.
ConfiguredDurability configuredDurability(const Cluster &cluster, const Policy &policy);

/// Why the cluster of this master cannot have a policy at all; empty if it can.
Phrase whyNoPolicy(const Cluster &cluster, const Server &master, const Policy &policy);

/// Why what this replica acknowledges could not be used in a failover; empty if it could.
QString whyUnfit(const Server &replica, const Policy &policy);

/// Whether DetectSemiSyncEnforcedQuery keeps it from acknowledging.
bool hasNoPriority(const Server &replica, const Policy &policy);

/// Whether both data centres are known, and differ.
bool isRemote(const Server &replica, const Server &master);

/// Whether a failover could soon apply what it has received.
bool keepsUp(const Server &replica, qint64 maxLagSeconds);

/// Whether it acknowledges now, as far as its own response tells.
bool isAcknowledging(const Server &replica);

/// Whether the policy lets the replica acknowledge for this master at all.
bool mayAcknowledge(const Server &replica, const Server &master, const DurabilityRecord &record, const Policy &policy);

/// Whether it is draining, or a job is about to restart it or has just done so.
bool isLeaving(const Server &replica);

/// By name, or by the address at which both have responded.
bool isOnSameHost(const Server &one, const Server &other);

/// Of the replicas that work, only those of the lowest rank acknowledge. The members are compared in this order. A place counts only
/// if the configuration asks for it, and then an unknown one counts as the master's.
struct AcknowledgerRank {
    bool isBarred = false; ///< it does not acknowledge, whatever the other ranks are
    bool isLeaving = false;
    bool sharesDataCenter = false;
    bool sharesEnvironment = false;
    bool sharesHost = false;
    bool isUnhealthy = false;

    /// Whether it may go down together with the master, or before it.
    bool isLastResort() const { return isLeaving || sharesDataCenter || sharesEnvironment || sharesHost; }
    auto operator<=>(const AcknowledgerRank &) const = default;
};
constexpr AcknowledgerRank kBarred{true};

AcknowledgerRank acknowledgerRank(const Server &replica, const Server &master, const DurabilityRecord &record,
                                  const Policy &policy);

/// Those of `replicas` that have the lowest rank, unless they are barred.
QList<ServerPtr> bestAcknowledgers(QList<ServerPtr> replicas, const Server &master, const DurabilityRecord &record,
                                   const Policy &policy);

/// Whether it leaves out transactions by a setting that its replica status does not show.
bool hasServerFilters(const Server &replica);

/// An error for a master that Baton cannot replace, because it records each step there.
Status checkHoldsNoBackend(const Server &master, const Policy &policy);

} // namespace baton
