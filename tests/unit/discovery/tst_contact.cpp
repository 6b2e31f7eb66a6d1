// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/probes/localfaultlog.h"
#include "tests/support/testmain.h"
#include "tests/unit/discovery/looks.h"

using namespace baton;
using namespace baton::test;

Q_DECLARE_METATYPE(baton::Contact)

/// What is known about talking to a server.
class TstContact : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aCompleteAnswerIsDatedWhenItWasAskedFor()
    {
        const Server before = stranger(QStringLiteral("a"));
        const ProbeResult result =
            answer(before, [](Instance &i) { i.serverId = 7, i.key = keyOf(QStringLiteral("other")); });
        const Server after = afterProbe(before, result, times(1s, 1s + 30ms));
        const Observation &seen = after.observation;
        QCOMPARE(seen.contact, Contact::Answered);
        QVERIFY(seen.lastSent == at(1s) && seen.lastComplete == at(1s));
        QVERIFY(seen.lastAnswered == at(1s + 30ms));
        QVERIFY(seen.latency == 30ms && seen.roundTrip == 30ms);
        QVERIFY(after.everSeen && !seen.partial && seen.failingSince == kNever);
        QCOMPARE(after.instance.serverId, quint32(7));
        QCOMPARE(after.key(), before.key());
        QVERIFY(seen.lastSeenWall == times(1s, 1s + 30ms).wall && seen.lastCheckedWall == seen.lastSeenWall);
    }

    /// What replicas lack of the older mark they are not merely late with: it is always some seconds old.
    void whatAServerHadWrittenSecondsAgoIsKept()
    {
        Server server = stranger(QStringLiteral("a"));
        for (int second = 1; second <= 30; ++second) {
            const ProbeResult result = answer(server, [&](Instance &i) {
                i.gtidExecuted = QStringLiteral("u:1-%1").arg(second);
                i.uptimeSeconds = second;
            });
            server = afterProbe(server, result, times(second * 1s, second * 1s));
            const LogMark &before = server.observation.writtenBefore;
            if (second < 6)
                continue;
            QVERIFY(before.at != kNever && at(second * 1s) - before.at >= 5s && at(second * 1s) - before.at <= 10s);
            QCOMPARE(before.gtids, QStringLiteral("u:1-%1").arg((before.at - at(0s)) / 1s));
        }
        QVERIFY(!server.observation.wasSeenToRestart);
    }

    void whatAServerHasAfterARestartIsOldAtOnce()
    {
        Server server = stranger(QStringLiteral("a"));
        const auto probe = [&server](Duration when, qint64 uptime, const QString &gtids) {
            const ProbeResult result = answer(server, [&](Instance &i) {
                i.gtidExecuted = gtids;
                i.uptimeSeconds = uptime;
            });
            server = afterProbe(server, result, times(when, when));
            return server.observation.writtenBefore.gtids;
        };
        probe(1s, 100, QStringLiteral("u:1-5"));
        QCOMPARE(probe(3s, 1, QStringLiteral("u:1-9")), QStringLiteral("u:1-9"));
        QCOMPARE(probe(4s, 2, QStringLiteral("u:1-11")), QStringLiteral("u:1-9"));
        QVERIFY(server.observation.wasSeenToRestart);
        QCOMPARE(probe(30s, 3, QStringLiteral("u:1-12")), QStringLiteral("u:1-12"));
    }

    /// Servers tell no lag while their receiver is not connected.
    void theLastKnownLagIsKeptUntilEverythingIsApplied()
    {
        Server server = stranger(QStringLiteral("a"));
        const auto said = [&](std::optional<qint64> lag, qint64 applied) {
            const ProbeResult result = answer(server, [&](Instance &i) {
                i.lagSeconds = lag;
                i.replication.read = {QStringLiteral("log.1"), 100};
                i.replication.executed = {QStringLiteral("log.1"), applied};
            });
            server = afterProbe(server, result, times(1s, 1s));
            return server.observation.knownLagSeconds;
        };
        QCOMPARE(said(20, 10), 20);
        QCOMPARE(said(std::nullopt, 90), 20);
        QCOMPARE(said(std::nullopt, 100), 0);
    }

    void aPartialAnswerProvesLifeAndIsNoLook()
    {
        Server before =
            afterProbe(stranger(QStringLiteral("a")),
                       answer(stranger(QStringLiteral("a")), receiver(ThreadState::Running)), times(1s, 1s));
        ProbeResult result = answer(before, [](Instance &i) { i.serverId = 9, i.replication.lastIoErrno = 2003; });
        result.complete = false;
        result.error = ScriptedSession::error(2013);
        const Observation seen = afterProbe(before, result, times(2s, 3s)).observation;
        QCOMPARE(seen.contact, Contact::Answered);
        QVERIFY(seen.partial);
        QCOMPARE(seen.errorNumber, 2013);
        QVERIFY(seen.lastAnswered == at(3s) && seen.failingSince == kNever);
        QVERIFY2(seen.lastComplete == at(1s), "its age is that of the last complete answer");
        QVERIFY2(seen.ioErrorFirstSeen == kNever, "and it makes no witness");
    }

    /// When a secondary question of a probe fails, the other answers still reach the store, so that the server's row
    /// does not freeze.
    void gotcha_aQuestionThatFailsFreezesNothing()
    {
        const Server before =
            afterProbe(stranger(QStringLiteral("a")), answer(stranger(QStringLiteral("a"))), times(1s, 1s));
        ProbeResult result = answer(before, [](Instance &instance) { instance.readOnly = true; });
        result.complete = false;
        result.error = ScriptedSession::error(1227);
        const Server after = afterProbe(before, result, times(2s, 3s));
        QVERIFY(after.instance.readOnly);
        QVERIFY(after.observation.valid() && after.observation.partial);
        QVERIFY(after.observation.lastSeenWall == times(2s, 3s).wall);
        QCOMPARE(after.observation.errorNumber, 1227);
        QVERIFY(!after.observation.errorText.isEmpty());
    }

    /// What an earlier attempt had found ends with an answer.
    void anAnswerEndsWhatWasWrong()
    {
        const Server hanging = afterMissedDeadline(stranger(QStringLiteral("a")), at(1s), at(2s));
        const Server tried = afterDiagnosis(hanging, {hanging.key(), at(3s), false});
        const Server waiting = afterDiagnosis(hanging, {hanging.key(), at(3s), true});
        for (const Server &before : {tried, waiting}) {
            const Observation seen = afterProbe(before, answer(before), times(4s, 5s)).observation;
            QVERIFY(seen.contact == Contact::Answered && !seen.waits);
            QVERIFY(seen.triedAnew == kNever && seen.failingSince == kNever);
            QVERIFY(seen.errorNumber == 0 && seen.errorText.isEmpty());
        }
        ProbeResult half = answer(hanging);
        half.complete = false;
        const Server partial = afterProbe(hanging, half, times(4s, 5s));
        QVERIFY(partial.observation.partial);
        QVERIFY2(!afterProbe(partial, failure(2003), times(6s, 6s)).observation.partial, "it says nothing at all now");
    }

    void aFailedReceiverTestIsNotRepeatedAtOnce()
    {
        const Observation seen = afterFailedReceiverTest(stranger(QStringLiteral("a")), at(9s)).observation;
        QVERIFY(seen.noTestUntil == at(9s) && seen.receiverTested == kNever);
    }

    /// Other nodes and commands show servers as they were recorded.
    void recordsSayHowLongAgo_data()
    {
        QTest::addColumn<int>("checked"); // seconds ago
        QTest::addColumn<int>("answered");
        QTest::addColumn<Contact>("contact");
        QTest::newRow("it answered when it was last asked") << 10 << 10 << Contact::Answered;
        QTest::newRow("it did not respond last time") << 10 << 60 << Contact::Unreachable;
    }
    void recordsSayHowLongAgo()
    {
        QFETCH(int, checked);
        QFETCH(int, answered);
        const Wall today = Wall(1700000000s);
        Observation recorded;
        recorded.lastCheckedWall = today - std::chrono::seconds(checked);
        recorded.lastSeenWall = today - std::chrono::seconds(answered);
        recorded.semiSyncStuckWall = today - 5s;
        const Observation seen = observationFromRecord(recorded, at(100s), today);
        QTEST(seen.contact, "contact");
        QVERIFY(seen.lastSent == at(100s - std::chrono::seconds(checked)));
        QVERIFY(seen.lastAnswered == at(100s - std::chrono::seconds(answered)));
        QVERIFY(seen.lastComplete == seen.lastAnswered && seen.semiSyncStuckSince == at(95s));
        QVERIFY(seen.failingSince == (checked == answered ? kNever : seen.lastSent));
        const Observation unasked = observationFromRecord({}, at(100s), today);
        QVERIFY(unasked.contact == Contact::Never && unasked.semiSyncStuckSince == kNever);
    }

    void failures_data()
    {
        QTest::addColumn<int>("number");
        QTest::addColumn<Contact>("contact");
        const auto row = [](const char *name, int number, Contact contact) {
            QTest::newRow(name) << number << contact;
        };
        row("refused", 2003, Contact::Unreachable);
        row("no name", 2005, Contact::Unreachable);
        row("connection gone", 2006, Contact::Unreachable);
        row("goes down", 1053, Contact::Unreachable);
        row("lost while waiting", 2013, Contact::Hanging);
    }
    void failures()
    {
        QFETCH(int, number);
        const Server before =
            afterProbe(stranger(QStringLiteral("a")), answer(stranger(QStringLiteral("a"))), times(1s, 1s));
        const Observation seen = afterProbe(before, failure(number), times(2s, 4s)).observation;
        QTEST(seen.contact, "contact");
        QVERIFY2(seen.failingSince == at(2s), "a failure is as old as its question");
        QVERIFY(seen.lastAnswered == at(1s) && seen.lastSent == at(2s) && seen.lastComplete == at(1s));
        QCOMPARE(seen.errorNumber, number);
        QVERIFY(!seen.errorText.isEmpty());
        QVERIFY(seen.lastSeenWall == times(1s, 1s).wall && seen.lastCheckedWall == times(2s, 4s).wall);
    }

    void proofOfLifeIsAnAnswer_data()
    {
        QTest::addColumn<int>("number");
        QTest::newRow("too many connections") << 1040;
        QTest::newRow("access denied") << 1045;
    }
    void proofOfLifeIsAnAnswer()
    {
        QFETCH(int, number);
        Server failing = afterProbe(stranger(QStringLiteral("a")), failure(2003), times(1s, 1s));
        const Server after = afterProbe(failing, failure(number), times(2s, 3s));
        QCOMPARE(after.observation.contact, Contact::Alive);
        QVERIFY(after.observation.lastAnswered == at(3s));
        QVERIFY(after.observation.failingSince == kNever);
        QVERIFY2(after.observation.lastComplete == kNever && !after.everSeen, "but it said nothing of itself");
    }

    void failingSinceIsTheFirstFailure()
    {
        Server server = afterProbe(stranger(QStringLiteral("a")), answer(stranger(QStringLiteral("a"))), times(1s, 1s));
        server = afterProbe(server, failure(2003), times(2s, 2s));
        server = afterProbe(server, failure(2013), times(3s, 5s));
        QVERIFY(server.observation.failingSince == at(2s));
        server = afterProbe(server, answer(server), times(6s, 6s));
        QVERIFY(server.observation.failingSince == kNever);
        QCOMPARE(server.observation.errorNumber, 0);
        server = afterProbe(server, failure(2003), times(7s, 7s));
        QVERIFY(server.observation.failingSince == at(7s));
    }

    void lossNoticed_data()
    {
        QTest::addColumn<qlonglong>("noticedMs");
        QTest::addColumn<qlonglong>("sinceMs");
        QTest::newRow("the connection was seen to break before the question") << 1500ll << 1500ll;
        QTest::newRow("it broke before the last answer: that was another one") << 900ll << 2000ll;
        QTest::newRow("it broke at the last answer") << 1000ll << 2000ll;
        QTest::newRow("it broke under the question") << 2100ll << 2000ll;
        QTest::newRow("nothing was noticed") << -1ll << 2000ll;
    }
    void lossNoticed()
    {
        QFETCH(qlonglong, noticedMs);
        QFETCH(qlonglong, sinceMs);
        const Server before =
            afterProbe(stranger(QStringLiteral("a")), answer(stranger(QStringLiteral("a"))), times(900ms, 1s));
        AttemptTimes attempt = times(2s, 2200ms);
        attempt.lossNoticed = noticedMs < 0 ? kNever : at(std::chrono::milliseconds(noticedMs));
        const Server after = afterProbe(before, failure(2003), attempt);
        QVERIFY(after.observation.failingSince == at(std::chrono::milliseconds(sinceMs)));
    }

    void aMissedDeadlineIsHanging()
    {
        const Server before =
            afterProbe(stranger(QStringLiteral("a")), answer(stranger(QStringLiteral("a"))), times(1s, 1s));
        const Observation seen = afterMissedDeadline(before, at(2s), at(2700ms)).observation;
        QCOMPARE(seen.contact, Contact::Hanging);
        QVERIFY(seen.failingSince == at(2700ms) && seen.lastSent == at(2s) && seen.lastAnswered == at(1s));
        QCOMPARE(seen.errorText, QStringLiteral("a:3306 has not responded for 700 ms"));
    }

    void aMissedDeadlineKeepsTheFirstFailure()
    {
        const Server before = afterProbe(stranger(QStringLiteral("a")), failure(2003), times(1s, 1s));
        QVERIFY(afterMissedDeadline(before, at(2s), at(3s)).observation.failingSince == at(1s));
    }

    void afterAMissedDeadline_data()
    {
        QTest::addColumn<int>("number");
        QTest::addColumn<Contact>("contact");
        QTest::newRow("Baton broke the connection: it still hangs") << 2006 << Contact::Hanging;
        QTest::newRow("the read timed out: it still hangs") << 2013 << Contact::Hanging;
        QTest::newRow("now it refuses: it is down") << 2003 << Contact::Unreachable;
        QTest::newRow("too many connections: it lives") << 1040 << Contact::Alive;
    }
    void afterAMissedDeadline()
    {
        QFETCH(int, number);
        const Server hanging = afterMissedDeadline(stranger(QStringLiteral("a")), at(1s), at(2s));
        QTEST(afterProbe(hanging, failure(number), times(1s, 3s)).observation.contact, "contact");
    }

    void aLateAnswerEndsTheHanging()
    {
        const Server hanging = afterMissedDeadline(stranger(QStringLiteral("a")), at(1s), at(2s));
        const Observation seen = afterProbe(hanging, answer(hanging), times(1s, 3s)).observation;
        QCOMPARE(seen.contact, Contact::Answered);
        QVERIFY(seen.failingSince == kNever && seen.errorText.isEmpty());
    }

    /// When a question hangs, a new connection shows whether the server hangs, too.
    void aServerThatKeepsAQuestionWaitingLives()
    {
        const Server hanging = afterMissedDeadline(stranger(QStringLiteral("a")), at(1s), at(2s));
        const Server tried = afterDiagnosis(hanging, {hanging.key(), at(3s), false});
        QVERIFY(tried.observation.triedAnew == at(3s) && tried.observation.failingSince == at(2s));
        QVERIFY(afterDiagnosis(tried, {hanging.key(), at(4s), false}).observation.triedAnew == at(3s));
        const Observation lives = afterDiagnosis(tried, {hanging.key(), at(4s), true}).observation;
        QCOMPARE(lives.contact, Contact::Alive);
        QVERIFY(lives.waits && lives.lastAnswered == at(4s));
        QVERIFY(lives.failingSince == kNever && lives.triedAnew == kNever);
        ProbeResult waits = failure(0);
        waits.waits = true;
        QCOMPARE(afterProbe(tried, waits, times(4s, 5s)).observation.contact, Contact::Alive);
        QVERIFY(!afterProbe(tried, answer(hanging), times(5s, 6s)).observation.waits);
    }

    void aTroubleOfThisMachineIsToldOnce()
    {
        LocalFaultLog trouble;
        const QString files = QStringLiteral("no files");
        QVERIFY(!trouble.connected(at(1s)));
        QVERIFY(trouble.meets(files, at(2s)));
        QVERIFY(!trouble.meets(files, at(3s)));
        QVERIFY2(!trouble.connected(at(4s)), "one that got through ends nothing");
        QVERIFY(trouble.meets(files, at(63s)));
        QVERIFY(trouble.connected(at(69s)));
        QVERIFY(!trouble.connected(at(70s)));
    }

    void aFailureWithoutWordsIsUnreachable()
    {
        QCOMPARE(afterProbe(stranger(QStringLiteral("a")), ProbeResult{}, times(1s, 1s)).observation.contact,
                 Contact::Unreachable);
    }
};

BATON_TEST(TstContact)

#include "tst_contact.moc"
