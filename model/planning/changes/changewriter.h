// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/changes/movemethods.h"
#include "model/planning/plan/planwriter.h"

namespace baton {

/// Writes the stages of a change, one set of moves after the other. Each is planned on the topology as the moves before it leave it.
class ChangeWriter
{
public:
    /// What to do when one of several servers cannot be moved: plan nothing, or leave it where it is.
    enum class Unable { EndsIt, IsLeft };

    ChangeWriter(const FleetSnapshot &fleet, const Policy &policy, Plan &plan)
        : m_fleet(fleet)
        , m_policy(policy)
        , m_plan(plan)
        , m_writer(plan)
    {
    }

    /// Moves `servers` below `master`, together where possible. An error when a server cannot be moved, or with Unable::IsLeft when none
    /// can.
    Status move(const QList<InstanceKey> &servers, const InstanceKey &master, MethodsAllowed allowed, Unable unable);
    Status detach(const InstanceKey &key);
    /// Lets a server without a master replicate from `replica` too; it takes writes as before.
    Status attach(const InstanceKey &key, const InstanceKey &replica);
    /// Takes the server's master away.
    Status separate(const InstanceKey &key);
    Status reattach(const InstanceKey &key);
    /// Lets a former master replicate from `master`. It must have no transactions that `master` lacks.
    Step &attachFormerMaster(const Server &former, const InstanceKey &master, OnFailure onFailure);
    /// Names the destination that was chosen because the order left it open.
    void chooseDestination(const InstanceKey &key) { m_plan.order.destination = key; }
    Plan &plan() { return m_plan; }
    /// For stages and steps that move no server.
    PlanWriter &stages() { return m_writer; }
    /// Notes the move of `server` below `master` in the plan and in fleet().
    void place(const Server &server, const InstanceKey &master);
    /// Ends the plan: lists the servers that must keep their masters while it runs (Plan::stays).
    void finish();
    /// The topology as the moves so far will leave it.
    const FleetSnapshot &fleet() const { return m_fleet; }
    Result<ServerPtr> known(const InstanceKey &key) const;

private:
    Status moveByCoordinates(const Server &server, const InstanceKey &master);
    void stopReceiving(const InstanceKey &key);
    void applyReceived(const Server &server);
    void stepUp(const Server &server, const InstanceKey &master);
    void stepBelow(const Server &server, const InstanceKey &sibling);
    void secureReceived(const QList<ServerPtr> &servers, const InstanceKey &master, OnFailure onFailure);
    void moveAtOnce(const QList<ServerPtr> &servers, const InstanceKey &master, MoveMethod method, Unable unable);
    Step &pointTo(const Server &server, const InstanceKey &master, OnFailure onFailure);
    void note(const MethodChoice &choice);

    FleetSnapshot m_fleet;
    const Policy &m_policy;
    Plan &m_plan;
    PlanWriter m_writer;
};

} // namespace baton
