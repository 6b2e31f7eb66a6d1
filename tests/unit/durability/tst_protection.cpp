// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/eligibility.h"
#include "model/planning/claims.h"
#include "model/planning/failover/losschecks.h"
#include "model/readiness/protection.h"
#include "model/topology/drainedservers.h"
#include "model/topology/skippedtransactions.h"
#include "tests/support/testmain.h"
#include "tests/unit/durability/protectedcluster.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What Baton tells an operator about the guarantee: the reason, the remedy, and what the next failure would cost.
class TstProtection : public QObject
{
    Q_OBJECT

    using C = ProtectedCluster;
    using Change = std::function<void(C &)>;

    static Cluster clusterAfter(C &c, const Change &change, bool hasRecord = true)
    {
        c.instance("m").crashSafety.syncsBinlog = c.instance("m").crashSafety.flushesLog = true;
        change(c);
        return hasRecord ? c.cluster() : c.builder.cluster();
    }
    static Protection after(const Change &change, bool hasRecord = true)
    {
        C c;
        const Cluster cluster = clusterAfter(c, change, hasRecord);
        return protectionOf(cluster, *cluster.find(keyOf(u"m"_s)), c.policy);
    }
    /// The reason, and the first three words of the remedy.
    static QString advice(const Change &change)
    {
        const Protection protection = after(change);
        return (protection.reason + u": "_s + protection.remedy.section(u' ', 0, 2)).trimmed();
    }
    static LastCommit lastCommit(const Change &change, bool hasRecord = true)
    {
        C c;
        const Cluster cluster = clusterAfter(c, change, hasRecord);
        return lastCommitOf(cluster, *cluster.find(keyOf(u"m"_s)));
    }

    static void stopAcknowledging(C &c)
    {
        c.instance("a").semiSync.replicaStatus = c.instance("b").semiSync.replicaStatus = false;
    }
    static void stallCommits(C &c)
    {
        c.instance("m").commits.waiting = 1;
        c.server("m").observation.unacknowledgedSince = at(-5s);
    }
    static void failSqlThread(C &c, const char *name)
    {
        Replication &link = c.instance(name).replication;
        link.retrievedGtid = C::upTo(12);
        link.sqlThread = ThreadState::Stopped;
        link.lastSqlErrno = 1062;
    }
    static void useMariaDb(C &c)
    {
        for (const char *name : {"m", "a", "b"})
            c.builder.find(QString::fromLatin1(name)).mariaDb(u"0-1-10"_s, u"0-1-10"_s);
        c.record.required = u"0-1-5"_s;
    }

private Q_SLOTS:
    void eachReasonHasItsRemedy()
    {
        QCOMPARE(advice([](C &) {}), u":");
        QCOMPARE(advice([](C &c) { c.record.phase = DurabilityPhase::Unconfirmed; }), u"unconfirmed:");
        QCOMPARE(advice([](C &c) { c.record.phase = DurabilityPhase::Alone; }), u"alone: Start replication on");
        QCOMPARE(advice([](C &c) { c.record.isRestored = true; }), u"restored: Make sure that");
        QCOMPARE(advice([](C &c) { c.instance("m").semiSync.clients = 3; }), u"unknown-client: Discover that replica,");
        QCOMPARE(
            advice([](C &c) { c.instance("m").semiSync.clients = 3, c.record.phase = DurabilityPhase::Unconfirmed; }),
            u"unknown-client: Discover that replica,");
        QCOMPARE(advice([](C &c) { c.server("m").observation.past.lostGtids = C::upTo(1); }), u"lost-gtids:");
        QCOMPARE(advice([](C &c) { c.server("m").observation.past.startsWritable = true; }),
                 u"starts-writable: Set read_only=ON in");
        QCOMPARE(advice([](C &c) { c.instance("m").binlog.file = u"bin.1000000"_s; }),
                 u"binlog-number: Switch over to");
        QCOMPARE(advice([](C &c) { c.instance("m").crashSafety.syncsBinlog = false; }),
                 u"not-durable: Set sync_binlog=1 and");
        QCOMPARE(advice([](C &c) { c.instance("m").crashSafety.truncatesBinlog = true; }),
                 u"truncates-binlog: Remove init_rpl_role from");
        QCOMPARE(advice([](C &c) { c.server("b").marks.tags.insert(kSkippedTag.toString(), {}); }),
                 u"skipped: Rebuild it, or");
        QCOMPARE(advice([](C &c) { c.instance("b").skipsMarkedEvents = true; }),
                 u"filtered: Remove binlog_do_db, binlog_ignore_db");
        QCOMPARE(advice(stopAcknowledging), u"no-replica: Start replication on");
        QCOMPARE(advice([](C &c) { c.lose("m"), failSqlThread(c, "b"); }), u"sql-thread-failed: Bring m:3306 back,");
    }

