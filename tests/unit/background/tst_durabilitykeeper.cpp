// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/claims.h"
#include "server/mysql/dialect.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/support/timejumps.h"
#include "tests/unit/background/keptcluster.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What the keeper does on the servers, also when a plan, an operator or a failure gets in its way.
class TstDurabilityKeeper : public QObject
{
    Q_OBJECT

    using Response = std::optional<Answer>;
    using enum DurabilityPolicy;

    static bool asksForLock(const QString &statement)
    {
        return statement.startsWith(u"SELECT GET_LOCK('baton-change'");
    }
    static Answer lockIsHeld() { return {{oneRow({{u"is_taken"_s, u"0"_s}, {u"holder"_s, u"77"_s}})}, {}}; }
    static Answer failure(int number) { return {{}, ScriptedSession::error(number)}; }

    /// Each session is `id,user,command,seconds,state,statement`.
    static Answer processList(const QStringList &sessions)
    {
        QList<ResultSet::Row> rows;
        for (const QString &session : sessions) {
            const QStringList cells = session.split(u',');
            rows << ResultSet::Row{cells[0], cells[1], u"10.0.0.7:4711"_s, cells[2], cells[3], cells[4], cells[5]};
        }
        return {{oneRow({{u"id"_s, u"1"_s}}), ResultSet(u"Id User Host Command Time State Info"_s.split(u' '), rows)},
                {}};
    }

    static void stallCommits(KeptCluster &c, bool stalls = true)
    {
        c.set("b", &MemoryServer::losesAcknowledgements, stalls);
        c.set("c", &MemoryServer::losesAcknowledgements, stalls);
        c.servers.write(u"a"_s);
    }

    static void setSemiSync(KeptCluster &c, const char *host, bool ofMaster, bool on)
    {
        const bool words = c.instance(host).semiSync.sourceWords;
        const QString replica = flavorOfRun() == Flavor::MariaDB ? u"SLAVE"_s : u"REPLICA"_s;
        QVERIFY(c.execute(host,
                          ofMaster ? ReplicationWords::setSemiSyncMaster(words, on)
                                   : u"%1; STOP %2 IO_THREAD; START %2 IO_THREAD"_s.arg(
                                       ReplicationWords::setSemiSyncReplica(words, on), replica)));
    }

    static void replaceMaster(KeptCluster &c, const InstanceKey &successor = key("c"))
    {
        c.changeRecord("a", [&](ServerRecord &record) { record.durability->successor = successor; });
    }

    static bool ioThreadRuns(KeptCluster &c, const char *host)
    {
        return c.instance(host).replication.ioThread != ThreadState::Stopped;
    }

private Q_SLOTS:
    void initTestCase() { BATON_NEEDS_TIME_JUMPS(); }
    void initTestCase_data() { addFlavors(); }

    void aPolicyBeginsOnlyIfItIsConfiguredAndAdmitted()
    {
        KeptCluster c;
        c.run(3s);
        c.configure(Lossless);
        c.admit = [](AutoAction, const InstanceKey &server) { return server.isValid(); };
        c.run(3s);
        c.admit = [](AutoAction, const InstanceKey &server) { return !server.isValid(); };
        c.run(3s);
        QCOMPARE(c.requests, 0);
        c.admit = admitAll;
        c.run(1s);
        QCOMPARE(c.recorded(), u"protected b c");
        QVERIFY(hasPolicySettings(c.instance("a").semiSync));
        QCOMPARE(
            c.log.all(),
            (QStringList{u"The durability policy lossless begins for a:3306."_s,
                         u"b:3306 begins to acknowledge for a:3306."_s, u"c:3306 begins to acknowledge for a:3306."_s,
                         u"Commits on a:3306 wait for one of these replicas: b:3306, c:3306."_s}));
        c.requests = 0;
        c.run(10s);
        QCOMPARE(c.requests, 0);
    }

