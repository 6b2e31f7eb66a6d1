// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/enforcedsemisync.h"

#include "model/durability/serverrecord.h"
#include "model/planning/plan/planwriter.h"
#include "model/planning/topologywalk.h"
#include "model/topology/drainedservers.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

struct PlannedRoles {
    QMap<InstanceKey, InstanceKey> sources; ///< of the replicas whose threads the plan starts
    InstanceKey writer;
    bool enablesSemiSync = false;
};

PlannedRoles plannedRoles(const Plan &plan, const FleetSnapshot &fleet)
{
    PlannedRoles roles;
    for (const Stage &stage : plan.stages) {
        for (const Step &step : stage.steps) {
            const ServerPtr source = masterOf(fleet, step.target);
            const bool repoints =
                step.kind == StepKind::PointTo || step.kind == StepKind::Match || step.kind == StepKind::Attach;
            if (repoints && step.starts == Threads::Both)
                roles.sources.insert(step.target, step.other);
            else if (step.kind == StepKind::StartReplication && source)
                roles.sources.insert(step.target, roles.sources.value(step.target, source->key()));
            else if (step.kind == StepKind::SetWriteable)
                roles.writer = step.target;
            roles.enablesSemiSync |= step.kind == StepKind::EnableSemiSync;
        }
    }
    roles.sources.remove(roles.writer);
    return roles;
}

bool isEnforcedOn(const FleetSnapshot &fleet, const ServerPtr &server)
{
    const auto hasPolicy = [&fleet](const InstanceKey &key) {
        return fleet.find(key) && durabilityOf(*fleet.find(key));
    };
    return server && server->instance.semiSync.priority > 0 && server->instance.semiSync.available
        && !isInDrain(*server) && !server->instance.isMultiSource()
        && std::ranges::none_of(mastersAbove(fleet, server->key()), hasPolicy);
}

/// The replicas of `source` that have semi-sync enabled, and run once the plan has ended.
QSet<InstanceKey> acknowledgingAfter(const PlannedRoles &roles, const FleetSnapshot &fleet, const InstanceKey &source)
{
    QList<InstanceKey> keys = roles.sources.keys(source);
    for (const ServerPtr &replica : fleet.replicasOf(source)) {
        if (!roles.sources.contains(replica->key()) && replica->observation.valid()
            && replica->instance.replicaRunning())
            keys << replica->key();
    }
    keys.removeIf(
        [&](const InstanceKey &key) { return !fleet.find(key) || !fleet.find(key)->instance.semiSync.replicaEnabled; });
    return {keys.cbegin(), keys.cend()};
}

void writeEnforced(PlanWriter &writer, StepKind kind, const InstanceKey &server, const QString &text)
{
    writer.step(kind, server, QStringLiteral("DetectSemiSyncEnforcedQuery asks for it."), OnFailure::Continue).text =
        text;
}

void writeEnforcedReplicas(PlanWriter &writer, const QList<ServerPtr> &replicas, const PlannedRoles &roles,
                           const FleetSnapshot &fleet, const Policy &policy)
{
    const bool onlyAsNeeded = policy.enforceExactSemiSync || policy.recoverLockedSemiSync;
    QHash<InstanceKey, qsizetype> added, removed;
    for (const ServerPtr &replica : replicas) {
        const ServerPtr source = fleet.find(roles.sources[replica->key()]);
        if (!source || !source->observation.valid())
            continue;
        const qsizetype surplus = acknowledgingAfter(roles, fleet, source->key()).size() - removed[source->key()]
            - std::max(1, source->instance.semiSync.waitForReplicaCount);
        const bool isBanned = !onlyAsNeeded && replica->marks.promotionRule == PromotionRule::MustNot;
        const bool isEnabled = replica->instance.semiSync.replicaEnabled;
        if (!isEnabled && !isBanned && (!onlyAsNeeded || surplus + added[source->key()] < 0)) {
            writeEnforced(writer, StepKind::ChangeSemiSync, replica->key(), u"replica on"_s);
            ++added[source->key()];
        } else if (isEnabled && isBanned && !roles.enablesSemiSync
                   && (surplus > 0 || !source->instance.semiSync.masterEnabled)) {
            writeEnforced(writer, StepKind::ChangeSemiSync, replica->key(), u"replica off"_s);
            ++removed[source->key()];
        }
    }
}

