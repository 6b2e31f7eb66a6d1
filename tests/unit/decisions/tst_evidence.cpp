// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// Masters that live: each false alarm that Baton must not fall for, told as a story. None may reach `master-dead`.
#include "tests/unit/decisions/storywords.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::stories;

class TstEvidence : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aHealthyMaster()
    {
        Story story;
        story.at(5000).answers(m).allReceive().look();
        expect(story, {QStringLiteral("[5.000] master-answers")});
        QCOMPARE(story.last().lostAt, kNever);
    }

    /// All connections to the master are reset once, and all clients reconnect immediately.
    void connectionsReset()
    {
        Story story;
        story.at(5000).fails(m, 2013).allShow(kConnecting, 2013).look();
        story.at(5020).answers(m).allShow(kRunning).look();
        expect(story, {QStringLiteral("[5.000] gathering"), QStringLiteral("[5.020] master-answers")});
    }

    /// Baton alone is cut off: idle receivers say nothing; the tested receiver connects; later heartbeats arrive.
    void batonCutOffFromTheMasterAlone()
    {
        Story story;
        story.at(5000).fails(m).allShow(kRunning).look();
        story.at(5300).fails(m).allShow(kRunning).look();
        story.restartsReceiver(r2).at(5310).shows(r2, kConnecting).look();
        story.at(5350).shows(r2, kRunning).look();
        story.at(30000).fails(m).allReceive().look();
        story.at(31000).fails(m).allShow(kRunning).look();
        expect(story,
               {QStringLiteral("[5.000] gathering"), QStringLiteral("[5.300] unproven, tests r2"),
                QStringLiteral("[5.310] gathering"), QStringLiteral("[5.350] master-alive"),
                QStringLiteral("[30.000] master-alive"), QStringLiteral("[31.000] master-alive")});
    }

    void batonCutOffWhileReplicasReceive()
    {
        Story story;
        story.at(5000).fails(m).allReceive().look();
        story.at(5100).fails(m).allReceive().look();
        story.at(5400).fails(m).allShow(kRunning).look();
        expect(story,
               {QStringLiteral("[5.000] gathering"), QStringLiteral("[5.100] master-alive"),
                QStringLiteral("[5.400] master-alive")});
    }

    /// Baton is cut off from everything for 20 s; then servers return one after the other, the master last.
    void batonCutOffFromEverything()
    {
        Story story;
        story.at(5000).fails(m).fails(r1).fails(r2).fails(r3).look();
        story.at(24000).fails(m).fails(r1).fails(r2).fails(r3).look();
        story.at(25000).shows(r1, kRunning).look();
        story.at(25100).answers(m).look();
        expect(story,
               {QStringLiteral("[5.000] no-witness"), QStringLiteral("[24.000] no-witness"),
                QStringLiteral("[25.000] unproven, tests r1"), QStringLiteral("[25.100] master-answers")});
    }

    void receiversStoppedByAnOperator()
    {
        Story story;
        story.at(5000).answers(m).allShow(kStopped).look();
        story.at(10000).fails(m).allShow(kStopped).look();
        story.at(60000).fails(m).allShow(kStopped).look();
        expect(story,
               {QStringLiteral("[5.000] master-answers"), QStringLiteral("[10.000] unproven"),
                QStringLiteral("[60.000] unproven")});
        QVERIFY2(story.last().why.contains(QStringLiteral("somebody stopped it")), qPrintable(story.last().why));
        QVERIFY(story.last().remedy.contains(QStringLiteral("baton start-replica")));
    }

    /// Replicas still wait for their next attempt after an outage that is over; then Baton alone loses the master.
    void retrySleepFromAnOlderOutage()
    {
        Story story;
        story.at(5000).fails(m).allShow(kConnecting, 2003);
        story.at(8000).answers(m).allShow(kConnecting, 2003).look();
        story.at(10000).fails(m).allShow(kConnecting, 2003).look();
        story.at(10300).fails(m).allShow(kConnecting, 2003).look();
        story.restartsReceiver(r2).at(10350).shows(r2, kRunning).look();
        story.at(20000).fails(m).look();
        expect(story,
               {QStringLiteral("[8.000] master-answers"), QStringLiteral("[10.000] gathering"),
                QStringLiteral("[10.300] unproven, tests r2"), QStringLiteral("[10.350] master-alive"),
                QStringLiteral("[20.000] master-alive")});
    }

    /// MySQL dates errors: one from before the master's last answer is old, even if Baton sees it for the first time.
    void theServersClockUnmasksOldErrors()
    {
        Story story(1);
        story.at(5000).answers(m);
        story.at(5100).fails(m).shows(r1, kConnecting, 2003, 40).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.100] gathering"));
        story.at(5500).fails(m).shows(r1, kConnecting, 2003, 40).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.500] unproven, tests r1"));
        // Whole seconds: the error may be a second older than it says.
        story.at(9000).fails(m).shows(r1, kConnecting, 2003, 2).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[9.000] master-dead"));
    }

    /// Baton is suspended for 30 s. What it saw before is void then, and errors from that time have no date.
    void batonSuspended()
    {
        Story story;
        story.at(4000).answers(m).allReceive();
        story.at(5000).fails(m);
        story.at(35000).voids().look();
        story.at(35010).fails(m).allShow(kConnecting, 2003).look();
        story.at(35020).answers(m).look();
        story.at(35030).fails(m).allShow(kConnecting, 2003).look();
        expect(story,
               {QStringLiteral("[35.000] void"), QStringLiteral("[35.010] gathering"),
                QStringLiteral("[35.020] master-answers"), QStringLiteral("[35.030] gathering")});
        QVERIFY(story.last().verdict != EvidenceVerdict::MasterDead);
    }

    void whatASuspendedBatonSawBeforeIsNoTestimony()
    {
        Story story;
        story.at(5000).fails(m).allShow(kConnecting, 2003).look();
        story.at(35000).voids().look();
        story.at(35010).fails(m).look();
        story.at(35020).allShow(kConnecting, 2003).look();
        story.at(35400).fails(m).allShow(kConnecting, 2003).look();
        expect(story,
               {QStringLiteral("[5.000] master-dead"), QStringLiteral("[35.000] void"),
                QStringLiteral("[35.010] gathering"), QStringLiteral("[35.020] gathering"),
                QStringLiteral("[35.400] unproven, tests r2")});
    }

    void aCleanRestart()
    {
        Story story;
        story.at(5000).fails(m).allShow(kConnecting, 2003).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.000] master-dead"));
        QCOMPARE(story.last().standingSince, at(5s));
        story.at(8000).answers(m).allShow(kConnecting, 2003).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[8.000] master-answers"));
        // A second loss does not inherit the first one's age or testimonies.
        story.at(9000).fails(m).allShow(kConnecting, 2003).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[9.000] gathering"));
        QCOMPARE(story.last().lostAt, at(9s));
    }

    void oneReplicaStillHearsIt()
    {
        Story story;
        story.at(5000).fails(m).allShow(kConnecting, 2003).shows(r2, kRunning).look();
        story.at(5100).receives(r2).look();
        expect(story, {QStringLiteral("[5.000] gathering"), QStringLiteral("[5.100] master-alive")});
        // A replica in downtime is not asked to testify, but what it receives still counts as a sign of life.
        story.downtime(r2).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.100] master-alive"));
        // It vanishes: errors that are older than what it heard do not count as dated after the loss.
        story.at(5200).fails(r2).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.200] gathering"));
    }

    void aSlowWitnessKeepsItsVoice()
    {
        Story story(2);
        story.at(5000).fails(m).shows(r1, kConnecting, 2003).hangs(r2).look();
        story.at(5900).look();
        story.at(6000).look();
        expect(story,
               {QStringLiteral("[5.000] gathering"), QStringLiteral("[5.900] gathering"),
                QStringLiteral("[6.000] master-dead")});
    }

    void historyIsNoEvidence()
    {
        Story story(1);
        story.at(5000).fails(m).shows(r1, kConnecting, 2003);
        story.server(m).observation.lastAnswered = kNever;
        story.look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.000] gathering"));
        story.at(5400).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.400] unproven, tests r1"));
        story.server(m).everSeen = false;
        story.look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.400] unproven"));
        story.server(r1).observation = {};
        story.server(m).everSeen = true;
        story.look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.400] gathering"));
        story.server(m).observation = {};
        story.look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.400] gathering"));
    }

    void noReplicas()
    {
        Story story(0);
        story.at(5000).fails(m).look();
        expect(story, {QStringLiteral("[5.000] no-witness")});
        QCOMPARE(toString(weigh(story.cluster(), keyOf(QStringLiteral("who")), {}, kNever, story.now()).verdict),
                 toString(EvidenceVerdict::Unproven));
    }
};

BATON_TEST(TstEvidence)
#include "tst_evidence.moc"
