// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/plans/plantown.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

using Thread = MemoryServer::Thread;

namespace {

using Town = PlanTown;

} // namespace

Q_DECLARE_METATYPE(baton::StepKind)

/// Whole plans on servers in memory: in which order their steps act, and what one that fails means for the others.
class TstPlansInMemory : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void theNewestStepIsTakenBackFirst()
    {
        Town town;
        const Execution end =
            town.hand.execute(planOf({town.one(StepKind::PointTo, "c", "b"), town.one(StepKind::PointTo, "c", "d"),
                                      town.one(StepKind::StopReceiver, "c"), stage({hooksStep(9, "Veto")})}));
        QVERIFY(!end.successful && end.undone);
        QCOMPARE(town.servers.picture(), u"a* b<a c<a d<a"_s);
    }

    /// The plan may rest on a look at a replica that was just starting its threads.
    void theNextProcessStartsTheThreadsThatTheFormerOneFoundRunning()
    {
        Town town;
        Plan plan = planOf({town.one(StepKind::StopReceiver, "c"), town.one(StepKind::PointTo, "c", "b")});
        plan.stages.last().pointOfNoReturn = true;
        plan.stages.last().steps.first().starts = Threads::Receiver;
        UnfinishedPlan left;
        left.uid = town.hand.recovery.uid;
        left.plan = plan;
        left.steps = {StepRecord{left.uid,
                                 0,
                                 plan.stages.first().steps.first(),
                                 StepState::Done,
                                 {},
                                 {},
                                 {},
                                 {},
                                 {{u"receiver"_s, true}, {u"applier"_s, true}}}};
        VERIFY_OK(town.hand.plans.savePlan(left.uid, plan, at(0)));
        QVERIFY(town.hand.make().finish(left).successful);
        QCOMPARE(town.servers.picture(), u"a* b<a c<b d<a"_s);
    }

    /// Whichever statement is refused: a plan that says that it was taken back has left the servers as they were.
    void whatWasTakenBackIsAsItWas_data()
    {
        QTest::addColumn<StepKind>("kind");
        QTest::addColumn<QString>("target");
        QTest::addColumn<QString>("other");
        QTest::addColumn<QString>("text");
        const auto row = [](StepKind kind, const QString &target, const QString &other = {}, const QString &text = {}) {
            QTest::addRow("%s %s", qPrintable(toString(kind)), qPrintable(text)) << kind << target << other << text;
        };
        row(StepKind::StopReceiver, u"b"_s);
        row(StepKind::StopReplication, u"b"_s);
        row(StepKind::Drain, u"b"_s);
        row(StepKind::MakeReadOnly, u"a"_s);
        row(StepKind::SetReadOnly, u"a"_s, u"b"_s);
        row(StepKind::EndWriting, u"a"_s, u"b"_s);
        row(StepKind::PointTo, u"c"_s, u"b"_s);
        row(StepKind::Fetch, u"c"_s, u"b"_s);
        row(StepKind::DetachMasterHost, u"b"_s);
        row(StepKind::EnableSemiSync, u"b"_s, {}, u"1"_s);
        row(StepKind::ChangeSemiSync, u"a"_s, {}, u"master on"_s);
        row(StepKind::ChangeSemiSync, u"b"_s, {}, u"replica on"_s);
        row(StepKind::SetDelay, u"b"_s, {}, u"60"_s);
        row(StepKind::ChangeGtidUse, u"b"_s, {}, u"off"_s);
    }
    void whatWasTakenBackIsAsItWas()
    {
        QFETCH(StepKind, kind);
        QFETCH(QString, target);
        QFETCH(QString, other);
        QFETCH(QString, text);
        for (int refused = 0, changes = 1; refused <= changes; ++refused) {
            Town town;
            town.servers.write(u"a"_s, 3);
            const QStringList before = town.described();
            Stage acting = town.one(kind, qPrintable(target), other.isEmpty() ? nullptr : qPrintable(other));
            acting.steps.first().text = text;
            town.servers.refuseChange(refused);
            const Execution end = town.hand.execute(planOf({acting, stage({hooksStep(9, "Veto")})}));
            changes = std::max(changes, town.servers.changes());
            QVERIFY(!end.successful);
            QVERIFY2(end.undone || refused > 0, qPrintable(end.errors.join(u'\n')));
            QStringList after = town.described();
            after.removeIf([&](const QString &fact) { return before.contains(fact); });
            QVERIFY2(!end.undone || after.isEmpty(),
                     qPrintable(u"change %1 refused: %2\nNow: %3"_s.arg(refused).arg(end.errors.join(u"; "),
                                                                                     after.join(u"; "))));
        }
    }

    void aDelayedReplicaAppliesEverythingAndIsDelayedAgain()
    {
        for (const bool isTakenBack : {false, true}) {
            Town town;
            town.servers.with(u"b"_s, [](MemoryServer &b) { b.link.delay = 30; });
            town.servers.write(u"a"_s, 3);
            const QStringList before = town.described();
            QList<Stage> stages{town.one(StepKind::StopReceiver, "b"), town.one(StepKind::Drain, "b")};
            if (isTakenBack)
                stages << stage({hooksStep(9, "Veto")});
            const Execution end = town.hand.execute(planOf(stages));
            QCOMPARE(end.undone, isTakenBack);
            const MemoryServer b = town.servers.state(u"b"_s);
            QCOMPARE(b.executed.count(), 3);
            QCOMPARE(b.link.delay, 30);
            QVERIFY(b.link.usesGtid);
            if (isTakenBack)
                QCOMPARE(town.described(), before);
        }
    }

    /// It has the only copy of what it cannot apply, and another master would make it delete that.
    void aReplicaThatCannotApplyWhatItHasStaysWhereItIs()
    {
        Town town;
        town.servers.with(u"c"_s, [](MemoryServer &c) { c.link.applierError = u"Duplicate entry '1'"_s; });
        town.servers.write(u"a"_s, 2);
        town.servers.kill(u"a"_s);
        const Execution end = town.hand.execute(
            planOf({stage({hooksStep(9, "A")}, true), town.one(StepKind::Drain, "c", nullptr, OnFailure::LoseTarget),
                    town.one(StepKind::PointTo, "c", "b"), town.one(StepKind::PointTo, "d", "b")}));
        QVERIFY(end.pastNoReturn);
        QCOMPARE(end.lost, QList{key("c")});
        town.servers.with(u"c"_s, [](const MemoryServer &c) {
            QCOMPARE(c.link.source.host, u"a"_s);
            QCOMPARE(c.link.relayLog.size(), 2);
        });
        town.servers.with(u"d"_s, [](const MemoryServer &d) { QCOMPARE(d.link.source.host, u"b"_s); });
    }

    /// A successor is not at fault when the server that it was to get transactions from has died.
    void aDonorThatDiedIsDoneWithout()
    {
        Town town;
        Lessons learned;
        town.hand.questions.planAgain = [&learned](const Lessons &lessons) -> Result<Plan> {
            learned = lessons;
            return Error{ErrorCode::Conflict, u"no other plan"_s};
        };
        town.servers.kill(u"c"_s);
        const Execution end = town.hand.execute(
            planOf({town.one(StepKind::Fetch, "b", "c", OnFailure::ChooseAnother), stage({hooksStep(9, "A")}, true)}));
        QVERIFY(!end.successful && !end.pastNoReturn);
        QCOMPARE(learned.unable.keys(), QList{key("c")});
    }

    /// MySQL's STOP REPLICA hangs for a minute where the master died in the middle of a transaction. The donor has everything.
    void aSuccessorThatHangsIsAtFaultAndNotItsDonor()
    {
        Town town;
        Lessons learned;
        town.hand.questions.planAgain = [&learned](const Lessons &lessons) -> Result<Plan> {
            learned = lessons;
            return Error{ErrorCode::Conflict, u"no other plan"_s};
        };
        town.servers.with(u"b"_s, [](MemoryServer &b) { b.hangs = true; });
        const Execution end = town.hand.execute(
            planOf({town.one(StepKind::Fetch, "b", "c", OnFailure::ChooseAnother), stage({hooksStep(9, "A")}, true)}));
        QVERIFY(!end.successful && !end.pastNoReturn);
        QCOMPARE(learned.unable.keys(), QList{key("b")});
    }

    void itIsToldHowLongNobodyTookWrites()
    {
        for (const StepKind closing : {StepKind::SetReadOnly, StepKind::EndWriting}) {
            Town town;
            Stage promotion = town.one(StepKind::SetWriteable, "b");
            promotion.pointOfNoReturn = true;
            Plan plan = planOf({town.one(closing, "a", "b"), promotion});
            plan.successor = key("b");
            const Execution end = town.hand.execute(plan);
            QVERIFY2(end.successful, qPrintable(end.errors.join(u'\n')));
            QVERIFY(end.outage && *end.outage > Duration::zero());
        }
    }

    /// It said so: it takes no writes, and may be promoted by people once it has the right.
    void whoeverRefusesItsPromotionIsNotGuarded()
    {
        Town town;
        int guarded = 0;
        town.hand.questions.keepClosed = [&guarded](const InstanceKey &) { ++guarded; };
        town.servers.with(u"b"_s, [](MemoryServer &b) { b.isForbidden = true; });
        Stage promotion = town.one(StepKind::SetWriteable, "b");
        promotion.pointOfNoReturn = true;
        Plan plan = planOf({promotion});
        plan.successor = key("b");
        const Execution end = town.hand.execute(plan);
        QVERIFY(!end.successful && !end.pastNoReturn);
        QCOMPARE(town.hand.takenBack, 1);
        QCOMPARE(guarded, 0);
    }
};

BATON_TEST(TstPlansInMemory)
#include "tst_plansinmemory.moc"
