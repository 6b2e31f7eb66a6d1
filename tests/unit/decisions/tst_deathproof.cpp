// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// Masters that are dead: each must be proven, and in time.
#include "tests/unit/decisions/storywords.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::stories;

class TstDeathProof : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// kill -9 under writes: the first probes after the loss show what was received before it, and the failed connect.
    void killed()
    {
        Story story;
        story.at(5000).answers(m).allReceive();
        story.at(5010).fails(m).look();
        for (const QString &name : {r1, r2, r3}) {
            story.server(name).observation.receivedLast = story.server(name).observation.lastComplete;
            story.shows(name, kConnecting, 2003);
        }
        story.at(5014).look();
        expect(story, {QStringLiteral("[5.010] gathering"), QStringLiteral("[5.014] master-dead")});
        QCOMPARE(story.last().lostAt, at(5010ms));
        QCOMPARE(story.last().standingSince, at(5010ms));
        QCOMPARE(story.last().witnesses.size(), 4);
        QVERIFY2(
            story.last().why.startsWith(QStringLiteral("no replica that was asked can reach m:3306: r1:3306 (IO thread "
                                                       "connecting, error 2003, first seen 4 ms ago)")),
            qPrintable(story.last().why));
    }

    /// Receivers drain their socket and go through 2013 before they fail to connect.
    void killedWhileReceiversNoticeOneByOne()
    {
        Story story(2);
        story.at(5000).answers(m).allReceive();
        story.at(5010).fails(m).shows(r1, kConnecting, 2003).receives(r2).look();
        story.at(5015).receives(r2).look();
        story.at(5020).shows(r2, kConnecting, 2013).look();
        story.at(5025).shows(r2, kConnecting, 2003).look();
        expect(story,
               {QStringLiteral("[5.010] gathering"), QStringLiteral("[5.015] master-alive"),
                QStringLiteral("[5.020] gathering"), QStringLiteral("[5.025] master-dead")});
    }

    void deadWithSomeReplicas()
    {
        Story story;
        story.at(5000).fails(m).fails(r2).allShow(kConnecting, 2003).fails(r2).look();
        expect(story, {QStringLiteral("[5.000] master-dead")});
    }

    void aReceiverThatGaveUpTestifies()
    {
        Story story(1);
        story.at(5000).fails(m).shows(r1, kStopped, 2003).look();
        expect(story, {QStringLiteral("[5.000] master-dead")});
    }

    void aBrokenApplierDoesNotMatterAndIsNoted()
    {
        Story story(1);
        story.server(r1).instance.replication.sqlThread = kStopped;
        story.server(r1).instance.replication.lastSqlErrno = 1062;
        story.at(5000).fails(m).shows(r1, kConnecting, 2003).look();
        expect(story, {QStringLiteral("[5.000] master-dead")});
        QVERIFY(story.last().witnesses.last().said.contains(QStringLiteral("SQL thread stopped by error 1062")));
    }

    /// SIGSTOP or a cut network: receivers still say that they run. A receiver test proves the death, well within 5 s.
    void hung()
    {
        Story story;
        story.at(5000).hangs(m).allReceive().look();
        story.at(5100).hangs(m).allShow(kRunning).look();
        story.at(5300).hangs(m).allShow(kRunning).look();
        story.restartsReceiver(r2).at(5400).shows(r2, kConnecting).shows(r1, kRunning).shows(r3, kRunning).look();
        story.at(6310).shows(r2, kConnecting).look();
        story.at(6320).shows(r1, kRunning).shows(r3, kRunning).look();
        expect(story,
               {QStringLiteral("[5.000] gathering"), QStringLiteral("[5.100] gathering"),
                QStringLiteral("[5.300] unproven, tests r2"), QStringLiteral("[5.400] gathering"),
                QStringLiteral("[6.310] gathering"), QStringLiteral("[6.320] master-dead")});
        QCOMPARE(story.last().standingSince, at(6300ms));
    }

    /// On MariaDB a restarted receiver shows other positions than before, which does not mean that it received anything.
    void aTestedReceiversOwnPositionsAreNoSignOfLife()
    {
        Story story(2);
        story.at(5000).hangs(m).allShow(kRunning);
        story.at(5300).restartsReceiver(r1).at(5310).shows(r1, kConnecting);
        story.server(r1).observation.receivedLast = at(5305ms);
        story.at(6310).shows(r1, kConnecting).shows(r2, kRunning).look();
        expect(story, {QStringLiteral("[6.310] master-dead")});
    }

    void aSilentReplicaThatHearsSomethingDuringTheTestSavesTheMaster()
    {
        Story story(2);
        story.at(5000).hangs(m).allShow(kRunning);
        story.restartsReceiver(r1).at(6010).shows(r1, kConnecting).receives(r2).look();
        expect(story, {QStringLiteral("[6.010] master-alive")});
    }

    /// All errors are old: one fresh failure counts for all receivers that are cut off in the same way.
    void deadDuringRetrySleep()
    {
        Story story;
        story.at(2000).allShow(kConnecting, 2003).answers(m);
        story.at(5000).fails(m).allShow(kConnecting, 2003);
        story.at(5300).look().restartsReceiver(r2);
        story.at(6310).allShow(kConnecting, 2003).look();
        expect(story, {QStringLiteral("[5.300] unproven, tests r2"), QStringLiteral("[6.310] master-dead")});
    }

    /// MariaDB with relay logs to apply: no receiver may be restarted, and the errors have no date; in the end the
    /// receivers' own retries date them.
    void receiversThatRetryByThemselvesTestify()
    {
        Story story(2);
        story.at(2000).allShow(kConnecting, 2003).answers(m);
        for (const QString &name : {r1, r2}) {
            Replication &link = story.server(name).instance.replication;
            link.gtidUse = GtidUse::MariaDb;
            link.retrievedGtid = QStringLiteral("0-1-9");
            link.sqlThread = ThreadState::Stopped;
            story.server(name).instance.gtidExecuted = QStringLiteral("0-1-5");
        }
        story.at(5000).fails(m).allShow(kConnecting, 2003).look();
        story.at(65000).fails(m).allShow(kConnecting, 2003).look();
        QVERIFY(story.last().receiverRetries.isEmpty() && !story.last().receiverTest.isValid());
        story.at(70010).fails(m).allShow(kConnecting, 2003).look();
        expect(story,
               {QStringLiteral("[5.000] gathering"), QStringLiteral("[65.000] unproven"),
                QStringLiteral("[70.010] master-dead")});
    }

    /// Baton was cut off for long while replicas heard the master; then the master dies for real.
    void deathAfterALongCut()
    {
        Story story(2);
        story.at(5000).fails(m).allShow(kRunning);
        story.at(59000).fails(m).allReceive();
        story.at(60000).fails(m).allReceive().look();
        story.at(61000).fails(m).allReceive().look();
        story.at(62000).fails(m).allShow(kConnecting, 2003).look();
        expect(story,
               {QStringLiteral("[60.000] master-alive"), QStringLiteral("[61.000] master-alive"),
                QStringLiteral("[62.000] master-dead")});
        QCOMPARE(story.last().standingSince, at(62s));
    }

    /// …or the master hangs for real: signs of life expire, then a receiver may be tested again.
    void hangAfterALongCut()
    {
        Story story(2);
        story.at(5000).fails(m).allShow(kRunning);
        story.at(5300).restartsReceiver(r1).at(5400).shows(r1, kRunning).look();
        story.at(20000).fails(m).allShow(kRunning).look();
        story.at(41000).fails(m).allShow(kRunning).look();
        expect(story,
               {QStringLiteral("[5.400] master-alive"), QStringLiteral("[20.000] master-alive"),
                QStringLiteral("[41.000] unproven, tests r2")});
        story.restartsReceiver(r2).at(42010).shows(r1, kRunning).shows(r2, kConnecting).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[42.010] master-dead"));
    }

    void standingSinceIsTheLastNeededTestimony()
    {
        Story story(2);
        story.at(5000).fails(m).shows(r1, kConnecting, 2003);
        story.at(5200).shows(r2, kConnecting, 2003).look();
        QCOMPARE(story.last().standingSince, at(5200ms));
        story.at(9000).fails(m).allShow(kConnecting, 2003).look();
        QCOMPARE(story.last().standingSince, at(5200ms));
        QCOMPARE(story.last().lostAt, at(5s));
        expect(story, {QStringLiteral("[5.200] master-dead"), QStringLiteral("[9.000] master-dead")});
    }

    /// A replica that has been broken for long cannot testify, but the test of a sound one decides.
    void aBrokenReplicaDoesNotBlockForever()
    {
        Story story(2);
        story.at(2000).answers(m).shows(r2, kStopped, 1236);
        story.at(5000).fails(m).shows(r1, kConnecting, 2003).shows(r2, kStopped, 1236).look();
        story.at(40000).fails(m).shows(r1, kConnecting, 2003).shows(r2, kStopped, 1236).look();
        story.restartsReceiver(r1).at(41010).shows(r1, kConnecting, 2003).shows(r2, kStopped, 1236).look();
        expect(story,
               {QStringLiteral("[5.000] gathering"), QStringLiteral("[40.000] unproven, tests r1"),
                QStringLiteral("[41.010] master-dead")});
    }
};

BATON_TEST(TstDeathProof)
#include "tst_deathproof.moc"