    void aPolicyBeginsOnlyWithAReplicaAndThenInOneGo()
    {
        KeptCluster c;
        c.servers.kill(u"b"_s);
        c.servers.kill(u"c"_s);
        c.configure(Strict);
        c.run(2s);
        QCOMPARE(c.recorded(), u"none");
        c.servers.start(u"b"_s);
        VirtualTime::pass(5s);
        c.run(250ms);
        QCOMPARE(c.recorded(), u"protected b");
        QVERIFY2(durabilityOf(*c.watch->fleet()->find(key("a")))->phase == DurabilityPhase::Protected,
                 "a failover is planned on what the fleet shows");
    }

    void aReplicaIsRecordedBeforeItsSemiSyncIsEnabled()
    {
        KeptCluster c;
        QStringList records;
        c.interposer = [&](const QString &, const QString &statement) -> Response {
            if (statement.contains(u"IO_THREAD"))
                records << c.recorded();
            return {};
        };
        c.configure(Strict);
        c.run(2s);
        QCOMPARE(records, (QStringList{u"unconfirmed b"_s, u"unconfirmed b c"_s}));
    }

    void theLockOfAPlanIsNotTaken_data()
    {
        QTest::addColumn<QByteArray>("host");
        QTest::newRow("the master") << QByteArray("a");
        QTest::newRow("a replica") << QByteArray("b");
    }
    void theLockOfAPlanIsNotTaken()
    {
        QFETCH(QByteArray, host);
        KeptCluster c;
        c.interposer = [&](const QString &asked, const QString &statement) -> Response {
            if (asked != QLatin1StringView(host) || !asksForLock(statement))
                return {};
            c.openPlan(host.constData()); // after the keeper has looked for plans
            return lockIsHeld();
        };
        c.configure(Lossless);
        c.run(5s);
        QCOMPARE(c.changes.filter(QString::fromLatin1(host + ": ")), QStringList());
        QCOMPARE(c.log.with(u"Cannot"_s), 0);
        c.interposer = {};
        c.closePlan();
        c.run(2s);
        QCOMPARE(c.recorded(), u"protected b c");
    }

    void theLockOfAnyOtherSessionIsTaken()
    {
        KeptCluster c;
        c.interposer = [&](const QString &host, const QString &statement) -> Response {
            if (statement == u"KILL 77")
                return Answer{};
            return asksForLock(statement) && !c.changes.contains(host + u": KILL 77"_s) ? lockIsHeld() : Response();
        };
        c.configure(Lossless);
        c.run(2s);
        QCOMPARE(c.changes.filter(u"KILL"_s), (QStringList{u"a: KILL 77"_s, u"b: KILL 77"_s, u"c: KILL 77"_s}));
        QCOMPARE(c.recorded(), u"protected b c");
    }

    void aReplicaIsNotChangedWithoutItsLock()
    {
        KeptCluster c;
        c.interposer = [](const QString &host, const QString &statement) {
            return host == u"b" && asksForLock(statement) ? failure(3058) : Response();
        };
        c.configure(Lossless);
        c.run(5s);
        QCOMPARE(c.changes.filter(u"b: "_s), QStringList());
        QCOMPARE(c.recorded(), u"protected c");
        QCOMPARE(c.log.with(u"Cannot keep the durability policy of a:3306: error 3058"_s), 1);
        QVERIFY(!c.record("b").repair);
    }

    void theMasterIsNotChangedOnAConnectionThatLacksItsLock()
    {
        KeptCluster c(Lossless);
        c.interposer = [&c](const QString &, const QString &statement) -> Response {
            c.reconnects += int(!asksForLock(statement));
            return {};
        };
        const qint64 revision = c.record("a").durability->revision;
        c.servers.kill(u"b"_s);
        c.servers.kill(u"c"_s);
        c.run(5s);
        QCOMPARE(c.changes, QStringList());
        QCOMPARE(c.log.with(u"the connection was lost, and with it the lock"_s), 1);
        QVERIFY(c.record("a").durability->revision > revision);
    }

    void aReplicaThatMayHaveStoppedGetsARepairAndIsTriedLater()
    {
        KeptCluster c;
        c.interposer = [](const QString &host, const QString &statement) {
            return host == u"b" && statement.contains(u"IO_THREAD") ? failure(2013) : Response();
        };
        c.configure(Lossless);
        c.run(15s);
        QCOMPARE(c.changes.filter(u"b: "_s).size(), 1);
        const PendingRepair repair = c.record("b").repair.value_or(PendingRepair());
        QVERIFY(repair.startsIoThread && !repair.startsSqlThread && repair.source == key("a"));
        QVERIFY(!c.record("c").repair);
        c.interposer = {};
        c.run(10s);
        QCOMPARE(c.recorded(), u"protected b c");
    }

