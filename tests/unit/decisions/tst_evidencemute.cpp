// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// Replicas that cannot know whether the master lives, and failed questions that say nothing about it.
#include "model/base/clienttrouble.h"
#include "tests/unit/decisions/storywords.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::stories;

class TstEvidenceMute : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// A stopped replica cannot know, and so has no veto.
    void aStoppedReplicaDoesNotKeepTheOthersFromBeingBelieved()
    {
        Story story;
        story.at(2000).answers(m).allShow(kRunning).shows(r3, kStopped);
        story.at(5000).fails(m).shows(r1, kConnecting, 2003).shows(r2, kConnecting, 2003).shows(r3, kStopped).look();
        expect(story, {QStringLiteral("[5.000] master-dead")});
        const QString &why = story.last().why;
        QVERIFY2(why.startsWith(QStringLiteral("no replica that was asked can reach m:3306")), qPrintable(why));
        QVERIFY2(why.endsWith(
                     QStringLiteral("not counted, because they cannot confirm it: r3:3306 (IO thread stopped: somebody "
                                    "stopped it)")),
                 qPrintable(why));
        // The same for one that was stopped long ago, with the error of an older outage.
        story.shows(r3, kStopped, 2003);
        story.server(r3).observation.ioErrorFirstSeen = kNever;
        story.look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.000] master-dead"));
    }

    /// A restart begins by stopping the receiver, which may hear the master a moment later.
    void aReceiverThatStoppedAMomentAgoIsWaitedFor()
    {
        Story story(2);
        story.at(5000).fails(m).shows(r1, kConnecting, 2003).shows(r2, kStopped).look();
        story.at(5900).look();
        story.at(6000).look();
        expect(story,
               {QStringLiteral("[5.000] gathering"), QStringLiteral("[5.900] gathering"),
                QStringLiteral("[6.000] master-dead")});
        story.at(6010).shows(r2, kRunning).look();
        QVERIFY(story.last().verdict != EvidenceVerdict::MasterDead);
    }

    void aDistantReplicaGetsTimeForItsLoginAndMoreForItsHandshake()
    {
        for (const bool logsIn : {false, true}) {
            Story story(1);
            story.server(m).observation.roundTrip = 200ms;
            story.at(5000).fails(m).shows(r1, kRunning).at(6000).restartsReceiver(r1);
            story.server(r1).instance.replication.isPreparing = logsIn;
            const int end = logsIn ? 12'000 : 8600;
            story.at(end - 1).fails(m).shows(r1, kConnecting).look();
            QVERIFY(story.last().verdict == EvidenceVerdict::Gathering);
            story.at(end).fails(m).shows(r1, kConnecting).look();
            QVERIFY(story.last().verdict == EvidenceVerdict::MasterDead);
        }
    }

    /// Replicas are cut off from a master whose locks then keep Baton's question waiting: a new connection shows that it lives.
    void aQuestionThatWaitsForALockIsNoDeath()
    {
        Story story(2);
        story.at(5000).hangs(m).allShow(kConnecting, 2003).look();
        story.at(5990).hangs(m).allShow(kConnecting, 2003).look();
        QVERIFY2(story.last().why.contains(QStringLiteral("new connection")), qPrintable(story.last().why));
        story.refuses(m, 0).server(m).observation.waits = true;
        story.look();
        QVERIFY2(story.last().why.contains(QStringLiteral("a query hangs")), qPrintable(story.last().why));
        QVERIFY2(story.last().remedy.contains(QStringLiteral("SHOW PROCESSLIST")), qPrintable(story.last().remedy));
        story.at(7000).hangs(m).allShow(kConnecting, 2003).look();
        story.at(8000).hangs(m).look();
        expect(story,
               {QStringLiteral("[5.000] gathering"), QStringLiteral("[5.990] gathering"),
                QStringLiteral("[5.990] master-alive"), QStringLiteral("[7.000] gathering"),
                QStringLiteral("[8.000] unproven, tests r2")});
    }

    /// A replica whose own machine is in trouble, or does not know the master's name, has not tried to reach the master.
    void whoCannotTryDoesNotTestify_data()
    {
        QTest::addColumn<int>("error");
        QTest::addColumn<QString>("said");
        QTest::newRow("the name is unknown there") << 2005 << QStringLiteral("Unknown server host 'm' (-2)");
        QTest::newRow("it has no route") << 2003 << QStringLiteral("Can't connect to server on 'm' (101)");
        QTest::newRow("it has no port left") << 2003 << QStringLiteral("Can't connect to server on 'm' (99)");
    }
    void whoCannotTryDoesNotTestify()
    {
        QFETCH(int, error);
        QFETCH(QString, said);
        Story story(2);
        for (const QString &name : {r1, r2})
            story.server(name).instance.replication.lastIoError = said;
        story.at(5000).fails(m).allShow(kConnecting, error).look();
        story.at(95000).fails(m).allShow(kConnecting, error).look();
        expect(story, {QStringLiteral("[5.000] unproven"), QStringLiteral("[95.000] unproven")});
        story.server(r1).instance.replication.lastIoError.clear();
        story.shows(r1, kConnecting).shows(r1, kConnecting, 2003).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[95.000] master-dead"));
    }

    void anUnknownHostCountsWhenBatonFindsNameAndAddressGone()
    {
        constexpr int kUnknownHost = 2005;
        Story story(2);
        story.at(5000).fails(m).allShow(kConnecting, kUnknownHost).server(m).observation.errorNumber = kUnknownHost;
        story.look().server(m).observation.errorNumber = kHostGone;
        story.look();
        expect(story, {QStringLiteral("[5.000] unproven"), QStringLiteral("[5.000] master-dead")});
        for (const QString &name : {r1, r2}) {
            story.server(name).observation.receiverTested = story.now();
            story.server(name).observation.testedWhileConnected = true;
        }
        story.at(7000).allShow(kConnecting, kUnknownHost).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[7.000] unproven"));
    }

    void anUnknownHostConfirmsNoTimeoutUnlessAllReplicasLostTheMasterWithBaton()
    {
        const auto verdict = [](int replicas, bool isHeard) {
            Story story(replicas);
            story.at(5000).fails(m).allShow(ThreadState::Running).at(5500);
            if (isHeard)
                story.allReceive();
            story.at(6000).allShow(kConnecting, 2005).server(m).observation.errorNumber = kHostSilent;
            return story.look().last().verdict;
        };
        QCOMPARE(toString(verdict(1, false)), toString(EvidenceVerdict::Unproven));
        QCOMPARE(toString(verdict(2, true)), toString(EvidenceVerdict::Unproven));
        QCOMPARE(toString(verdict(2, false)), toString(EvidenceVerdict::MasterDead));
    }

    void witnessesThatCannotBeAsked()
    {
        Story story(2);
        story.at(5000).fails(m).refuses(r1).refuses(r2).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.000] unproven"));
        story.shows(r1, kConnecting, 2003).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.000] master-dead"));
        story.downtime(r1).downtime(r2).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.000] unproven"));
        QVERIFY2(story.last().why.contains(QStringLiteral("in downtime")), qPrintable(story.last().why));
    }

    void aPartialAnswerIsNoWord()
    {
        Story story(1);
        story.at(5000).fails(m);
        story.server(r1).observation.lastSent = story.now();
        story.server(r1).observation.partial = true;
        story.look();
        story.at(6000).look();
        expect(story, {QStringLiteral("[5.000] gathering"), QStringLiteral("[6.000] unproven")});
        QVERIFY2(story.last().why.contains(QStringLiteral("does not report how it replicates")),
                 qPrintable(story.last().why));
    }
};

BATON_TEST(TstEvidenceMute)
#include "tst_evidencemute.moc"
