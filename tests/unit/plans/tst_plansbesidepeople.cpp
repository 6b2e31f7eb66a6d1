// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/masterchange.h"
#include "server/plans/clusterrecords.h"
#include "server/store/tables/clusterrecordtable.h"
#include "server/store/tables/serverrecordtable.h"
#include "tests/support/distantsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/plans/plantown.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// A plan asks again who the master is, and tells its operator why it has ended.
class TstPlansBesidePeople : public QObject
{
    Q_OBJECT

    using enum StepKind;

    /// The master a is dead, and the plan promotes b. d replicates from c.
    struct Failover : PlanTown {
        Failover()
        {
            servers.with(u"d"_s, [](MemoryServer &d) { d.link.source = key("c"); });
            servers.write(u"a"_s);
            servers.kill(u"a"_s);
            ClusterRecord record{.id = u"shop"_s, .master = key("a"), .hasTakenWrites = true};
            for (const QString &host : {u"a"_s, u"b"_s, u"c"_s, u"d"_s}) {
                const MemoryServer now = servers.state(host);
                record.members[now.key] = {
                    .serverId = now.serverId, .uuid = now.uuid, .source = now.link.source, .wasReplicating = true};
            }
            (void)writer.store({{nullptr, record}});
            plan.kind = kDeadMasterKind.toString(), plan.clusterId = record.id, plan.epoch = record.epoch;
            plan.oldMaster = key("a"), plan.successor = key("b"), plan.peers = {{key("c")}};
            plan.stages.last().pointOfNoReturn = true;
        }
        ClusterRecord stored() { return hand.plans.clusterRecord(u"shop"_s)->record.value_or(ClusterRecord()); }
        void promote(const QString &host)
        {
            servers.with(host, [](MemoryServer &server) { server.link = {}; });
            VERIFY_OK(servers.connect({host, 3306})->execute(u"SET GLOBAL read_only = OFF"_s));
        }
        /// Something happens once, when a step of that kind has come to that state.
        Execution execute(StepKind kind, StepState state, std::function<void()> happens)
        {
            hand.events.onEvent = [=](const Event &event) mutable {
                const auto *step = std::get_if<event::RecoveryStep>(&event);
                if (step && step->step.step.kind == kind && step->step.state == state && happens)
                    std::exchange(happens, {})();
            };
            return hand.execute(plan);
        }

        ClusterRecordWriter writer{hand.plans, hand.decisions, hand.clock, u"node1"_s};
        Plan plan = planOf({one(StopReceiver, "b"), stage({hooksStep(9, "Before")}), one(Drain, "b"),
                            one(PointTo, "c", "b"), one(SetWriteable, "b")});
    };