    void anUnfitReplicaIsNamedOnlyWhereItWouldHelp()
    {
        QCOMPARE(advice([](C &c) { stopAcknowledging(c), c.instance("b").replication.sqlDelay = 60; }),
                 u"no-replica: b:3306 cannot acknowledge,");
        QCOMPARE(advice([](C &c) { c.instance("b").replication.sqlDelay = 60; }), u":");
        C c;
        c.instance("a").replication.stall = Stall::DiskFull;
        QCOMPARE(whyUnfit(c.server("a"), c.policy), u"it cannot store what it receives");
        c.server("b").marks.tags.insert(kDrainTag.toString(), toString(DrainPhase::Safe));
        QCOMPARE(whyUnfit(c.server("b"), c.policy), u"it is drained");
    }

    void aDrainingReplicaAcknowledgesForANewMasterOnlyIfNoOtherCan()
    {
        C c;
        const auto chosenWhileDraining = [&c](const char *name) {
            c.server(name).marks.tags.insert(kDrainTag.toString(), toString(DrainPhase::Draining));
            return bestAcknowledgers(c.cluster().replicasOf(keyOf(u"m"_s)), c.server("m"), c.record, c.policy).size();
        };
        QCOMPARE(chosenWhileDraining("a"), 1);
        QCOMPARE(chosenWhileDraining("b"), 2);
    }

    void aClusterWithoutARecordIsToldWhenItsPolicyBegins()
    {
        const auto why = [](const Change &change) { return after(change, false).why; };
        QVERIFY(why([](C &) {}).startsWith(u"the policy begins when the master is writable"));
        QCOMPARE(why([](C &c) { c.lose("a"), c.lose("b"); }), u"the policy begins when a replica can acknowledge");
        QCOMPARE(why(stallCommits), u"commits wait for a replica, and Baton has no record of this master");
        QVERIFY(why([](C &c) { c.instance("m").logBin = false; }).startsWith(u"it stays unmanaged, because"));
        QCOMPARE(why([](C &c) { c.policy.durability = {}; }), u"it has no durability policy");
    }

    void itSaysWhatTheNextFailureWouldCost()
    {
        QVERIFY(after([](C &) {}).ifServerFails.endsWith(u"another one acknowledges."));
        QVERIFY(
            after([](C &c) { failSqlThread(c, "b"); }).ifServerFails.endsWith(u"commits alone after a few seconds."));
        QVERIFY(after([](C &c) { c.lose("b"); }).ifServerFails.endsWith(u"or you accept a possible loss."));
        QVERIFY(
            after([](C &c) { c.instance("b").skipsMarkedEvents = true; }).ifServerFails.endsWith(u"can take over."));
        QVERIFY(after([](C &) {}, false).ifServerFails.endsWith(u"acknowledged writes can be lost."));
        const auto place = [](C &c) { c.instance("m").dataCenter = u"east"_s, c.instance("b").dataCenter = u"west"_s; };
        QCOMPARE(after([](C &) {}).ifDataCenterFails, u"");
        QVERIFY(after(place, false).ifDataCenterFails.endsWith(u"acknowledged writes can be lost."));
        QVERIFY(after(place).ifDataCenterFails.endsWith(u"or you accept a possible loss."));
        QVERIFY(after([&](C &c) { place(c), c.instance("a").dataCenter = u"west"_s; }).survivesDataCenter);
    }

    void aSecondWritableMasterEndsTheProtection()
    {
        C c;
        Cluster cluster = clusterAfter(c, [](C &) {});
        const auto protection = [&] { return protectionOf(cluster, *cluster.find(keyOf(u"m"_s)), c.policy); };
        QCOMPARE(protection().reason, u"");
        cluster.otherMasters << keyOf(u"old"_s);
        QCOMPARE(protection().reason, u"split-brain");
        QCOMPARE(protection().ifServerFails, u"Each master lacks the writes of the other.");
    }

