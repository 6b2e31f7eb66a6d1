// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryfleet.h"
#include "tests/support/memorygroup.h"
#include "tests/support/testmain.h"
#include "tests/unit/plans/stagehand.h"

using namespace baton;
using namespace baton::test;

namespace {

/// Runs a plan as node1, until another process takes it for dead.
struct Officer : Stagehand {
    explicit Officer(const ServerJobs::Connect &connect = ServerJobs::connectLink)
        : Stagehand(PlanOwner{QStringLiteral("node1"), QStringLiteral("token1")}, connect)
    {
    }
    void depose()
    {
        PlanTable other(store.db(), PlanOwner{QStringLiteral("node2"), QStringLiteral("token2")});
        // The runner's heartbeat can come between the two statements.
        for (int attempt = 0; attempt < 10; ++attempt) {
            if (store.db().write(QStringLiteral("update baton_plan_owner set heartbeat = 0")).ok()
                && other.claimPlan(recovery.uid).valueOr(false))
                return;
        }
        throw std::runtime_error("node2 does not take over");
    }
    QString planState() { return store.value(QStringLiteral("select state from baton_plan")); }
};

Plan threeStages()
{
    return planOf({stage({hooksStep(1, "A")}), stage({hooksStep(2, "B")}, true), stage({hooksStep(3, "C")})});
}

} // namespace

