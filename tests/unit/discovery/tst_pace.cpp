// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/probes/pace.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

using ServerChange = void (*)(Server &);
Q_DECLARE_METATYPE(baton::Urgency)
Q_DECLARE_METATYPE(ServerChange)

class TstPace : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void pauses_data()
    {
        QTest::addColumn<Urgency>("urgency");
        QTest::addColumn<qlonglong>("pollMs");
        QTest::addColumn<qlonglong>("pauseMs");
        const Mono now = at(100s);
        const auto row = [](const char *name, const Urgency &urgency, std::chrono::milliseconds pause,
                            std::chrono::milliseconds poll = 5s) {
            QTest::newRow(name) << urgency << qlonglong(poll.count()) << qlonglong(pause.count());
        };
        row("a leaf", {false, kNever, false, false}, 5s);
        row("a leaf that does not respond: the slow lane", {false, kNever, true, false}, 10s);
        row("a master", {true, kNever, false, false}, 500ms);
        row("a master whose failure nobody worries about any more", {true, kNever, true, false}, 500ms);
        row("a master never slower than the poll", {true, kNever, false, false}, 200ms, 200ms);
        row("a demoted master must be met soon", {false, kNever, true, true}, 500ms);
        row("trouble begins", {true, now, true, false}, 20ms);
        row("the replicas of a master in trouble as well", {false, now, false, false}, 20ms);
        row("trouble for less than half a second", {true, now - 499ms, true, false}, 20ms);
        row("trouble for half a second", {true, now - 500ms, true, false}, 100ms);
        row("trouble for less than ten seconds", {true, now - 9999ms, true, false}, 100ms);
        row("trouble for ten seconds", {true, now - 10s, true, false}, 500ms);
        row("trouble for less than a minute", {true, now - 59s, true, false}, 500ms);
        row("twenty in trouble", {true, now, true, false, 20}, 20ms);
        row("a master of two hundred in trouble", {false, now, false, false, 201}, 201ms);
        row("a thousand in trouble, and not the first second", {false, now - 9s, false, false, 1000}, 1000ms);
        row("a crowd elsewhere is nothing to a leaf", {false, kNever, false, false, 9000}, 5s);
        row("trouble for a minute", {false, now - 60s, true, false}, 500ms);
        row("trouble for a minute, with a shorter poll", {false, now - 60s, true, false}, 200ms, 200ms);
    }
    void pauses()
    {
        QFETCH(Urgency, urgency);
        QFETCH(qlonglong, pollMs);
        PaceOptions options;
        options.poll = std::chrono::milliseconds(pollMs);
        const Duration pause = pauseBetween(urgency, options, at(100s));
        QTEST(qlonglong(pause / 1ms), "pauseMs");
    }

    void whatIsAsked_data()
    {
        QTest::addColumn<ServerChange>("change");
        QTest::addColumn<bool>("isTrouble");
        QTest::addColumn<int>("sinceWholeMs");
        QTest::addColumn<bool>("isWhole");
        const ServerChange none = [](Server &) {};
        QTest::newRow("a replica that has lost its master") << none << true << 249 << false;
        QTest::newRow("all of it four times a second") << none << true << 250 << true;
        QTest::newRow("without trouble") << none << false << 10 << true;
        QTest::newRow("a receiver that claims to run, for its heartbeats")
            << ServerChange([](Server &s) { s.instance.replication.ioThread = ThreadState::Running; }) << true << 10
            << true;
        QTest::newRow("a server that did not respond")
            << ServerChange([](Server &s) { s.observation.contact = Contact::Hanging; }) << true << 10 << true;
        QTest::newRow("the master itself")
            << ServerChange([](Server &s) { s.instance.replication = {}; }) << true << 10 << true;
    }
    void whatIsAsked()
    {
        QFETCH(ServerChange, change);
        QFETCH(bool, isTrouble);
        QFETCH(int, sinceWholeMs);
        Server server = ServerBuilder(QStringLiteral("r"), 2).below(QStringLiteral("m")).server();
        server.observation.contact = Contact::Answered;
        server.instance.replication.ioThread = ThreadState::Other;
        change(server);
        Urgency urgency;
        urgency.troubleSince = isTrouble ? at(1s) : kNever;
        QTEST(extentFor(urgency, server, std::chrono::milliseconds(sinceWholeMs)) == Extent::Whole, "isWhole");
    }

    void manyMastersListTheirReplicasLessOften()
    {
        const Server master = ServerBuilder(QStringLiteral("m"), 1).server();
        const auto extent = [&master](qsizetype masters, Duration sinceWhole, Mono troubleSince = kNever) {
            return extentFor({.hasReplicas = true, .troubleSince = troubleSince, .masters = masters}, master,
                             sinceWhole);
        };
        QCOMPARE(extent(100, 1ms), Extent::Whole);
        QCOMPARE(extent(200, 500ms), Extent::Witness);
        QCOMPARE(extent(200, 1s), Extent::Whole);
        QCOMPARE(extent(5000, 3500ms), Extent::Witness);
        QCOMPARE(extent(5000, 4s), Extent::Whole);
        QCOMPARE(extent(5000, 1ms, at(1s)), Extent::Whole);
    }

    void manyMastersAreProbedAtLeastEverySecond()
    {
        const auto pause = [](qsizetype masters) {
            return pauseBetween({.hasReplicas = true, .masters = masters}, {}, at(1s));
        };
        QCOMPARE(pause(500), 500ms);
        QCOMPARE(pause(800), 800ms);
        QCOMPARE(pause(5000), 1s);
    }

    /// Orchestrator asks some suspicious servers more often. Baton asks all of these at least once a second anyway.
    void suspicionsAreFollowedAtLeastEverySecond()
    {
        PaceOptions options;
        options.poll = 60s;
        const Mono now = at(100s);
        const Urgency failingMaster{true, now - 5s, true, false}; // UnreachableMaster, DeadMasterAndReplicas
        const Urgency itsReplica{false, now - 5s, false, false};
        const Urgency answeringMaster{true, kNever, false,
                                      false}; // of replicas that do not replicate, locked, or cut off
        for (const Urgency &urgency : {failingMaster, itsReplica, answeringMaster})
            QVERIFY(pauseBetween(urgency, options, now) <= 1s);
    }

    void gotcha_aDeadMasterAndItsReplicasAreAskedAgain()
    {
        const Mono now = at(100s);
        const Urgency deadMaster{true, now - 1s, true, false};
        const Urgency deadReplica{false, now - 1s, true, false}; // not asked less often while its master is in trouble
        QVERIFY(pauseBetween(deadMaster, {}, now) == 100ms);
        QVERIFY(pauseBetween(deadReplica, {}, now) == 100ms);
    }

    void deadlines()
    {
        const PaceOptions options;
        QVERIFY(deadlineFor({true, kNever, false, false}, options) == options.masterDeadline);
        QVERIFY(deadlineFor({false, kNever, false, false}, options) == options.leafDeadline);
        QVERIFY(options.masterDeadline < options.leafDeadline);
        QCOMPARE(deadlineFor({.hasReplicas = true, .roundTrip = 200ms}, options), options.masterDeadline + 1600ms);
    }

    void neighbours_data()
    {
        QTest::addColumn<QStringList>("ignore"); // everywhere, as replica, as master
        QTest::addColumn<QString>("found");
        const auto row = [](const char *name, const char *all, const char *replicas, const char *masters,
                            const char *found) {
            QTest::newRow(name) << QStringList{QString::fromLatin1(all), QString::fromLatin1(replicas),
                                               QString::fromLatin1(masters)}
                                << QString::fromLatin1(found);
        };
        row("replicas first, then the master", "", "", "", "r1:3306 r2:3306 m:3306");
        row("one name ignored everywhere", "^r1", "", "", "r2:3306 m:3306");
        row("the master ignored everywhere", "^m:", "", "", "r1:3306 r2:3306");
        row("ignored as replica", "", "r2", "", "r1:3306 m:3306");
        row("a replica filter leaves the master", "", "^m:", "", "r1:3306 r2:3306 m:3306");
        row("ignored as master", "", "", "^m:", "r1:3306 r2:3306");
        row("a master filter leaves the replicas", "", "", "^r", "r1:3306 r2:3306 m:3306");
        row("filters see the port", ":3306$", "", "", "");
    }
    void neighbours()
    {
        QFETCH(QStringList, ignore);
        const auto filter = [&ignore](int i) {
            QList<QRegularExpression> list;
            if (!ignore.at(i).isEmpty())
                list.append(QRegularExpression(ignore.at(i)));
            return list;
        };
        Instance instance;
        instance.replicas = {keyOf(QStringLiteral("r1")), {QString(), 3306}, keyOf(QStringLiteral("r2"))};
        instance.replication.master = keyOf(QStringLiteral("m"));
        QStringList found;
        for (const InstanceKey &key : baton::neighbours(instance, {filter(0), filter(1), filter(2)}))
            found.append(key.toString());
        QTEST(found.join(u' '), "found");
    }

    void furtherMastersAndMembersOfItsGroupAreNeighbours()
    {
        Instance instance;
        instance.replication.master = keyOf(QStringLiteral("m"));
        Replication side;
        side.master = keyOf(QStringLiteral("side"));
        instance.otherChannels = {side};
        instance.group.members = {keyOf(QStringLiteral("g2"))};
        QCOMPARE(baton::neighbours(instance, {}),
                 (QList<InstanceKey>{keyOf(QStringLiteral("m")), keyOf(QStringLiteral("side")),
                                     keyOf(QStringLiteral("g2"))}));
        QCOMPARE(baton::neighbours(instance, {{}, {}, {QRegularExpression(QStringLiteral("side"))}}).size(), 2);
        QCOMPARE(baton::neighbours(instance, {{QRegularExpression(QStringLiteral("g2"))}, {}, {}}).size(), 2);
    }

    void aDetachedMasterIsNoNeighbour()
    {
        Instance instance;
        instance.replication.master = {QString(), 0};
        QVERIFY(baton::neighbours(instance, {}).isEmpty());
    }

    void longPausesDifferALittleAndShortOnesDoNot()
    {
        QSet<qint64> seen;
        for (size_t chance = 0; chance < 1000; ++chance) {
            const Duration pause = jittered(5s, chance * 7919);
            QVERIFY(pause >= 4900ms && pause <= 5100ms);
            seen.insert(pause.count());
        }
        QVERIFY(seen.size() > 900);
        QCOMPARE(jittered(500ms, 12345), Duration(500ms));
    }

    void whoIsDueAboutTheSameTimeIsAskedTogether()
    {
        QCOMPARE(nearestBeat(at(20ms), 1s), at(20ms));
        QCOMPARE(nearestBeat(at(29ms), 1s), at(20ms));
        QCOMPARE(nearestBeat(at(30ms), 1s), at(40ms));
        QCOMPARE(nearestBeat(at(149ms), 5s), at(100ms));
        QCOMPARE(nearestBeat(at(150ms), 5s), at(200ms));
        QCOMPARE(nearestBeat(at(150ms), 1min), at(200ms));
    }

    void serversWithOnePhaseMeetAndKeepTheirPause()
    {
        QSet<Duration::rep> beats;
        for (size_t phase = 0; phase < 200; ++phase) {
            const Mono from = at(7s + qint64(phase) * 37ms);
            const Mono due = nextAtPhase(from, 5s, 5s, phase);
            QVERIFY(due > from && due <= from + 5s);
            QCOMPARE(nextAtPhase(due, 5s, 5s, phase), due + 5s);
            QCOMPARE(nextAtPhase(due + 200ms, 5s, 5s, phase), due + 5s);
            QCOMPARE(nextAtPhase(due - 1ms, 1s, 5s, phase), due); // their master
            beats << (due.time_since_epoch() % 5s).count();
        }
        QCOMPARE(beats.size(), 50);
    }

    void theFirstProbesAreSpread()
    {
        const PaceOptions options;
        QCOMPARE(firstPause(0, 1, options), Duration::zero());
        QCOMPARE(firstPause(3, 10, options), Duration(6ms));
        QVERIFY2(firstPause(99'999, 100'000, options) < options.poll, "within one poll");
    }

    void urgentNewsIsPublishedAtOnceAndTheRestTogether()
    {
        PublishingPace pace;
        QVERIFY(!pace.next() && !pace.due(at(0s)));
        pace.changed(false, at(0s));
        pace.changed(false, at(0s) + 30ms);
        QVERIFY(pace.next() == at(0s) + 250ms);
        QVERIFY(!pace.due(at(0s) + 249ms) && pace.due(at(0s) + 250ms));
        pace.changed(true, at(0s) + 31ms);
        QVERIFY(pace.due(at(0s) + 31ms));
        pace.published(at(0s) + 31ms, at(0s) + 31ms);
        QVERIFY(!pace.next());
    }

    void publishingTakesHalfOfTheTimeAtMost()
    {
        PublishingPace pace;
        pace.changed(true, at(1s));
        pace.published(at(1s), at(1s) + 200ms);
        pace.changed(true, at(1s) + 200ms);
        QVERIFY2(!pace.due(at(1s) + 399ms), "it took 200 ms, so much time is others'");
        QVERIFY(pace.due(at(1s) + 400ms));
    }

    void urgentNews_data()
    {
        QTest::addColumn<ServerChange>("change");
        QTest::addColumn<bool>("urgent");
        const auto row = [](const char *name, bool urgent, ServerChange change) {
            QTest::newRow(name) << change << urgent;
        };
        row("nothing", false, [](Server &) {});
        row("it was asked again", false, [](Server &s) { s.observation.lastAnswered = at(9s); });
        row("it received more", false, [](Server &s) { s.instance.replication.read.position += 100; });
        row("it lags", false, [](Server &s) { s.instance.lagSeconds = 7; });
        row("it does not respond", true, [](Server &s) { s.observation.contact = Contact::Unreachable; });
        row("it fails since then", true, [](Server &s) { s.observation.failingSince = at(1s); });
        row("its receiver reconnects", true, [](Server &s) { s.instance.replication.ioThread = ThreadState::Other; });
        row("its IO thread has an error", true, [](Server &s) { s.instance.replication.lastIoErrno = 2003; });
        row("its applier stops", true, [](Server &s) { s.instance.replication.sqlThread = ThreadState::Stopped; });
        row("its applier has an error", true, [](Server &s) { s.instance.replication.lastSqlErrno = 1062; });
        row("another server is at its address", true, [](Server &s) { s.instance.serverUuid = QStringLiteral("u9"); });
        row("another master", true, [](Server &s) { s.instance.replication.master = keyOf(QStringLiteral("n")); });
        row("it is writable", true, [](Server &s) { s.instance.readOnly = false; });
        row("a replica acknowledges no more", true, [](Server &s) { s.instance.semiSync.clients = 1; });
        row("its IO thread was restarted", true, [](Server &s) { s.observation.receiverTested = at(2s); });
    }
    void urgentNews()
    {
        QFETCH(ServerChange, change);
        const Server before = ServerBuilder(QStringLiteral("r"), 2).below(QStringLiteral("m")).server();
        Server after = before;
        change(after);
        QTEST(isUrgentNews(before, after), "urgent");
    }

    void lostInRecovery_data()
    {
        QTest::addColumn<QString>("reason");
        QTest::addColumn<bool>("lost");
        QTest::newRow("the reason a recovery leaves") << kLostInRecovery.toString() << true;
        QTest::newRow("a person's reason") << QStringLiteral("backup") << false;
        QTest::newRow("no downtime") << QString() << false;
    }
    void lostInRecovery()
    {
        QFETCH(QString, reason);
        Marks marks;
        if (!reason.isEmpty())
            marks.downtime = Downtime{QStringLiteral("x"), reason, {}, {}};
        QTEST(isLostInRecovery(marks), "lost");
    }
};

BATON_TEST(TstPace)

#include "tst_pace.moc"
