// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/serverrecord.h"
#include "model/topology/policy.h"

#include <QSet>

namespace baton {

// What Baton does to keep a durability policy while the master is reachable, one step at a time.

/// How long a replica that does not respond stays in the record, at least.
constexpr Duration kLeavesAfter = 5s;

/// A replica that lives connects again this soon after its dump thread was killed.
constexpr Duration kReconnectsWithin = 6s;

struct DurabilityView {
    const Cluster &cluster;
    const Server &master;
    const Policy &policy;
    Mono now;
    /// The server_ids of the replicas that the master listed just before or just after its response. They were read after the record,
    /// under the lock of the master. Without them the view is only good for telling whether there may be something to do.
    std::optional<QSet<quint32>> connected{};
    QSet<InstanceKey> busy{};         ///< servers that an open plan changes
    QSet<InstanceKey> copied{};       ///< those of them that a rebuild is overwriting
    QSet<InstanceKey> triedLately{};  ///< replicas that Baton could not change, or has just disconnected
    QSet<InstanceKey> reconnecting{}; ///< those of the last kReconnectsWithin
    QHash<InstanceKey, AckReplica>
        earlierRuns{};              ///< confirmedEntry() of the replicas, from before the master was asked
    Mono lastHelp = kNever;         ///< of the last EnableReplica or ReleaseCommits
    Mono lastTransfer = kNever;     ///< when a replica was last seen to receive a part of a large event
    bool mayBegin = true;           ///< every node obeys the record
    bool mayEnd = true;             ///< every node has the same value of Durability
    bool hasSecondMaster = false;   ///< somebody has promoted a member, so only semi-sync keeps the two from diverging
    bool isForgotten = false;       ///< an operator forgets the cluster, which ends its policy
    bool isBeforePromotion = false; ///< a plan is about to replace the master, so only waiting commits are attended to
};

enum class DurabilityAction {
    None,
    Look,     ///< nothing yet; ask the servers again soon
    Store,    ///< only the record changes
    GoAlone,  ///< switch the master side of semi-sync off
    SwitchOn, ///< set kPolicySemiSync on the master
    EnableReplica,
    DisableReplica,
    ReleaseCommits, ///< end the wait of commits whose acknowledgement was lost, while semi-sync stays on
    Disconnect,     ///< end the replica's dump thread on the master
    Restore,        ///< set the former settings, and then delete the record
};

struct DurabilityStep {
    DurabilityAction action = DurabilityAction::None;
    /// Is stored first, provided that the stored record is still the one of the view. Otherwise the step is dropped.
    std::optional<DurabilityRecord> record{};
    InstanceKey replica{};
    QList<InstanceKey> disabled{}; ///< reachable replicas that leave the record, because their semi-sync is off
    QString why{};                 ///< for the log; empty for routine changes
};

/// The master must be reachable.
DurabilityStep nextDurabilityStep(const DurabilityView &view);

/// For how long probes have shown that no commit of this master is acknowledged, or could be.
Duration unacknowledgedFor(const Server &master);
/// How long that may last before its replicas count as failed. One that is still connecting needs more time the farther away it or the master is.
Duration patienceForReplicas(const Server &master, const QList<ServerPtr> &replicas, const Policy &policy);

/// The record after this node has seen one of its replicas lose a relay log; nothing if that changes nothing. For a master that is down.
std::optional<DurabilityRecord> withDiscardedRelayLogs(const Cluster &cluster, const DurabilityRecord &record);

/// The replicas that can acknowledge for a replaced master which is not known to be read-only. They were down during its failover.
QList<ServerPtr> acknowledgersOfReplaced(const Cluster &cluster, const Server &master);

/// The server's name for the variable that enables the replica side of semi-sync.
QString replicaSideOf(const Instance &server);
/// What to restore in my.cnf when a policy ends, without a full stop.
QString adviceAfterPolicy(const Instance &master);

} // namespace baton
