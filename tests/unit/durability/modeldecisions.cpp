// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/durability/modeldecisions.h"

#include "model/analysis/analyzer.h"
#include "model/durability/runningplans.h"
#include "model/gtid/gtidset.h"
#include "model/planning/changes/changes.h"
#include "model/planning/failover/masterrepair.h"
#include "model/planning/repair/repairplan.h"
#include "model/planning/switchover/masterswitch.h"
#include "tests/support/fleetbuilder.h"

#include <QJsonDocument>

#include <bit>

namespace baton::checker {

using namespace Qt::StringLiterals;

namespace {

template<typename... Values>
std::string bytesOf(const Values &...values)
{
    static_assert((std::has_unique_object_representations_v<Values> && ...));
    std::string bytes;
    (bytes.append(reinterpret_cast<const char *>(&values), sizeof values), ...);
    return bytes;
}

/// Without what the leader cannot see.
World visible(World world)
{
    world.acknowledged = world.side = 0;
    world.promoted = 0;
    for (int index = 0; index < world.count; ++index) {
        ModelServer &server = world.servers[index];
        if (!world.reaches(index))
            server = {.source = server.source,
                      .isUp = false,
                      .replicaSide = server.replicaSide,
                      .isDetached = server.isDetached};
    }
    world.cutOff = 0;
    return world;
}

QString gtidsOf(const World &world, Mask writes)
{
    GtidSet set;
    for (int write = 0; write < kMaxWrites; ++write) {
        if ((writes & bit(write)) != 0)
            set.add({test::ServerBuilder::uuid(world.origins[write] + 1), {}}, {write + 1, write + 1});
    }
    return set.toString();
}

Coordinates placeAfter(Mask writes)
{
    return {u"bin.000001"_s, 4 + 100 * std::popcount(writes)};
}

int rootOf(const World &world, int server)
{
    for (int hops = 0;
         hops < kMaxServers && world.servers[server].source != kNobody && !world.servers[server].isDetached; ++hops)
        server = int(std::uint8_t(world.servers[server].source));
    return server;
}

Replication linkOf(const World &world, const ModelServer &server)
{
    Replication link;
    link.master = Decisions::keyOf(server.source);
    if (server.isDetached)
        link.master.host.prepend(u"//");
    link.masterGiven = link.master;
    link.gtidUse = GtidUse::MySql;
    link.ioThread = server.isConnected ? ThreadState::Running
        : server.ioRuns                ? ThreadState::Other
                                       : ThreadState::Stopped;
    link.sqlThread = server.sqlRuns ? ThreadState::Running : ThreadState::Stopped;
    link.retrievedGtid = gtidsOf(world, server.relay);
    link.read = placeAfter(server.has());
    link.executed = placeAfter(server.log);
    return link;
}

bool mattersToModel(const Step &step, const Plan &plan)
{
    using enum StepKind;
    constexpr std::array kIgnored{RunHooks, EndDowntime, FlushLogs, PutTag, DeleteTag, AwaitWriters};
    return !std::ranges::contains(kIgnored, step.kind) && step.text != kThatFar
        && (step.kind != BeginDowntime || step.target == plan.oldMaster);
}

Statement statementOf(const DurabilityStep &step, Index master)
{
    const Index replica = step.replica.isValid() ? Decisions::indexOf(step.replica) : kNobody;
    switch (step.action) {
    case DurabilityAction::GoAlone: return {Statement::MasterOff, master};
    case DurabilityAction::SwitchOn: return {Statement::MasterOn, master};
    case DurabilityAction::EnableReplica: return {Statement::ReplicaOn, replica};
    case DurabilityAction::DisableReplica: return {Statement::ReplicaOff, replica};
    case DurabilityAction::Disconnect: return {Statement::KillDumpThread, master, replica};
    default: return {};
    }
}

} // namespace

Decisions::Decisions(const Bounds &bounds) : m_bounds(bounds)
{
    m_policy.durability = {{{u"*"_s, bounds.policy}}, bounds.acrossDataCenters ? QStringList{u"*"_s} : QStringList()};
}

InstanceKey Decisions::keyOf(int server)
{
    return {u"db%1"_s.arg(server + 1), 3306};
}

Index Decisions::indexOf(const InstanceKey &key)
{
    return key.host.isEmpty() ? kNobody : Index(key.host.back().digitValue() - 1);
}

qint64 Decisions::startedAt(const ModelServer &server)
{
    return 1000 + 10 * server.run;
}

bool Decisions::isOfPresentRun(const World &world, int server, const AckReplica &entry) const
{
    return isSameRun(entry, serverOf(world, server, 0).instance);
}

Mask Decisions::writesIn(const World &world, const QString &gtids)
{
    Mask writes = 0;
    for (int write = 0; write < world.writes(); ++write)
        writes |= GtidSet::parse(gtids)->contains(*GtidSet::parse(gtidsOf(world, bit(write)))) ? bit(write) : Mask(0);
    return writes;
}

Server Decisions::serverOf(const World &world, int index, Id record) const
{
    const ModelServer &model = world.servers[index];
    test::ServerBuilder builder(keyOf(index).host, index + 1);
    Server server = model.isUp ? builder.server() : builder.fails().server();
    Instance &instance = server.instance;
    instance.dataCenter = index < 2 ? u"east"_s : u"west"_s;
    instance.semiSync = {.available = true,
                         .masterEnabled = model.waits,
                         .masterStatus = model.waits,
                         .replicaEnabled = model.replicaSide,
                         .replicaStatus = model.acknowledges,
                         .masterTimeoutMs = kPolicySemiSync.timeoutMs,
                         .waitForReplicaCount = 1,
                         .clients = world.clientsOf(index),
                         .waitsAfterSync = true,
                         .isAfterSync = true,
                         .waitsWithoutReplicas = true};
    instance.readOnly = !model.isWritable;
    instance.uptimeSeconds = 1000;
    instance.startedAt = !model.isUp                                             ? 0
        : m_bounds.without == Safeguard::RestartCheck && model.source != kNobody ? startedAt({})
                                                                                 : startedAt(model);
    instance.crashSafety.keepsRelayLog = world.keepsRelayLogs;
    instance.gtidExecuted = gtidsOf(world, model.log & ~model.waiting);
    instance.binlog = placeAfter(model.log);
    instance.commits.waiting = std::popcount(model.waiting);
    if (model.source != kNobody)
        instance.replication = linkOf(world, model);
    if (m_bounds.hasShortRuns && model.isUp && model.source != kNobody && !model.isDetached) {
        instance.uptimeSeconds = 0;
        instance.startedAt = startedAt({});
        if (m_bounds.without != Safeguard::BinlogOfShortRun)
            instance.binlog.file = u"bin.00000%1"_s.arg(model.run + 1);
    }
    if (record != 0) {
        ServerRecord stored;
        stored.durability = m_records.at(record);
        server.marks.record = SharedRecord(stored);
    }
    return server;
}

Cluster Decisions::clusterOf(const World &world, int root, Id record) const
{
    Cluster cluster;
    cluster.name = cluster.alias = keyOf(root).toString();
    for (int index = 0; index < world.count; ++index) {
        if (rootOf(world, index) != root) {
            cluster.relatives << std::make_shared<const Server>(serverOf(world, index, 0));
            continue;
        }
        Server server = serverOf(world, index, index == root ? record : Id(0));
        server.clusterName = cluster.name;
        server.depth = index == root ? 0 : world.servers[index].source == root ? 1 : 2;
        cluster.servers << std::make_shared<const Server>(std::move(server));
    }
    return cluster;
}

/// The master as it responded earlier, and the replicas as they are now.
Cluster Decisions::withKeeperView(const State &state, const KeeperRound &round, int patience) const
{
    World world = visible(state.world);
    world.servers[round.master] = round.seen;
    for (ModelServer &replica : world.servers) {
        if (m_bounds.without == Safeguard::CaughtUpReplica && replica.source == round.master)
            replica.relay |= round.seen.log & ~replica.log;
    }
    Cluster cluster = clusterOf(world, round.master, round.record);
    for (ServerPtr &entry : cluster.servers) {
        Server server = *entry;
        const Index index = indexOf(server.key());
        if (index == round.master) {
            server.instance.semiSync.clients = round.clients;
            const bool isStalled =
                round.seen.waits && round.seen.isWritable && (round.clients == 0 || round.seen.waiting != 0);
            const Duration limit = m_policy.durability.aloneAfter;
            const std::array<Duration, 3> stalledFor{100ms, limit + 100ms, 10 * limit};
            server.observation.unacknowledgedSince = isStalled ? test::at(0s) - stalledFor.at(patience) : kNever;
        } else if (!server.observation.valid()) {
            server.observation.lastComplete = server.observation.failingSince = test::at(patience == 0 ? 0s : -1min);
        } else if ((round.restarted & bit(index)) != 0) {
            server.observation.lastComplete = server.observation.lastSent = server.observation.lastAnswered =
                test::at(1min);
            server.instance.uptimeSeconds = 10;
        }
        entry = std::make_shared<const Server>(std::move(server));
    }
    return cluster;
}

KeeperRound Decisions::besidePlan(const State &state, KeeperRound round) const
{
    if (state.run.plan == 0)
        return round;
    const ModelPlan &model = plan(state.run.plan);
    RunningPlan running{{}, model.plan};
    const int next = model.steps.at(state.run.next).id;
    for (const Stage &stage : model.plan.stages) {
        for (const Step &step : stage.steps) {
            // The step after the promotion counts as begun, because the model does not know whether that has failed.
            if (state.run.isPromoted && step.id <= next)
                running.steps << StepRecord{{}, 0,  step, step.id < next ? StepState::Done : StepState::Started, {}, {},
                                            {}, {}, {}};
        }
    }
    const PlanActivity activity = activityOf({running}, keyOf(round.master));
    for (int index = 0; index < state.world.count; ++index)
        round.busy |= activity.busy.contains(keyOf(index)) ? bit(index) : Mask(0);
    round.isBeforePromotion = round.isBeforePromotion || activity.isBeforePromotion;
    return round;
}

Decisions::KeeperStep Decisions::keep(const State &state, const KeeperRound &round, int patience)
{
    KeeperRound seen = round;
    seen.hasLock = false;
    World others = visible(state.world);
    others.servers[round.master] = {};
    const auto [found, isNew] = m_keeperSteps.try_emplace(bytesOf(others, seen, patience));
    if (!isNew)
        return found->second;
    if (m_bounds.without == Safeguard::SuccessorInRecord && round.record != 0) {
        DurabilityRecord record = m_records.at(round.record);
        record.successor = {};
        seen.record = idOf(record);
    }
    if (m_bounds.without == Safeguard::DisconnectedBeforeLeaving) {
        for (int index = 0; index < state.world.count; ++index) {
            if (!state.world.reaches(index)
                && (std::exchange(seen.listed, Mask(seen.listed & ~bit(index))) & bit(index)) != 0 && seen.clients > 0)
                --seen.clients;
        }
    }
    const Cluster cluster = withKeeperView(state, seen, patience);
    // The model's replicas acknowledge whatever they have, so no commit needs releasing.
    DurabilityView view{.cluster = cluster,
                        .master = *cluster.master(),
                        .policy = m_policy,
                        .now = test::at(0s),
                        .connected = QSet<quint32>(),
                        .lastHelp = test::at(-1s)};
    for (int index = 0; index < state.world.count; ++index) {
        if ((seen.listed & bit(index)) != 0)
            view.connected->insert(quint32(index + 1));
        if ((seen.busy & bit(index)) != 0)
            view.busy << keyOf(index);
        if (const ServerPtr server = cluster.find(keyOf(index)); server && (seen.restarted & bit(index)) == 0)
            view.earlierRuns.insert(server->key(), confirmedEntry(server->instance));
    }
    view.isBeforePromotion = seen.isBeforePromotion;
    const DurabilityStep step = nextDurabilityStep(view);
    return found->second = {step.action > DurabilityAction::Look, step.record ? idOf(*step.record) : Id(0),
                            statementOf(step, round.master)};
}

Id Decisions::idOf(DurabilityRecord record)
{
    record.revision = 0;
    record.confirmed = {};
    const QByteArray text = QJsonDocument(toJson(record)).toJson(QJsonDocument::Compact);
    Id &id = m_recordIds[text];
    if (id == 0) {
        Q_ASSERT(m_records.size() < std::numeric_limits<Id>::max());
        id = Id(m_records.size());
        m_records.push_back(record);
    }
    return id;
}

Id Decisions::idOf(const Result<Plan> &plan)
{
    if (!plan.ok())
        return 0;
    Id &id = m_planIds[plan->hash().toLatin1() + QJsonDocument(plan->masterChange).toJson(QJsonDocument::Compact)];
    if (id != 0)
        return id;
    ModelPlan model{*plan, {}};
    for (const Stage &stage : plan->stages)
        std::ranges::copy_if(stage.steps, std::back_inserter(model.steps),
                             [&](const Step &step) { return mattersToModel(step, *plan); });
    if (m_bounds.without == Safeguard::DepartureCheck)
        model.steps.removeIf([](const Step &step) { return step.why.startsWith(u"No earlier request"); });
    if (m_bounds.without == Safeguard::LastingFence) // as a failover without a policy does it
        std::stable_partition(model.steps.begin(), model.steps.end(), [](const Step &step) {
            return step.kind != StepKind::PointTo && step.kind != StepKind::DetachMasterHost;
        });
    Q_ASSERT(m_plans.size() < std::numeric_limits<Id>::max());
    m_plans.push_back(model);
    return id = Id(m_plans.size() - 1);
}

template<typename Make>
Id Decisions::remembered(char kind, const State &state, int argument, Make make)
{
    const std::string key = bytesOf(kind, visible(state.world), state.records, state.run.plan, state.run.basis,
                                    state.run.next, state.run.touched, argument);
    const auto found = m_results.find(key);
    return found != m_results.end() ? found->second : m_results[key] = make(visible(state.world));
}

Id Decisions::withoutSafeguard(const World &world, Id id)
{
    // The required GTIDs would make up for a replica that has not caught up.
    const bool ignoresRequired =
        m_bounds.without == Safeguard::RequiredGtids || m_bounds.without == Safeguard::CaughtUpReplica;
    if (m_bounds.without != Safeguard::EveryReplicaReached && !ignoresRequired)
        return id;
    DurabilityRecord record = m_records.at(id);
    for (int index = 0; index < world.count; ++index) {
        if (m_bounds.without == Safeguard::EveryReplicaReached && !world.reaches(index))
            record.replicas.remove(keyOf(index));
    }
    if (ignoresRequired)
        record.required.clear();
    return idOf(record);
}

Id Decisions::failover(const State &state)
{
    return remembered('f', state, state.master, [&](const World &) { return idOf(planFailover(state)); });
}

Result<Plan> Decisions::planFailover(const State &state)
{
    const World world = visible(state.world);
    const Cluster cluster = clusterOf(world, state.master, withoutSafeguard(world, state.records[state.master]));
    return planDeadMaster(cluster, keyOf(state.master), m_policy, PlanPhase::Whole);
}

Id Decisions::failoverAtCheckpoint(const State &state)
{
    return remembered('c', state, state.master, [&](const World &world) {
        World earlier = world;
        for (int index = 0; index < world.count; ++index)
            earlier.servers[index].ioRuns = world.servers[index].ioRuns || (state.run.touched & bit(index)) != 0;
        const Id record = withoutSafeguard(world, state.run.basis);
        const Cluster before = clusterOf(earlier, state.master, record);
        FailoverTerms terms;
        terms.before = &before;
        // The master is not asked again.
        earlier = world;
        earlier.servers[state.master] = {.source = world.servers[state.master].source,
                                         .isUp = false,
                                         .isDetached = world.servers[state.master].isDetached};
        return idOf(planDeadMaster(clusterOf(earlier, state.master, record), keyOf(state.master), m_policy,
                                   PlanPhase::AfterCheckpoint, terms));
    });
}

Id Decisions::switchover(const State &state, int successor)
{
    return remembered('s', state, state.master * kMaxServers + successor, [&](const World &world) {
        const FleetSnapshot fleet = test::snapshotOf(clusterOf(world, state.master, state.records[state.master]));
        return idOf(
            planChange(fleet, {kSwitchAutoCommand.toString(), keyOf(state.master), keyOf(successor)}, m_policy));
    });
}

Id Decisions::repair(const State &state, int replica)
{
    return remembered('r', state, state.master * kMaxServers + replica, [&](const World &world) {
        Cluster all = clusterOf(world, state.master, state.records[state.master]);
        for (int index = 0; index < world.count; ++index) {
            if (index != state.master && rootOf(world, index) == index)
                all.servers << clusterOf(world, index, state.records[index]).servers;
        }
        const FleetSnapshot fleet = test::snapshotOf(all);
        const ServerPtr server = fleet.find(keyOf(replica));
        if (!server)
            return Id(0);
        const PendingRepair pending{.master = keyOf(state.master),
                                    .source = keyOf(state.master),
                                    .interimSources = {server->instance.replication.master},
                                    .isRollback = true,
                                    .startsIoThread = true,
                                    .startsSqlThread = true};
        const Result<Plan> plan = planRepair(
            fleet, automaticOrder(Orderer::Baton, kRepairCommand.toString(), server->key()), m_policy, pending);
        return plan.ok() && !plan->stages.isEmpty() ? idOf(plan) : Id(0);
    });
}

Id Decisions::makeWritable(const State &state, int master)
{
    return remembered('w', state, master, [&](const World &world) {
        const Cluster cluster = clusterOf(world, master, state.records[master]);
        if (!countFacts(cluster, *cluster.master(), m_policy).wasRestartedUnderPolicy)
            return Id(0);
        return idOf(planNonWriteableMaster(cluster, keyOf(master), m_policy, PlanPhase::AfterCheckpoint, {}));
    });
}

Id Decisions::beforeStep(const State &state, int master)
{
    return remembered('b', state, master, [&](const World &world) {
        const ModelPlan &running = plan(state.run.plan);
        const Step &step = running.steps.at(state.run.next);
        const Instance target = serverOf(world, indexOf(step.target), 0).instance;
        const Result<DurabilityRecord> record =
            recordBeforeStep(m_records.at(state.records[master]), keyOf(master), running.plan, step, target);
        return record.ok() ? idOf(*record) : m_bounds.without == Safeguard::FenceCheck ? state.records[master] : Id(0);
    });
}

} // namespace baton::checker
