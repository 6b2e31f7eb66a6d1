// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/failover/planners.h"
#include "tests/support/testmain.h"
#include "tests/unit/decisions/untidyfleets.h"

#include <QJsonDocument>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// A plan, and the fleet that it was made for.
struct Drawn {
    unsigned seed;
    FleetSnapshot fleet;
    Plan plan;

    bool isFailover() const { return plan.kind == kDeadMasterKind || plan.kind == kDeadCoMasterKind; }
    bool replacesMaster() const { return isFailover() || plan.isSwitch(); }
    QList<Step> steps() const
    {
        QList<Step> all;
        for (const Stage &stage : plan.stages)
            all << stage.steps;
        return all;
    }
    /// The stages in which one of `kinds` is done to `target`, in order.
    QList<qsizetype> stagesOf(const QList<StepKind> &kinds, const InstanceKey &target) const
    {
        QList<qsizetype> found;
        for (qsizetype i = 0; i < plan.stages.size(); ++i) {
            for (const Step &step : plan.stages.at(i).steps) {
                if (kinds.contains(step.kind) && step.target == target)
                    found << i;
            }
        }
        return found;
    }
    /// The stage in which the successor of a replaced master begins to take writes; -1 when there is none.
    qsizetype opening() const
    {
        return replacesMaster() ? stagesOf({StepKind::SetWriteable}, plan.successor).value(0, -1) : -1;
    }
};

FleetSnapshot afterMoves(FleetSnapshot fleet, const QList<Move> &moves)
{
    for (const Move &move : moves) {
        Server server = *fleet.find(move.server);
        server.instance.replication.master = move.to;
        const auto moved = std::make_shared<const Server>(std::move(server));
        fleet.servers.insert(moved->key(), moved);
        Cluster cluster = *fleet.clusterOf(moved->key());
        std::replace_if(
            cluster.servers.begin(), cluster.servers.end(),
            [&](const ServerPtr &one) { return one->key() == moved->key(); }, moved);
        fleet.clusters.insert(cluster.name, std::make_shared<const Cluster>(cluster));
    }
    return fleet;
}

bool suits(const Cluster &cluster, const Server &server, const ChangeCommand &command)
{
    const bool movesReplicas =
        command.scope == ChangeCommand::Scope::Replicas && !QByteArrayView(command.name).contains("siblings");
    return movesReplicas ? !cluster.replicasOf(server.key()).isEmpty() : server.instance.isReplica();
}

ServerPtr anyServer(const Cluster &cluster, Dice &dice)
{
    return cluster.servers.at(dice.below(int(cluster.servers.size())));
}

ChangeOrder anyOrder(const ChangeCommand &command, const FleetSnapshot &fleet, const Cluster &cluster, Dice &dice)
{
    ServerPtr server = anyServer(cluster, dice);
    // Most commands are for a replica, or for a server that has some.
    for (int tries = 0; tries < 3 && !suits(cluster, *server, command); ++tries)
        server = anyServer(cluster, dice);
    ChangeOrder order{QString::fromLatin1(command.name), server->key()};
    const bool isNamed = command.destination == ChangeCommand::Destination::Needed
        || (command.destination == ChangeCommand::Destination::Optional && !dice.oneIn(3));
    for (int tries = 0; isNamed && tries < 2 && (tries == 0 || order.destination == order.server); ++tries)
        order.destination = anyServer(cluster, dice)->key();
    if (dice.oneIn(12))
        order.pattern = u"^[cd]"_s;
    const ServerPtr former = fleet.find(keyOf(dice.oneIn(2) ? u"z"_s : u"y"_s));
    if (former && (dice.oneIn(4) || order.command == kRejoinCommand))
        order.server = former->key();
    order.value = order.command.contains(u"purge") ? u"bin.000002"_s : QString::number(7);
    order.force = dice.oneIn(6);
    return order;
}

