// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/failover/masterrepair.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

namespace {

constexpr auto kNow = PlanPhase::AfterCheckpoint;

/// `m` answers and is read-only; `a`, `b` and `c` follow it.
Result<Plan> opened(const Untidy &change, PlanPhase phase = kNow, const FailoverTerms &terms = {})
{
    FleetBuilder fleet;
    build(fleet);
    fleet.find(m).with([](Server &one) {
        one.observation = ServerBuilder(u"any"_s, 1).server().observation;
        one.instance.readOnly = true;
    });
    change(fleet);
    return planNonWriteableMaster(fleet.cluster(), keyOf(m), Policy(), phase, terms);
}

/// What each replica of a semi-sync master is: its priority, and whether it acknowledges.
struct Replica {
    int priority = 0;
    bool acknowledges = false;
};

Result<Plan> counted(
    int needed, const QList<Replica> &replicas, bool exactly, const Untidy &change = [](FleetBuilder &) {})
{
    FleetBuilder fleet;
    fleet.master(m).with([needed](Server &one) {
        SemiSync &semiSync = one.instance.semiSync;
        semiSync.available = semiSync.masterEnabled = semiSync.masterStatus = true;
        semiSync.waitForReplicaCount = needed;
    });
    const QStringList names{a, b, c};
    for (qsizetype i = 0; i < replicas.size(); ++i) {
        fleet.replica(names.at(i)).with([&](Server &one) {
            SemiSync &semiSync = one.instance.semiSync;
            semiSync.available = true;
            semiSync.priority = replicas.at(i).priority;
            semiSync.replicaEnabled = semiSync.replicaStatus = replicas.at(i).acknowledges;
        });
    }
    change(fleet);
    Policy policy;
    policy.enforceExactSemiSync = exactly;
    return planSemiSync(fleet.cluster(), keyOf(m), policy, kNow, {});
}

/// `a replica on, c replica off`.
QString changesOf(const Result<Plan> &plan)
{
    if (!plan.ok())
        return plan.error().message;
    QStringList changes;
    for (const Stage &stage : plan->stages) {
        for (const Step &step : stage.steps) {
            if (step.kind == StepKind::ChangeSemiSync)
                changes << step.target.host + u' ' + step.text;
        }
    }
    return changes.join(u", "_s);
}

} // namespace

