// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/durability/modelleader.h"

#include <bit>

namespace baton::checker {

namespace {

Statement::Kind statementKind(const Step &step)
{
    using enum StepKind;
    switch (step.kind) {
    case StopReceiver: return Statement::StopIoThread;
    case StopReplication: return Statement::StopThreads;
    case StartReplication: return Statement::StartThreads;
    case Fetch:
    case PointTo:
    case ReattachMasterHost:
    case Attach: return Statement::PointTo;
    case DetachMasterHost: return Statement::Detach;
    case ResetReplication: return Statement::Reset;
    case SetWriteable: return Statement::MakeWritable;
    case SetReadOnly: return Statement::MakeReadOnly;
    case ChangeSemiSync:
        return step.text == u"replica on" ? Statement::ReplicaOn
            : step.text == u"replica off" ? Statement::ReplicaOff
                                          : Statement::MasterOff;
    case Drain:
    case Align:
    case AwaitReceived: return Statement::None;
    default: qFatal("the model does not know the step %s", qPrintable(toString(step.kind)));
    }
}

const char *eventText(Statement::Kind kind)
{
    constexpr std::array kTexts{"Baton waits for %1",
                                "STOP REPLICA IO_THREAD on %1",
                                "STOP REPLICA on %1",
                                "START REPLICA on %1",
                                "%1 is pointed to %2",
                                "%1 is detached",
                                "RESET REPLICA ALL on %1",
                                "the replica side is enabled on %1",
                                "the replica side is disabled on %1",
                                "the master side is enabled on %1",
                                "the master side is disabled on %1",
                                "%1 is made writable",
                                "%1 is made writable, with semi-sync",
                                "%1 is made read-only",
                                "the dump thread of %2 is killed on %1"};
    return kTexts.at(kind);
}

Event eventOf(const Statement &statement)
{
    return {eventText(statement.kind), statement.target, statement.other};
}

bool isRoot(const ModelServer &server)
{
    return server.source == kNobody || server.isDetached;
}

} // namespace

void Leader::endSessions(State &state, int server)
{
    if (state.late.target == server)
        state.late = {};
    for (KeeperRound *round : {&state.keeper, &state.formerKeeper})
        round->hasLock = round->hasLock && round->master != server;
}

void Leader::takeLock(State &state, int server) const
{
    if (m_bounds.without != Safeguard::ServerLock)
        endSessions(state, server);
}

void Leader::store(State &state, int server, Id record, bool isNewRevision)
{
    const auto isRecorded = [&](Id id, int replica) {
        return id != 0 && m_decisions.record(id).replicas.contains(Decisions::keyOf(replica));
    };
    for (int replica = 0; replica < state.world.count; ++replica) {
        if (isRecorded(record, replica) && state.world.servers[replica].source == server)
            state.dropped &= Mask(~bit(replica));
    }
    state.records[server] = record;
    if (m_bounds.without == Safeguard::ConditionalStore)
        return;
    for (KeeperRound *round : {&state.keeper, &state.formerKeeper}) {
        if (round->master == server)
            *round = {};
    }
    state.run.isBasisOutdated =
        state.run.isBasisOutdated || (isNewRevision && state.run.basis != 0 && server == state.master);
}

/// Either the statement arrives, or, as a fault, it is still on its way when Baton gives up.
void Leader::send(const State &state, const Statement &statement, const Event &event, const Successors &add,
                  const std::function<void(State &, bool)> &then)
{
    State arrived = state;
    arrived.world.send(statement);
    State delayed = arrived;

    arrived.world.execute(statement);
    arrived.world.connect();
    then(arrived, true);
    add(event, arrived);
    if (!mayFail(state))
        return;

    delayed.late = statement;
    ++delayed.faults;
    then(delayed, false);
    add({"a statement for %1 is delayed", statement.target, kNobody, false}, delayed);
}

bool Leader::needsSemiSync(Id record) const
{
    return m_bounds.without != Safeguard::SemiSyncBeforeWrites && record != 0
        && m_decisions.record(record).phase != DurabilityPhase::Alone;
}

// ---- Keeping the policy

void Leader::lookAtMaster(const State &state, int master, const Successors &add)
{
    State next = state;
    takeLock(next, master);
    KeeperRound &round = next.keeper;
    round = {.record = state.records[master],
             .phase = KeeperRound::SeenMaster,
             .master = Index(master),
             .seen = state.world.servers[master],
             .clients = std::uint8_t(state.world.clientsOf(master)),
             .hasLock = true};
    for (int replica = 0; replica < state.world.count; ++replica)
        round.listed |= state.world.servers[replica].isConnected && state.world.servers[replica].source == master
            ? bit(replica)
            : Mask(0);
    round = m_decisions.besidePlan(state, round);
    // The master's lock is taken from a plan only for commits that wait.
    const bool isStalled = round.seen.waits && round.seen.isWritable && (round.clients == 0 || round.seen.waiting != 0);
    if ((round.isBeforePromotion || (round.busy & bit(master)) != 0) && !isStalled)
        return;
    // A round that finds nothing to do changes nothing, so it is left out.
    if (m_decisions.keep(next, round, 0).acts || m_decisions.keep(next, round, 2).acts)
        add({"Baton looks at %1", Index(master)}, next);
}

void Leader::decide(const State &state, const Successors &add)
{
    Mask absent = 0;
    for (int replica = 0; replica < state.world.count; ++replica)
        absent |= state.world.reaches(replica) ? Mask(0) : Mask(bit(replica) & ~state.keeper.listed);
    for (const int patience : {2, 1, 0}) {
        const Decisions::KeeperStep step =
            m_decisions.keep(state, m_decisions.besidePlan(state, state.keeper), patience);
        State next = state;
        next.keeper = step.acts ? KeeperRound{.record = step.record,
                                              .phase = KeeperRound::Decided,
                                              .master = state.keeper.master,
                                              .statement = step.statement,
                                              .absent = absent,
                                              .hasLock = state.keeper.hasLock}
                                : KeeperRound();
        add({"Baton looks at the replicas of %1", state.keeper.master}, next);
    }
}

void Leader::finishRound(const State &state, KeeperRound State::*slot, const Successors &add)
{
    const KeeperRound round = state.*slot;
    const Statement &statement = round.statement;
    State next = state;
    next.*slot = {};
    const bool changesReplica = statement.kind == Statement::ReplicaOn || statement.kind == Statement::ReplicaOff;
    if (changesReplica && !state.world.reaches(statement.target))
        return add({"Baton cannot reach %1", statement.target}, next);
    if (changesReplica)
        takeLock(next, statement.target);
    const bool isSkipped = (m_bounds.without == Safeguard::RecordBeforeAlone && statement.kind == Statement::MasterOff)
        || (m_bounds.without == Safeguard::RecordBeforeEnabling && statement.kind == Statement::ReplicaOn);
    if (round.record != 0 && !isSkipped) {
        // Reachable replicas leave under their own lock.
        for (int replica = 0; replica < state.world.count; ++replica) {
            const InstanceKey key = Decisions::keyOf(replica);
            if (m_decisions.record(round.record).replicas.contains(key)
                || !m_decisions.record(state.records[round.master]).replicas.contains(key))
                continue;
            if ((round.absent & bit(replica)) != 0)
                next.dropped |= bit(replica);
            else if (state.world.reaches(replica))
                takeLock(next, replica);
        }
        store(next, round.master, round.record, true);
    }
    if (statement.kind == Statement::None || (!changesReplica && !(round.hasLock && state.world.reaches(round.master))))
        return add({"the record of %1 is stored", round.master}, next);
    send(next, statement, eventOf(statement), add, [](State &, bool) {});
}

// ---- Plans

void Leader::beginPlans(const State &state, const Successors &add)
{
    const auto begin = [&](Id plan, const Event &event, bool isSwitchover) {
        if (plan == 0)
            return;
        State next = state;
        next.run = {.plan = plan, .basis = state.records[state.master]};
        for (int index = 0; index < state.world.count; ++index)
            next.run.sources[index] = state.world.servers[index].source;
        next.wasSwitched = state.wasSwitched || isSwitchover;
        add(event, next);
    };
    // Whatever the replicas say of the master: the guarantee must not depend on the detection.
    if (!state.world.reaches(state.master))
        begin(m_decisions.failover(state), {"the failover of %1 begins", state.master}, false);
    for (int index = 0; index < state.world.count; ++index) {
        const ModelServer &server = state.world.servers[index];
        if (state.records[index] != 0 && state.world.reaches(index) && isRoot(server) && !server.isWritable
            && (state.replaced & bit(index)) == 0)
            begin(m_decisions.makeWritable(state, index), {"Baton begins to make %1 writable", Index(index)}, false);
        // The model stores no repairs. It assumes one wherever a rollback may have left a replica, which explores more than can happen.
        const bool mayBeLeftOver = server.source != kNobody && state.records[index] == 0
            && (state.replaced & bit(server.source)) == 0
            && (server.isDetached || server.source != state.master || !server.ioRuns || !server.sqlRuns);
        if (mayBeLeftOver && state.world.reaches(index))
            begin(m_decisions.repair(state, index), {"Baton begins to repair %1", Index(index)}, false);
        if (m_bounds.withSwitchover && !state.wasSwitched && index == state.world.count - 1
            && state.world.reaches(state.master))
            begin(m_decisions.switchover(state, index), {"a switchover to %1 begins", Index(index), kNobody, false},
                  true);
    }
}

void Leader::endStep(State &state, const Step &step, bool succeeded) const
{
    PlanRun &run = state.run;
    if (!succeeded && !run.isPromoted
        && (step.onFailure == OnFailure::Abort || step.onFailure == OnFailure::ChooseAnother))
        run.rollsBack = true;
    else if (++run.next == m_decisions.plan(run.plan).steps.size())
        run = {};
}

bool Leader::storeMasterChange(State &state)
{
    const Plan &plan = m_decisions.plan(state.run.plan).plan;
    const MasterChange change = masterChangeFrom(plan.masterChange);
    DurabilityRecord stored =
        m_decisions.record(m_decisions.withoutSafeguard(state.world, state.records[state.master]));
    stored.revision = state.run.isBasisOutdated ? 1 : 0;
    const Result<DurabilityRecord> replaced = recordOfReplaced(stored, change);
    if (!replaced.ok())
        return false;
    store(state, state.master, m_decisions.idOf(*replaced), false);
    store(state, Decisions::indexOf(plan.successor), m_decisions.idOf(change.to), false);
    return state.run.isRecorded = true;
}

/// Returns false if the step is one on a server.
bool Leader::runRecordStep(State &state, const Step &step)
{
    if (step.kind == StepKind::Checkpoint) {
        const Id again = m_decisions.failoverAtCheckpoint(state);
        state.run.rollsBack = again == 0;
        state.run.plan = again == 0 ? state.run.plan : again;
        state.run.next = 0;
        return true;
    }
    bool succeeded = true;
    if (step.kind == StepKind::RecordAcknowledgers)
        succeeded = storeMasterChange(state);
    else if (step.kind == StepKind::BeginDowntime)
        state.replaced |= bit(Decisions::indexOf(step.target));
    else if (step.kind == StepKind::RenameCluster)
        state.master = Decisions::indexOf(step.other);
    else if (step.kind != StepKind::MakeReadOnly) // the attempt to fence; the model assumes that it fails
        return false;
    endStep(state, step, succeeded);
    return true;
}

/// As DurabilityRecords::prepare().
bool Leader::prepare(State &state, const Step &step, bool &needs)
{
    const Plan &plan = m_decisions.plan(state.run.plan).plan;
    for (const InstanceKey &key : concernsDurability(step.kind) ? plan.managedMasters : QList<InstanceKey>()) {
        const Index master = Decisions::indexOf(key);
        if (state.records[master] == 0 || (state.run.isPromoted && key != plan.successor))
            continue;
        const Id record = m_decisions.beforeStep(state, master);
        if (record == 0)
            return false;
        // The model has no revisions. Making a master writable changes its record if only in that.
        if (record != state.records[master] || (step.kind == StepKind::SetWriteable && key == step.target))

            store(state, master, record, true);
        needs = needs || (key == step.target && needsSemiSync(record));
    }
    return true;
}

/// The part of a step that waits for replication.
bool Leader::await(State &state, const Step &step)
{
    World &world = state.world;
    const Index target = Decisions::indexOf(step.target);
    const Index other = Decisions::indexOf(step.other);
    const auto catchUp = [&world](int replica, Mask wanted) {
        if ((wanted & ~world.servers[replica].has()) != 0 && world.receives(replica))
            world.receive(replica);
        world.apply(replica);
        return (wanted & ~world.servers[replica].log) == 0;
    };
    switch (step.kind) {
    case StepKind::Drain: return catchUp(target, 0);
    case StepKind::Fetch:
    case StepKind::Align: return world.reaches(other) && catchUp(target, world.servers[other].log);
    case StepKind::AwaitReceived: return world.reaches(other) && catchUp(other, world.servers[target].has());
    case StepKind::PointTo: {
        // A failover does not wait for the handshake before the promotion, so the replica need never connect.
        const Plan &plan = m_decisions.plan(state.run.plan).plan;
        return world.servers[target].isConnected || (!plan.masterChange.isEmpty() && !plan.isSwitch());
    }
    case StepKind::Attach: return world.servers[target].isConnected;
    default: return true;
    }
}

/// As PlanRunner::settleEarlyAttach().
void Leader::settleEarlyAttach(State &state) const
{
    PlanRun &run = state.run;
    if (!run.rollsBack || run.isAttached == 0)
        return;
    if (state.world.reaches(state.master)) {
        takeLock(state, state.master);
        state.world.execute({Statement::Reset, state.master});
        run.isAttached = 0;
        return;
    }
    const bool isPromotion = m_decisions.plan(run.plan).steps.at(run.next).kind == StepKind::SetWriteable;
    run.rollsBack = false;
    ++run.next;
    if (isPromotion)
        run = {.plan = run.plan, .next = run.next, .isPromoted = true};
}

void Leader::runStep(const State &state, const Successors &add)
{
    const Step &step = m_decisions.plan(state.run.plan).steps.at(state.run.next);
    State next = state;
    const Index target = Decisions::indexOf(step.target);
    if (runRecordStep(next, step))
        return add({step.kind == StepKind::Checkpoint                ? "the plan is made again"
                        : step.kind == StepKind::RecordAcknowledgers ? "the records for %1 are stored"
                                                                     : "the plan goes on",
                    target},
                   next);
    Statement statement{statementKind(step), target, Decisions::indexOf(step.other)};
    if (step.kind == StepKind::ReattachMasterHost)
        statement.other = state.world.servers[target].source;
    bool needs = false;
    if (state.world.reaches(target))
        takeLock(next, target);
    const bool commitsWait = step.kind == StepKind::SetReadOnly && state.world.servers[target].waiting != 0;
    if (!state.world.reaches(target) || commitsWait || !prepare(next, step, needs)) {
        endStep(next, step, false);
        settleEarlyAttach(next);
        return add({"a step on %1 fails", target}, next);
    }
    if (statement.kind == Statement::None) {
        endStep(next, step, await(next, step));
        return add(eventOf(statement), next);
    }
    if (statement.kind == Statement::MakeWritable && needs)
        statement.kind = Statement::MakeWritableWithSemiSync;
    if (statement.kind != Statement::PointTo)
        statement.other = kNobody;
    next.run.touched |= bit(target);
    send(next, statement, eventOf(statement), add, [&](State &after, bool hasArrived) {
        if (step.kind == StepKind::SetWriteable
            && (hasArrived || m_bounds.without != Safeguard::NoRollbackAfterPromotion))
            after.run = {.plan = after.run.plan, .next = after.run.next, .isPromoted = true};
        after.run.isAttached = after.run.isAttached != 0 || attachesBeforePromotion(step) ? 1 : 0;
        endStep(after, step, hasArrived && await(after, step));
        settleEarlyAttach(after);
        if (after.run.isPromoted)
            after.run.touched = 0;
    });
}

void Leader::rollBack(const State &state, const Successors &add)
{
    State next = state;
    PlanRun &run = next.run;
    if (std::exchange(run.isRecorded, false)) {
        const DurabilityRecord record = m_decisions.record(state.records[state.master]);
        store(next, Decisions::indexOf(record.successor), 0, false);
        store(next, state.master, m_decisions.idOf(recordAfterRollback(record)), false);
        return add({"the rollback withdraws the records"}, next);
    }
    if (run.touched == 0) {
        run = {};
        return add({"the plan is rolled back"}, next);
    }
    const auto target = Index(std::bit_width(run.touched) - 1);
    run.touched &= Mask(~bit(target));
    if (!state.world.reaches(target))
        return add({"the rollback cannot reach %1", target}, next);
    takeLock(next, target);
    const ModelServer &server = state.world.servers[target];
    Statement statement{Statement::StartThreads, target};
    if (target == state.master && m_decisions.plan(run.plan).plan.isSwitch())
        statement.kind =
            needsSemiSync(state.records[target]) ? Statement::MakeWritableWithSemiSync : Statement::MakeWritable;
    else if (target != state.master && (server.source != run.sources[target] || server.isDetached))
        statement = {Statement::PointTo, target, run.sources[target]};
    send(next, statement, eventOf(statement), add, [](State &, bool) {});
}

/// Fences replaced masters.
void Leader::repair(const State &state, const Successors &add)
{
    for (int index = 0; index < state.world.count; ++index) {
        if ((state.replaced & bit(index)) == 0 || !state.world.reaches(index) || !state.world.servers[index].isWritable)
            continue;
        State next = state;
        const Statement fence{Statement::MakeReadOnly, Index(index)};
        next.world.execute(fence);
        add(eventOf(fence), next);
    }
}

void Leader::replace(State &state)
{
    if (state.keeper.phase == KeeperRound::Decided)
        state.formerKeeper = state.keeper;
    state.keeper = {};
    state.run.rollsBack = state.run.plan != 0 && !state.run.isPromoted && state.run.isAttached == 0;
}

void Leader::addEvents(const State &state, const Successors &add)
{
    if (state.run.plan != 0)
        state.run.rollsBack ? rollBack(state, add) : runStep(state, add);
    if (state.formerKeeper.phase == KeeperRound::Decided)
        finishRound(state, &State::formerKeeper, add);
    if (state.keeper.phase == KeeperRound::Decided)
        finishRound(state, &State::keeper, add);
    if (state.keeper.phase == KeeperRound::SeenMaster)
        decide(state, add);
    repair(state, add);
    if (state.run.plan == 0)
        beginPlans(state, add);
    for (int index = 0; index < state.world.count && state.keeper.phase == KeeperRound::Idle; ++index) {
        const bool hasPolicy = state.records[index] != 0 || (index == state.master && state.faults == 0);
        if (hasPolicy && state.world.reaches(index) && isRoot(state.world.servers[index]))
            lookAtMaster(state, index, add);
    }
}

} // namespace baton::checker
