// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/orderedrecovery.h"

#include "model/planning/channels.h"
#include "model/planning/failover/planners.h"
#include "model/planning/switchover/masterswitch.h"
#include "model/planning/topologywalk.h"
#include "model/topology/fedmasters.h"
#include "model/topology/fleetquestions.h"

namespace baton {

namespace {

/// The replicas that are still connected to `master`.
QStringList connectedTo(const FleetSnapshot &fleet, const InstanceKey &master)
{
    QStringList names;
    for (const ServerPtr &replica : fleet.replicasOf(master)) {
        if (answersNow(*replica).ok() && replica->instance.replication.ioThread == ThreadState::Running
            && !replica->instance.isStalled())
            names << replica->key().toString();
    }
    return names;
}

} // namespace

Status looksDead(const FleetSnapshot &fleet, const Server &server)
{
    const QString name = server.key().toString();
    if (answersNow(server).ok())
        return Error{ErrorCode::NotFound,
                     server.instance.isReplica()
                         ? Phrase(u"%1 responds, so there is nothing to recover from; to give its replicas another "
                                  "master: `baton relocate-replicas %1 --to HOST:PORT`")
                               .arg(name)
                         : Phrase(u"%1 responds, so there is nothing to recover from; to replace it: `baton %2 %1`")
                               .arg(name, kSwitchAutoCommand),
                     0};
    const QStringList connected = connectedTo(fleet, server.key());
    if (connected.isEmpty())
        return Done{};
    return cannotPlan(
        u"master-may-be-up",
        QStringLiteral("%1 does not respond here, but it may be up, because replicas are connected to it: %2. If it "
                       "is to be replaced all the same: `baton %3 %1`"),
        {name, connected.join(QStringLiteral(", ")), kForceFailoverCommand.toString()});
}

Result<Plan> planOrderedRecovery(const FleetSnapshot &fleet, const ChangeOrder &order, const InstanceKey &failed,
                                 const Policy &policy, PlanPhase phase, FailoverTerms terms)
{
    if (!terms.successor.isValid())
        terms.successor = fleet.keyOf(order.destination);
    terms.acceptsLoss = true;
    const Cluster cluster = treeLedBy(failed, withGuests(fleet, clusterAround(fleet, failed)));
    const ServerPtr server = cluster.find(failed);
    if (!server)
        return notDiscovered(fleet, failed);
    const Planner &planner = plannerForDeathOf(cluster, *server);
    BATON_TRY(plan, planner.plan(cluster, failed, policy, phase, terms));
    plan.order = order;
    if (!planner.replacesMaster)
        return plan;
    const QStringList connected = connectedTo(fleet, failed);
    if (phase == PlanPhase::Whole && connected.isEmpty())
        plan.warn(
            u"cannot-fence",
            QStringLiteral("%1 does not respond, so it cannot be made read-only before it is replaced: be sure that "
                           "nobody writes there"),
            {failed.toString()});
    else if (phase == PlanPhase::Whole)
        plan.warn(
            u"master-may-be-up",
            QStringLiteral("%1 may be up and accept writes that will be missing, because replicas are connected to it: "
                           "%2; it is made read-only as soon as it responds"),
            {failed.toString(), connected.join(QStringLiteral(", "))});
    return plan;
}

} // namespace baton