    static QString notRolledBack(const char *host)
    {
        return u"the rest is not rolled back, because %1 may be the master now"_s.arg(key(host).toString());
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void afterSlowHooksAFailoverEndsIfTheMasterHasChanged()
    {
        for (const QString &change : {u"none"_s, u"by SQL"_s, u"in the record"_s}) {
            Failover f;
            const Execution end = f.execute(RunHooks, StepState::Started, [&] {
                f.hand.clock.pass(1s);
                const auto record = std::make_shared<const ClusterRecord>(f.stored());
                if (change == u"by SQL")
                    f.promote(u"d"_s);
                else if (change == u"in the record")
                    VERIFY_OK(f.writer.store({{record, withMaster(*record, key("d"), f.hand.clock.wall())}}));
            });
            const QStringList told{u"somebody has promoted d:3306 while Before ran"_s, notRolledBack("d")};
            QCOMPARE(end.errors, change == u"none" ? QStringList() : told);
            QCOMPARE(f.hand.auditLines().contains(told.join(u'|')), change != u"none");
            QCOMPARE(f.servers.state(u"c"_s).link.source, key(change == u"none" ? "b" : "a"));
            QCOMPARE(f.stored().master == key("b"), change == u"none");
            QVERIFY(!f.stored().predecessor.isValid());
        }
    }

    void aCandidateThatSomebodyHasRepointedIsNotPromoted()
    {
        Failover f;
        const Execution end = f.execute(RunHooks, StepState::Started, [&f] {
            f.servers.with(u"b"_s, [](MemoryServer &b) { b.link.source = key("x"); });
        });
        QCOMPARE(end.errors.value(0), u"somebody has changed the source of b:3306 meanwhile");
        QVERIFY(!f.servers.picture().contains(u'*'));
    }

    void aPlanThatHasStalledAlsoAsksTheMembersFurtherDown()
    {
        Failover f;
        const Execution end = f.execute(PointTo, StepState::Done, [&f] {
            f.hand.clock.pass(1s);
            f.promote(u"d"_s);
        });
        QVERIFY2(end.errors.value(0).contains(u"d:3306 is a writable master"), qPrintable(end.errors.join(u'\n')));
        QVERIFY(f.servers.state(u"b"_s).isOn(u"read_only"_s));
    }

    void anUnconfirmedPromotionEndsIfSomebodyHasPromotedAnotherServer()
    {
        Failover f;
        f.servers.loseAnswer(u"SET GLOBAL read_only = OFF"_s, false);
        bool looksForAnother = false;
        f.hand.questions.planAgain = [&](const Lessons &) -> Result<Plan> {
            looksForAnother = true;
            return f.plan;
        };
        const Execution end = f.execute(SetWriteable, StepState::Failed, [&f] { f.promote(u"d"_s); });
        QVERIFY(!end.successful && !looksForAnother);
        QCOMPARE(end.errors.last(), notRolledBack("d"));
        QCOMPARE(f.stored().predecessor, key("a"));
    }

    void aReplicaThatHasCommitsOfAnUnreachableCandidateStaysBelowIt()
    {
        for (const bool hasCommits : {false, true}) {
            Failover f;
            const Execution end = f.execute(PointTo, StepState::Done, [&] {
                if (hasCommits)
                    f.promote(u"b"_s);
                f.servers.write(u"b"_s);
                f.servers.kill(u"b"_s);
            });
            QCOMPARE(end.errors.contains(notRolledBack("b")), hasCommits);
            QCOMPARE(f.servers.state(u"c"_s).link.source, key(hasCommits ? "b" : "a"));
            QVERIFY(hasCommits || f.stored().master == key("a"));
        }
    }

    void aPromotionThatCannotBeRecordedIsRolledBackWithoutTheBackend()
    {
        Failover f;
        const Execution end = f.execute(PointTo, StepState::Done, [&] {
            VERIFY_OK(f.hand.store.db().write(u"alter table kv_store rename to away"_s));
        });
        QVERIFY2(end.undone, qPrintable(end.errors.join(u'\n')));
        QCOMPARE(f.servers.state(u"c"_s).link.source, key("a"));
    }

    /// The candidate is recorded already, and replicates from its donor c, which then looks like the master.
    void aDonorEndsTheRollbackOnlyIfSomebodyMayHavePromotedIt()
    {
        for (const bool isPromoted : {false, true}) {
            Failover f;
            f.servers.start(u"a"_s);
            f.servers.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(true, false); });
            f.servers.write(u"a"_s);
            f.servers.kill(u"a"_s);
            f.plan.stages = {f.one(StopReceiver, "b"), f.one(Fetch, "b", "c"), stage({hooksStep(8, "Veto")}),
                             f.plan.stages.last()};
            const auto record = std::make_shared<const ClusterRecord>(f.stored());
            VERIFY_OK(f.writer.store(
                {{record, withPromotion(*record, f.hand.recovery.uid, key("b"), false, f.hand.clock.wall())}}));
            const Execution end =
                f.execute(Fetch, StepState::Done, [&] { isPromoted ? f.promote(u"c"_s) : f.servers.kill(u"c"_s); });
            QVERIFY2(end.errors.contains(notRolledBack("c")) == isPromoted, qPrintable(end.errors.join(u'\n')));
            QCOMPARE(f.servers.state(u"b"_s).link.source, key(isPromoted ? "c" : "a"));
        }
    }

    /// The old master was attached to its successor before the promotion, which then fails.
    void anOldMasterTakesWritesAgainOnlyWithoutItsNewSource()
    {
        for (const QString &what : {u"refused"_s, u"unconfirmed"_s, u"refused, and so is the undo"_s}) {
            PlanTown town;
            town.hand.policy.credentialsQuery = u"SELECT 'repl' AS user, 'secret' AS password"_s;
            town.servers.with(u"b"_s, [](MemoryServer &b) { b.link = {}; });
            Plan plan = planOf({town.one(SetReadOnly, "a"), town.one(Attach, "a", "b"), town.one(SetWriteable, "b")});
            plan.kind = kChangeKind.toString(), plan.oldMaster = key("a"), plan.successor = key("b");
            plan.stages[1].steps[0].text = kBeforePromotion;
            plan.stages[1].pointOfNoReturn = plan.stages[2].pointOfNoReturn = true;
            if (what == u"unconfirmed")
                town.servers.loseAnswer(u"SET GLOBAL read_only = OFF"_s, false);
            else
                town.servers.refuse(u"SET GLOBAL read_only = OFF"_s, 1);
            town.hand.events.onEvent = [&](const Event &event) {
                const auto *step = std::get_if<event::RecoveryStep>(&event);
                if (step && step->step.state == StepState::Failed && what.endsWith(u"undo"))
                    town.servers.refuse(u"STOP"_s, 9);
            };
            const Execution end = town.hand.execute(plan);
            QVERIFY2(town.servers.picture().startsWith(what == u"refused" ? u"a* b " : u"a<b b "),
                     qPrintable(what + town.servers.picture() + end.errors.join(u'\n')));
            QCOMPARE(end.errors.contains(u"b:3306 may have accepted writes, so it stays the new master"),
                     what != u"refused");
            const std::optional<PendingRepair> repair = town.hand.plans.recordOf(key("a"))->record.repair;
            QVERIFY2(!repair || repair->source != InstanceKey(), "no repair detaches it later");
        }
    }

    void onlyAStepThatConnectsADistantReplicaGetsMoreTime()
    {
        PlanTown town;
        Stagehand hand{std::nullopt, [&town](const InstanceKey &server, const LinkOptions &) {
                           return std::make_unique<DistantSession>(town.servers.connect(server), 10ms);
                       }};
        QVERIFY(hand.execute(planOf({town.one(StopReceiver, "c"), town.one(PointTo, "c", "b")})).successful);
        const QList<event::RecoveryStep> steps = hand.events.of<event::RecoveryStep>();
        QVERIFY(steps.first().step.step.budget == 1s);
        QVERIFY(steps.last().step.step.budget >= 1s + 20 * 10ms);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstPlansBesidePeople)
#include "tst_plansbesidepeople.moc"