    void aReplicaThatStopsAcknowledgingKeepsTheOnlyCopyOfACommit_data()
    {
        QTest::addColumn<bool>("isOnlyCopy");
        QTest::newRow("c has it too") << false;
        QTest::newRow("c lacks it, and the master dies") << true;
    }
    void aReplicaThatStopsAcknowledgingKeepsTheOnlyCopyOfACommit()
    {
        QFETCH(bool, isOnlyCopy);
        KeptCluster c(Lossless);
        c.servers.with(u"b"_s, [](MemoryServer &one) { one.link.applierError = u"Duplicate entry"_s; });
        c.servers.write(u"a"_s);
        c.interposer = [&](const QString &host, const QString &statement) -> Response {
            if (isOnlyCopy && host == u"b" && statement.contains(u"IO_THREAD") && c.servers.state(u"a"_s).runs) {
                c.set("c", &MemoryServer::isCutOff);
                c.servers.write(u"a"_s);
                c.servers.kill(u"a"_s);
            }
            return {};
        };
        c.run(10s);
        QVERIFY(!c.instance("b").semiSync.replicaEnabled);
        QVERIFY(c.servers.state(u"b"_s).link.relayLog.contains(c.servers.state(u"a"_s).log.last()));
        QCOMPARE(ioThreadRuns(c, "b"), !isOnlyCopy || flavorOfRun() != Flavor::MariaDB);
    }

    void aReplicaThatAJobRestartsCausesNoWarning()
    {
        KeptCluster c;
        c.otherMarks.marks[key("b")].tags.insert(claimTag(ClaimKind::Restart), u"job 7"_s);
        c.servers.kill(u"c"_s);
        int refused = 0;
        c.interposer = [&](const QString &host, const QString &) -> Response {
            refused += int(host == u"b");
            return host == u"b" ? Answer{{}, Error{ErrorCode::Unreachable, u"b:3306 is down"_s, 2003}} : Response();
        };
        c.configure(Lossless);
        c.run(3s);
        QVERIFY(refused > 0);
        QCOMPARE(c.log.with(u"Cannot"_s), 0);
    }

    void aReplicaStaysInTheRecordIfItsSemiSyncIsOnAgain()
    {
        KeptCluster c(Lossless);
        c.otherMarks.marks[key("b")].inMaintenance = true;
        setSemiSync(c, "b", false, false);
        c.interposer = [&](const QString &host, const QString &statement) -> Response {
            if (host == u"b" && asksForLock(statement))
                setSemiSync(c, "b", false, true); // an earlier request arrives late
            return {};
        };
        c.run(3s);
        QCOMPARE(c.log.with(u"wait for one of these replicas: c:3306"_s), 0);
        c.interposer = {};
        setSemiSync(c, "b", false, false);
        c.run(3s);
        QCOMPARE(c.recorded(), u"protected c");
    }

    void theDumpThreadOfAHungReplicaIsKilledOnce()
    {
        KeptCluster c(Lossless);
        c.set("b", &MemoryServer::hangs);
        c.interposer = [](const QString &, const QString &statement) {
            return statement.startsWith(u"KILL") ? Answer{} : Response();
        };
        c.run(7s);
        QVERIFY(c.changes.value(0).startsWith(u"a: KILL"));
        c.changes.clear();
        c.run(10s);
        QCOMPARE(c.changes, QStringList());
    }

    void theRecordSaysAloneBeforeSemiSyncIsOff()
    {
        KeptCluster c(Lossless);
        QString atThatTime;
        c.interposer = [&](const QString &, const QString &statement) -> Response {
            if (statement.startsWith(u"SET GLOBAL") && atThatTime.isEmpty())
                atThatTime = c.recorded();
            return {};
        };
        c.servers.kill(u"b"_s);
        c.servers.kill(u"c"_s);
        c.run(2s);
        QCOMPARE(c.changes, QStringList());
        c.run(3s);
        QCOMPARE(atThatTime, u"alone b c");
        QCOMPARE(c.servers.write(u"a"_s), 1);
        QCOMPARE(c.log.with(u"a:3306 commits alone"_s), 1);
        c.servers.start(u"b"_s);
        c.run(5s);
        QVERIFY(hasPolicySettings(c.instance("a").semiSync));
    }

