// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/decisions/storywords.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::stories;

namespace {

/// All replicas silent, half a second after the master hung.
Story silence(int replicas = 3)
{
    Story story(replicas);
    story.at(5000).hangs(m).at(5500).hangs(m).allShow(kRunning);
    return story;
}

using Change = std::function<void(Server &master, Server &replica)>;

/// The replicas were last asked seconds before their master. `r1` cannot connect, and has read what the master wrote after its last answer.
Story deathUnderLoad(int replicas)
{
    Story story(replicas);
    story.at(4800).answers(m).at(5000).fails(m).at(5001).shows(r1, kConnecting, 2003, 0);
    Server &master = story.server(m), &replica = story.server(r1);
    master.observation.latency = {};
    master.instance.binlog = {QStringLiteral("bin.000001"), 900};
    replica.instance.replication.read = {QStringLiteral("bin.000001"), 901};
    replica.observation.receivedLast = replica.observation.ioErrorAbsent;
    return story;
}

QString testedIn(Story &story)
{
    return story.look().last().receiverTest.host;
}

} // namespace

class TstReceiverTests : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void notBeforeTheDelay()
    {
        Story story(1);
        story.at(5000).hangs(m).at(5299).shows(r1, kRunning).look();
        story.at(5300).look();
        QCOMPARE(story.trace(),
                 (QStringList{QStringLiteral("[5.299] gathering"), QStringLiteral("[5.300] unproven, tests r1")}));
    }

    void anErrorIsDatedByWhatWasReadBeforeIt_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<bool>("isProven");
        const auto row = [](const char *name, bool isProven, const Change &change) {
            QTest::newRow(name) << change << isProven;
        };
        row("read past the last answer", true, [](Server &, Server &) {});
        row("read just as far", false, [](Server &master, Server &) { ++master.instance.binlog.position; });
        row("read in another file", false, [](Server &master, Server &) { master.instance.binlog.file += u'0'; });
        row("the master refused Baton later", false,
            [](Server &master, Server &) { master.observation.lastAnswered += 1ms; });
        row("ahead since long ago", false, [](Server &, Server &replica) { replica.observation.receivedLast -= 5s; });
        row("the master replicates", false, [](Server &master, Server &replica) {
            master.instance.replication = replica.instance.replication;
            master.instance.replication.master = replica.key();
        });
    }
    void anErrorIsDatedByWhatWasReadBeforeIt()
    {
        QFETCH(Change, change);
        QFETCH(bool, isProven);
        Story story = deathUnderLoad(1);
        change(story.server(m), story.server(r1));
        QCOMPARE(story.look().last().verdict == EvidenceVerdict::MasterDead, isProven);
        QCOMPARE(story.last().receiverRetries.isEmpty(), isProven);
    }

    void onlyReceiversWithoutTestimonyTryAgain()
    {
        Story story = deathUnderLoad(2);
        story.shows(r2, kConnecting, 2013);
        QVERIFY(story.look().last().verdict == EvidenceVerdict::Gathering);
        QCOMPARE(story.last().receiverRetries, QList{keyOf(r2)});
    }

    void aWitnessTriesAgainForOneThatCannot()
    {
        Story story = deathUnderLoad(2);
        story.shows(r2, kConnecting, 2013).server(r2).observation.noTestUntil = at(30s);
        QCOMPARE(story.look().last().receiverRetries, QList{keyOf(r1)});
        story.restartsReceiver(r1).at(5010).shows(r1, kConnecting, 2003).shows(r2, kConnecting, 2013);
        QVERIFY(story.look().last().verdict == EvidenceVerdict::MasterDead);
    }

    void notTheBestSuccessor()
    {
        Story story = silence();
        QCOMPARE(testedIn(story), r2);
        story.server(r3).marks.promotionRule = PromotionRule::Prefer;
        QCOMPARE(testedIn(story), r1);
    }

    void theOnlyReplicaThough()
    {
        Story story = silence(1);
        QCOMPARE(testedIn(story), r1);
    }

    void drainedOnesFirst()
    {
        Story story = silence();
        for (const QString &name : {r1, r2}) {
            story.server(name).instance.gtidExecuted = ServerBuilder::uuid(1) + QStringLiteral(":1-9");
            story.server(name).instance.replication.retrievedGtid = ServerBuilder::uuid(1) + QStringLiteral(":1-10");
        }
        QCOMPARE(testedIn(story), r3);
    }

    /// Only a receiver that may still hear the master can disprove its death; one that has failed for long cannot.
    void thoseThatMayStillHearTheMasterFirst()
    {
        Story story = silence();
        story.server(r1).observation.ioErrorFirstSeen = at(1s);
        story.shows(r1, kConnecting, 2003);
        story.server(r1).observation.ioErrorFirstSeen = at(-1s);
        QCOMPARE(testedIn(story), r2);
        story.server(r2).instance.semiSync.replicaStatus = true;
        story.server(r3).instance.semiSync.replicaStatus = true;
        story.server(m).instance.semiSync.waitForReplicaCount = 2;
        story.server(m).instance.semiSync.clients = 2;
        QCOMPARE(testedIn(story), QString());
        QVERIFY(!story.last().remedy.isEmpty());
    }

    void aNeededAcknowledgementIsNotRisked_data()
    {
        QTest::addColumn<int>("clients");
        QTest::addColumn<int>("wait");
        QTest::addColumn<bool>("mayRestart");
        QTest::newRow("one of one") << 1 << 1 << false;
        QTest::newRow("one of two") << 2 << 1 << true;
        QTest::newRow("two of two") << 2 << 2 << false;
        QTest::newRow("wait count unknown, one client") << 1 << 0 << false;
        QTest::newRow("wait count unknown, two clients") << 2 << 0 << true;
    }
    void aNeededAcknowledgementIsNotRisked()
    {
        QFETCH(int, clients);
        QFETCH(int, wait);
        QFETCH(bool, mayRestart);
        Story story = silence(1);
        story.server(r1).instance.semiSync.replicaStatus = true;
        story.server(m).instance.semiSync.waitForReplicaCount = wait;
        story.server(m).instance.semiSync.clients = clients;
        QCOMPARE(testedIn(story), mayRestart ? r1 : QString());
    }

    /// The master hangs right after its promotion: it was last probed before its replicas connected, so its count of them is old.
    void aNewMastersOwnCountOfAcknowledgementsIsOld()
    {
        Story story = silence();
        story.server(m).instance.semiSync.waitForReplicaCount = 1;
        for (const QString &name : {r1, r2, r3})
            story.server(name).instance.semiSync.replicaStatus = true;
        QCOMPARE(testedIn(story), r2);
        story.server(m).instance.semiSync.waitForReplicaCount = 3;
        QCOMPARE(testedIn(story), QString());
    }

    void notDowntimedNotUnreachable()
    {
        Story story = silence();
        story.downtime(r1).fails(r2);
        story.server(r2).observation.failingSince = at(1s);
        QCOMPARE(testedIn(story), r3);
    }

    /// Otherwise the same receiver would be tried at every judgement, and the others never.
    void whoCannotBeRestartedRests()
    {
        Story story = silence();
        QCOMPARE(testedIn(story), r2);
        story.server(r2).observation.noTestUntil = at(5600ms);
        QCOMPARE(testedIn(story), r3);
        story.server(r3).observation.noTestUntil = at(5600ms);
        QCOMPARE(testedIn(story), r1);
        story.server(r1).observation.noTestUntil = at(5600ms);
        QCOMPARE(testedIn(story), QString());
        for (const QString &name : {r1, r2, r3})
            story.server(name).observation.noTestUntil = at(4s);
        QCOMPARE(testedIn(story), r2);
    }

    void aWaitingReceiverThatCannotBeRestartedIsLeftAlone()
    {
        Story story = silence();
        story.shows(r1, kConnecting, 2013);
        QCOMPARE(story.look().last().receiverRetries, {keyOf(r1)});
        story.server(r1).observation.noTestUntil = at(5600ms);
        QVERIFY(story.look().last().receiverRetries.isEmpty());
    }

    void noBinlogServer()
    {
        Story story = silence();
        story.server(r2).instance.version = ServerVersion::parse(QStringLiteral("22.08.4-maxscale"));
        QCOMPARE(testedIn(story), r3);
    }

    void aStoppedReplicaDoesNotKeepTheOthersFromBeingTested()
    {
        Story story = silence();
        story.shows(r2, kStopped);
        QCOMPARE(testedIn(story), QString());
        story.server(r2).observation.ioStoppedSeen = at(1s);
        QCOMPARE(testedIn(story), r3);
    }

    void onePerPause()
    {
        Story story = silence(2);
        story.restartsReceiver(r1).at(5600).look();
        QCOMPARE(toString(story.last().verdict), toString(EvidenceVerdict::Gathering));
        QCOMPARE(story.last().receiverTest, InstanceKey{});
        // The test was answered, and Baton reached the master again; then the master hangs anew within the pause between two tests.
        story.at(5700).shows(r1, kRunning).answers(m);
        story.at(7000).hangs(m).at(8000).hangs(m).allShow(kRunning);
        QCOMPARE(testedIn(story), QString());
        QVERIFY2(story.last().why.contains(QStringLiteral("in 27")), qPrintable(story.last().why));
        story.at(35500).hangs(m).allShow(kRunning);
        QVERIFY(!testedIn(story).isEmpty());
    }

    /// The master hangs after a long cut, at whose beginning its only replica proved that it was alive.
    void anAnsweredTestMayBeRepeated()
    {
        Story story = silence(1);
        story.restartsReceiver(r1).at(5600).shows(r1, kRunning).look();
        story.at(60000).hangs(m).shows(r1, kRunning);
        QCOMPARE(testedIn(story), r1);
        story.restartsReceiver(r1).at(61010).shows(r1, kConnecting).look();
        QCOMPARE(story.trace(),
                 (QStringList{QStringLiteral("[5.600] master-alive"), QStringLiteral("[60.000] unproven, tests r1"),
                              QStringLiteral("[61.010] master-dead")}));
    }

    /// Receivers that have lost their connection anyway are restarted at once; each testifies only for itself.
    void cutReceiversTryAgain()
    {
        Story story(3);
        story.at(2000).answers(m).shows(r3, kStopped, 1236);
        story.at(5000).fails(m).shows(r1, kConnecting, 2013).shows(r2, kRunning).shows(r3, kStopped, 1236).look();
        QCOMPARE(story.last().receiverRetries, QList<InstanceKey>{keyOf(r1)});
        story.restartsReceiver(r1).at(5010).shows(r1, kConnecting, 2003).look();
        QCOMPARE(story.last().receiverRetries, QList<InstanceKey>{});
        // r1's failure says nothing about r2, which may still hear the master, so r2 is tested.
        story.at(5400).shows(r2, kRunning).look();
        story.shows(r2, kConnecting, 2013).look();
        QCOMPARE(story.trace(),
                 (QStringList{QStringLiteral("[5.000] gathering"), QStringLiteral("[5.010] gathering"),
                              // Now no receiver is connected, and r2 was probed after the test, so the test counts.
                              QStringLiteral("[5.400] unproven, tests r2"), QStringLiteral("[5.400] master-dead")}));
    }

    /// An error without a date that was there at the first look may be old, so the receiver is tested.
    void anErrorNobodyDatesIsNoTestimony()
    {
        Story story(1);
        story.at(5000).answers(m);
        story.at(5010).fails(m).shows(r1, kConnecting, 2003).look();
        story.server(r1).observation.ioErrorAbsent = kNever;
        story.look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.010] gathering"));
        QCOMPARE(story.last().receiverRetries, QList<InstanceKey>{keyOf(r1)});
        story.restartsReceiver(r1).at(5030).shows(r1, kConnecting, 2003).look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.030] master-dead"));
    }

    void aReceiverThatTriesAgainAndConnectsSavesTheMaster()
    {
        Story story(2);
        story.at(5000).fails(m).allShow(kConnecting, 2013).look();
        QCOMPARE(story.last().receiverRetries.size(), 2);
        story.restartsReceiver(r1)
            .restartsReceiver(r2)
            .at(5010)
            .shows(r1, kConnecting, 2003)
            .shows(r2, kRunning)
            .look();
        QCOMPARE(story.trace().last(), QStringLiteral("[5.010] master-alive"));
    }

    void noneWhenNobodyAsks()
    {
        Story story(1);
        story.at(9000).answers(m).shows(r1, kRunning);
        QCOMPARE(testedIn(story), QString());
        story.at(9100).fails(m).shows(r1, kConnecting, 2003).at(9500);
        story.shows(r1, kConnecting, 2003);
        story.look();
        QCOMPARE(story.last().receiverTest, InstanceKey{});
    }
};

BATON_TEST(TstReceiverTests)
#include "tst_receivertests.moc"
