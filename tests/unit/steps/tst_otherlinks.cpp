// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/loggedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Replicas with several masters: `b` also follows `x`, over the link `west`.
class TstOtherLinks : public QObject
{
    Q_OBJECT

    using Thread = MemoryServer::Thread;

    struct Crossing : ServerStage {
        explicit Crossing(Flavor flavor) : ServerStage(flavor)
        {
            budget = 5s;
            fleet.with(u"b"_s, [](MemoryServer &b) { b.otherLinks[u"west"_s] = linkToX(); });
        }
        StepOutcome runOn(const QString &channel, StepKind kind, const QString &other = {})
        {
            last = {};
            last.kind = kind;
            last.target = {u"b"_s, 3306};
            if (!other.isEmpty())
                last.other = {other, 3306};
            last.budget = budget;
            last.channel = channel;
            return runLast();
        }
        MemoryServer::Link west() { return fleet.state(u"b"_s).otherLinks.at(u"west"_s); }
        MemoryServer::Link own() { return fleet.state(u"b"_s).link; }
    };
    static bool runs(const MemoryServer::Link &link)
    {
        return link.receiver == Thread::Running && link.applier == Thread::Running;
    }

private Q_SLOTS:
    void aStepIsAboutOneLink_data()
    {
        QTest::addColumn<Flavor>("flavor");
        QTest::addColumn<StepKind>("kind");
        for (const StepKind kind : {StepKind::StopReceiver, StepKind::StopReplication, StepKind::PointTo}) {
            QTest::newRow(qPrintable(u"MySQL, "_s + toString(kind))) << Flavor::MySQL << kind;
            QTest::newRow(qPrintable(u"MariaDB, "_s + toString(kind))) << Flavor::MariaDB << kind;
        }
    }
    void aStepIsAboutOneLink()
    {
        QFETCH(Flavor, flavor);
        QFETCH(StepKind, kind);
        for (const QString &channel : {u"west"_s, QString()}) {
            Crossing stage(flavor);
            const MemoryServer::Link before = channel.isEmpty() ? stage.own() : stage.west();
            const StepOutcome done = stage.runOn(channel, kind, kind == StepKind::PointTo ? u"c"_s : QString());
            QVERIFY2(done.status.ok(), qPrintable(done.text));
            const MemoryServer::Link changed = channel.isEmpty() ? stage.own() : stage.west();
            const MemoryServer::Link other = channel.isEmpty() ? stage.west() : stage.own();
            QVERIFY(runs(other) && other.source.host != u"c");
            QCOMPARE(changed.source.host, kind == StepKind::PointTo ? u"c"_s : before.source.host);
            QCOMPARE(runs(changed), kind == StepKind::PointTo);
            const StepOutcome undone = stage.undo();
            QVERIFY2(undone.status.ok(), qPrintable(undone.text));
            QVERIFY(runs(stage.own()) && runs(stage.west()));
            QCOMPARE(stage.own().source.host, u"a"_s);
            QCOMPARE(stage.west().source.host, u"x"_s);
        }
    }

    /// The next step may be about the link that places it in its tree.
    void theLinkOfAStepIsForgottenAfterIt()
    {
        Crossing stage(Flavor::MySQL);
        QVERIFY(stage.runOn(u"west"_s, StepKind::StopReceiver).status.ok());
        const auto master = stage.jobs.with<QString>(stage.last.target, 5s, [](ServerJob &job) -> Result<QString> {
            BATON_CHECK(job.look());
            return job.instance.replication.master.host;
        });
        QCOMPARE(master.valueOr({}), u"a"_s);
    }