    void aMasterWhoseCommitsStallAgainAtOnceStaysAloneForAWhile()
    {
        KeptCluster c(Lossless);
        const auto untilAlone = [&c](int times) {
            for (const Mono end = c.clock.now() + 10s; c.log.with(u"commits alone"_s) < times && c.clock.now() < end;) {
                if (c.servers.state(u"a"_s).waiting.isEmpty())
                    stallCommits(c);
                c.run(250ms);
            }
            return c.log.with(u"commits alone"_s) == times;
        };
        QVERIFY(untilAlone(1));
        QVERIFY(untilAlone(2));
        stallCommits(c, false);
        c.run(12s);
        QVERIFY(!c.instance("a").semiSync.masterEnabled);
        c.run(5s);
        QCOMPARE(c.recorded(), u"protected b c");
    }

    void commitsWaitForALargeEventOnlyWhileItArrives_data()
    {
        QTest::addColumn<QString>("state");
        QTest::addColumn<int>("bytes");
        QTest::addColumn<bool>("goesAlone");
        QTest::newRow("it arrives") << u"Sending to client"_s << 100'000 << false;
        QTest::newRow("the link is cut") << u"Sending to client"_s << 100 << true;
        QTest::newRow("the replica receives something else") << u"Waiting"_s << 100'000 << true;
    }
    void commitsWaitForALargeEventOnlyWhileItArrives()
    {
        QFETCH(QString, state);
        QFETCH(int, bytes);
        QFETCH(bool, goesAlone);
        KeptCluster c(Lossless);
        qint64 received = 0;
        c.interposer = [&](const QString &, const QString &statement) -> Response {
            if (statement.contains(u"Bytes_received"))
                return Answer{{oneRow({{u"Value"_s, QString::number(received += bytes)}})}, {}};
            return statement.contains(u"PROCESSLIST") ? processList({u"8,repl,Binlog Dump,9,%1,"_s.arg(state)})
                                                      : Response();
        };
        stallCommits(c);
        c.run(8s);
        QCOMPARE(c.log.with(u"commits alone"_s) > 0, goesAlone);
    }

    void waitingCommitsAreKilledOnlyOnAStrictMariaDb()
    {
        for (const DurabilityPolicy policy : {Strict, Lossless}) {
            KeptCluster c(policy);
            QStringList sessions{u"8,repl,Binlog Dump,1,,"_s, u"9,baton,Query,1,starting,FLUSH GENERAL LOGS"_s,
                                 u"10,app,Query,9,Waiting for semi-sync ACK from slave,COMMIT"_s};
            c.interposer = [&](const QString &, const QString &statement) -> Response {
                if (statement.startsWith(u"KILL"))
                    return sessions.removeLast(), Answer{};
                return statement.contains(u"PROCESSLIST") ? processList(sessions) : Response();
            };
            stallCommits(c);
            c.run(9s);
            const int killed = int(policy == Strict && flavorOfRun() == Flavor::MariaDB);
            QCOMPARE(c.changes.filter(u"KILL"_s).size(), killed);
            QCOMPARE(c.log.with(u"their sessions were killed"_s), killed);
        }
    }

    void aLostAcknowledgementIsRequestedAgain()
    {
        KeptCluster c(Strict);
        stallCommits(c);
        c.run(7s);
        QCOMPARE(c.changes, QStringList{u"a: FLUSH GENERAL LOGS"_s}); // it still waits
        stallCommits(c, false);
        c.run(4s);
        QCOMPARE(c.servers.state(u"a"_s).waiting.size(), 0);
    }

