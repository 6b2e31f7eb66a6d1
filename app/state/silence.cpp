// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/state/silence.h"

#include "model/analysis/codes.h"

namespace baton {

using namespace ui;

namespace {

struct Following {
    int all = 0;
    int awake = 0;  ///< neither in downtime nor about to be
    int dozing = 0; ///< about to be
    /// This downtime leaves none of the replicas awake.
    bool fallsAsleep() const { return awake == 0 && dozing > 0; }
};

/// The counts of replicas for each master of a cluster.
QHash<InstanceKey, Following> followingIn(const FleetState &state, const QString &cluster,
                                          const QSet<InstanceKey> &servers)
{
    QHash<InstanceKey, Following> following;
    for (const InstanceKey &key : state.members.value(cluster)) {
        const KnownServerPtr known = state.find(key);
        if (!known || !known->server.instance.isReplica())
            continue;
        Following &replicas = following[known->server.instance.replication.master];
        ++replicas.all;
        if (!known->server.marks.downtime)
            ++(servers.contains(key) ? replicas.dozing : replicas.awake);
    }
    return following;
}

/// Whether Baton recovers by itself when a server of this role dies.
bool isRecoveredAs(ServerRole::Value role, const KnownCluster &cluster)
{
    switch (role) {
    case ServerRole::Master: return cluster.recoversMaster && isActionable(AnalysisCode::DeadMaster);
    case ServerRole::CoMaster: return cluster.recoversMaster && isActionable(AnalysisCode::DeadCoMaster);
    case ServerRole::GroupPrimary:
    case ServerRole::GroupSecondary:
    case ServerRole::Intermediate:
        return cluster.recoversIntermediate && isActionable(AnalysisCode::DeadIntermediateMaster);
    case ServerRole::Replica:
    case ServerRole::Orphan: break;
    }
    return false;
}

bool isAboutReplicas(const QString &name)
{
    for (int code = 0; code <= int(kLastAnalysisCode); ++code) {
        if (toString(AnalysisCode(code)) == name)
            return speaksOfReplicas(AnalysisCode(code));
    }
    return false;
}

/// Notes what the downtime does to one server: one that is put into it (`own`), or one whose replicas all are.
void note(Silence &silence, const FleetState &state, const KnownServer &known, int replicas, bool own)
{
    for (const KnownFinding &finding : state.findingsOf(known.key())) {
        if (!finding.isInexcusable() && (own || isAboutReplicas(finding.code)))
            silence.findings << known.key();
    }
    const bool holdsAlready = !own && known.server.marks.downtime;
    if (replicas == 0 || holdsAlready)
        return;
    const ServerFacts facts = factsOf(state, known, replicas);
    if (!isRecoveredAs(facts.role, state.clusters.value(state.clusterOf(known))))
        return;
    const Held::Value moving =
        facts.role == ServerRole::Intermediate || !facts.group.isEmpty() ? Held::Moving : Held::Failover;
    silence.recoveries << HeldRecovery{known.key(), facts.title, own ? moving : Held::Proof};
}

} // namespace

Silence silenceOf(const FleetState &state, const QSet<InstanceKey> &servers)
{
    Silence silence;
    for (const InstanceKey &key : servers) {
        if (const KnownServerPtr known = state.find(key))
            silence.clusters << state.clusterOf(*known);
    }
    for (const QString &cluster : std::as_const(silence.clusters)) {
        const auto following = followingIn(state, cluster, servers);
        for (const InstanceKey &key : state.members.value(cluster)) {
            const KnownServerPtr known = state.find(key);
            const Following replicas = following.value(key);
            if (known && (servers.contains(key) || replicas.fallsAsleep()))
                note(silence, state, *known, replicas.all, servers.contains(key));
        }
    }
    std::sort(silence.recoveries.begin(), silence.recoveries.end(),
              [](const HeldRecovery &a, const HeldRecovery &b) { return a.key < b.key; });
    return silence;
}

} // namespace baton