    /// `c` lacks what `b` has received from `a`, which does not matter to the link to `x`.
    void whatCameOverAnotherLinkIsNotWaitedFor()
    {
        Crossing stage(Flavor::MySQL);
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.isCutOff = true; });
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(false, true); });
        stage.fleet.write(u"a"_s, 3);
        stage.budget = 20ms;
        QVERIFY(!stage.runOn({}, StepKind::AwaitReceived, u"c"_s).status.ok());
        const StepOutcome awaited = stage.runOn(u"west"_s, StepKind::AwaitReceived, u"c"_s);
        QVERIFY2(awaited.status.ok(), qPrintable(awaited.text));
    }

    void otherLinksRunAsBeforeAfterASkippedTransaction_data()
    {
        QTest::addColumn<bool>("receives");
        QTest::addColumn<bool>("applies");
        QTest::newRow("both threads") << true << true;
        QTest::newRow("the IO thread") << true << false;
        QTest::newRow("none") << false << false;
    }
    /// MariaDB's links share one position, which can be changed only while all of them stand.
    void otherLinksRunAsBeforeAfterASkippedTransaction()
    {
        QFETCH(bool, receives);
        QFETCH(bool, applies);
        Crossing stage(Flavor::MariaDB);
        const auto stop = [&](bool receiver, bool applier) {
            stage.fleet.with(u"b"_s, [=](MemoryServer &b) {
                MemoryServer::Link &west = b.otherLinks[u"west"_s];
                west.receiver = receiver ? Thread::Stopped : west.receiver;
                west.applier = applier ? Thread::Stopped : west.applier;
            });
        };
        const auto isAsBefore = [&] {
            const MemoryServer::Link west = stage.west();
            return (west.receiver == Thread::Running) == receives && (west.applier == Thread::Running) == applies;
        };
        stop(!receives, !applies);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.applierError = u"Duplicate entry '7'"_s; });
        stage.fleet.write(u"a"_s, 1);
        const StepOutcome skipped = stage.runOn({}, StepKind::SkipTransaction);
        QVERIFY2(skipped.status.ok(), qPrintable(skipped.text));
        QVERIFY(isAsBefore());
        // The step was interrupted while they stood.
        QCOMPARE(stopsOtherLinks(stage.prior), receives || applies);
        stop(true, true);
        QVERIFY(resumeOtherLinks(stage.jobs, stage.last, stage.prior).status.ok());
        QVERIFY(isAsBefore());
    }

    void anOtherLinkThatCannotBeStartedIsTold()
    {
        Crossing stage(Flavor::MariaDB);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.applierError = u"Duplicate entry '7'"_s; });
        stage.fleet.write(u"a"_s, 1);
        stage.between = [](const QString &, const QString &question, const auto &server) {
            return question.contains(u"'west'; START") ? Answer{{}, ScriptedSession::error(1227)} : server();
        };
        QVERIFY(!stage.runOn({}, StepKind::SkipTransaction).status.ok());
    }

    /// Else it would apply that once more.
    void whatOtherLinksApplyMeanwhileStaysCounted()
    {
        Crossing stage(Flavor::MariaDB);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.link.applierError = u"Duplicate entry '7'"_s;
            b.says[u"pos"_s] = u"7-9-4"_s;
        });
        stage.fleet.write(u"a"_s, 1);
        stage.between = [&stage](const QString &, const QString &question, const auto &server) {
            if (question.contains(u"STOP SLAVE"))
                stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.says[u"pos"_s] = u"7-9-5"_s; });
            return server();
        };
        QVERIFY(stage.runOn({}, StepKind::SkipTransaction).status.ok());
        QCOMPARE(stage.heard(u"b"_s).filter(u"gtid_slave_pos = "_s),
                 QStringList{u"SET GLOBAL gtid_slave_pos = '0-1-1,7-9-5'"_s});
    }

    void whatCameFromOtherMastersNeedNotBeOnTheNewOne_data()
    {
        QTest::addColumn<QString>("applied");
        QTest::addColumn<QString>("ofMaster");
        QTest::addColumn<bool>("isReady");
        QTest::newRow("applied, and unknown there") << u"0-1-3,7-9-5"_s << u"0-1-3"_s << true;
        QTest::newRow("yet to be applied") << u"0-1-3,7-9-4"_s << u"0-1-3"_s << false;
        QTest::newRow("known there in part") << u"0-1-3,7-9-5"_s << u"0-1-3,7-9-2"_s << false;
    }
    /// Where the new master has a part of them, the rest would be missing behind it.
    void whatCameFromOtherMastersNeedNotBeOnTheNewOne()
    {
        QFETCH(QString, applied);
        QFETCH(QString, ofMaster);
        QFETCH(bool, isReady);
        Crossing stage(Flavor::MariaDB);
        stage.fleet.write(u"a"_s, 3);
        stage.fleet.with(u"b"_s, [&](MemoryServer &b) {
            b.says = {{u"gtid_current_pos"_s, applied}, {u"Gtid_IO_Pos"_s, u"0-1-3,7-9-5"_s}};
        });
        stage.fleet.with(u"c"_s, [&](MemoryServer &c) { c.says[u"gtid_current_pos"_s] = ofMaster; });
        stage.budget = 20ms;
        const StepOutcome awaited = stage.runOn({}, StepKind::AwaitReceived, u"c"_s);
        QVERIFY2(awaited.status.ok() == isReady, qPrintable(awaited.text));
    }

    /// One place in the relay log does not tell how far each domain has come.
    void aRelayLogOfSeveralDomainsIsNotKept()
    {
        ServerStage stage(Flavor::MariaDB);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(false, true); });
        stage.fleet.write(u"a"_s, 3);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.stopReplication(true, true);
            b.says = {{u"gtid_current_pos"_s, u"5-1-1"_s}, {u"Gtid_IO_Pos"_s, u"0-1-3,5-1-2"_s}};
        });
        const StepOutcome drained = stage.run(StepKind::Drain, u"b"_s);
        QVERIFY2(drained.text.contains(u"transactions of 2 domains to apply"), qPrintable(drained.text));
        QCOMPARE(stage.fleet.state(u"b"_s).link.relayLog.size(), 3);
    }

    void aPlaceIsFoundByTheRelayLogWhereBinaryLogsDiffer_data()
    {
        QTest::addColumn<bool>("hasOthers");
        QTest::newRow("transactions of several masters") << true;
        QTest::newRow("another format") << false;
    }
    /// The relay log has the events as the master wrote them.
    void aPlaceIsFoundByTheRelayLogWhereBinaryLogsDiffer()
    {
        QFETCH(bool, hasOthers);
        Crossing stage(Flavor::MySQL);
        stage.policy.pseudoGtid = *PseudoGtidRules::make(u"mark"_s, true, {});
        stage.fleet.write(u"a"_s, 2);
        stage.fleet.with(u"b"_s, [=](MemoryServer &b) {
            b.link.usesGtid = false;
            b.stopReplication(true, true);
            if (hasOthers)
                return;
            b.otherLinks.clear();
            b.says[u"binlog_format"_s] = u"STATEMENT"_s;
        });
        QHash<QString, LoggedSession> logs;
        logs[u"b"_s].binary(u"binlog.000001"_s, {u"Query mark 1"_s, u"Query of x"_s});
        logs[u"b"_s].relay(logOf(u"relay.000002"_s, {u"Query mark 1"_s, u"Query y"_s}));
        logs[u"c"_s].binary(u"binlog.000001"_s, {u"Query mark 1"_s, u"Query y"_s});
        stage.between = [&](const QString &host, const QString &question, const auto &server) {
            return question.startsWith(u"SHOW BIN") || question.startsWith(u"SHOW RELAYLOG") ? logs[host].ask(question)
                                                                                             : server();
        };
        const StepOutcome matched = stage.runOn({}, StepKind::Match, u"c"_s);
        QVERIFY2(matched.status.ok(), qPrintable(matched.text));
        QCOMPARE(stage.own().source.host, u"c"_s);
        QCOMPARE(stage.heard(u"b"_s).filter(u"SOURCE_LOG_POS=204"_s).size(), 1);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstOtherLinks)
#include "tst_otherlinks.moc"