    void aPlanOnTheMasterIsInterruptedOnlyForCommitsThatHaveWaitedTooLong()
    {
        KeptCluster c(Lossless);
        c.openPlan("a");
        setSemiSync(c, "b", false, false);
        c.requests = 0;
        c.run(3s);
        c.servers.kill(u"c"_s);
        c.run(2s);
        QCOMPARE(c.requests, 0);
        c.servers.kill(u"b"_s);
        c.run(3s);
        QCOMPARE(c.servers.write(u"a"_s), 1);
    }

    void aPlanThatBeginsWhileCommitsWaitGetsHalfASecond()
    {
        KeptCluster c(Strict);
        stallCommits(c);
        c.run(5s);
        for (int plan = 0; plan < 2; ++plan) {
            c.openPlan("a");
            c.requests = 0;
            c.run(500ms);
            QCOMPARE(c.requests, 0);
            c.run(500ms);
            QVERIFY(c.requests > 0);
            c.closePlan();
            c.run(500ms);
        }
    }

    void nothingIsDecidedOnAnOldResponseOfTheMaster()
    {
        KeptCluster c;
        c.watch->round();
        c.watch->stand(true);
        VirtualTime::pass(1s);
        c.configure(Lossless);
        c.run(3s);
        QCOMPARE(c.recorded(), u"none");
    }

    void onlyTheConnectionLimitThatBatonHasRaisedIsRestored()
    {
        for (const int limit : {600, 151}) { // a person has set the second one
            KeptCluster c(Lossless);
            c.servers.with(u"a"_s,
                           [=](MemoryServer &a) { a.variables[u"max_connections"_s] = QString::number(limit); });
            c.run(5s);
            c.changeRecord("a", [](ServerRecord &record) { record.connectionLimit = {100, 600}; });
            c.watch->round();
            c.watch->stand(true); // its last response may be out of date
            VirtualTime::pass(1s);
            c.run(1s);
            QVERIFY(c.record("a").connectionLimit && c.log.with(u"max_connections"_s) == 0);
            c.watch->stand(false);
            c.run(2s);
            QCOMPARE(c.record("a").connectionLimit.has_value(), limit == 600);
            QCOMPARE(c.log.all().filter(u"max_connections"_s).value(0),
                     limit == 600 ? u"Baton restores max_connections=100 on a:3306."_s : QString());
        }
    }

    void theEndOfAPolicyRestoresWhatItCan()
    {
        KeptCluster c;
        const SemiSyncSettings before = SemiSyncSettings::of(c.instance("a").semiSync);
        c.configure(Lossless);
        c.run(2s);
        const bool words = c.instance("b").semiSync.sourceWords;
        QVERIFY(c.execute("b", // as on a former master
                          u"SET GLOBAL %1 = %2"_s.arg(QLatin1StringView(semiSyncWords(words).masterTimeout))
                              .arg(kPolicySemiSync.timeoutMs)));
        c.servers.kill(u"c"_s);
        c.configure(Unmanaged);
        c.run(2s);
        QCOMPARE(c.recorded(), u"none");
        QVERIFY(SemiSyncSettings::of(c.instance("a").semiSync) == before);
        QVERIFY(SemiSyncSettings::of(c.instance("b").semiSync) == before);
        QVERIFY(!c.instance("b").semiSync.replicaEnabled);
        QCOMPARE(c.log.all().filter(u"not restored"_s),
                 QStringList{u"The former semi-sync settings of c:3306 are not restored: it does not respond."_s});
    }

    void theEndOfAPolicyLeavesTheOwnSettingsOfAReplica()
    {
        KeptCluster c;
        setSemiSync(c, "b", false, true);
        c.configure(Lossless);
        c.run(2s);
        const bool words = c.instance("b").semiSync.sourceWords;
        QVERIFY(c.execute("b", u"SET GLOBAL %1 = 1234"_s.arg(QLatin1StringView(semiSyncWords(words).masterTimeout))));
        c.configure(Unmanaged);
        c.run(2s);
        QCOMPARE(c.instance("b").semiSync.masterTimeoutMs, 1234U);
        QVERIFY(c.instance("b").semiSync.replicaEnabled && !c.instance("c").semiSync.replicaEnabled);
    }