/// Repairs of a master that stays the master.
class TstMasterRepair : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aMasterWhoseAliasAnotherClusterHasStaysReadOnly()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m")).server().instance.readOnly = true;
        fleet.replica(QStringLiteral("a"));
        Cluster cluster = fleet.cluster();
        cluster.aliasHolder = QStringLiteral("x:3306");
        const Result<Plan> plan = planNonWriteableMaster(cluster, keyOf(QStringLiteral("m")), {}, PlanPhase::Whole, {});
        QVERIFY(!plan.ok() && plan.error().message.startsWith(u"x:3306 has the cluster alias"));
    }

    void aReadOnlyMasterTakesWritesAgain()
    {
        const Result<Plan> plan = opened([](FleetBuilder &) {}, PlanPhase::Whole);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(
            stagesOf(*plan),
            (QStringList{u"Pre-failover hooks: run-hooks PreFailoverProcesses"_s, u"Check again: checkpoint"_s,
                         u"Accept writes!?: set-writeable m"_s, u"Final hooks?: run-hooks PostFailoverProcesses"_s}));
        QCOMPARE(plan->successor, keyOf(m));
    }

    void semiSyncThatARestartHasEndedComesBackBeforeTheWrites()
    {
        for (const bool canAcknowledge : {true, false}) {
            const Result<Plan> plan = opened([canAcknowledge](FleetBuilder &fleet) {
                fleet.find(m).server().observation.past.lostSemiSync = true;
                fleet.find(m).server().instance.semiSync.available = true;
                fleet.find(a).server().instance.semiSync.replicaEnabled = canAcknowledge;
            });
            QVERIFY(plan.ok());
            QCOMPARE(plan->stages.first().steps.last().kind == StepKind::EnableSemiSync, canAcknowledge);
        }
    }

    void nothingIsPromotedOrRepointedWithABinlogInInnoDb()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(c).server().instance.hasInnoDbBinlog = true;
        refuses(planned(fleet), u"c:3306 keeps its binlog in InnoDB"_s);
        fleet.find(m).server().observation = fleet.find(a).server().observation;
        for (const QString &command : {u"relocate"_s, u"graceful-master-takeover-auto"_s}) {
            const InstanceKey server = keyOf(command == u"relocate" ? b : m);
            refuses(planChange(snapshotOf(fleet), {command, server, keyOf(a)}, Policy()),
                    u"c:3306 keeps its binlog in InnoDB"_s);
        }
        QVERIFY(planChange(snapshotOf(fleet), {u"stop-replica"_s, keyOf(c)}, Policy()).ok());
    }

    void whoStaysReadOnly_data()
    {
        QTest::addColumn<Untidy>("change");
        QTest::addColumn<QString>("says");
        const auto row = [](const char *name, const QString &server, const std::function<void(Server &)> &change,
                            const QString &says) {
            QTest::newRow(name) << Untidy([=](FleetBuilder &fleet) { fleet.find(server).with(change); }) << says;
        };
        row(
            "one that was replaced", m,
            [](Server &one) {
                one.marks.downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}};
            },
            u"another server took over from m:3306"_s);
        row(
            "one beside another writer", b, [](Server &one) { one.instance.readOnly = false; },
            u"b:3306 accepts writes, or did when it last responded; if m:3306 is to be the master"_s);
        // It may have been promoted a moment ago.
        row(
            "one beside a writer that is away", b,
            [](Server &one) {
                one.instance.readOnly = false;
                one.observation.contact = Contact::Unreachable;
            },
            u"b:3306 accepts writes, or did"_s);
        row(
            "one that accepts writes", m, [](Server &one) { one.instance.readOnly = false; },
            u"m:3306 accepts writes"_s);
        row(
            "one that is away", m, [](Server &one) { one.observation.contact = Contact::Unreachable; },
            u"m:3306 does not respond"_s);
        row(
            "a replica", m,
            [](Server &one) {
                one.instance.replication = ServerBuilder(u"any"_s, 1).below(u"q"_s).server().instance.replication;
            },
            u"m:3306 replicates from q:3306"_s);
    }
    void whoStaysReadOnly()
    {
        QFETCH(Untidy, change);
        QFETCH(QString, says);
        refuses(opened(change), says);
    }

    /// These reasons come from records, because its downtime may have been ended long ago.
    void whatOnlyRecordsTellKeepsItReadOnly()
    {
        FailoverTerms replaced, closed;
        replaced.replacedBy = keyOf(a);
        closed.isMeantSo = true;
        const Untidy asItIs = [](FleetBuilder &) {};
        refuses(opened(asItIs, kNow, replaced),
                u"a:3306 took over from m:3306; let it replicate from that one: `baton rejoin m:3306 --to a:3306`"_s);
        refuses(opened(asItIs, kNow, closed), u"m:3306 was made read-only on purpose (set-read-only)"_s);
    }

    /// After a failover the old master has a cluster of its own.
    void whoWasTheMasterBeforeMayBeItAgain()
    {
        FleetBuilder now;
        build(now);
        now.find(m).with([](Server &one) {
            one.observation = ServerBuilder(u"any"_s, 1).server().observation;
            one.instance.readOnly = true;
        });
        ServerBuilder old(u"old"_s, 9);
        old.server().marks.downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}};
        const auto planned = [&] {
            Cluster cluster = now.cluster();
            cluster.formerNames = {u"old:3306"_s};
            cluster.relatives = {std::make_shared<const Server>(old.server())};
            return planNonWriteableMaster(cluster, keyOf(m), Policy(), kNow, {});
        };
        refuses(planned(), u"old:3306 accepts writes, which was the master before m:3306"_s);
        old.fails();
        QVERIFY2(planned().ok(), "it is made read-only when it is back");
    }

    void whoAcknowledges_data()
    {
        QTest::addColumn<int>("needed");
        QTest::addColumn<QList<Replica>>("replicas");
        QTest::addColumn<QString>("enough");
        QTest::addColumn<QString>("exactly");
        const QString idle = u"the right replicas of m:3306 acknowledge already"_s;
        QTest::newRow("one is missing") << 1 << QList<Replica>{{0, false}, {1, false}, {2, false}} << u"c replica on"_s
                                        << u"c replica on"_s;
        QTest::newRow("one of two is missing")
            << 2 << QList<Replica>{{1, true}, {1, false}, {2, false}} << u"c replica on"_s << u"c replica on"_s;
        QTest::newRow("too many") << 1 << QList<Replica>{{1, true}, {3, true}, {2, true}} << idle
                                  << u"c replica off, a replica off"_s;
        QTest::newRow("the wrong one") << 1 << QList<Replica>{{0, true}, {1, false}, {0, false}} << idle
                                       << u"b replica on, a replica off"_s;
        QTest::newRow("as it should be") << 1 << QList<Replica>{{1, true}, {0, false}, {0, false}} << idle << idle;
    }
    void whoAcknowledges()
    {
        QFETCH(int, needed);
        QFETCH(QList<Replica>, replicas);
        QTEST(changesOf(counted(needed, replicas, false)), "enough");
        QTEST(changesOf(counted(needed, replicas, true)), "exactly");
    }

    /// Commits that began to wait before get no acknowledgement any more.
    void whoWaitsAlreadyIsReleased()
    {
        const Result<Plan> plan = counted(1, {{1, false}}, false);
        QVERIFY(plan.ok());
        QVERIFY(stagesOf(*plan).contains(u"Release waiting commits: release-commits m"_s));
    }

    /// As a semi-sync master a replica applies nothing until its own replicas acknowledge.
    void aReplicaWithoutReplicasWaitsForNobody()
    {
        const auto waiting = [](FleetBuilder &fleet) {
            for (const QString &name : {a, b})
                fleet.find(name).with([](Server &one) { one.instance.semiSync.masterEnabled = true; });
            fleet.replica(u"b1"_s, b);
        };
        QCOMPARE(changesOf(counted(1, {{1, false}, {0, false}}, false, waiting)), u"a master off, a replica on"_s);
    }

    void withoutPrioritiesNobodyMay()
    {
        refuses(counted(1, {{0, false}, {0, false}}, false),
                u"m:3306 has too few replicas for semi-sync (needed: 1, usable: 0)"_s);
    }
};

BATON_TEST(TstMasterRepair)
#include "tst_masterrepair.moc"
