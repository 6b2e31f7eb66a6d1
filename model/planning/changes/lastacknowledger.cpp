// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/lastacknowledger.h"

#include "model/durability/eligibility.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/plan/planwriter.h"
#include "model/planning/topologywalk.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

bool stopsReplica(const ChangeOrder &order)
{
    static const QStringList kCommands{u"stop-replica"_s, u"stop-replica-nice"_s, u"reset-replica"_s,
                                       u"detach-replica-master-host"_s};
    return kCommands.contains(order.command);
}

/// The replicas that the plan takes from each master.
QMap<InstanceKey, QList<InstanceKey>> leavingReplicas(const Plan &plan, const FleetSnapshot &fleet)
{
    QMap<InstanceKey, QList<InstanceKey>> leaving;
    QMap<InstanceKey, InstanceKey> lastSource;
    for (const Move &move : plan.moves)
        lastSource.insert(move.server, move.to);
    if (endsAcknowledging(plan.order) || plan.order.command == kRebuildCommand)
        lastSource.insert(fleet.keyOf(plan.order.server), {});
    for (const auto &[replica, source] : lastSource.asKeyValueRange()) {
        if (const ServerPtr master = masterOf(fleet, replica); master && master->key() != source)
            leaving[master->key()] << replica;
    }
    return leaving;
}

void prependSemiSyncStep(Plan &plan, const InstanceKey &server, const QString &change, const Phrase &why,
                         OnFailure onFailure)
{
    // A rebuild would keep that server locked for hours, so DurabilityKeeper makes the change.
    if (plan.order.command == kRebuildCommand)
        return;
    Step step{.kind = StepKind::ChangeSemiSync,
              .target = server,
              .other = {},
              .hooks = {},
              .text = change,
              .why = why,
              .budget = kChangeBudget,
              .onFailure = onFailure};
    plan.stages.prepend(Stage{u"Acknowledge"_s, {step}});
    int id = 0;
    for (Stage &stage : plan.stages) {
        for (Step &one : stage.steps)
            one.id = ++id;
    }
}

Status replaceAcknowledgers(Plan &plan, const FleetSnapshot &fleet, const Policy &policy, const Server &master,
                            const QList<InstanceKey> &leaving)
{
    const DurabilityRecord &record = *durabilityOf(master);
    QList<ServerPtr> staying, gone;
    for (const ServerPtr &replica : fleet.replicasOf(master.key())) {
        if (replica->observation.valid() && replica->instance.replication.ioThread == ThreadState::Running)
            (leaving.contains(replica->key()) ? gone : staying) << replica;
    }
    const auto acknowledges = [](const ServerPtr &one) { return isAcknowledging(*one); };
    if (std::ranges::none_of(gone, acknowledges) || std::ranges::any_of(staying, acknowledges))
        return Done{};
    staying.removeIf([](const ServerPtr &one) { return one->marks.inMaintenance; });
    const QList<ServerPtr> spare = bestAcknowledgers(staying, master, record, policy);
    const QString name = master.key().toString();
    const bool isStop = stopsReplica(plan.order);
    const OnFailure onFailure = isStop ? OnFailure::Continue : OnFailure::Abort;
    if (!spare.isEmpty()) {
        prependSemiSyncStep(plan, spare.first()->key(), u"replica on"_s, QStringLiteral("The master waits for it."),
                            onFailure);
        const auto isElsewhere = [&master](const ServerPtr &one) { return isRemote(*one, master); };
        if (record.acrossDataCenters && !isElsewhere(spare.first()) && std::ranges::any_of(gone, isElsewhere))
            plan.warn(u"acknowledgers-in-one-site",
                      QStringLiteral("only replicas in the data centre of %1 will acknowledge, so Baton cannot "
                                     "fail over if that data centre is lost"),
                      {name});
    } else if (record.policy == DurabilityPolicy::Lossless) {
        if (!master.marks.inMaintenance) // no plan may change it then, so DurabilityKeeper has to
            prependSemiSyncStep(plan, master.key(), u"master off"_s,
                                QStringLiteral("No replica will be left to acknowledge."), OnFailure::Continue);
        if (plan.order.command == kRebuildCommand)
            plan.warn(u"commits-will-stall", QStringLiteral("commits on %1 will first wait for a few seconds"), {name});
        plan.warn(u"will-commit-alone", QStringLiteral("%1 will commit alone until a replica can acknowledge"), {name});
        plan.warn(u"no-failover-while-alone", QStringLiteral("until then, Baton does not replace %1 if it fails"),
                  {name});
    } else if (isStop || plan.order.command == kRebuildCommand) {
        plan.warn(u"commits-will-wait", QStringLiteral("commits on %1 will wait until a replica can acknowledge"),
                  {name});
    } else {
        return cannotPlan(
            u"strict-needs-acknowledger",
            QStringLiteral("no replica could acknowledge the commits of %1 afterwards, which the durability "
                           "policy strict requires; first move another suitable replica below it"),
            {name});
    }
    return Done{};
}

} // namespace

bool endsAcknowledging(const ChangeOrder &order)
{
    return stopsReplica(order) || order.command == u"disable-gtid"
        || (order.command == u"delay-replication" && order.value.toLongLong() > 0);
}

Status keepCommitsFlowing(Plan &plan, const FleetSnapshot &fleet, const Policy &policy)
{
    if (plan.successor.isValid())
        return Done{};
    const QMap<InstanceKey, QList<InstanceKey>> leaving = leavingReplicas(plan, fleet);
    for (const auto &[key, replicas] : leaving.asKeyValueRange()) {
        const ServerPtr master = fleet.find(key);
        const DurabilityRecord *record = durabilityOf(*master);
        if (record && !record->successor.isValid() && !record->isRestored && master->observation.valid()
            && !master->instance.replication.master.isValid() && master->instance.semiSync.masterEnabled)
            BATON_CHECK(replaceAcknowledgers(plan, fleet, policy, *master, replicas));
    }
    return Done{};
}

} // namespace baton
