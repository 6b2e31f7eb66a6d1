// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/destinations.h"

#include "model/planning/changes/changes.h"
#include "model/planning/changes/movemethods.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/switchover/masterswitch.h"
#include "model/planning/topologywalk.h"

namespace baton {

namespace {

/// The method, or what is in the way.
Result<MoveMethod> wayTo(const FleetSnapshot &fleet, const Server &replica, const Server &place, const Policy &policy)
{
    BATON_CHECK(mayMoveBelow(fleet, replica, place, policy));
    const MethodChoice choice = chooseMethod(fleet, replica, place, policy);
    if (choice.method != MoveMethod::None)
        return choice.method;
    // By coordinates a replica moves in several steps, up to a common master and down again. Only the plan checks each of them: here there
    // may be thousands of places to judge.
    if (!replica.instance.usesGtid() && commonMaster(fleet, replica.key(), place.key()).isValid())
        return MoveMethod::Coordinates;
    return cannotPlan(u"no-move-method", QStringLiteral("%1"), {choice.obstacle()});
}

/// The method for the first replica that can be moved. One is enough, since the others are left where they are.
Result<MoveMethod> wayOfAny(const FleetSnapshot &fleet, const Server &master, const QList<ServerPtr> &replicas,
                            const Server &place, const Policy &policy)
{
    Result<MoveMethod> first = cannotPlan(u"no-replicas",
                                          replicas.isEmpty() ? QStringLiteral("%1 has no replicas")
                                                             : QStringLiteral("%1 has no other replicas"),
                                          {master.key().toString()});
    for (const ServerPtr &replica : replicas) {
        if (replica->key() == place.key())
            continue;
        const Result<MoveMethod> way = wayTo(fleet, *replica, place, policy);
        if (way.ok())
            return way;
        first = way;
    }
    return first;
}

PossibleMaster placeOf(const InstanceKey &key, const Result<MoveMethod> &way, const ChangeOrder &order)
{
    return way.ok() ? PossibleMaster{key, *way, {}, order} : PossibleMaster{key, MoveMethod::None, way.error().message};
}

} // namespace

QList<PossibleMaster> destinationsOf(const FleetSnapshot &fleet, const InstanceKey &server, bool itsReplicas,
                                     const Policy &policy)
{
    const ServerPtr moved = fleet.find(server);
    if (!moved)
        return {};
    const ServerPtr present = masterOf(fleet, moved->key());
    const QList<ServerPtr> replicas = fleet.replicasOf(moved->key());
    QList<PossibleMaster> places;
    // A replaced master is no member of its successor's cluster.
    const bool hasSource = moved->instance.isReplica() && !moved->instance.replication.master.isDetached();
    const ServerPtr successor = itsReplicas || hasSource ? nullptr : successorOf(fleet, server);
    if (successor && successor->clusterName != moved->clusterName) {
        const ChangeOrder following{kRejoinCommand.toString(), server, successor->key()};
        const Result<Plan> plan = planChange(fleet, following, policy);
        places << placeOf(successor->key(), plan.ok() ? Result<MoveMethod>(MoveMethod::Gtid) : plan.error(), following);
    }
    for (const ServerPtr &place : clusterAround(fleet, moved->key()).servers) {
        const InstanceKey &key = place->key();
        if (key == moved->key())
            continue;
        if (itsReplicas) {
            places << placeOf(key, wayOfAny(fleet, *moved, replicas, *place, policy),
                              {QStringLiteral("relocate-replicas"), moved->key(), key});
        } else if (present && present->key() == key && place->instance.replication.master.host.isEmpty()) {
            const ChangeOrder switching{kSwitchAutoCommand.toString(), key, moved->key()};
            const Result<Plan> plan = planChange(fleet, switching, policy);
            places << placeOf(key, plan.ok() ? Result<MoveMethod>(MoveMethod::TakeOver) : plan.error(), switching);
        } else if (present && present->key() == key) {
            places << PossibleMaster{key, MoveMethod::None, QStringLiteral("it replicates from there")};
        } else if (!present && replicas.contains(place)) {
            const ChangeOrder pair{QStringLiteral("make-co-master"), key};
            const Result<Plan> plan = planChange(fleet, pair, policy);
            places << placeOf(key, plan.ok() ? Result<MoveMethod>(plan->method) : plan.error(), pair);
        } else {
            places << placeOf(key, wayTo(fleet, *moved, *place, policy),
                              {QStringLiteral("relocate"), moved->key(), key});
        }
    }
    return places;
}

} // namespace baton
