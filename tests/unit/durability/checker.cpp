// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/durability/checker.h"

#include "tests/unit/durability/modelleader.h"

#include <cstring>

namespace baton::checker {

using namespace Qt::StringLiterals;

namespace {

static_assert(std::has_unique_object_representations_v<State>);

bool isSameState(const State &one, const State &other)
{
    return std::memcmp(&one, &other, sizeof(State)) == 0;
}

/// The states in the order of their discovery.
class StateTable
{
public:
    using Number = std::uint32_t;
    static constexpr Number kNone = std::numeric_limits<Number>::max();

    Number size() const { return Number(m_states.size()); }
    const State &at(Number number) const { return m_states[number]; }

    Number add(const State &state)
    {
        if (2 * m_states.size() >= m_slots.size()) {
            m_slots.assign(std::max<size_t>(1024, 2 * m_slots.size()), kNone);
            for (Number number = 0; number < size(); ++number)
                slotOf(m_states[number]) = number;
        }
        Number &slot = slotOf(state);
        if (slot == kNone) {
            slot = size();
            m_states.push_back(state);
        }
        return slot;
    }

private:
    Number &slotOf(const State &state)
    {
        size_t at = qHashBits(&state, sizeof state) & (m_slots.size() - 1);
        while (m_slots[at] != kNone && !isSameState(m_states[m_slots[at]], state))
            at = (at + 1) & (m_slots.size() - 1);
        return m_slots[at];
    }

    std::deque<State> m_states;
    std::vector<Number> m_slots;
};

class Checker
{
public:
    explicit Checker(const Bounds &bounds) : m_bounds(bounds), m_leader(bounds) {}

    Verdict run()
    {
        m_table.add(protectedCluster());
        m_parents.push_back(StateTable::kNone);
        Verdict verdict;
        for (Number number = 0; number < m_table.size(); ++number) {
            const State &state = m_table.at(number);
            verdict.states = m_table.size();
            verdict.promotions += state.world.promoted != 0 ? 1 : 0;
            if (state.world.violation != World::NoViolation)
                return violated(verdict, number,
                                state.world.violation == World::LostWrite ? u"an acknowledged write is lost"_s
                                                                          : u"a second master completes a commit"_s);
            m_routine.push_back(number);
            addEvents(state, [&](const Event &event, const State &next) {
                verdict.dropped += next.world.count == 0 ? 1 : 0;
                const Number found = m_table.add(next);
                m_parents.resize(m_table.size(), number);
                if (event.isRoutine && m_routine.back() == number)
                    m_routine.back() = found;
            });
        }
        const Number stuck = m_bounds.policy == DurabilityPolicy::Lossless ? firstWithoutProgress() : StateTable::kNone;
        if (stuck == StateTable::kNone)
            return verdict;
        verdict = violated(verdict, stuck, u"writes do not resume"_s);
        const Result<Plan> plan = m_leader.decisions().planFailover(m_table.at(stuck));
        verdict.events << (plan.ok() ? u"(a failover can be planned)"_s
                                     : u"(no failover: %1)"_s.arg(plan.error().message));
        return verdict;
    }

private:
    using Number = StateTable::Number;

    /// Asynchronous replication, after Baton has begun the policy.
    State protectedCluster()
    {
        State state;
        World &world = state.world;
        world.count = Index(m_bounds.servers);
        world.keepsRelayLogs = m_bounds.keepsRelayLogs;
        world.servers[0].isWritable = true;
        for (int replica = 1; replica < world.count; ++replica) {
            world.servers[replica].replicaSide = false;
            world.execute({Statement::PointTo, Index(replica), 0});
        }
        world.connect();
        for (bool hasChanged = true; std::exchange(hasChanged, false);) {
            addEvents(State(state), [&](const Event &event, const State &next) {
                if (event.isRoutine && !std::exchange(hasChanged, true))
                    state = next;
            });
        }
        Q_ASSERT(m_leader.decisions().record(state.records[0]).phase == DurabilityPhase::Protected);
        return state;
    }

    bool isPlanned(const State &state, int replica)
    {
        return masterChangeFrom(m_leader.decisions().plan(state.run.plan).plan.masterChange)
            .from.replicas.contains(Decisions::keyOf(replica));
    }

