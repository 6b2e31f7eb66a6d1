// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/jobs/jobrunner.h"
#include "server/store/decisions/decisions.h"
#include "server/usecases/marking.h"
#include "tests/support/latch.h"
#include "tests/support/testmain.h"
#include "tests/unit/usecases/town.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstJobRunner : public QObject
{
    Q_OBJECT

    /// Loses the next so many decisions, as a backend does that is down.
    struct FailingLog final : DecisionLog {
        explicit FailingLog(DecisionLog &real) : log(real) {}
        Outcome submit(const Decision &decision) override
        {
            return failures.fetch_sub(1) > 0 ? Outcome{Outcome::State::Unknown, u"the backend is down"_s, {}}
                                             : log.submit(decision);
        }
        DecisionLog &log;
        std::atomic<int> failures = 0;
    };

    /// A rolling restart of the master `a` and its replicas `b` and `c`. The first hook, that of `b`, runs until the test ends it.
    struct Restart {
        Town town;
        HandClock clock;
        FailingLog log{town.decisions};
        ServerClaims claims{town.store.db(), clock};
        Marking marking{town.store.db(), town.decisions, clock, {}};
        JobBook book{{clock, town.store.db(), log, town.audit, {}, [this] { return fleet(); }, [] { return true; }},
                     {Town::policy(), true}};
        Latch hookMayExit;
        std::atomic<int> exitCode = 0, hooksStarted = 0, hooksKilled = 0;
        HookRunner hooks{{{{kRestartHooks.toString(), {u"restart"_s}}}},
                         [this](const HookCommand &command) { return runHook(command); }};
        JobRunner runner{{clock, book, town.changes, marking, hooks, claims, u"node"_s, [this] { return fleet(); },
                          [this](const QList<InstanceKey> &) { town.lookAround(); },
                          [](const InstanceKey &, const InstanceKey &) { return true; },
                          [this](const InstanceKey &server) { return town.servers.connect(server); }}};

        Restart() { clock.pass(1min); }
        ~Restart()
        {
            runner.beginStopping();
            hookMayExit.open();
            runner.stop();
        }
        Q_DISABLE_COPY_MOVE(Restart)

        /// Every server looks as if it had just started, so only the result of a hook can hold the job up.
        FleetPtr fleet()
        {
            FleetSnapshot seen = *town.known.get();
            const StandingDecisions decided = DecisionTable(town.store.db()).readAll(clock.wall()).value();
            for (ServerPtr &known : seen.servers) {
                Server server = *known;
                server.marks = decided.marks.value(server.key());
                server.observation.lastSeenWall = clock.wall();
                server.instance.uptimeSeconds = 0;
                known = std::make_shared<const Server>(server);
            }
            return std::make_shared<const FleetSnapshot>(seen);
        }
        Result<HookExit> runHook(const HookCommand &command)
        {
            ++hooksStarted;
            while (!hookMayExit.waitFor(5ms)) {
                if (command.mustStop()) {
                    ++hooksKilled;
                    return HookExit{std::nullopt, u"stopping"_s};
                }
            }
            return HookExit{exitCode.load(), u"the last line"_s};
        }
        bool submit()
        {
            JobOrder order{JobKind::RollingRestart, u"a:3306"_s, key("c")};
            order.by = u"ann"_s;
            return book.submit(order, {}).ok();
        }
        Job job() { return book.find(1).valueOr({}); }
        bool tickUntil(const std::function<bool()> &condition)
        {
            return waitUntil([&] {
                runner.tick(true);
                return condition();
            });
        }
        bool reachesFirstHook()
        {
            return submit() && tickUntil([this] { return hooksStarted > 0; });
        }
        bool stops()
        {
            return tickUntil([this] { return job().state != JobState::Running; });
        }
        bool releasesClaims()
        {
            return tickUntil([this] { return claims.checkUnclaimed({key("a"), key("b"), key("c")}).ok(); });
        }
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void aServerThatRestartsIsRefusedToOthersButCanBeFenced()
    {
        Restart restart;
        QVERIFY(restart.reachesFirstHook());
        const QString refusal =
            u"b:3306 is being restarted by job 1; try again when that has ended, or abort the job"_s;
        QCOMPARE(restart.town.make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s), refusal);
        QCOMPARE(restart.town.make(u"relocate"_s, u"c"_s, u"b"_s), refusal);
        QCOMPARE(restart.claims.take({key("b"), ClaimKind::Seed, u"seed 1"_s}).error().message, refusal);
        QCOMPARE(restart.town.make(u"set-read-only"_s, u"b"_s), QString());
        QCOMPARE(restart.town.servers.picture(), u"a* b<a c<a"_s);
        restart.hookMayExit.open();
        QVERIFY(restart.stops());
        QCOMPARE(toString(restart.job().state) + restart.job().status, u"done"_s);
        QCOMPARE(restart.town.servers.picture(), u"a<c b<c c*"_s);
        QVERIFY(restart.releasesClaims());
    }

    void itsOwnChangesPassItsClaim()
    {
        Restart restart;
        QVERIFY(restart.reachesFirstHook());
        restart.town.servers.with(u"b"_s, [](MemoryServer &server) { server.stopReplication(true, true); });
        restart.hookMayExit.open();
        QVERIFY(restart.stops());
        QCOMPARE(toString(restart.job().state) + restart.job().status, u"done"_s);
    }

    void itWaitsForAnotherHolder()
    {
        Restart restart;
        QVERIFY(restart.submit());
        VERIFY_OK(restart.claims.take({key("b"), ClaimKind::Seed, u"seed 1"_s}));
        QVERIFY(restart.tickUntil([&] { return restart.hooksStarted > 0 || !restart.job().status.isEmpty(); }));
        QVERIFY(restart.job().status.startsWith(u"b:3306 is being overwritten by seed 1"));
        QCOMPARE(restart.hooksStarted.load(), 0);
        VERIFY_OK(restart.claims.releaseAll(ClaimKind::Seed, u"seed 1"_s));
        QVERIFY(restart.tickUntil([&] { return restart.hooksStarted > 0; }));
    }

    void aClaimWithoutAJobIsReleased()
    {
        Restart restart;
        VERIFY_OK(restart.claims.take({key("b"), ClaimKind::Restart, u"job 7"_s}));
        QVERIFY(restart.releasesClaims());
    }

    void aHookThatFailsWhileTheBackendIsDownPausesIt()
    {
        Restart restart;
        QVERIFY(restart.reachesFirstHook());
        restart.log.failures = 3;
        restart.exitCode = 1;
        restart.hookMayExit.open();
        QVERIFY(restart.stops());
        QCOMPARE(restart.hooksStarted.load(), 1);
        QCOMPARE(toString(restart.job().state), u"paused"_s);
        QCOMPARE(restart.job().status, u"RestartServerProcesses: exit code 1 (hook 1)"_s);
        QCOMPARE(restart.job().hookOutput, u"the last line"_s);
        QVERIFY(restart.releasesClaims());
    }

    void aHookThatFailsWhileBatonStopsPausesIt()
    {
        Restart restart;
        QVERIFY(restart.reachesFirstHook());
        restart.runner.beginStopping();
        restart.exitCode = 1;
        restart.hookMayExit.open();
        restart.runner.stop();
        QCOMPARE(toString(restart.job().state), u"paused"_s);
    }

    void aSecondAbortKillsTheHook()
    {
        Restart restart;
        QVERIFY(restart.reachesFirstHook());
        QCOMPARE(toString(restart.book.control(1, JobControl::Abort, u"ann"_s)->state), u"running"_s);
        QCOMPARE(toString(restart.book.control(1, JobControl::Abort, u"ann"_s)->state), u"aborted"_s);
        QVERIFY(restart.tickUntil([&] { return !restart.job().isActive(); }));
        QCOMPARE(restart.hooksKilled.load(), 1);
        QCOMPARE(restart.job().status, u"by ann, without waiting for b:3306"_s);
        QVERIFY(restart.releasesClaims());
        QVERIFY(!restart.fleet()->find(key("b"))->marks.downtime);
    }

    void aHookThatIsKilledHasItsTrueReason()
    {
        Restart restart;
        QVERIFY(restart.reachesFirstHook());
        restart.town.servers.kill(u"a"_s);
        restart.town.servers.kill(u"c"_s);
        restart.town.lookAround();
        QCOMPARE(restart.town.make(u"force-master-failover"_s, u"a"_s), QString());
        QVERIFY(restart.stops());
        QCOMPARE(toString(restart.job().state), u"aborted"_s);
        QCOMPARE(restart.job().status,
                 u"RestartServerProcesses: ended, because a failover has promoted b:3306 (hook 1)"_s);
        QCOMPARE(restart.job().hookOutput, u"stopping"_s);
        QVERIFY(restart.releasesClaims());
    }
};

BATON_TEST(TstJobRunner)
#include "tst_jobrunner.moc"