    void waitingCommitsComeFirst()
    {
        const auto firstLine = [](const Change &change) { return protectionLines(after(change)).first(); };
        QCOMPARE(
            protectionLines(after([](C &) {})),
            (QStringList{
                u"  The cluster is protected (lossless): commits wait for one of a:3306, b:3306."_s,
                u"  If the master fails, a failover loses nothing. If a replica fails, another one acknowledges."_s}));
        QCOMPARE(firstLine([](C &c) { stallCommits(c), c.record.isRestored = true; }), u"  Commits wait.");
        QVERIFY(firstLine([](C &c) {
                    stallCommits(c), c.record.policy = DurabilityPolicy::Strict;
                }).startsWith(u"  Commits wait: "));
    }

    void onlyAPolicyNeedsALeaderAndEveryStateSurvivesItsJson()
    {
        const Protection unmanaged = after([](C &) {}, false), kept = after([](C &) {});
        const Protection alone = after([](C &c) { c.record.phase = DurabilityPhase::Alone; });
        QVERIFY(withoutLeader(unmanaged) == unmanaged);
        QCOMPARE(stateText(withoutLeader(kept)), u"not protected (no-leader)");
        QCOMPARE(stateText(withoutLeader(alone)), u"alone (lossless)");
        for (const Protection &one : {unmanaged, kept, alone})
            QVERIFY(protectionFrom(toJson(one)) == one);
    }

    void onlyTheRowsOfTheBackendAreCompletedFromTheRecord()
    {
        C c;
        const auto reason = [&c](const Change &change) {
            const Cluster cluster = asRecorded(clusterAfter(c, change));
            return protectionOf(cluster, *cluster.find(keyOf(u"m"_s)), c.policy).reason;
        };
        QCOMPARE(reason([](C &one) { one.record.required = C::upTo(11); }), u"replicas-behind");
        QCOMPARE(reason([](C &one) { one.instance("m").startedAt = one.instance("a").startedAt = 0; }),
                 u"relay-log-lost");
        QCOMPARE(reason([](C &one) { one.instance("b").startedAt = 0; }), u"");
    }

    void forgettingWarnsOnlyOfAMasterUnderAPolicy()
    {
        C c;
        const Cluster cluster = c.cluster();
        QVERIFY(warningOfForget(*cluster.find(keyOf(u"m"_s))).endsWith(u"rpl_semi_sync_master_enabled = OFF"));
        QCOMPARE(warningOfForget(*cluster.find(keyOf(u"a"_s))), u"");
    }

    void onlyAReachableReplicaCountsAndOnlyAHolderIsRequired()
    {
        const auto leave = [](C &c) { c.record.replicas.remove(keyOf(u"b"_s)), c.instance("b").semiSync = {}; };
        const auto receive = [&](C &c) { leave(c), c.instance("b").replication.retrievedGtid = C::upTo(12); };
        QCOMPARE(toGtidText(lastCommit(receive).needed), C::upTo(10));
        QCOMPARE(advice([&](C &c) {
                     receive(c), c.lose("m"), c.lose("b"), c.record.required = C::upTo(12),
                                                           c.instance("m").semiSync.clients = 1;
                 }),
                 u"replicas-behind:");
    }

    void aFailedSqlThreadMattersOnlyIfNoOtherReplicaHasItsCommits()
    {
        const auto unapplied = [](const Change &change) {
            return serverNames(lastCommit([&](C &c) { failSqlThread(c, "a"), change(c); }).unapplied);
        };
        const auto receive = [](C &c) { c.instance("b").replication.retrievedGtid = C::upTo(12); };
        QCOMPARE(unapplied([](C &) {}), u"a:3306");
        QCOMPARE(unapplied(receive), u"");
        QCOMPARE(unapplied([](C &c) { failSqlThread(c, "b"), c.instance("b").replication.retrievedGtid.clear(); }),
                 u"a:3306");
        QCOMPARE(unapplied([&](C &c) {
                     receive(c), c.lose("b"), c.record.replicas.remove(keyOf(u"b"_s)),
                         c.instance("m").semiSync.clients = 1;
                 }),
                 u"a:3306");
    }