    /// The guarantee assumes that Baton has time to record a replica that has left the record and then connects again by itself.
    bool keepsAssumption(State &state)
    {
        const World &world = state.world;
        for (int replica = 0; replica < world.count; ++replica) {
            const ModelServer &server = world.servers[replica];
            if ((state.dropped & bit(replica)) != 0 && server.isConnected && server.acknowledges)
                state.unrecorded |= bit(replica);
            if ((state.unrecorded & bit(replica)) != 0 && !server.isUp)
                state.unrecordedAndRestarted |= bit(replica);
            state.unrecorded &= state.dropped;
            state.unrecordedAndRestarted &= state.dropped;
            if ((state.unrecorded & bit(replica)) == 0 || server.source == kNobody || state.records[server.source] == 0)
                continue;
            const DurabilityRecord &record = m_leader.decisions().record(state.records[server.source]);
            const bool isCounted = world.reaches(replica) && (state.unrecordedAndRestarted & bit(replica)) == 0
                && (state.run.plan == 0 || isPlanned(state, replica));

            if (record.successor.isValid()
                || (record.phase == DurabilityPhase::Protected && (state.run.plan != 0 || !world.reaches(server.source))
                    && !isCounted))
                return false;
        }
        return true;
    }

    void addEvents(const State &state, const Successors &add)
    {
        const Successors settled = [&](const Event &event, State next) {
            next.world.connect();
            if (!keepsAssumption(next))
                add(event, State()); // without servers, so nothing follows
            else if (!isSameState(next, state))
                add(event, next);
        };
        addReplication(state, settled);
        m_leader.addEvents(state, settled);
        addWritesAndReturns(state, settled);
        if (state.faults < m_bounds.faults)
            addFaults(state, settled);
    }

    static void addReplication(const State &state, const Successors &add)
    {
        for (Index replica = 0; replica < state.world.count; ++replica) {
            State next = state;
            if (state.world.receives(replica)) {
                next.world.receive(replica);
                add({"%1 receives from %2", replica, state.world.servers[replica].source}, next);
            }
            if (state.world.servers[replica].sqlRuns) {
                next = state;
                next.world.apply(replica);
                add({"%1 applies its relay log", replica}, next);
            }
        }
    }

    void addWritesAndReturns(const State &state, const Successors &add) const
    {
        const auto after = [&](const char *text, Index server, const std::function<void(State &)> &change) {
            State next = state;
            change(next);
            add({text, server, kNobody, false}, next);
        };
        for (Index server = 0; server < state.world.count; ++server) {
            if (state.world.servers[server].isWritable && state.world.writes() < m_bounds.writes)
                after("a client writes on %1", server, [server](State &next) { next.world.write(server); });
            if (!state.world.servers[server].isUp)
                after("%1 restarts", server, [server](State &next) { next.world.restart(server); });
        }
        after("the partition ends", kNobody, [](State &next) { next.world.side = next.world.cutOff = 0; });
        if (state.late.kind != Statement::None)
            after("the delayed statement arrives on %1", state.late.target,
                  [](State &next) { next.world.execute(std::exchange(next.late, {})); });
    }

    bool isRecorded(const State &state, Index replica)
    {
        const Index source = state.world.servers[replica].source;
        return source == kNobody || state.records[source] == 0
            || m_leader.decisions().record(state.records[source]).replicas.contains(Decisions::keyOf(replica));
    }

    /// A server that hangs is one that is cut off and does nothing. A server that never returns is one that does not restart.
    void addFaults(const State &state, const Successors &add)
    {
        State faulty = state;
        ++faulty.faults;
        for (Index server = 0; server < state.world.count; ++server) {
            if (!state.world.servers[server].isUp)
                continue;
            State next = faulty;
            next.world.crash(server);
            next.world.servers[server].replicaSide = !m_bounds.startsWithoutReplicaSide;
            if (m_bounds.startsWithoutReplicaSide)
                next.dropped &= (state.unrecorded & bit(server)) != 0 ? next.dropped : Mask(~bit(server));
            else if (!isRecorded(state, server)) // its my.cnf lets it acknowledge
                next.dropped |= bit(server);
            Leader::endSessions(next, server);
            if (next.keeper.phase == KeeperRound::SeenMaster)
                next.keeper.restarted |= bit(server);
            add({"%1 crashes", server, kNobody, false}, next);
        }
        const Mask all = bit(state.world.count) - 1;
        for (Mask cutOff = 1; cutOff <= all; ++cutOff) {
            State next = faulty;
            next.world.cutOff = cutOff;
            next.world.side = 0;
            add({"the leader is cut off from some servers", kNobody, kNobody, false}, next);
            next.world.side = (cutOff & 1U) != 0 ? Mask(all & ~cutOff) : cutOff;
            add({"the network is split", kNobody, kNobody, false}, next);
            next.world.cutOff = 0;
            add({"the servers are split, and the leader reaches all", kNobody, kNobody, false}, next);
        }
        Leader::replace(faulty);
        add({"another leader takes over", kNobody, kNobody, false}, faulty);
        if (state.world.side != 0 && state.world.cutOff != 0) {
            faulty.world.cutOff = all & ~state.world.cutOff;
            add({"a leader on the other side takes over", kNobody, kNobody, false}, faulty);
        }
    }

