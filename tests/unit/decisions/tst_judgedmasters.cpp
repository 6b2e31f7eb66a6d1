// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "model/analysis/gate.h"
#include "model/analysis/hangingwrites.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Masters that answer and are not well: what is found, and what follows from it.
class TstJudgedMasters : public QObject
{
    Q_OBJECT

    static QStringList judged(const FleetBuilder &fleet, const Policy &policy = {}, Mono now = at(2s))
    {
        AnalysisContext context;
        context.policy = policy;
        QStringList lines;
        for (const Finding &finding : analyze(fleet.cluster(), context, now))
            lines << finding.key().host + u' ' + toString(finding.code);
        return lines;
    }

    /// A master whose commits wait for an acknowledgement that no replica sends.
    static void build(FleetBuilder &fleet)
    {
        fleet.master(u"m"_s).with([](Server &server) {
            SemiSync &semiSync = server.instance.semiSync;
            semiSync.masterEnabled = semiSync.masterStatus = true;
            semiSync.waitForReplicaCount = 1;
            server.observation.semiSyncStuckSince = at(0s);
        });
        fleet.replica(u"r1"_s);
    }

private Q_SLOTS:
    void aShortPauseOfTheBinaryLogIsNoLock()
    {
        FleetBuilder fleet;
        build(fleet);
        QCOMPARE(judged(fleet, {}, at(10s)), QStringList{u"m LockedSemiSyncMasterHypothesis"_s});
        QCOMPARE(judged(fleet, {}, at(11s)), QStringList{u"m LockedSemiSyncMaster"_s});
    }

    /// Its hanging commits have a recovery of their own, which replaces no server.
    void aLockedMasterIsNotOneWithAFullDisk()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(u"m"_s).with([](Server &server) {
            server.observation.writeTrouble = {WriteHindrance::Storage, at(0s), u"commits do not end"_s};
        });
        QCOMPARE(judged(fleet, {}, at(11s)), QStringList{u"m LockedSemiSyncMaster"_s});
    }

    void aLockIsEndedAtOnceWhereItsReplicasAreManaged()
    {
        Finding locked;
        locked.code = AnalysisCode::LockedSemiSyncMaster;
        locked.actionable = locked.facts.lastCheckValid = locked.facts.staleBinlogCoordinates = true;
        locked.facts.countValidReplicatingReplicas = 1;
        GateContext context;
        context.standsFor = 0s;
        Policy policy;
        policy.recoverMasterFilters = {u"*"_s};
        policy.enforceExactSemiSync = true;
        QCOMPARE(toString(admit(locked, context, policy, at(2s)).gate), toString(Gate::Open));
    }

    /// Its configuration made it read-only before Baton ever saw it.
    void aReadOnlyMasterThatIsFollowedIsOpened_data()
    {
        QTest::addColumn<ThreadState>("receiver");
        QTest::addColumn<QStringList>("found");
        QTest::newRow("its replica reconnects")
            << ThreadState::Other << QStringList{u"m NoWriteableMasterStructureWarning"_s};
        QTest::newRow("its replica was stopped")
            << ThreadState::Stopped << QStringList{u"m MasterSingleReplicaNotReplicating"_s};
    }
    void aReadOnlyMasterThatIsFollowedIsOpened()
    {
        QFETCH(ThreadState, receiver);
        FleetBuilder fleet;
        fleet.master(u"m"_s).with([](Server &server) { server.instance.readOnly = true; });
        fleet.replica(u"r1"_s).threads(receiver, ThreadState::Running);
        Policy policy;
        policy.recoverNonWriteableMaster = true;
        QTEST(judged(fleet, policy), "found");
    }

    /// It has a downtime of its own, and whoever lifts that is told what is to be done.
    void aMasterThatWasReplacedIsNotCalledSeparated()
    {
        FleetBuilder fleet;
        fleet.master(u"m"_s).with([](Server &server) { server.instance.readOnly = true; });
        Cluster alone = fleet.cluster();
        alone.successorCluster = u"new:3306"_s;
        QCOMPARE(toString(analyze(alone, {}, at(2s)).value(0).code), toString(AnalysisCode::SeparatedServer));
        fleet.find(u"m"_s).with([](Server &server) {
            server.marks.downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}};
        });
        alone.servers = fleet.cluster().servers;
        QVERIFY(analyze(alone, {}, at(2s)).isEmpty());
    }

    /// The recovery that replaced it put it in downtime.
    void aReplacedMasterThatTakesWritesIsToldInItsDowntime()
    {
        FleetBuilder fleet;
        fleet.master(u"m"_s).with([](Server &server) {
            server.marks.downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}};
        });
        AnalysisContext context;
        context.includeDowntimed = false;
        const QList<Finding> findings = analyze(fleet.cluster(), context, at(2s));
        QCOMPARE(findings.size(), 1);
        QCOMPARE(toString(findings.first().code), toString(AnalysisCode::TwoWriteableMasters));
    }

    void whatAReplicaInDowntimeLacksIsNotTold()
    {
        FleetBuilder fleet;
        const QString master = ServerBuilder::uuid(1);
        fleet.master(u"m"_s).gtids(master + u":1-100"_s).with([](Server &server) {
            server.instance.binlog = {u"bin.000001"_s, 1000};
        });
        fleet.replica(u"r1"_s).gtids(master + u":1-70:90-95"_s).with([](Server &server) {
            Replication &link = server.instance.replication;
            link.gtidUse = GtidUse::None;
            link.read = link.executed = {u"bin.000001"_s, 900};
        });
        const auto incomplete = [&fleet] {
            const Cluster cluster = fleet.cluster();
            return countFacts(cluster, *cluster.find(keyOf(u"m"_s)), {}).incompleteReplicas.size();
        };
        QCOMPARE(incomplete(), 1);
        fleet.find(u"r1"_s).downtimed();
        QCOMPARE(incomplete(), 0);
    }

    /// After a failover the cluster is called after its new master; the configuration still names the old one.
    void aFilterMayNameTheClusterAsItWasCalledBefore()
    {
        Finding dead;
        dead.code = AnalysisCode::DeadMaster;
        dead.actionable = true;
        dead.evidence.verdict = EvidenceVerdict::MasterDead;
        dead.facts.clusterName = dead.facts.clusterAlias = u"new:3306"_s;
        Policy policy;
        policy.recoverMasterFilters = {u"old:3306"_s};
        QCOMPARE(toString(admit(dead, {}, policy, at(2s)).gate), toString(Gate::FilteredOut));
        dead.facts.formerClusterNames = {u"old:3306"_s};
        QCOMPARE(toString(admit(dead, {}, policy, at(2s)).gate), toString(Gate::Open));
    }

    /// The server lists its sessions in any order. Only a full disk is a reason to replace a master.
    void theOrderOfSessionsDoesNotTellWhatIsWrong()
    {
        const QStringList waiting{u"Waiting for someone to free space"_s, u"Waiting for global read lock"_s,
                                  u"Commit"_s};
        for (const QStringList &sessions : {waiting, QStringList(waiting.crbegin(), waiting.crend())}) {
            HangingWrites writes;
            (void)writes.look(sessions, 42, at(0s));
            const WriteTrouble trouble = writes.look(sessions, 42, at(5s));
            QCOMPARE(trouble.hindrance, WriteHindrance::Storage);
            QVERIFY2(trouble.text.contains(u"its disk is full"), qPrintable(trouble.text));
        }
    }
};

BATON_TEST(TstJudgedMasters)
#include "tst_judgedmasters.moc"