    void forgettingEndsThePolicyOfAMasterThatIsWell()
    {
        KeptCluster c(Lossless);
        QVERIFY(!c.keeper->endPolicy(key("b")));
        QVERIFY(c.keeper->endPolicy(key("a")));
        QVERIFY(!c.instance("a").semiSync.masterEnabled);
        c.run(15s);
        QCOMPARE(c.recorded(), u"none");
    }

    void forgettingLeavesThePolicyInDoubt()
    {
        const QList<std::function<void(KeptCluster &)>> doubts{
            [](KeptCluster &c) { c.servers.kill(u"a"_s); }, [](KeptCluster &c) { replaceMaster(c); },
            [](KeptCluster &c) { c.openPlan("b", "a"); }, [](KeptCluster &c) { stallCommits(c), c.run(5s); }};
        for (const auto &cause : doubts) {
            KeptCluster c(Strict);
            cause(c);
            const Mono asked = c.clock.now();
            QVERIFY(!c.keeper->endPolicy(key("a")));
            QVERIFY(c.clock.now() == asked);
            QCOMPARE(c.recorded(), u"protected b c");
        }
    }

    void aPolicyThatCouldNotBeEndedDoesNotEndLater()
    {
        KeptCluster c(Lossless);
        c.interposer = [](const QString &, const QString &) { return failure(1040); };
        QVERIFY(!c.keeper->endPolicy(key("a")));
        c.interposer = {};
        c.run(5s);
        QCOMPARE(c.recorded(), u"protected b c");
    }

    void theReplicasOfAReplacedMasterStopAcknowledging()
    {
        KeptCluster c(Lossless);
        c.openPlan("c", "a");
        replaceMaster(c);
        c.run(2s);
        QCOMPARE(c.changes, QStringList());
        c.servers.kill(u"a"_s);
        c.closePlan();
        c.run(2s);
        QVERIFY(!ioThreadRuns(c, "b"));
        QCOMPARE(c.log.with(u"was acknowledging"_s), 0);
        c.servers.start(u"a"_s);
        QVERIFY(c.execute("a", u"SET GLOBAL read_only = OFF"_s));
        setSemiSync(c, "b", false, true);
        c.run(2s);
        QVERIFY(!ioThreadRuns(c, "b"));
        QCOMPARE(c.log.with(u"b:3306 was acknowledging for the replaced master a:3306"_s), 1);
        c.requests = 0;
        c.run(2s);
        QCOMPARE(c.requests, 0);
    }

    void noReplicaIsStoppedThatCannotAcknowledgeOrWhoseFailoverWasRolledBack()
    {
        KeptCluster c(Lossless);
        replaceMaster(c);
        setSemiSync(c, "b", false, false);
        c.run(1s);
        QVERIFY(ioThreadRuns(c, "b") && !ioThreadRuns(c, "c"));
        setSemiSync(c, "b", false, true);
        c.changes.clear();
        replaceMaster(c);
        c.watch->round();
        c.watch->stand(true);
        replaceMaster(c, {});
        c.run(2s);
        QCOMPARE(c.changes, QStringList());
    }

    void aReadOnlyReplicaDoesNotWaitForReplicasOfItsOwn()
    {
        KeptCluster c(Lossless);
        setSemiSync(c, "b", true, true);
        setSemiSync(c, "c", true, true);
        QVERIFY(c.execute("c", u"SET GLOBAL read_only = OFF"_s));
        c.run(2s);
        QVERIFY(!c.instance("b").semiSync.masterEnabled);
        QVERIFY(c.instance("c").semiSync.masterEnabled);
    }

    void aReplicaLosesTheRecordOfAMasterOnceNoPlanNeedsIt()
    {
        KeptCluster c(Lossless);
        c.openPlan("c", "b");
        c.changeRecord("b", [](ServerRecord &record) { record.durability.emplace(); });
        c.run(3s);
        QVERIFY(c.record("b").durability);
        c.watch->stand(true); // it may have been promoted since
        c.closePlan();
        c.run(3s);
        QVERIFY(c.record("b").durability);
        c.watch->stand(false);
        c.run(2s);
        QVERIFY(!c.record("b").durability);
    }
};

BATON_TEST(TstDurabilityKeeper)
#include "tst_durabilitykeeper.moc"
