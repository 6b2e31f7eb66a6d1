// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/durabilitypolicy.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

#include <QJsonObject>

namespace baton {

enum class ProtectionState { Protected, Alone, NotProtected };

/// `protected`, `alone`, `not-protected`
QString toString(ProtectionState state);

/// Whether the guarantee holds for a cluster now.
struct Protection {
    DurabilityPolicy configured = DurabilityPolicy::Unmanaged;
    DurabilityPolicy policy = DurabilityPolicy::Unmanaged; ///< in effect
    ProtectionState state = ProtectionState::NotProtected;
    QString reason{}; ///< a code that scripts may read; empty while it is protected
    Phrase why{};     ///< the same as a clause
    Phrase remedy{};  ///< empty if Baton ends that by itself, or nothing can
    QList<InstanceKey> acknowledgers{};
    bool survivesDataCenter = false; ///< it is protected, and only replicas in other data centres acknowledge
    bool blocksFailover = false;     ///< the policy would refuse an automatic failover now
    bool commitsWait = false;        ///< commits on the master wait, and no replica acknowledges them
    QString ifServerFails{};         ///< sentences on the loss of one more server
    QString ifDataCenterFails{};     ///< the same for a data centre; empty if the cluster is not known to be in several
    QStringList
        notes{}; ///< while it is protected: sentences on shared places that the configuration allows, and on a single acknowledger

    /// Whether a policy is configured or in effect.
    bool isWanted() const { return std::max(configured, policy) != DurabilityPolicy::Unmanaged; }
    bool operator==(const Protection &) const = default;
};

Protection protectionOf(const Cluster &cluster, const Server &master, const Policy &policy);

/// The same cluster while no Baton node is the leader.
Protection withoutLeader(Protection protection);

/// Whether this master has a policy, and comes from a row of the backend, which lacks what lastCommitOf() needs.
bool isKnownOnlyFromBackend(const Server &master);
/// Such a cluster, with the master's record taken for true where the rows cannot confirm it.
Cluster asRecorded(Cluster cluster);

/// `protected (lossless)`, `alone (lossless)`, or `not protected (REASON)`
QString stateText(const Protection &protection);
/// Indented lines: the state with its reason and remedy, and what further losses would mean.
QStringList protectionLines(const Protection &protection);

QJsonObject toJson(const Protection &protection);
Protection protectionFrom(const QJsonObject &json);

/// Two probes in a row have found waiting commits, and none was acknowledged between them.
bool hasWaitingCommits(const Server &master);

/// What an operator must know who forgets a master whose policy stays in effect; empty for all other servers.
QString warningOfForget(const Server &server);

} // namespace baton