    void aMariaDbWithoutGtidCountsOnlyOnceItHasAppliedEverything()
    {
        const auto byCoordinates = [](qint64 applied) {
            return lastCommit([applied](C &c) { useMariaDb(c), c.builder.find(u"a"_s).noGtid(2000, applied); })
                .risk.rule;
        };
        QCOMPARE(byCoordinates(1000), u"no-gtid");
        QCOMPARE(byCoordinates(2000), u"");
    }

    void noRemedyDiscardsARelayLog()
    {
        const auto remedy = [](const Change &change) {
            return lastCommit([&](C &c) { useMariaDb(c), change(c); }).remedy;
        };
        const auto fail = [](C &c) { failSqlThread(c, "a"), c.instance("a").replication.retrievedGtid = u"0-1-12"_s; };
        QCOMPARE(remedy([](C &) {}), u"Bring m:3306 back");
        QVERIFY(remedy(fail).endsWith(u"on a:3306 and start only its SQL thread"));
        QCOMPARE(remedy([&](C &c) { fail(c), c.instance("a").replication.ioThread = ThreadState::Stopped; }),
                 u"Bring m:3306 back");
        QCOMPARE(remedy([](C &c) {
                     c.builder.find(u"a"_s).noGtid(2000, 1000).threads(ThreadState::Running, ThreadState::Stopped);
                 }),
                 u"Bring m:3306 back, or start the SQL thread of a:3306");
    }

    void withoutAPolicyOnlySemiSyncReplicasHoldTheLastCommit()
    {
        const auto restart = [](C &c, const char *name) {
            c.server(name).observation.lastSeenWall = Wall(200s), c.instance(name).uptimeSeconds = 5;
        };
        const auto both = [&](C &c) { restart(c, "a"), restart(c, "b"); };
        QCOMPARE(serverNames(lastCommit([](C &c) { c.instance("b").semiSync = {}; }, false).intact), u"a:3306");
        QCOMPARE(serverNames(lastCommit(both, false).allRestarted), u"a:3306, b:3306");
        QVERIFY(lastCommit([&](C &c) { restart(c, "a"); }, false).allRestarted.isEmpty());
        QVERIFY(lastCommit([&](C &c) { both(c), c.instance("m").semiSync.masterTimeoutMs = 1; }, false)
                    .allRestarted.isEmpty());
        const auto takeDown = [](C &c) {
            c.lose("b"), c.server("b").observation.lastAnswered = at(-1min);
            c.server("b").marks.tags.insert(claimTag(ClaimKind::Restart), u"job 7"_s);
        };
        const auto write = [](C &c) { c.instance("m").binlog.position = 2000; };
        QCOMPARE(lastCommit([&](C &c) { takeDown(c), write(c); }, false).awaited, keyOf(u"b"_s));
        QVERIFY(!lastCommit(takeDown, false).awaited.isValid());
        QVERIFY(!lastCommit([&](C &c) { c.lose("b"), write(c); }, false).awaited.isValid());
        QVERIFY(!lastCommit([&](C &c) { takeDown(c), write(c), c.instance("m").semiSync.masterEnabled = false; }, false)
                     .awaited.isValid());
    }

    void aCandidateMustItselfBeProvenComplete()
    {
        C c;
        c.server("b").marks.tags.insert(kSkippedTag.toString(), {});
        const Cluster cluster = c.cluster();
        const FailoverTerms terms;
        const ServerPtr master = cluster.find(keyOf(u"m"_s)), a = cluster.find(keyOf(u"a"_s));
        FailoverCase failover{
            cluster, c.policy, terms, master, {}, {}, a, {}, receivedFromText(C::upTo(10), GtidUse::MySql)};
        failover.last = lastCommitOf(cluster, *master);
        QCOMPARE(whyUnproven(failover), u"");
        failover.received = receivedFromText(C::upTo(9), GtidUse::MySql);
        QVERIFY(whyUnproven(failover).startsWith(u"a:3306 cannot get"));
        failover.received.counting = GtidUse::None;
        QCOMPARE(whyUnproven(failover), u"a:3306 does not replicate by GTID");
        failover.donor = cluster.find(keyOf(u"b"_s));
        QVERIFY(whyUnproven(failover).startsWith(u"b:3306 has skipped a transaction"));
    }
};

BATON_TEST(TstProtection)
#include "tst_protection.moc"
