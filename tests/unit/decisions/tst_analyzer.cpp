// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "model/analysis/gate.h"
#include "tests/support/testmain.h"
#include "tests/unit/decisions/story.h"

using namespace baton;
using namespace baton::test;

namespace {

QStringList linesOf(const QList<Finding> &findings)
{
    QStringList lines;
    for (const Finding &finding : findings)
        lines << QStringLiteral("%1 %2").arg(finding.key().host, finding.codesText());
    return lines;
}

QStringList analyzed(const FleetBuilder &fleet, const AnalysisContext &context = {})
{
    return linesOf(analyze(fleet.cluster(), context, at(2s)));
}

/// Reachable master `m` over `a`, a dead intermediate master with the replica `a1`, and over `b`, whose threads are stopped.
FleetBuilder troubled()
{
    FleetBuilder fleet;
    fleet.master(QStringLiteral("m"));
    fleet.replica(QStringLiteral("a")).fails();
    fleet.replica(QStringLiteral("a1"), QStringLiteral("a"))
        .threads(ThreadState::Other, ThreadState::Running)
        .ioError(2003);
    fleet.replica(QStringLiteral("b")).threads(ThreadState::Stopped, ThreadState::Stopped);
    return fleet;
}

/// Findings about a former master of cluster `new` that was taken out of replication.
QStringList saidOfAFormerMaster(void (*change)(Server &), const QString &successor = QStringLiteral("new:3306"))
{
    FleetBuilder fleet;
    fleet.master(QStringLiteral("m")).with([](Server &s) { s.instance.readOnly = true; }).with(change);
    Cluster cluster = fleet.cluster();
    cluster.successorCluster = successor;
    return linesOf(analyze(cluster, {}, at(2s)));
}

} // namespace

