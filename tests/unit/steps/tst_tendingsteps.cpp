// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/moving.h"
#include "server/steps/replication/tending.h"
#include "tests/support/handclock.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

const QString kSource = u"11111111-0000-0000-0000-000000000000"_s;

/// A server that has been looked at, and answers what it is told to.
struct ScriptedJob {
    ScriptedSession *session = new ScriptedSession; ///< owned by the job
    ServerJob job{{u"db1"_s, 3306}, std::unique_ptr<Session>(session)};

    explicit ScriptedJob(const QString &version)
    {
        job.instance.version = ServerVersion::parse(version);
        job.instance.replication.master = {u"db0"_s, 3306};
        job.instance.replication.ioThread = job.instance.replication.sqlThread = ThreadState::Stopped;
    }
    ScriptedJob &withGtids(const QString &executed)
    {
        job.instance.gtidMode = u"ON"_s;
        job.instance.gtidExecuted = executed;
        job.instance.replication.gtidUse = GtidUse::MySql;
        return *this;
    }
    ScriptedJob &stoppedByAnError()
    {
        job.instance.replication.lastSqlErrno = 1062;
        return *this;
    }
};

ResultSet events(const QStringList &infos)
{
    QList<ResultSet::Row> rows;
    for (const QString &info : infos)
        rows << ResultSet::Row{info};
    return ResultSet({u"Info"_s}, rows);
}

ResultSet logs(const QString &first)
{
    return oneRow({{u"Log_name"_s, first}});
}

} // namespace

