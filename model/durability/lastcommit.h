// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/gtid/transactions.h"

namespace baton {

struct DurabilityRecord;

/// With a shorter semi-sync timeout, a master may fall back to asynchronous replication unnoticed.
constexpr quint64 kLosslessTimeoutMs = 3'600'000;

/// Why a failover can lose acknowledged writes.
struct LossReason {
    QStringView
        rule;    ///< the doctor's rule that reports the same, if there is one; under a policy, the code of the reason
    Phrase text; ///< empty if there is no such reason
};

/// Who may hold the last commit that a master has acknowledged, and what is proven about it.
struct LastCommit {
    bool isManaged = false; ///< a durability policy is in effect, so the holders come from the master's record
    bool hasLosslessSettings = false; ///< the master commits nothing before a replica has acknowledged it

    QList<InstanceKey> intact{};      ///< reachable holders that still have their relay log
    QList<InstanceKey> unreachable{}; ///< holders that do not respond
    QList<InstanceKey> discarded{};   ///< holders that may have lost their relay log

    LossReason risk{}; ///< what `readiness` says of a failover
    Phrase doubt{};    ///< why a failover may lose more than Baton can count; empty if it is proven that it does not

    // Under a policy.
    /// Recorded servers that Baton has taken from the master, or has yet to attach. They hold nothing that the record does not require,
    /// provided that no earlier request attaches them.
    QList<InstanceKey> departed{};
    Phrase remedy{};                 ///< names the server whose return would end the doubt
    bool allowsSecondMaster = false; ///< the master may still be able to complete commits after a failover
    Received needed{};               ///< what a new master must have
    QList<InstanceKey> unapplied{};  ///< holders with a failed SQL thread that have received what no other replica has

    // Without a policy.
    bool mayBeOnNoReplica = false; ///< as many holders are unreachable or have restarted as the master waited for
    /// With lossless semi-sync, if no holder is intact: the replicas that have restarted.
    QList<InstanceKey> allRestarted{};
    InstanceKey
        awaited{}; ///< a holder that a job has taken down, if no other replica is known to have what it acknowledged
};

/// The one rule behind every statement about lost writes. `before`: the cluster before a failover stopped any IO thread.
LastCommit lastCommitOf(const Cluster &cluster, const Server &master, const Cluster *before = nullptr);

/// Whether a recorded replica was seen to lose transactions with its relay log, other than those that a plan had put into the record.
bool hasDiscardedCommits(const Server &replica, const DurabilityRecord &record);

/// The form of this server's GTIDs.
GtidUse gtidFormOf(const Instance &server);
Received receivedFromText(const QString &gtids, GtidUse form);
/// What a master has committed. A replica that lacks purged transactions has always replicated without them, so they are left out.
Received committedOn(const Instance &master);
QString toGtidText(const Received &received);

/// What a replica has received, without its errant transactions. Nothing if it cannot be told by GTID. `master` may be null.
std::optional<Received> receivedByGtid(const Server &replica, const QList<ServerPtr> &siblings, const Server *master);

/// Also finds a server that is detached from the cluster's tree; null for any other.
ServerPtr findMember(const Cluster &cluster, const InstanceKey &key);

/// `db2:3306, db3:3306`
QString serverNames(const QList<InstanceKey> &keys);

/// Whether a replica that has stopped receiving may discard its relay log: the master can send it again, and another replica that
/// acknowledges has received as much, if there is one.
bool isRelayLogElsewhere(const FleetSnapshot &fleet, const InstanceKey &master, const InstanceKey &replica);

} // namespace baton