class TstAnalyzer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void mastersComeFirst()
    {
        QCOMPARE(analyzed(troubled()),
                 (QStringList{QStringLiteral("m AllMasterReplicasNotReplicatingOrDead"),
                              QStringLiteral("a DeadIntermediateMasterWithSingleReplicaFailingToConnect")}));
    }

    void healthyServersAreLeftOut()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r1"));
        QCOMPARE(analyzed(fleet), QStringList{});
        AnalysisContext all;
        all.includeNoProblem = true;
        all.policy.reduceAnalysis = false;
        QCOMPARE(analyzed(fleet, all).size(), 2);
    }

    void reduction()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r1"));
        fleet.master(QStringLiteral("gone")).fails();
        fleet.master(QStringLiteral("stub")).fails().with([](Server &server) {
            server.everSeen = false;
            server.observation.lastAnswered = kNever;
        });
        QCOMPARE(analyzed(fleet), QStringList{QStringLiteral("gone DeadMasterWithoutReplicas")});
        AnalysisContext context;
        context.policy.reduceAnalysis = false;
        QVERIFY(analyzed(fleet, context).contains(QStringLiteral("stub DeadMasterWithoutReplicas")));
    }

    /// Its my.cnf makes commits wait for acknowledgements, as on a master, and a replica gets none.
    void aReplicaWhoseOwnCommitsWaitIsTold()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        ServerBuilder &replica = fleet.replica(QStringLiteral("r1")).with([](Server &server) {
            SemiSync &semiSync = server.instance.semiSync;
            semiSync.masterEnabled = semiSync.masterStatus = true;
            semiSync.waitForReplicaCount = 1;
        });
        const auto has = [&](qint64 applied, qint64 received) {
            replica.with([=](Server &server) {
                server.instance.replication.executed = {QStringLiteral("log.1"), applied};
                server.instance.replication.read = {QStringLiteral("log.1"), received};
            });
        };
        const QStringList locked{QStringLiteral("r1 LockedSemiSyncReplica")};
        has(100, 100);
        QCOMPARE(analyzed(fleet), QStringList{});
        has(100, 200);
        QCOMPARE(analyzed(fleet), locked);
        // The configured delay explains a part of the lag.
        const auto lags = [&](qint64 seconds) {
            replica.with([=](Server &server) {
                server.instance.replication.sqlDelay = 3600;
                server.instance.lagSeconds = seconds;
            });
        };
        lags(3605);
        QCOMPARE(analyzed(fleet), QStringList{});
        lags(3611);
        QCOMPARE(analyzed(fleet), locked);
    }

    void whoTakesWritesBesideAMasterIsToldFirst()
    {
        FleetBuilder fleet = troubled();
        fleet.replica(QStringLiteral("w")).with([](Server &server) { server.instance.readOnly = false; });
        QCOMPARE(analyzed(fleet).value(0), QStringLiteral("w WriteableReplica"));
        const Finding told = analyze(fleet.cluster(), {}, at(2s)).first();
        QCOMPARE(
            told.description,
            QStringLiteral(
                "This replica is writable, and so is m:3306 above it. Writes to this replica do not reach that server."));
        fleet.find(QStringLiteral("w")).downtimed();
        QVERIFY(analyze(fleet.cluster(), {}, at(2s)).first().skippableDueToDowntime);
    }

    void twoMastersMayBothTakeWritesOrNeither_data()
    {
        QTest::addColumn<bool>("first");
        QTest::addColumn<bool>("second");
        QTest::addColumn<QStringList>("lines");
        const QString two = QStringLiteral("%1 TwoWriteableMasters"),
                      none = QStringLiteral("%1 NoWriteableMasterStructureWarning");
        const QString a = QStringLiteral("a"), m = QStringLiteral("m");
        QTest::newRow("both") << true << true << QStringList{two.arg(m), two.arg(a)};
        QTest::newRow("one") << true << false << QStringList{};
        QTest::newRow("none") << false << false << QStringList{none.arg(m), none.arg(a)};
    }
    void twoMastersMayBothTakeWritesOrNeither()
    {
        QFETCH(bool, first);
        QFETCH(bool, second);
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m")).below(QStringLiteral("a"));
        fleet.replica(QStringLiteral("a"));
        for (const auto &[name, writes] :
             {std::pair{QStringLiteral("m"), first}, std::pair{QStringLiteral("a"), second}})
            fleet.find(name).with([writes = writes](Server &server) {
                server.isCoMaster = true;
                server.instance.readOnly = !writes;
            });
        QTEST(analyzed(fleet), "lines");
        for (const Finding &finding : analyze(fleet.cluster(), {}, at(2s)))
            QVERIFY2(finding.onlyTold || finding.code == AnalysisCode::NoProblem, "both may be meant to");
    }

    void aReadOnlyMasterIsSaidToBeWhyNobodyWrites()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m")).with([](Server &server) { server.instance.readOnly = true; });
        fleet.replica(QStringLiteral("a"));
        const Finding finding = analyze(fleet.cluster(), {}, at(2s)).value(0);
        QCOMPARE(finding.description,
                 QStringLiteral("No server is writable: m:3306 is read-only; baton set-writeable m:3306 ends that."));
        const GateVerdict verdict = admit(finding, {}, {}, at(2s));
        QCOMPARE(verdict.why, QStringLiteral("RecoverNonWriteableMaster is not set"));
    }

    /// Replicas reconnect only MASTER_CONNECT_RETRY seconds after their master is back; the finding must not wait for them.
    void aMasterThatItsConfigurationClosedIsFoundAtOnce_data()
    {
        QTest::addColumn<int>("receiver"); // of the replica that is left; -1 without one
        QTest::addColumn<QString>("mark");
        QTest::addColumn<bool>("found");
        const QString none;
        QTest::newRow("its replica reconnects") << int(ThreadState::Other) << none << true;
        QTest::newRow("its replica is stopped") << int(ThreadState::Stopped) << none << true;
        QTest::newRow("it has none") << -1 << none << false;
        const int waits = int(ThreadState::Stopped);
        QTest::newRow("it is fenced") << waits << QStringLiteral("fenced") << false;
        QTest::newRow("it was replaced") << waits << QStringLiteral("replaced") << false;
    }
    void aMasterThatItsConfigurationClosedIsFoundAtOnce()
    {
        QFETCH(int, receiver);
        QFETCH(QString, mark);
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m")).with([&](Server &server) {
            server.instance.readOnly = true;
            server.observation.closing = {at(1s), true};
            if (mark == u"fenced")
                server.marks.tags.insert(kFenceTag.toString(), {});
            if (mark == u"replaced")
                server.marks.downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}};
        });
        if (receiver >= 0)
            fleet.replica(QStringLiteral("a")).with([&](Server &server) {
                server.instance.replication.ioThread = ThreadState(receiver);
            });
        AnalysisContext context;
        context.policy.recoverNonWriteableMaster = true;
        const QList<Finding> findings = analyze(fleet.cluster(), context, at(2s));
        const bool found = std::any_of(findings.cbegin(), findings.cend(), [](const Finding &one) {
            return one.code == AnalysisCode::NoWriteableMasterStructureWarning;
        });
        QTEST(found, "found");
    }

    void serversNotYetContactedAreNotJudged()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m")).with([](Server &server) { server.observation = {}; });
        fleet.replica(QStringLiteral("r1")).with([](Server &server) { server.observation = {}; });
        QCOMPARE(analyzed(fleet), QStringList{});
    }

    void gotcha_maintenanceIsReportedWithAFlag()
    {
        FleetBuilder fleet = troubled();
        fleet.find(QStringLiteral("m")).with([](Server &server) { server.marks.inMaintenance = true; });
        const QList<Finding> findings = analyze(fleet.cluster(), {}, at(2s));
        QCOMPARE(findings.size(), 2);
        QVERIFY(findings.first().skippableDueToMaintenance);
        QVERIFY(!findings.last().skippableDueToMaintenance);
    }

    void downtime()
    {
        FleetBuilder fleet = troubled();
        fleet.find(QStringLiteral("a")).downtimed();
        QList<Finding> findings = analyze(fleet.cluster(), {}, at(2s));
        QVERIFY(!findings.at(0).skippableDueToDowntime);
        QVERIFY(findings.at(1).skippableDueToDowntime && !findings.at(1).replicasDowntimed);
        AnalysisContext without;
        without.includeDowntimed = false;
        QCOMPARE(analyzed(fleet, without), QStringList{QStringLiteral("m AllMasterReplicasNotReplicatingOrDead")});

        fleet.find(QStringLiteral("b")).downtimed();
        findings = analyze(fleet.cluster(), {}, at(2s));
        QVERIFY2(findings.at(0).skippableDueToDowntime && findings.at(0).replicasDowntimed,
                 "all replicas it speaks of are downtimed");
    }

    /// Two codes that are missing in upstream's list.
    void gotcha_downtimedReplicasExcuse_data()
    {
        QTest::addColumn<bool>("intermediate");
        QTest::addColumn<QString>("code");
        QTest::newRow("intermediate") << true << QStringLiteral("DeadIntermediateMaster");
        QTest::newRow("single") << false << QStringLiteral("MasterSingleReplicaNotReplicating");
    }
    void gotcha_downtimedReplicasExcuse()
    {
        QFETCH(bool, intermediate);
        QFETCH(QString, code);
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        const QString parent = intermediate ? QStringLiteral("a") : QStringLiteral("m");
        if (intermediate) {
            fleet.replica(parent).fails();
            fleet.replica(QStringLiteral("z"));
        }
        for (int i = 0; i < (intermediate ? 2 : 1); ++i)
            fleet.replica(QStringLiteral("x%1").arg(i), parent)
                .threads(ThreadState::Stopped, ThreadState::Stopped)
                .downtimed();
        const QList<Finding> findings = analyze(fleet.cluster(), {}, at(2s));
        QCOMPARE(findings.size(), 1);
        QCOMPARE(findings.first().codesText(), code);
        QVERIFY(findings.first().replicasDowntimed && findings.first().skippableDueToDowntime);
    }

    /// Upstream lets the database join the list, which cuts it after 1024 bytes.
    void gotcha_theListOfReplicasIsWhole()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m")).fails();
        constexpr int kReplicas = 60;
        for (int i = 0; i < kReplicas; ++i)
            fleet.replica(QStringLiteral("replica-with-a-long-name-%1.dc1.example.com").arg(i, 2, 10, QLatin1Char('0')))
                .threads(ThreadState::Stopped, ThreadState::Running);
        const QList<Finding> findings = analyze(fleet.cluster(), {}, at(2s));
        QCOMPARE(findings.size(), 1);
        QCOMPARE(findings.first().facts.replicas.size(), kReplicas);
        QCOMPARE(findings.first().facts.replicas.last().host,
                 QStringLiteral("replica-with-a-long-name-59.dc1.example.com"));
    }

    void ignoredHostsAreInvisible()
    {
        AnalysisContext context;
        context.policy.recoveryIgnoreHosts = {QRegularExpression(QStringLiteral("^m:"))};
        QCOMPARE(analyzed(troubled(), context),
                 QStringList{QStringLiteral("a DeadIntermediateMasterWithSingleReplicaFailingToConnect")});
    }

    /// A hang leaves receivers running: once the evidence is there, the table must say Dead.
    void aProvenHangIsADeadMaster()
    {
        Story story(2);
        story.at(5000).hangs(QStringLiteral("m")).allShow(ThreadState::Running);
        const auto codes = [&] { return linesOf(analyze(story.cluster(), {}, story.now())); };
        QCOMPARE(codes(), QStringList{QStringLiteral("m UnreachableMaster")});
        story.at(5300).restartsReceiver(QStringLiteral("r1"));
        story.at(6310)
            .shows(QStringLiteral("r1"), ThreadState::Other)
            .shows(QStringLiteral("r2"), ThreadState::Running);
        QCOMPARE(codes(), QStringList{QStringLiteral("m DeadMaster")});
        story.at(6320).fails(QStringLiteral("r2"));
        QCOMPARE(codes(), QStringList{QStringLiteral("m DeadMasterAndSomeReplicas")});
    }

    /// Every finding names its evidence, also one about a server that answers.
    void whatAnswersIsEvidenceToo()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r1")).threads(ThreadState::Stopped, ThreadState::Stopped);
        fleet.replica(QStringLiteral("r2")).threads(ThreadState::Other, ThreadState::Running).ioError(1236);
        fleet.replica(QStringLiteral("r3")).fails();
        fleet.replica(QStringLiteral("r4")).fails().downtimed();
        fleet.replica(QStringLiteral("l"), QStringLiteral("r2"));
        const QList<Finding> findings = analyze(fleet.cluster(), {}, at(2s));
        QCOMPARE(findings.size(), 1);
        QCOMPARE(toString(findings.first().evidence.verdict), toString(EvidenceVerdict::MasterAnswers));
        QStringList said;
        for (const Witness &witness : findings.first().evidence.witnesses)
            said << witness.key.host + u' ' + toString(witness.testimony) + u' ' + witness.said;
        QCOMPARE(said,
                 (QStringList{QStringLiteral("m master-alive responds to Baton"),
                              QStringLiteral("r1 no-testimony IO thread stopped, SQL thread stopped"),
                              QStringLiteral("r2 no-testimony IO thread connecting, error 1236"),
                              QStringLiteral("r3 unreachable does not respond: error 2003"),
                              QStringLiteral("r4 excused in downtime (does not respond: error 2003)")}));
    }

    /// As upstream: a master whose newest stored check hangs counts as not answering; a replica in that state still counts.
    void aStoredCheckThatHangsIsNoAnswer()
    {
        using namespace std::chrono_literals;
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r")).threads(ThreadState::Stopped, ThreadState::Running);
        const auto triedAfter = [&fleet](const QString &name, Duration later) {
            fleet.find(name).with(
                [later](Server &s) { s.observation.lastAttemptedWall = s.observation.lastSeenWall + later; });
        };
        triedAfter(QStringLiteral("r"), 60s);
        triedAfter(QStringLiteral("m"), 6s);
        QCOMPARE(analyzed(fleet), QStringList{QStringLiteral("m MasterSingleReplicaNotReplicating")});
        triedAfter(QStringLiteral("m"), 7s);
        QCOMPARE(analyzed(fleet), QStringList{QStringLiteral("m DeadMaster")});
        const Finding finding = analyze(fleet.cluster(), {}, at(100s)).first();
        QCOMPARE(toString(finding.evidence.witnesses.first().testimony), toString(Testimony::MasterDead));
        AnalysisContext patient;
        patient.policy.instancePoll = 10s;
        QCOMPARE(analyzed(fleet, patient), QStringList{QStringLiteral("m MasterSingleReplicaNotReplicating")});
        AnalysisContext lenient;
        lenient.policy.reasonableCheck = 2s;
        QCOMPARE(analyzed(fleet, lenient), QStringList{QStringLiteral("m MasterSingleReplicaNotReplicating")});
    }

    void aFormerMasterThatStandsAloneIsFound()
    {
        const QStringList found{QStringLiteral("m SeparatedServer")};
        QCOMPARE(saidOfAFormerMaster([](Server &) {}), found);
        QCOMPARE(saidOfAFormerMaster([](Server &s) {
                     s.instance.replication.master = {QStringLiteral("//new"), 3306};
                 }),
                 found);
        QCOMPARE(saidOfAFormerMaster([](Server &) {}, {}), QStringList());
        QCOMPARE(saidOfAFormerMaster([](Server &s) { s.instance.replication.master = keyOf(QStringLiteral("x")); }),
                 QStringList());
    }

    void aMasterWhoseAliasAnotherClusterHasIsFound()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        Cluster cluster = fleet.cluster();
        QVERIFY(analyze(cluster, {}, at(2s)).isEmpty());
        cluster.aliasHolder = QStringLiteral("other:3306");
        const Finding found = analyze(cluster, {}, at(2s)).value(0);
        QCOMPARE(found.codesText(), QStringLiteral("SharedClusterAliasStructureWarning"));
        QVERIFY2(found.description.contains(u"Cluster other:3306 has the alias"), qPrintable(found.description));
    }

    void aDeadMasterWithoutProofIsStillReported()
    {
        Story story(2);
        story.at(2000).allShow(ThreadState::Stopped);
        story.at(5000).fails(QStringLiteral("m")).allShow(ThreadState::Stopped);
        const QList<Finding> findings = analyze(story.cluster(), {}, story.now());
        QCOMPARE(findings.size(), 1);
        QCOMPARE(toString(findings.first().code), toString(AnalysisCode::DeadMaster));
        QVERIFY(findings.first().actionable);
        QCOMPARE(toString(findings.first().evidence.verdict), toString(EvidenceVerdict::Unproven));
        QCOMPARE(findings.first().evidence.witnesses.size(), 3);
    }
};

BATON_TEST(TstAnalyzer)
#include "tst_analyzer.moc"