/// The statements of changes to one server that keeps its place.
class TstTendingSteps : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void withoutAnErrorNothingIsSkipped()
    {
        ScriptedJob one(u"9.7.4"_s);
        QVERIFY(skipTransaction(one.job).status.ok());
        QCOMPARE(one.session->asked(), QStringList());
    }

    /// An empty transaction takes its place. Those before it were applied by a parallel applier.
    void theTransactionThatFailedIsSkippedAndNoOther()
    {
        ScriptedJob one(u"9.7.4"_s);
        one.withGtids(kSource + u":1-7:9"_s).stoppedByAnError();
        one.session->then({events({u"SET @@SESSION.GTID_NEXT= '%1:7'"_s.arg(kSource), u"BEGIN"_s,
                                   u"SET @@SESSION.GTID_NEXT= '%1:8'"_s.arg(kSource),
                                   u"SET @@SESSION.GTID_NEXT= '%1:10'"_s.arg(kSource)})});
        for (int statement = 0; statement < 4; ++statement)
            one.session->then({});
        const StepOutcome skipped = skipTransaction(one.job);
        QVERIFY2(skipped.status.ok(), qPrintable(skipped.text));
        QVERIFY2(skipped.text.endsWith(u":8"_s), qPrintable(skipped.text));
        QVERIFY(one.session->asked().join(u' ').contains(u"GTID_NEXT = '%1:8'"_s.arg(kSource)));
    }

    /// While GTIDs are being introduced, the first one in the relay log may have none.
    void aTransactionWithoutGtidIsSkippedByTheCounter()
    {
        for (const bool hasGtids : {true, false}) {
            ScriptedJob one(hasGtids ? u"9.7.4"_s : u"5.6.51"_s);
            one.stoppedByAnError();
            if (hasGtids) {
                one.withGtids(kSource + u":1-7"_s);
                one.session->then({events({u"SET @@SESSION.GTID_NEXT= 'ANONYMOUS'"_s})});
            }
            one.session->then({});
            QVERIFY(skipTransaction(one.job).status.ok());
            QVERIFY2(one.session->asked().last().contains(u"skip_counter"), qPrintable(one.session->asked().last()));
        }
    }

    void aRelayLogThatDoesNotTellIsLeftAlone()
    {
        ScriptedJob one(u"9.7.4"_s);
        one.withGtids(kSource + u":1-7"_s).stoppedByAnError();
        one.session->then({events({u"SET @@SESSION.GTID_NEXT= '%1:7'"_s.arg(kSource)})});
        QVERIFY(!skipTransaction(one.job).status.ok());
        QCOMPARE(one.session->asked().filter(u"SHOW RELAYLOG EVENTS"), one.session->asked());
    }

    /// A process died after it had erased the logs.
    void whatAServerHadIsToldAgainAfterItForgotEverything()
    {
        const QJsonObject prior{{u"gtids"_s, kSource + u":1-9"_s}};
        ScriptedJob one(u"9.7.4"_s);
        one.session->then({});
        QVERIFY(knowAgain(one.job, prior, kSource + u":8-9"_s).status.ok());
        QCOMPARE(one.session->asked(), QStringList{u"SET GLOBAL gtid_purged = '%1:1-7'"_s.arg(kSource)});
        one.withGtids(kSource + u":1-7"_s);
        QVERIFY(knowAgain(one.job, prior, kSource + u":8-9"_s).status.ok());
        QCOMPARE(one.session->asked().size(), 1);
    }

    void writingEmptyOnesEndsInTimeAndTellsWhatIsLeft()
    {
        HandClock clock;
        clock.stride(1s);
        ScriptedJob one(u"9.7.4"_s);
        one.withGtids(kSource + u":1-2"_s);
        for (int statement = 0; statement < 40; ++statement)
            one.session->then({});
        const StepOutcome done = injectEmpty(one.job, kSource + u":1-9"_s, clock, {clock.now() + 3s});
        QVERIFY(!done.status.ok());
        QVERIFY2(done.text.contains(u" of 7 transactions are written; once more for the rest"), qPrintable(done.text));
    }

    /// The connection is used again, and whatever it wrote next would get that GTID.
    void aRefusedEmptyTransactionLeavesNoGtidBehind()
    {
        const HandClock clock;
        ScriptedJob one(u"9.7.4"_s);
        one.session->then({}, ScriptedSession::error(1227)).then({});
        QVERIFY(!injectEmpty(one.job, kSource + u":1"_s, clock, {clock.now() + 3s}).status.ok());
        QCOMPARE(one.session->asked().last(), u"SET GTID_NEXT = 'AUTOMATIC'"_s);
    }

    void asManyLogsAreBegunAsAreWanted()
    {
        for (const int wanted : {0, 3, 7, 9}) {
            ScriptedJob one(u"9.7.4"_s);
            one.job.instance.binlog = {u"binlog.000007"_s, 4};
            one.session->then({}).then({});
            const QString file = wanted == 0 ? QString() : u"binlog.00000%1"_s.arg(wanted);
            QVERIFY(flushLogs(one.job, file).status.ok());
            QCOMPARE(one.session->asked().size(), wanted == 0 ? 1 : std::max(0, wanted - 7));
        }
    }

    /// Servers keep logs that are being read, and do not say so.
    void logsThatAreReadAreDeletedLaterOrNamed()
    {
        const QString keep = u"binlog.000007"_s;
        ScriptedJob soon(u"9.7.4"_s);
        soon.session->then({}).then({logs(u"binlog.000003"_s)}).then({}).then({logs(keep)});
        const HandClock still;
        QVERIFY(purgeLogs(soon.job, keep, still).status.ok());
        QVERIFY(soon.session->allGiven());

        HandClock moving;
        moving.stride(4s);
        ScriptedJob never(u"9.7.4"_s);
        for (int look = 0; look < 3; ++look)
            never.session->then({}).then({logs(u"binlog.000003"_s)});
        const StepOutcome kept = purgeLogs(never.job, keep, moving);
        QVERIFY(!kept.status.ok());
        QVERIFY2(kept.text.contains(u"still begin with binlog.000003"), qPrintable(kept.text));
    }

    void oldLogsAreDeletedByTheServersClock()
    {
        ScriptedJob one(u"9.7.4"_s);
        one.session->then({}).then({logs(u"binlog.000003"_s)});
        QCOMPARE(purgeOldLogs(one.job, 2h).text, u"its binary logs begin with binlog.000003"_s);
        QCOMPARE(one.session->asked().first(),
                 u"PURGE BINARY LOGS BEFORE FROM_UNIXTIME(GREATEST(UNIX_TIMESTAMP() - 7200, 1))"_s);
    }

    /// An applier of MySQL 8.0 waits for the rest of a transaction that has come in part.
    void aTransactionThatHasComeInPartIsReceivedToItsEnd()
    {
        const auto told = [](const QString &half, const QString &received) {
            return QList{oneRow({{u"half"_s, half}, {u"received"_s, received}})};
        };
        HandClock clock;
        ScriptedJob one(u"9.7.4"_s);
        one.session
            ->then(told(kSource + u":8"_s, kSource + u":1-7"_s)) // then START, a look, STOP, and another look
            .then({})
            .then(told({}, kSource + u":1-8"_s))
            .then({})
            .then(told({}, kSource + u":1-8"_s));
        const StepOutcome stopped{Done{}, u"stopped"_s};
        QCOMPARE(receiveToTheEnd(one.job, stopped, clock).text, stopped.text);
        QVERIFY(one.session->allGiven());
        QCOMPARE(one.session->asked().at(1), u"START REPLICA IO_THREAD"_s);
        QCOMPARE(one.session->asked().at(3), u"STOP REPLICA IO_THREAD"_s);

        ScriptedJob old(u"10.11.6-MariaDB"_s);
        QVERIFY(receiveToTheEnd(old.job, stopped, clock).status.ok());
        QCOMPARE(old.session->asked(), QStringList());
    }

    void whatHoldsUpOthersIsEnded()
    {
        ScriptedJob one(u"9.7.4"_s);
        one.session->then({}).then({});
        QVERIFY(endStatement(one.job, 17).status.ok());
        QVERIFY(releaseCommits(one.job).status.ok());
        QCOMPARE(one.session->asked(), (QStringList{u"KILL QUERY 17"_s, u"FLUSH GENERAL LOGS"_s}));
    }
};

BATON_TEST(TstTendingSteps)
#include "tst_tendingsteps.moc"
