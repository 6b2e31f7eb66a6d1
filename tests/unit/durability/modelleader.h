// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/durability/modeldecisions.h"

namespace baton::checker {

/// What the leader can do next: it carries out the results of Baton's decision functions as DurabilityKeeper and PlanRunner do, one
/// statement or record at a time.
class Leader
{
public:
    explicit Leader(const Bounds &bounds) : m_bounds(bounds), m_decisions(bounds) {}

    /// Routine events come in the order in which the check of progress tries them.
    void addEvents(const State &state, const Successors &add);
    /// Another node leads, or the same one after a restart. It resumes the open plan.
    static void replace(State &state);
    /// Ends the sessions on a server that has crashed.
    static void endSessions(State &state, int server);

    Decisions &decisions() { return m_decisions; }

private:
    bool mayFail(const State &state) const
    {
        return state.faults < m_bounds.faults && state.late.kind == Statement::None;
    }
    void takeLock(State &state, int server) const;
    void store(State &state, int server, Id record, bool isNewRevision);
    void send(const State &state, const Statement &statement, const Event &event, const Successors &add,
              const std::function<void(State &, bool hasArrived)> &then);

    void lookAtMaster(const State &state, int master, const Successors &add);
    void decide(const State &state, const Successors &add);
    void finishRound(const State &state, KeeperRound State::*slot, const Successors &add);

    void beginPlans(const State &state, const Successors &add);
    void settleEarlyAttach(State &state) const;
    void runStep(const State &state, const Successors &add);
    bool runRecordStep(State &state, const Step &step);
    bool storeMasterChange(State &state);
    bool prepare(State &state, const Step &step, bool &needsSemiSync);
    bool await(State &state, const Step &step);
    void endStep(State &state, const Step &step, bool succeeded) const;
    void rollBack(const State &state, const Successors &add);
    void repair(const State &state, const Successors &add);
    bool needsSemiSync(Id record) const;

    const Bounds m_bounds;
    Decisions m_decisions;
};

} // namespace baton::checker