/// The plans for one cluster: for a death, for repairs, and for changes by hand, each taken back if it moved a server.
QList<Drawn> plansFor(unsigned seed)
{
    Dice dice(seed);
    const Cluster cluster = untidyCluster(dice);
    const Policy policy = anyPolicy(dice);
    QList<Drawn> drawn;
    const auto add = [&](const FleetSnapshot &fleet, const Result<Plan> &plan) {
        if (plan.ok())
            drawn << Drawn{seed, fleet, *plan};
    };
    const InstanceKey master = keyOf(u"a"_s);
    const InstanceKey dead = dice.oneIn(3) ? anyServer(cluster, dice)->key() : master;
    const Cluster after = afterDeathOf(cluster, dead);
    FailoverTerms terms;
    terms.acceptsLoss = dice.oneIn(5);
    if (dice.oneIn(5))
        terms.successor = anyServer(cluster, dice)->key();
    for (const PlanPhase phase : {PlanPhase::Whole, PlanPhase::AfterCheckpoint})
        add(snapshotOf(after), plannerForDeathOf(after, *after.find(dead)).plan(after, dead, policy, phase, terms));

    const FleetSnapshot fleet = untidyFleet(cluster, dice);
    for (const QStringView kind : {kSemiSyncKind, kNonWriteableKind})
        add(fleet, plannerOf(kind)->plan(cluster, master, policy, PlanPhase::Whole, terms));
    add(fleet, planChange(fleet, {u"graceful-master-takeover-auto"_s, master}, policy));
    constexpr unsigned kChanges = 5;
    for (unsigned i = 0; i < kChanges; ++i) {
        const ChangeCommand &command = changeCommands().at((seed * kChanges + i) % changeCommands().size());
        const ChangeOrder order = anyOrder(command, fleet, cluster, dice);
        const Result<Plan> plan = planChange(fleet, order, policy);
        add(fleet, plan);
        if (plan.ok() && !plan->moves.isEmpty()) {
            const FleetSnapshot moved = afterMoves(fleet, plan->moves);
            add(moved, planUndo(moved, *plan, {kUndoCommand.toString(), order.server}, policy));
        }
    }
    return drawn;
}

bool isInRing(const FleetSnapshot &fleet, const InstanceKey &key)
{
    ServerPtr server = fleet.find(key);
    for (qsizetype hops = 0; server && hops < fleet.servers.size(); ++hops) {
        if (server->instance.replication.master == key)
            return true;
        server = fleet.find(server->instance.replication.master);
    }
    return false;
}

} // namespace

