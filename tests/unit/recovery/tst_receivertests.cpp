// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/recovery/duty.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Restarts of receivers that are to show whether a silent master lives.
class TstReceiverTests : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    /// Meanwhile it holds up no recovery, and the search for abandoned plans leaves it alone.
    void oneThatIsMadeLeavesTheReceiverAsItWas()
    {
        Duty duty;
        bool isFree = false, isClaimed = false;
        duty.servers.interrupt(2, [&](const MemoryServer &) -> std::optional<Error> {
            isFree = duty.plans.areFree({key("b")}).ok();
            const QList<UnfinishedPlan> open = duty.plans.unfinished().valueOr({});
            isClaimed = !open.isEmpty() && !duty.claims.claim(open.first().uid);
            return std::nullopt;
        });
        const Mono began = duty.clock.now();
        duty.recoverer.testReceiver(*duty.recoverer.clusterOf(key("b")), key("b"));
        QVERIFY(isFree && isClaimed);
        QCOMPARE(duty.servers.picture(), u"a* b<a c<a"_s);
        const Observation seen = duty.server("b")->observation;
        QVERIFY(seen.receiverTested > began && seen.testedWhileConnected && seen.noTestUntil == kNever);
        QCOMPARE(duty.planState(), u"done"_s);
        QCOMPARE(duty.store.value(u"select state from baton_step"_s), u"undone"_s);
        QCOMPARE(duty.store.value(u"select hostname from audit"_s), u"b"_s);
        const auto open = duty.plans.unfinished();
        QVERIFY(open.ok() && open->isEmpty());
    }

    /// The clock advances only when it is read, so a wait shows as the second that it may last.
    void oneBelowAHungMasterDoesNotWaitForTheLogin()
    {
        Duty duty;
        duty.servers.with(u"a"_s, [](MemoryServer &a) { a.hangs = true; });
        duty.clock.stride(500ms); // a probe that fails sooner has not timed out
        duty.watch.round();
        duty.clock.stride(1ms);
        QVERIFY(duty.server("a")->observation.isSilent());
        const Mono began = duty.clock.now();
        duty.recoverer.testReceiver(*duty.recoverer.clusterOf(key("b")), key("b"));
        QVERIFY(duty.servers.state(u"b"_s).link.receiver == MemoryServer::Thread::Connecting);
        QVERIFY(duty.server("b")->observation.receiverTested < began + 1s);
    }

    /// The next start of Baton, or its next look, starts it.
    void oneWhoseReceiverStaysStoppedIsNotOver()
    {
        Duty duty;
        duty.servers.refuse(u"START "_s, 1000);
        duty.recoverer.testReceiver(*duty.recoverer.clusterOf(key("b")), key("b"));
        QCOMPARE(duty.servers.picture(), u"a* (b<a) c<a"_s);
        QCOMPARE(duty.planState(), u"open"_s);
        QCOMPARE(duty.store.value(u"select state from baton_step"_s), u"failed"_s);
    }

    void oneThatCouldNotBeMadeIsNotRepeatedAtOnce_data()
    {
        QTest::addColumn<bool>("hasRight");
        QTest::addColumn<int>("seconds");
        QTest::newRow("the backend does not record it") << true << 2;
        QTest::newRow("Baton lacks the right") << false << 30;
    }
    void oneThatCouldNotBeMadeIsNotRepeatedAtOnce()
    {
        QFETCH(bool, hasRight);
        QFETCH(int, seconds);
        Duty duty;
        duty.servers.with(u"b"_s, [hasRight](MemoryServer &b) { b.isForbidden = !hasRight; });
        if (hasRight)
            VERIFY_OK(duty.store.db().write(u"drop table baton_plan"_s));
        const Mono began = duty.clock.now();
        duty.recoverer.testReceiver(*duty.recoverer.clusterOf(key("b")), key("b"));
        const Duration pause = duty.server("b")->observation.noTestUntil - began;
        QVERIFY(pause >= std::chrono::seconds(seconds) && pause < std::chrono::seconds(seconds + 10));
        QCOMPARE(duty.servers.picture(), u"a* b<a c<a"_s);
        if (!hasRight)
            QCOMPARE(duty.planState(), u"failed"_s);
    }

    /// While a master is replaced, each new connection takes its replicas' time.
    void theRecoveryGoesOnWithTheirConnections()
    {
        Duty duty;
        duty.kill(u"a"_s);
        for (const char *replica : {"b", "c"})
            duty.recoverer.testReceiver(*duty.recoverer.clusterOf(key("b")), key(replica));
        QCOMPARE(duty.replicaConnections.load(), 2);
        duty.recoverer.closeIdle();
        QVERIFY(duty.recover(AnalysisCode::DeadMaster, "a").successful);
        QCOMPARE(duty.replicaConnections.load(), 2);
        duty.clock.pass(6s);
        duty.recoverer.closeIdle();
        duty.recoverer.testReceiver(*duty.recoverer.clusterOf(key("b")), key("c"));
        QCOMPARE(duty.replicaConnections.load(), 3);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstReceiverTests)
#include "tst_receivertests.moc"
