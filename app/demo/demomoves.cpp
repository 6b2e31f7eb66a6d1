// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/demo/demomoves.h"

#include "app/demo/demomessages.h"
#include "model/planning/changes/changes.h"
#include "model/planning/changes/destinations.h"

namespace baton {

FleetSnapshot demoSnapshot(const DemoFleet &fleet)
{
    FleetSnapshot snapshot;
    QMap<QString, Cluster> clusters;
    for (const Server &server : fleet.servers) {
        const auto shared = std::make_shared<const Server>(server);
        snapshot.servers.insert(server.key(), shared);
        clusters[server.clusterName].servers << shared;
    }
    for (const DemoFleet::Group &group : fleet.groups)
        clusters[group.name].alias = group.alias;
    for (auto cluster = clusters.begin(); cluster != clusters.end(); ++cluster) {
        cluster->name = cluster.key();
        snapshot.clusters.insert(cluster.key(), std::make_shared<const Cluster>(*cluster));
    }
    return snapshot;
}

QJsonArray demoDestinations(const DemoFleet &fleet, const InstanceKey &key, bool together)
{
    QJsonArray list;
    for (const PossibleMaster &place : destinationsOf(demoSnapshot(fleet), key, together, Policy())) {
        QJsonArray operation;
        for (const InstanceKey &part : {place.order.server, place.order.destination}) {
            if (part.isValid()) {
                operation << part.host;
                operation << QString::number(part.port);
            }
        }
        if (!operation.isEmpty())
            operation.prepend(place.order.command);
        list << QJsonObject{{QStringLiteral("key"), DemoMessages::key(place.key)},
                            {QStringLiteral("possible"), place.method != MoveMethod::None},
                            {QStringLiteral("method"), toString(place.method)},
                            {QStringLiteral("why"), place.why},
                            {QStringLiteral("operation"), operation}};
    }
    return list;
}

Result<Plan> withoutHooks(Result<Plan> plan)
{
    if (!plan.ok())
        return plan;
    Plan lean = std::move(plan).value();
    for (Stage &stage : lean.stages)
        stage.steps.removeIf([](const Step &step) { return step.kind == StepKind::RunHooks; });
    lean.stages.removeIf([](const Stage &stage) { return stage.steps.isEmpty(); });
    return lean;
}

Result<Plan> demoPlan(const DemoFleet &fleet, const QStringList &operation, const Plan &last)
{
    ChangeOrder order{operation.value(0), {operation.value(1), operation.value(2).toInt()}};
    if (operation.size() > 4)
        order.destination = {operation[3], operation[4].toInt()};
    else
        order.value = operation.value(3);
    if (order.command != kUndoCommand)
        return withoutHooks(planChange(demoSnapshot(fleet), order, Policy()));
    if (last.moves.isEmpty())
        return cannotPlan(u"nothing-to-undo", QStringLiteral("%1 has no change to undo"), {order.server.toString()});
    return withoutHooks(planUndo(demoSnapshot(fleet), last, order, Policy()));
}

} // namespace baton
