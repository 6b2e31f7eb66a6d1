// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/discovery/looks.h"

using namespace baton;
using namespace baton::test;

using Changes = std::function<void(Instance &)>;
Q_DECLARE_METATYPE(Changes)

namespace {

/// A replica asked at 1 s, 2 s, … which answers 100 ms later; each look shows what it is told.
struct Replica {
    Server server = stranger(QStringLiteral("r"));
    Duration next = 1s;

    template<typename Change>
    Replica &shows(Change change)
    {
        server = afterProbe(server, answer(server, change), times(next, next + 100ms));
        next += 1s;
        return *this;
    }
    Replica &restarted(Duration when, bool wasConnected = true)
    {
        server = afterReceiverTest(server, at(when), wasConnected);
        return *this;
    }
    const Observation &seen() const { return server.observation; }
};

constexpr auto kRunning = ThreadState::Running;
constexpr auto kTrying = ThreadState::Other;

} // namespace

/// How successive answers of a replica become evidence about its master.
class TstWitness : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aLockIsDatedFromTheFirstLookAtItsPosition()
    {
        const auto commits = [](int clients, qint64 position) {
            return [=](Instance &instance) {
                instance.semiSync.masterEnabled = instance.semiSync.masterStatus = true;
                instance.semiSync.waitForReplicaCount = 1;
                instance.semiSync.clients = clients;
                instance.binlog = {QStringLiteral("bin.000001"), position};
            };
        };
        Replica master;
        master.shows(commits(1, 100));
        QVERIFY2(master.seen().semiSyncStuckSince == kNever, "somebody acknowledges");
        master.shows(commits(0, 200)).shows(commits(0, 200)).shows(commits(0, 200));
        QVERIFY2(master.seen().semiSyncStuckSince == at(2100ms), "since the first look");
        master.shows(commits(0, 300));
        QVERIFY2(master.seen().semiSyncStuckSince == at(5100ms), "the log has moved");
        master.shows(commits(1, 300));
        QVERIFY2(master.seen().semiSyncStuckSince == kNever, "it is over");
    }

    void whatClosedAMaster()
    {
        const auto shows = [](bool readOnly, qint64 uptime) {
            return [=](Instance &instance) {
                instance.readOnly = readOnly;
                instance.uptimeSeconds = uptime;
            };
        };
        Replica byItsConfiguration;
        byItsConfiguration.shows(shows(true, 100));
        QVERIFY2(byItsConfiguration.seen().closing.seen == kNever, "it was never seen to accept writes");
        byItsConfiguration.shows(shows(false, 101)).shows(shows(true, 0)).shows(shows(true, 1));
        const Closing &restart = byItsConfiguration.seen().closing;
        QVERIFY2(restart.seen == at(3100ms) && restart.byRestart, "it stays known");
        byItsConfiguration.shows(shows(false, 2));
        QVERIFY(byItsConfiguration.seen().closing.seen == kNever);
        Replica byHand;
        byHand.shows(shows(false, 100)).shows(shows(true, 101)).shows(shows(true, 0));
        const Closing &hand = byHand.seen().closing;
        QVERIFY2(hand.seen == at(2100ms) && !hand.byRestart, "whatever happens later");
        byHand.shows([](Instance &instance) {
            instance.replication.master = keyOf(QStringLiteral("m"));
            instance.replication.read = instance.replication.executed = {QStringLiteral("bin.000001"), 4};
        });
        QVERIFY2(byHand.seen().closing.seen == kNever, "a replica has no office");
    }

    /// A master that somebody closed stays closed; one that a restart closed is opened again.
    void uptimesInWholeSecondsShowNoRestart()
    {
        Replica master;
        for (const bool readOnly : {false, true}) {
            master.shows([readOnly](Instance &instance) {
                instance.readOnly = readOnly;
                instance.uptimeSeconds = 100; // 100.0 s and 100.99 s
            });
        }
        QVERIFY(master.seen().closing.seen == at(2100ms) && !master.seen().closing.byRestart);
    }

    void anErrorHappenedBetweenTwoLooks()
    {
        Replica r;
        r.shows(receiver(kRunning)).shows(receiver(kTrying, 2003));
        QVERIFY2(r.seen().ioErrorFirstSeen == at(2100ms), "first seen when the answer came");
        QVERIFY2(r.seen().ioErrorAbsent == at(1s), "absent when the look before was asked for");
        r.shows(receiver(kTrying, 2003));
        QVERIFY2(r.seen().ioErrorFirstSeen == at(2100ms) && r.seen().ioErrorAbsent == at(1s), "it ages");
    }

    void anErrorAtTheFirstLookIsNotDated()
    {
        Replica r;
        r.shows(receiver(kTrying, 2003));
        QVERIFY(r.seen().ioErrorFirstSeen == at(1100ms));
        QVERIFY(r.seen().ioErrorAbsent == kNever);
        r.shows(receiver(kTrying, 2003));
        QVERIFY(r.seen().ioErrorAbsent == kNever);
    }

    void anErrorThatWentIsForgotten()
    {
        Replica r;
        r.shows(receiver(kTrying, 2003)).shows(receiver(kRunning));
        QVERIFY(r.seen().ioErrorFirstSeen == kNever);
        QVERIFY(r.seen().ioErrorAbsent == at(2s));
        r.shows(receiver(kTrying, 2003));
        QVERIFY(r.seen().ioErrorFirstSeen == at(3100ms) && r.seen().ioErrorAbsent == at(2s));
    }

    void sameError_data()
    {
        QTest::addColumn<Changes>("first");
        QTest::addColumn<Changes>("second"); // a second later
        QTest::addColumn<bool>("same");
        const QString text = QStringLiteral("error reconnecting to master - retries: 1");
        const auto row = [](const char *name, Changes first, Changes second, bool same) {
            QTest::newRow(name) << first << second << same;
        };
        row("no time is told, all is equal", receiver(kTrying, 2003, text), receiver(kTrying, 2003, text), true);
        row("another number", receiver(kTrying, 2013, text), receiver(kTrying, 2003, text), false);
        row("another text", receiver(kTrying, 2003, text), receiver(kTrying, 2003, text + u'2'), false);
        row("it is a second older", receiver(kTrying, 2003, text, 5), receiver(kTrying, 2003, text, 6), true);
        row("whole seconds may differ by one", receiver(kTrying, 2003, text, 5), receiver(kTrying, 2003, text, 5),
            true);
        row("it is younger than before: a newer one", receiver(kTrying, 2003, text, 60),
            receiver(kTrying, 2003, text, 0), false);
        row("only one look tells the time", receiver(kTrying, 2003, text), receiver(kTrying, 2003, text, 0), true);
    }
    void sameError()
    {
        QFETCH(Changes, first);
        QFETCH(Changes, second);
        QFETCH(bool, same);
        Replica r;
        r.shows(receiver(kRunning)).shows(first).shows(second);
        QVERIFY(r.seen().ioErrorFirstSeen == (same ? at(2100ms) : at(3100ms)));
        QVERIFY2(r.seen().ioErrorAbsent == (same ? at(1s) : at(2s)), "the look before did not show this one");
    }

    void aRestartForgetsTheError_data()
    {
        QTest::addColumn<qlonglong>("restartedMs");
        QTest::addColumn<qlonglong>("firstSeenMs");
        QTest::addColumn<qlonglong>("absentMs");
        // Looks are asked for at 1 s (no error), 2 s and 3 s (the same error).
        QTest::newRow("between the looks: what is seen now came after it") << 2500ll << 3100ll << 2500ll;
        QTest::newRow("10 ms before the look is enough") << 2990ll << 3100ll << 2990ll;
        QTest::newRow("a moment before the look: the receiver may not have come so far") << 2995ll << 2100ll << 1000ll;
        QTest::newRow("after the look was asked for") << 3050ll << 2100ll << 1000ll;
        QTest::newRow("before the look that showed it first") << 1500ll << 2100ll << 1500ll;
    }
    void aRestartForgetsTheError()
    {
        QFETCH(qlonglong, restartedMs);
        QFETCH(qlonglong, firstSeenMs);
        QFETCH(qlonglong, absentMs);
        const Duration when = std::chrono::milliseconds(restartedMs);
        Replica r;
        r.shows(receiver(kRunning));
        if (when < 2s)
            r.restarted(when);
        r.shows(receiver(kTrying, 2003));
        if (when >= 2s)
            r.restarted(when);
        r.shows(receiver(kTrying, 2003));
        QVERIFY(r.seen().ioErrorFirstSeen == at(std::chrono::milliseconds(firstSeenMs)));
        QVERIFY(r.seen().ioErrorAbsent == at(std::chrono::milliseconds(absentMs)));
    }

    void aRestartDatesAnErrorOnce()
    {
        Replica r;
        r.shows(receiver(kTrying, 2003))
            .restarted(1500ms)
            .shows(receiver(kTrying, 2003))
            .shows(receiver(kTrying, 2003));
        QVERIFY(r.seen().ioErrorFirstSeen == at(2100ms) && r.seen().ioErrorAbsent == at(1500ms));
    }

    void news_data()
    {
        QTest::addColumn<Changes>("change");
        QTest::addColumn<bool>("heard");
        const auto row = [](const char *name, Changes change, bool heard) { QTest::newRow(name) << change << heard; };
        row(
            "nothing new", [](Instance &) {}, false);
        row(
            "its position moved", [](Instance &i) { i.replication.read.position = 500; }, true);
        row(
            "the master's log was rotated", [](Instance &i) { i.replication.read.file = QStringLiteral("bin.000002"); },
            true);
        row(
            "it received a transaction", [](Instance &i) { i.replication.retrievedGtid = QStringLiteral("a:1-2"); },
            true);
        row(
            "a heartbeat came", [](Instance &i) { ++i.replication.receivedHeartbeats; }, true);
        row(
            "the counter began anew", [](Instance &i) { i.replication.receivedHeartbeats = 0; }, false);
        row(
            "only the applier moved", [](Instance &i) { i.replication.executed.position = 77; }, false);
        row(
            "it replicates from another",
            [](Instance &i) {
                i.replication.master = keyOf(QStringLiteral("other")), i.replication.read.position = 500;
            },
            false);
    }
    void news()
    {
        QFETCH(Changes, change);
        QFETCH(bool, heard);
        Replica r;
        r.shows([](Instance &i) {
            receiver(kRunning)(i);
            i.replication.read = {QStringLiteral("bin.000001"), 100};
            i.replication.retrievedGtid = QStringLiteral("a:1");
            i.replication.receivedHeartbeats = 3;
        });
        QVERIFY2(r.seen().receivedLast == kNever, "a first look compares with nothing");
        r.shows([](Instance &) {}).shows(change);
        QVERIFY2(r.seen().receivedLast == (heard ? at(2s) : kNever),
                 "something came after the look before was asked for");
    }

    void heartbeatsThatAProbeLeftOutAreNoSignOfTheMaster()
    {
        Replica r;
        r.shows(receiver(ThreadState::Other)).shows([](Instance &i) { i.replication.receivedHeartbeats = 3; });
        QVERIFY(r.seen().receivedLast == kNever);
    }

    void aPositionThatARestartHasChangedIsNoSignOfTheMaster()
    {
        const auto shows = [](qint64 uptime, qint64 position) {
            return [=](Instance &instance) {
                receiver(kTrying, 2005)(instance);
                instance.uptimeSeconds = uptime;
                instance.replication.read = {QStringLiteral("bin.000001"), position};
            };
        };
        Replica r;
        QVERIFY(r.shows(shows(100, 500)).shows(shows(1, 4)).seen().receivedLast == kNever);
        QVERIFY(r.shows(shows(2, 600)).seen().receivedLast == at(2s));
    }

    void whatIsStoppedIsDatedOnce()
    {
        Replica r;
        r.shows(receiver(kRunning));
        QVERIFY(r.seen().ioStoppedSeen == kNever);
        r.shows(receiver(ThreadState::Stopped)).shows(receiver(ThreadState::Stopped));
        QVERIFY(r.seen().ioStoppedSeen == at(2100ms));
        r.shows(receiver(kTrying));
        QVERIFY(r.seen().ioStoppedSeen == kNever);
    }

    void aReceiverTestIsRemembered()
    {
        Replica r;
        r.restarted(1500ms, true);
        QVERIFY(r.seen().receiverTested == at(1500ms) && r.seen().testedWhileConnected);
        r.restarted(1700ms, false);
        QVERIFY(r.seen().receiverTested == at(1700ms) && !r.seen().testedWhileConnected);
    }

    void aTestedReceiverThatConnectsAnswers()
    {
        Replica r;
        r.shows(receiver(kRunning)).restarted(1500ms).shows(receiver(kTrying));
        QVERIFY(r.seen().testAnswered == kNever);
        r.shows(receiver(kRunning)).shows(receiver(kRunning));
        QVERIFY2(r.seen().testAnswered == at(3100ms), "when it was first seen connected");
        r.restarted(4500ms).shows(receiver(kRunning));
        QVERIFY2(r.seen().testAnswered == at(5100ms), "each restart is answered by itself");
    }

    void aLookAskedForBeforeTheRestartIsNoAnswer()
    {
        Replica r;
        r.restarted(1050ms).shows(receiver(kRunning));
        QVERIFY(r.seen().testAnswered == kNever);
    }
};

BATON_TEST(TstWitness)

#include "tst_witness.moc"