QList<ServerPtr> byPriority(QList<ServerPtr> replicas)
{
    std::ranges::stable_sort(replicas, {}, [](const ServerPtr &one) {
        return std::pair(-one->instance.semiSync.priority, one->marks.promotionRule);
    });
    return replicas;
}

/// Before a move takes an acknowledging replica from a master that needs it, one that stays begins to acknowledge.
QList<Stage> replacementStages(const Plan &plan, const PlannedRoles &roles, const FleetSnapshot &fleet)
{
    QMap<InstanceKey, ServerPtr> masters;
    for (const Move &move : plan.moves) {
        const ServerPtr from = fleet.find(move.from);
        if (from && move.from != plan.oldMaster && from->observation.valid() && from->instance.semiSync.masterEnabled)
            masters.insert(move.from, from);
    }
    Plan added;
    PlanWriter writer(added);
    writer.stage(QStringLiteral("Acknowledge"));
    for (const ServerPtr &master : std::as_const(masters)) {
        qsizetype missing = std::max(1, master->instance.semiSync.waitForReplicaCount)
            - acknowledgingAfter(roles, fleet, master->key()).size();
        for (const ServerPtr &one : byPriority(fleet.replicasOf(master->key()))) {
            if (missing > 0 && isEnforcedOn(fleet, one) && one->observation.valid() && one->instance.replicaRunning()
                && !one->instance.semiSync.replicaEnabled && !roles.sources.contains(one->key())) {
                writeEnforced(writer, StepKind::ChangeSemiSync, one->key(), u"replica on"_s);
                --missing;
            }
        }
    }
    writer.dropEmptyStages();
    return added.stages;
}

/// Before the final hooks, and so after the point of no return: no client waits for these steps. Numbers all steps anew.
void insertBeforeLastHooks(Plan &plan, const QList<Stage> &stages)
{
    const auto isHook = [](const Step &step) { return step.kind == StepKind::RunHooks; };
    qsizetype at = plan.stages.size();
    while (at > 1 && !plan.stages[at - 1].pointOfNoReturn && std::ranges::all_of(plan.stages[at - 1].steps, isHook))
        --at;
    for (Stage stage : stages) {
        stage.forecast = plan.stages[at - 1].forecast;
        plan.stages.insert(at++, stage);
    }
    int id = 0;
    for (Stage &stage : plan.stages) {
        for (Step &step : stage.steps)
            step.id = ++id;
    }
}

} // namespace

void enforceSemiSync(Plan &plan, const FleetSnapshot &fleet, const Policy &policy)
{
    if (!policy.hasSemiSyncPriorities || !plan.managedMasters.isEmpty())
        return;
    const PlannedRoles roles = plannedRoles(plan, fleet);
    QList<ServerPtr> replicas;
    for (const InstanceKey &key : roles.sources.keys()) {
        if (isEnforcedOn(fleet, fleet.find(key)))
            replicas << fleet.find(key);
    }
    Plan added;
    PlanWriter writer(added);
    writer.stage(QStringLiteral("Let replicas apply without waiting"));
    for (const ServerPtr &replica : std::as_const(replicas)) {
        if (replica->instance.readOnly && replica->instance.semiSync.masterEnabled)
            writeEnforced(writer, StepKind::ChangeSemiSync, replica->key(), u"master off"_s);
    }
    writer.stage(QStringLiteral("Acknowledge"));
    writeEnforcedReplicas(writer, byPriority(replicas), roles, fleet, policy);
    writer.stage(QStringLiteral("Enable semi-sync"));
    if (const ServerPtr master = fleet.find(roles.writer); isEnforcedOn(fleet, master) && !roles.enablesSemiSync)
        writeEnforced(writer, StepKind::EnableSemiSync, roles.writer, kIfAcknowledged);
    writer.dropEmptyStages();
    plan.stages = replacementStages(plan, roles, fleet) + plan.stages;
    insertBeforeLastHooks(plan, added.stages);
}

void enforceSemiSync(Plan &plan, const Cluster &cluster, const Policy &policy)
{
    if (!policy.hasSemiSyncPriorities)
        return;
    FleetSnapshot fleet;
    fleet.clusters.insert(cluster.name, std::make_shared<const Cluster>(cluster));
    for (const ServerPtr &server : cluster.servers)
        fleet.servers.insert(server->key(), server);
    enforceSemiSync(plan, fleet, policy);
}

} // namespace baton
