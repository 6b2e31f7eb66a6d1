// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/attaching.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Servers without a master that begin to follow one: copies, and former masters.
class TstAttachedServers : public QObject
{
    Q_OBJECT

    using Thread = MemoryServer::Thread;

    /// `a` has written two transactions. `d` is read-only, and has none.
    struct Attaching : ServerStage {
        Attaching()
        {
            budget = 5s;
            clock.stride(10ms);
            policy.credentialsQuery = u"SELECT 'repl' AS user, 'secret' AS password"_s;
            fleet.write(u"a"_s, 2);
            fleet.add(u"d"_s);
            fleet.with(u"d"_s, [](MemoryServer &d) { d.variables[u"read_only"_s] = u"ON"_s; });
            last.kind = StepKind::Attach;
            last.target = {u"d"_s, 3306};
            last.other = {u"a"_s, 3306};
            last.by = {u"b"_s, 3306};
            last.budget = budget;
        }
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void aFormerMasterGoesOnFromWhereItWasReplaced_data()
    {
        QTest::addColumn<bool>("isPlanned");
        QTest::newRow("by the same plan") << true;
        QTest::newRow("before") << false;
    }
    /// What it wrote after its successor had taken over is its own, and what its successor wrote before that is not missed.
    void aFormerMasterGoesOnFromWhereItWasReplaced()
    {
        QFETCH(bool, isPlanned);
        Attaching stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.link = {};
            b.variables[u"read_only"_s] = b.variables[u"super_read_only"_s] = u"OFF"_s;
        });
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.link.source = {u"b"_s, 3306}; });
        stage.fleet.write(u"b"_s, 2);
        stage.fleet.write(u"a"_s, 1);
        stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.variables[u"read_only"_s] = u"ON"_s; });
        stage.last.target = {u"a"_s, 3306};
        stage.last.other = {u"b"_s, 3306};
        stage.last.by = {u"c"_s, 3306};
        const Coordinates place{u"binlog.000001"_s, 204};
        if (isPlanned)
            stage.options.promotedAt = place;
        else
            stage.options.replacedBy = {stage.last.other, place};
        const StepOutcome attached = stage.runLast();
        QVERIFY2(attached.status.ok(), qPrintable(attached.text));
        QVERIFY(stage.fleet.state(u"a"_s).executed.contains(stage.fleet.state(u"b"_s).executed));
        QVERIFY2(attached.text.contains(u"it has 1 transaction that b:3306 lacks"), qPrintable(attached.text));
    }

    /// Its master counts it a moment later.
    void aTransactionThatItsMasterHasSoonIsNotCalledItsOwn()
    {
        Attaching stage;
        QVERIFY(stage.runLast().status.ok());
        stage.fleet.with(u"a"_s, [](MemoryServer &a) {
            a.says = {{u"gtid_executed"_s, a.uuid + u":1"_s}, {u"gtid_binlog_state"_s, u"0-1-1"_s}};
        });
        QVERIFY(!describeOwn(stage.jobs, stage.last.target, stage.last.other).isEmpty());
        int looks = 0;
        stage.between = [&](const QString &host, const QString &, const auto &server) {
            if (host == u"a" && ++looks == 2)
                stage.fleet.with(host, [](MemoryServer &a) { a.says.clear(); });
            return server();
        };
        QCOMPARE(describeOwn(stage.jobs, stage.last.target, stage.last.other), QString());
    }

    /// They are those of a client.
    void whatAWriteableServerHasIsNotCalledItsOwn()
    {
        Attaching stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.commit();
            b.variables[u"read_only"_s] = u"OFF"_s;
        });
        QCOMPARE(describeOwn(stage.jobs, {u"b"_s, 3306}, {u"a"_s, 3306}), QString());
    }

    void aServerWithoutSemiSyncFollowsAllTheSame()
    {
        Attaching stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.acknowledge(); });
        stage.fleet.with(u"d"_s, [](MemoryServer &d) {
            std::erase_if(d.variables, [](const auto &one) { return one.first.startsWith(u"rpl_semi_sync"); });
        });
        const StepOutcome attached = stage.runLast();
        QVERIFY2(attached.status.ok(), qPrintable(attached.text));
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a d<a"_s);
    }

    /// Only a replica of a master whose commits wait is to acknowledge them, and no server that takes writes.
    void onlyWhereItsSiblingsAcknowledgeItDoes()
    {
        for (const bool isOpen : {true, false}) {
            Attaching stage;
            stage.fleet.with(u"b"_s, [=](MemoryServer &b) {
                if (isOpen)
                    b.acknowledge();
                else
                    b.awaitReplicas();
            });
            stage.fleet.with(u"d"_s,
                             [=](MemoryServer &d) { d.variables[u"read_only"_s] = isOpen ? u"OFF"_s : u"ON"_s; });
            QVERIFY(stage.runLast().status.ok());
            QVERIFY(!stage.fleet.state(u"d"_s).mayAcknowledge());
        }
    }

    /// Its binary log is empty. Else what the old master wrote before the copy was taken would later look like the copy's own.
    void aCopyIsToldWhoWroteItsData()
    {
        Attaching stage;
        const MemoryServer a = stage.fleet.state(u"a"_s);
        stage.fleet.with(u"d"_s, [&a](MemoryServer &d) {
            d.executed = d.purged = a.executed;
            d.applied = a.log.last();
            d.says = {{u"gtid_binlog_state"_s, QString()}, {u"gtid_binlog_pos"_s, QString()}};
        });
        QVERIFY(stage.runLast().status.ok());
        const QStringList told = stage.heard(u"d"_s).filter(u"SET GLOBAL gtid_binlog_state"_s);
        QCOMPARE(told, a.isMariaDb() ? QStringList{u"SET GLOBAL gtid_binlog_state = '0-1-2'"_s} : QStringList());
    }

    /// The master's state is asked of the master, and how a replica logs in of one that does.
    void theWayInIsAskedOfAReplica()
    {
        Attaching stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.heartbeat = u"0.500"_s; });
        Policy policy;
        policy.credentialsQuery = u"SELECT 'repl' AS user, 'secret' AS password"_s;
        const auto entrance = entranceTo(stage.jobs, stage.last.other, stage.last.by, policy);
        QVERIFY(entrance.ok());
        QCOMPARE(entrance->master, stage.last.other);
        QCOMPARE(entrance->state.key, stage.last.other);
        stage.policy.credentialsQuery =
            u"SELECT 'repl' AS user, 'secret' AS password, 'ca.pem' AS ca, 'c.pem' AS cert, 'k.pem' AS file"_s;
        QVERIFY(stage.runLast().status.ok());
        const QString change = stage.heard(u"d"_s).filter(u"CHANGE "_s).join(u' ');
        QVERIFY2(change.contains(u"_SSL_KEY='k.pem'") && change.contains(u"_SSL=1"), qPrintable(change));
        QCOMPARE(stage.fleet.state(u"d"_s).link.heartbeat, u"0.500"_s);
        QCOMPARE(stage.fleet.state(u"d"_s).link.source.host, u"a"_s);
    }

    void theHeartbeatFitsTheServersOwnTimeout()
    {
        Attaching stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.heartbeat = u"30.000"_s; });
        stage.fleet.with(u"d"_s, [](MemoryServer &d) {
            d.variables[d.isMariaDb() ? u"slave_net_timeout"_s : u"replica_net_timeout"_s] = u"5"_s;
        });
        QVERIFY(stage.runLast().status.ok());
        QCOMPARE(stage.fleet.state(u"d"_s).link.heartbeat, u"2.5"_s);
    }

    /// A MariaDB keeps it in a file.
    void withoutAnAccountOnlyAServerThatHasOneFollows()
    {
        for (const bool hasOne : {true, false}) {
            Attaching stage;
            stage.policy.credentialsQuery = u"SELECT 'x' FROM no.accounts"_s; // nothing
            if (hasOne)
                stage.fleet.with(u"d"_s, [](MemoryServer &d) {
                    d.link.source = {u"b"_s, 3306};
                    d.link.receiver = d.link.applier = Thread::Stopped;
                });
            const StepOutcome attached = stage.runLast();
            QVERIFY2(attached.status.ok() == hasOne, qPrintable(attached.text));
            QVERIFY2(hasOne || attached.text.contains(u"does not report by which account"), qPrintable(attached.text));
        }
    }

    /// Without GTIDs it goes on from the place at which its successor took over, or not at all.
    void withoutGtidsTheKnownPlaceIsUsed()
    {
        BATON_ONLY_IF(flavorOfRun() != Flavor::MariaDB, "MariaDB always has GTIDs");
        Attaching stage;
        for (const QString &host : {u"a"_s, u"b"_s, u"d"_s})
            stage.fleet.with(host, [](MemoryServer &server) { server.says[u"gtid_mode"_s] = u"OFF"_s; });
        const StepOutcome refused = stage.runLast();
        QVERIFY2(!refused.status.ok() && refused.text.contains(u"`baton rebuild d:3306`"), qPrintable(refused.text));
        stage.options.promotedAt = {u"binlog.000001"_s, 104};
        const StepOutcome attached = stage.runLast();
        QVERIFY2(attached.status.ok(), qPrintable(attached.text));
        const QStringList changes = stage.heard(u"d"_s).filter(u"CHANGE "_s);
        QVERIFY2(changes.size() == 1 && changes.first().contains(u"SOURCE_LOG_POS=104"),
                 qPrintable(changes.join(u'|')));
    }

    void aServerThatItsMasterCannotServeIsToBeCopied()
    {
        Attaching stage;
        stage.fleet.with(u"a"_s, [](MemoryServer &a) {
            a.purged = a.executed;
            a.log.clear();
        });
        const StepOutcome attached = stage.runLast();
        QVERIFY2(attached.text.contains(u"rebuild it: `baton rebuild d:3306`"), qPrintable(attached.text));
    }

    /// MySQL 9 would insist on it. Old versions do not tell.
    void aMasterThatSaysThatItHasNoTlsIsFollowedWithout()
    {
        for (const bool tells : {true, false}) {
            Attaching stage;
            stage.last.by = {};
            stage.between = [=](const QString &, const QString &question, const auto &server) {
                if (!question.contains(u"Current_tls_version"))
                    return server();
                return Answer{{tells ? oneRow({{u"Variable_name"_s, u"Current_tls_version"_s}, {u"Value"_s, QString()}})
                                     : ResultSet()},
                              {}};
            };
            const StepOutcome attached = stage.runLast();
            QVERIFY2(attached.status.ok(), qPrintable(attached.text));
            QCOMPARE(stage.heard(u"d"_s).filter(u"GET_SOURCE_PUBLIC_KEY=1"_s).isEmpty(),
                     !tells || flavorOfRun() == Flavor::MariaDB);
        }
    }

    /// Where administrators may write, its events would, too.
    void theEventsOfAFormerMasterAreOff()
    {
        Attaching stage;
        stage.fleet.with(u"d"_s, [](MemoryServer &d) { d.events = {{u"shop.tidy"_s, {}}}; });
        QVERIFY(stage.runLast().status.ok());
        QVERIFY(!stage.fleet.state(u"d"_s).events.at(u"shop.tidy"_s).isOn());
    }

    void aServerThatIsToStandIsNotStarted()
    {
        Attaching stage;
        stage.last.starts = Threads::None;
        QVERIFY(stage.runLast().status.ok());
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a (d<a)"_s);
        QVERIFY(stage.undo().status.ok());
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a d"_s);
    }

    /// Threads that an operator had stopped stay stopped, and its delay is as it was.
    void aMovedReplicaIsStartedAsItWas()
    {
        for (const Threads starts : {Threads::Applier, Threads::Receiver, Threads::None}) {
            ServerStage stage;
            stage.fleet.with(u"c"_s, [=](MemoryServer &c) {
                c.stopReplication(starts != Threads::Receiver, starts != Threads::Applier);
            });
            stage.last.kind = StepKind::PointTo;
            stage.last.target = {u"c"_s, 3306};
            stage.last.other = {u"b"_s, 3306};
            stage.last.starts = starts;
            stage.last.text = u"60"_s;
            const auto isAsItWas = [&](const QString &master) {
                const MemoryServer::Link link = stage.fleet.state(u"c"_s).link;
                return link.source.host == master && link.delay == 60
                    && (link.receiver == Thread::Running) == (starts == Threads::Receiver)
                    && (link.applier == Thread::Running) == (starts == Threads::Applier);
            };
            const StepOutcome pointed = stage.runLast();
            QVERIFY2(pointed.status.ok(), qPrintable(pointed.text));
            QVERIFY(isAsItWas(u"b"_s));
            QVERIFY(stage.undo().status.ok());
            QVERIFY(isAsItWas(u"a"_s));
        }
    }

    /// The step ended before it had changed the link.
    void aReplicaThatWasNotMovedStandsAsItDid()
    {
        ServerStage stage;
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(true, false); });
        stage.fleet.refuse(u"CHANGE"_s, 1);
        QVERIFY(!stage.run(StepKind::PointTo, u"c"_s, u"b"_s).status.ok());
        QVERIFY(stage.undo().status.ok());
        const MemoryServer::Link link = stage.fleet.state(u"c"_s).link;
        QCOMPARE(link.receiver, Thread::Stopped);
        QCOMPARE(link.applier, Thread::Running);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstAttachedServers)
#include "tst_attachedservers.moc"