/// When another process has taken over its plan, a process stops, undoes nothing and leaves the plan to the other.
class TstPlanRunnerOwner : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whoOwnsItRunsIt()
    {
        Officer officer;
        const Execution end = officer.execute(threeStages());
        QVERIFY(end.successful && !end.handedOver);
        QCOMPARE(officer.ran(), QStringLiteral("A B C"));
    }

    void deposedBeforeThePointOfNoReturnItStops()
    {
        Officer officer;
        officer.questions.stillStands = [&] {
            officer.depose();
            return Status(Done{});
        };
        const Execution end = officer.execute(threeStages());
        QVERIFY(end.handedOver && !end.successful && !end.undone);
        QCOMPARE(officer.ran(), QStringLiteral("A"));
        QCOMPARE(officer.planState(), QStringLiteral("open"));
        QVERIFY(officer.auditLines().contains(
            QStringLiteral("Stopping here: another process (on node2) goes on with this plan")));
    }

    void deposedAfterItItStopsToo()
    {
        Officer officer;
        officer.hook("B", QStringLiteral("echo B >> %1").arg(officer.out()));
        officer.questions.passingNoReturn = [&] { officer.depose(); };
        const Execution end = officer.execute(threeStages());
        QVERIFY(end.handedOver && !end.successful);
        QCOMPARE(officer.ran(), QStringLiteral("A"));
        QCOMPARE(officer.planState(), QStringLiteral("open"));
    }

    void deposedNothingIsTakenBack()
    {
        Officer officer;
        officer.questions.stillStands = [&]() -> Status {
            officer.depose();
            return Error{ErrorCode::Conflict,
                         QStringLiteral("Baton was suspended since the preconditions were checked"), 0};
        };
        const Execution end = officer.execute(threeStages());
        QVERIFY(end.handedOver && !end.undone);
        QCOMPARE(officer.planState(), QStringLiteral("open"));
    }

    /// An undo that fails leaves no record that would tell.
    void deposedBetweenTwoUndosItMakesNoSecond()
    {
        MemoryFleet servers{Flavor::MySQL};
        servers.add(QStringLiteral("a"));
        Officer officer([&servers](const InstanceKey &key, const LinkOptions &) { return servers.connect(key); });
        QList<Stage> stages;
        for (const char *host : {"b", "c"}) {
            servers.add(QString::fromLatin1(host), QStringLiteral("a"));
            Step stop = step(int(stages.size()) + 1, StepKind::StopReceiver);
            stop.target = key(host);
            stop.budget = 60s;
            stages << stage({stop});
        }
        officer.questions.stillStands = [&]() -> Status {
            servers.refuse(QStringLiteral("START "), 1);
            servers.interrupt(1, [&](const MemoryServer &) -> std::optional<Error> {
                officer.depose();
                return std::nullopt;
            });
            return Error{ErrorCode::Conflict, QStringLiteral("the master is back"), 0};
        };
        const Execution end = officer.execute(planOf(stages << stage({hooksStep(3, "A")}, true)));
        QVERIFY(end.handedOver && !end.undone);
        QCOMPARE(servers.picture(), QStringLiteral("a* (b<a) (c<a)"));
    }

    void aRaftLeaderThatWasSuspendedWithinAStepSendsNoFurtherStatement()
    {
        for (const bool isDeposed : {false, true}) {
            MemoryFleet servers{Flavor::MySQL};
            servers.add(QStringLiteral("a"));
            servers.add(QStringLiteral("b"), QStringLiteral("a"));
            MemoryGroup group;
            Officer officer([&servers](const InstanceKey &key, const LinkOptions &) { return servers.connect(key); });
            const auto hasLostLead = std::make_shared<std::atomic<bool>>(false);
            MemoryGroup::Leader log(group, officer.store, officer.clock, {}, hasLostLead);
            Step reset = step(1, StepKind::ResetReplication);
            reset.target = key("b");
            reset.budget = 60s;
            servers.observe(this, [&](const MemoryServer &server) {
                if (!server.link.source.isValid() || server.link.receiver == MemoryServer::Thread::Running)
                    return;
                officer.clock.pass(3s);
                *hasLostLead = isDeposed;
            });
            QCOMPARE(officer.execute(planOf({stage({reset})})).handedOver, isDeposed);
            servers.observe(this, {});
            QCOMPARE(servers.picture(), isDeposed ? QStringLiteral("a* (b<a)") : QStringLiteral("a* b"));
        }
    }

    void aStepThatWasNotPermittedHasNotFailedThoughTheNodeLeadsAgain()
    {
        MemoryFleet servers{Flavor::MySQL};
        servers.add(QStringLiteral("a"));
        servers.add(QStringLiteral("b"), QStringLiteral("a"));
        Officer officer([&servers](const InstanceKey &key, const LinkOptions &) { return servers.connect(key); });
        MemoryGroup group;
        MemoryGroup::Leader leader(group, officer.store, officer.clock, {}, std::make_shared<std::atomic<bool>>(false));
        struct NoRenewals final : ReplicatedLog {
            explicit NoRenewals(ReplicatedLog &whole) : log(whole) {}
            Outcome commit(const StoreCommand &command) override
            {
                return command.operation == StoreOperation::RenewPlan ? Outcome() : log.commit(command);
            }
            Outcome commitWhileLeading(const StoreCommand &command) override { return commit(command); }
            Status append(const StoreCommand &command) override { return log.append(command); }
            bool leads() const override { return true; }
            Wall now() const override { return log.now(); }
            ReplicatedLog &log;
        } stalling(leader);
        officer.store.db().replicateBy(stalling);
        Step reset = step(1, StepKind::ResetReplication);
        reset.target = key("b");
        reset.budget = 60s;
        servers.observe(this, [&](const MemoryServer &server) {
            if (server.link.source.isValid() && server.link.receiver != MemoryServer::Thread::Running)
                officer.clock.pass(1s);
        });
        QVERIFY(officer.execute(planOf({stage({reset})})).handedOver);
        servers.observe(this, {});
        QCOMPARE(officer.steps(), QStringLiteral("reset-replication started"));
    }

    void deposedAtTheCheckpointThePlanStaysAsItIs()
    {
        Officer officer;
        officer.questions.planAgain = [&](const Lessons &) -> Result<Plan> {
            officer.depose();
            return planOf({stage({hooksStep(1, "D")}, true)});
        };
        const Execution end =
            officer.execute(planOf({stage({step(1, StepKind::Checkpoint)}), stage({hooksStep(2, "B")}, true)}));
        QVERIFY(end.handedOver);
        QCOMPARE(officer.ran(), QString());
        QCOMPARE(officer.store.value(QStringLiteral("select count(*) from baton_plan")), QStringLiteral("1"));
    }

    void undoingIsForItsOwner()
    {
        Officer officer;
        VERIFY_OK(officer.plans.savePlan(officer.recovery.uid, threeStages(), at(0)));
        auto left = officer.plans.unfinished();
        VERIFY_OK(left);
        officer.depose();
        const Execution end = officer.make().undo(left->first());
        QVERIFY(end.handedOver && !end.undone);
    }

    void withoutTheStoresWordTheNewestRecordHoldsForAWhile_data()
    {
        QTest::addColumn<int>("seconds");
        QTest::addColumn<bool>("undone");
        QTest::newRow("a moment later") << 1 << true;
        QTest::newRow("when it may be another's") << 5 << false;
    }
    void withoutTheStoresWordTheNewestRecordHoldsForAWhile()
    {
        QFETCH(int, seconds);
        QFETCH(bool, undone);
        Officer officer;
        officer.questions.stillStands = [&]() -> Status {
            BATON_CHECK(officer.store.db().write(QStringLiteral("drop table baton_plan_owner")));
            officer.clock.pass(std::chrono::seconds(seconds));
            return Error{ErrorCode::Conflict, QStringLiteral("probing makes no progress"), 0};
        };
        const Execution end = officer.execute(threeStages());
        QCOMPARE(end.undone, undone);
        QVERIFY(end.handedOver); // whoever records its end runs the hooks
    }

    void aRecordThatTookTooLongProvesNothing()
    {
        Officer officer;
        officer.clock.stride(PlanLog::kTrusted);
        const Execution end = officer.execute(threeStages());
        QVERIFY(!end.successful && !end.pastNoReturn);
        QCOMPARE(officer.ran(), QString());
        QVERIFY2(end.errors.first().contains(u"takes longer for a record than a plan may be silent"),
                 qPrintable(end.errors.first()));
    }
};

BATON_TEST(TstPlanRunnerOwner)

#include "tst_planrunnerowner.moc"
