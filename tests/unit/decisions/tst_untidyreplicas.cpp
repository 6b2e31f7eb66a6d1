// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/transactions.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;

/// Replicas that were delayed, stopped or made to forget before the master died.
class TstUntidyReplicas : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// A replica of MariaDB has a GTID position even when its link uses coordinates.
    void onMariaDbALinkByCoordinatesGoesOnByGtid()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(m).mariaDb(QStringLiteral("0-1-100"));
        for (const QString &name : {a, b, c})
            fleet.find(name).mariaDb(QStringLiteral("0-1-100"), QStringLiteral("0-1-100"));
        Replication &link = fleet.find(b).server().instance.replication;
        link.gtidUse = GtidUse::None;
        link.usingGtid = QStringLiteral("No");
        link.retrievedGtid = QStringLiteral("0-1-21"); // since it last used GTID
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted, c reattached, b reattached"));
        // A replica whose position the successor does not have is lost, with the reason.
        link.read.position += 100;
        const Result<Plan> plan = planned(fleet);
        QCOMPARE(fatesOf(*plan), QStringLiteral("a promoted, c reattached, b lost"));
        QVERIFY2(plan->replicas.last().why.startsWith(u"it has received 1 transaction that a:3306 lacks"),
                 qPrintable(plan->replicas.last().why));
        link.read.position -= 100;
        // The only candidate left is promoted, and the replicas with GTID follow it.
        for (const QString &name : {a, c})
            fleet.find(name).rule(PromotionRule::MustNot);
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("b promoted, a reattached, c reattached"));
    }

    /// A replica with a new master resumes after its last applied transaction, and fetches what it had only received once more.
    void whatADelayedReplicaHasYetToApplyMustStillBeThere()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(a).with([](Server &s) { s.instance.gtidPurged = upTo(70); });
        fleet.find(b).gtids(upTo(50), upTo(100)).with([](Server &s) { s.instance.replication.sqlDelay = 3600; });
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted, c reattached, b lost"));

        FleetBuilder mariaDb;
        mariaDb.master(m).fails().mariaDb(QStringLiteral("0-1-100"));
        mariaDb.replica(a).mariaDb(QStringLiteral("0-1-100"), QStringLiteral("0-1-100"));
        mariaDb.replica(b).mariaDb(QStringLiteral("0-1-50"), QStringLiteral("0-1-100"));
        QCOMPARE(fatesOf(*planned(mariaDb)), QStringLiteral("a promoted, b reattached"));
        mariaDb.find(a).with([](Server &s) { s.instance.gtidLogStart = QStringLiteral("0-1-70"); });
        const Result<Plan> plan = planned(mariaDb);
        QCOMPARE(fatesOf(*plan), QStringLiteral("a promoted, b lost"));
        QVERIFY2(plan->replicas.last().why.contains(u"has purged 20 transactions"),
                 qPrintable(plan->replicas.last().why));
    }

    /// A replica that an operator had stopped is pointed to the new master, and stays stopped.
    void whatSomebodyHadStoppedIsNotStarted()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(b).threads(ThreadState::Stopped, ThreadState::Stopped);
        fleet.find(c).threads(ThreadState::Running, ThreadState::Stopped);
        const Cluster before = fleet.cluster();
        for (const QString &name : {a, b, c})
            fleet.find(name).threads(ThreadState::Stopped, ThreadState::Stopped);
        FailoverTerms terms;
        terms.before = &before;
        const Result<Plan> plan = planDeadMaster(fleet.cluster(), keyOf(m), {}, PlanPhase::AfterCheckpoint, terms);
        QVERIFY(plan.ok());
        QHash<QString, Threads> starts;
        for (const Stage &stage : plan->stages) {
            for (const Step &step : stage.steps) {
                if (step.kind == StepKind::PointTo)
                    starts.insert(step.target.host, step.starts);
            }
        }
        QCOMPARE(starts, (QHash<QString, Threads>{{b, Threads::None}, {c, Threads::Receiver}}));
        for (const ReplicaAccount &replica : plan->replicas)
            QCOMPARE(replica.why.contains(u"somebody had stopped its replication"), replica.key.host != a);
    }

    /// A delay is lifted while a replica applies what no other server has.
    void whoWasDelayedIsDelayedAgain()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(b).with([](Server &s) { s.instance.replication.sqlDelay = 3600; });
        const Cluster before = fleet.cluster();
        fleet.find(b).with([](Server &s) { s.instance.replication.sqlDelay = 0; });
        FailoverTerms terms;
        terms.before = &before;
        const Result<Plan> plan = planDeadMaster(fleet.cluster(), keyOf(m), {}, PlanPhase::AfterCheckpoint, terms);
        QVERIFY(plan.ok());
        QHash<QString, QString> delays;
        for (const Stage &stage : plan->stages) {
            for (const Step &step : stage.steps) {
                if (step.kind == StepKind::PointTo)
                    delays.insert(step.target.host, step.text);
            }
        }
        QCOMPARE(delays, (QHash<QString, QString>{{b, QStringLiteral("3600")}, {c, QString()}}));

        fleet.find(b).fails();
        const Result<Plan> losing = planDeadMaster(fleet.cluster(), keyOf(m), {}, PlanPhase::AfterCheckpoint, terms);
        QVERIFY(losing.ok());
        QVERIFY(losing->warnings.join(u" ").contains(u"`baton delay-replication b:3306 --duration 3600s`"));
    }

    /// With GTID, MariaDB deletes the relay log when the receiver is restarted while the applier is stopped.
    void onlyWhoseApplierStandsForgetsOnARestart()
    {
        FleetBuilder fleet;
        fleet.master(m);
        ServerBuilder &replica = fleet.replica(a).mariaDb(QStringLiteral("0-1-50"), QStringLiteral("0-1-100"));
        QVERIFY(!forgetsOnRestart(replica.server().instance));
        QVERIFY(forgetsOnRestart(replica.threads(ThreadState::Running, ThreadState::Stopped).server().instance));
    }

    /// Received transactions that a server no longer tells of still count: a drain has to apply them.
    void theDrainKnowsWhatWasReceived()
    {
        FleetBuilder fleet;
        fleet.master(m).fails().mariaDb(QStringLiteral("0-1-100"));
        fleet.replica(a).mariaDb(QStringLiteral("0-1-50"), QStringLiteral("0-1-100"));
        const Instance before = fleet.find(a).server().instance;
        fleet.find(a).mariaDb(QStringLiteral("0-1-50"), QStringLiteral("0-1-50"));
        fleet.find(a).with([&](Server &s) { s.instance = remembering(s.instance, before); });
        const Result<Plan> plan = planned(fleet);
        QVERIFY(plan.ok());
        QCOMPARE(plan->stages.first().steps.first().text, QStringLiteral("0-1-100"));
        QCOMPARE(plan->knownLoss, 0);
    }
};

BATON_TEST(TstUntidyReplicas)
#include "tst_untidyreplicas.moc"