/// What holds for every plan, however untidy the cluster. BATON_PLAN_SEEDS=20000 draws more clusters.
class TstPlanLaws : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        const int seeds = std::max(300, qEnvironmentVariableIntValue("BATON_PLAN_SEEDS"));
        for (int seed = 1; seed <= seeds; ++seed)
            m_drawn << plansFor(unsigned(seed));
    }

    void onlyTheSuccessorIsMadeWriteable()
    {
        forPlans([](const Drawn &d) { return d.plan.successor.isValid(); },
                 [](const Drawn &d) {
                     for (const Step &step : d.steps())
                         QVERIFY(step.kind != StepKind::SetWriteable || step.target == d.plan.successor);
                 });
    }

    /// Taking it back would lose what clients have written.
    void writesBeginNoEarlierThanThePointOfNoReturn()
    {
        forPlans(opens, [](const Drawn &d) {
            const QList<Stage> until = d.plan.stages.first(d.opening() + 1);
            QVERIFY(std::any_of(until.cbegin(), until.cend(), [](const Stage &one) { return one.pointOfNoReturn; }));
        });
    }

    void theSuccessorAnswers()
    {
        forPlans(&Drawn::replacesMaster, [](const Drawn &d) {
            QVERIFY(d.plan.successor != d.plan.oldMaster);
            QVERIFY(d.fleet.find(d.plan.successor)->observation.valid());
        });
    }

    void aFailoverDrainsAndStopsTheSuccessorBeforeItsFirstWrite()
    {
        forPlans([](const Drawn &d) { return d.isFailover() && opens(d); },
                 [](const Drawn &d) {
                     const auto drained = d.stagesOf({StepKind::Drain}, d.plan.successor);
                     const auto stopped = d.stagesOf({StepKind::StopReplication}, d.plan.successor);
                     QVERIFY(!drained.isEmpty() && !stopped.isEmpty());
                     QVERIFY(drained.last() < stopped.last() && stopped.last() < d.opening());
                 });
    }

    void aSwitchClosesTheMasterThenCatchesUpThenOpens()
    {
        forPlans([](const Drawn &d) { return d.plan.isSwitch() && opens(d); },
                 [](const Drawn &d) {
                     const auto closed = d.stagesOf({StepKind::SetReadOnly, StepKind::EndWriting}, d.plan.oldMaster);
                     const auto aligned = d.stagesOf({StepKind::Align}, d.plan.successor);
                     QVERIFY(!closed.isEmpty() && !aligned.isEmpty());
                     QVERIFY(closed.first() < aligned.last() && aligned.last() < d.opening());
                 });
    }

    void everyReplicaHasOneFate()
    {
        forPlans([](const Drawn &d) { return d.replacesMaster() || d.plan.kind == kDeadIntermediateKind; },
                 [](const Drawn &d) {
                     QList<InstanceKey> named;
                     for (const ReplicaAccount &one : d.plan.replicas) {
                         named << one.key;
                         QCOMPARE(one.fate == ReplicaFate::Promoted, d.replacesMaster() && one.key == d.plan.successor);
                     }
                     for (const ServerPtr &replica : d.fleet.replicasOf(d.plan.oldMaster))
                         QCOMPARE(named.count(replica->key()), 1);
                 });
    }

    /// But for co-masters that were asked for.
    void movesMakeNoRing()
    {
        forPlans([](const Drawn &d) { return !d.plan.moves.isEmpty() && d.plan.method != MoveMethod::CoMaster; },
                 [](const Drawn &d) {
                     const FleetSnapshot after = afterMoves(d.fleet, d.plan.moves);
                     for (const Move &move : d.plan.moves)
                         QVERIFY(!isInRing(after, move.server) || isInRing(d.fleet, move.server));
                 });
    }

    void stepsAreNumberedExplainedAndLimited()
    {
        forPlans(all, [](const Drawn &d) {
            int last = 0;
            for (const Step &step : d.steps()) {
                QVERIFY(step.id > std::exchange(last, step.id));
                QVERIFY(!step.why.isEmpty());
                QVERIFY(step.budget > 0s);
            }
        });
    }

    /// A plan is resumed from its JSON.
    void jsonIsReadBackTheSame()
    {
        forPlans(all, [](const Drawn &d) {
            const QJsonObject json = toJson(d.plan);
            const Result<Plan> read = planFromJson(json);
            QVERIFY(read.ok());
            QCOMPARE(toJson(*read), json);
            if (d.plan.isByHand()) // only those can be undone
                QCOMPARE(read->moves, d.plan.moves);
        });
    }

private:
    static bool all(const Drawn &) { return true; }
    static bool opens(const Drawn &d) { return d.opening() >= 0; }

    /// Prints the first plan that breaks the law. Fails too when the law applies to so few that it shows nothing.
    void forPlans(const std::function<bool(const Drawn &)> &applies, void (*law)(const Drawn &)) const
    {
        int judged = 0;
        for (const Drawn &one : m_drawn) {
            if (!applies(one))
                continue;
            ++judged;
            law(one);
            if (QTest::currentTestFailed()) {
                qInfo().noquote() << "seed" << one.seed << one.plan.summary
                                  << QJsonDocument(toJson(one.plan)).toJson(QJsonDocument::Compact);
                return;
            }
        }
        QVERIFY2(judged >= 30, qPrintable(u"only %1 such plans"_s.arg(judged)));
    }

    QList<Drawn> m_drawn;
};

BATON_TEST(TstPlanLaws)
#include "tst_planlaws.moc"