    /// Whether the leader has what it needs for writes to resume: the master, or every recorded replica with its relay log.
    bool mustResume(const State &state)
    {
        const World &world = state.world;
        if (world.reaches(state.master))
            return true;
        const DurabilityRecord &record = m_leader.decisions().record(state.records[state.master]);
        Mask present = 0;
        bool hasReplica = false;
        for (const auto &[key, entry] : record.replicas.asKeyValueRange()) {
            const Index index = Decisions::indexOf(key);
            if (index == kNobody)
                return false;
            const ModelServer &replica = world.servers[index];
            if (!world.reaches(index) || entry.startedAt == 0
                || !(m_leader.decisions().isOfPresentRun(world, index, entry) || world.keepsRelayLogs))
                return false;
            present |= replica.source == kNobody ? Mask(0) : replica.has();
            hasReplica = hasReplica || replica.source != kNobody;
        }
        // The replicas must also reach each other.
        const bool isSplit = world.side != 0 && world.cutOff == 0;
        return record.phase == DurabilityPhase::Protected && hasReplica && !isSplit
            && (Decisions::writesIn(world, record.required) & ~present) == 0;
    }

    /// Follows the first routine event from each state, which ends in a cycle. Returns the first state whose cycle lets no client
    /// commit although it must.
    Number firstWithoutProgress()
    {
        enum Outcome : std::uint8_t { Unknown, OnPath, Good };
        std::vector<Outcome> outcomes(m_table.size(), Unknown);
        for (Number first = 0; first < m_table.size(); ++first) {
            std::vector<Number> path;
            Number at = first;
            for (; outcomes[at] == Unknown; at = m_routine[at]) {
                outcomes[at] = OnPath;
                path.push_back(at);
            }
            const auto isGood = [this](Number one) {
                const State &state = m_table.at(one);
                // The state after a further write is checked too.
                const ModelServer &master = state.world.servers[state.master];
                return state.world.count == 0 || (master.isWritable && master.waiting == 0) || !mustResume(state);
            };
            if (outcomes[at] == OnPath && std::none_of(std::ranges::find(path, at), path.end(), isGood))
                return *std::min_element(std::ranges::find(path, at), path.end());
            for (const Number one : path)
                outcomes[one] = Good;
        }
        return StateTable::kNone;
    }

    static QString serverNamesIn(Mask servers)
    {
        QStringList names;
        for (int server = 0; server < kMaxServers; ++server) {
            if ((servers & bit(server)) != 0)
                names << Decisions::keyOf(server).host;
        }
        return names.isEmpty() ? u"none"_s : names.join(u' ');
    }

    Verdict violated(Verdict verdict, Number last, const QString &violation)
    {
        verdict.violation = violation;
        for (Number number = last; m_parents[number] != StateTable::kNone; number = m_parents[number]) {
            const State &before = m_table.at(m_parents[number]);
            const World &world = m_table.at(number).world;
            QString text;
            addEvents(before, [&](const Event &event, const State &next) {
                if (text.isEmpty() && isSameState(next, m_table.at(number)))
                    text = QString::fromLatin1(event.text)
                               .replace(u"%1"_s, Decisions::keyOf(event.one).host)
                               .replace(u"%2"_s, Decisions::keyOf(event.other).host);
            });
            if (world.side != before.world.side || world.cutOff != before.world.cutOff)
                text += u" (apart from db1: %1; unreachable for the leader: %2)"_s.arg(serverNamesIn(world.side),
                                                                                       serverNamesIn(world.cutOff));
            verdict.events.prepend(text);
        }
        return verdict;
    }

    const Bounds m_bounds;
    Leader m_leader;
    StateTable m_table;
    std::vector<Number> m_parents;
    std::vector<Number> m_routine; ///< for each state, the one after its first routine event
};

} // namespace

Verdict check(const Bounds &bounds)
{
    return Checker(bounds).run();
}

} // namespace baton::checker
