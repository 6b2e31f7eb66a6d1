// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "model/planning/changes/changes.h"
#include "model/planning/changes/rejoining.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/recoveries/plantable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

const PlanOwner kHere{u"here"_s, u"t1"_s};
const PlanOwner kThere{u"there"_s, u"t2"_s};

/// User `by` moves a server below another one, whose masters have to stay where they are.
Plan moveOf(const char *server, const char *to, const QList<const char *> &above, const QString &by)
{
    Step step;
    step.id = 1;
    step.kind = StepKind::PointTo;
    step.target = key(server);
    step.other = key(to);
    Plan plan;
    plan.kind = u"change"_s;
    plan.summary = u"Move %1 below %2."_s.arg(QString::fromLatin1(server), QString::fromLatin1(to));
    plan.order = {u"relocate"_s, key(server), key(to), {}, by};
    plan.moves = {{key(server), key("db0"), key(to)}};
    plan.stages = {Stage{u"Move"_s, {step}, false, false}};
    plan.stays = {key(to)};
    for (const char *host : above)
        plan.stays << key(host);
    return plan;
}

} // namespace

/// Which changes by operators may begin while others run.
class TstChangeAdmission : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_store = std::make_unique<TempStore>();
        m_here = std::make_unique<PlanTable>(m_store->db(), kHere);
        m_there = std::make_unique<PlanTable>(m_store->db(), kThere);
        VERIFY_OK(m_here->savePlan(u"a"_s, moveOf("db3", "db2", {"db1"}, u"ann"_s), at(0)));
    }

    void others_data()
    {
        QTest::addColumn<QString>("server");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("refusal"); // empty: it may begin
        QTest::newRow("another one below the same master") << u"db4"_s << u"db2"_s << QString();
        QTest::newRow("the same server") << u"db3"_s << u"db4"_s << u"db3:3306 is being changed by ann since"_s;
        QTest::newRow("towards each other") << u"db2"_s << u"db3"_s << u"db3:3306 is being changed by ann"_s;
        QTest::newRow("the destination") << u"db2"_s << u"db5"_s << u"db2:3306 has to stay where it is while ann"_s;
        QTest::newRow("a master above it") << u"db1"_s << u"db5"_s << u"db1:3306 has to stay where it is"_s;
    }
    void others()
    {
        QFETCH(QString, server);
        QFETCH(QString, to);
        QFETCH(QString, refusal);
        const Status saved = m_there->savePlan(u"b"_s, moveOf(qPrintable(server), qPrintable(to), {}, u"bob"_s), at(1));
        QCOMPARE(saved.ok(), refusal.isEmpty());
        if (!saved.ok())
            QVERIFY2(saved.error().message.startsWith(refusal), qPrintable(saved.error().message));
        VERIFY_OK(m_here->closePlan(u"a"_s, PlanState::Done, at(2)));
        VERIFY_OK(m_there->savePlan(u"c"_s, moveOf("db3", "db1", {}, u"bob"_s), at(3)));
    }

    void aRecoveryDoesNotWaitForWhatOnlyHasToStay()
    {
        Plan recovery = moveOf("db2", "db5", {}, {});
        recovery.kind = u"dead-master"_s;
        recovery.order = {};
        VERIFY_OK(m_there->savePlan(u"b"_s, recovery, at(1)));
    }

    void whatAPersonHasInMaintenanceIsLeftAlone()
    {
        const QString eve = u"eve"_s;
        QVERIFY(StoreDecisionLog(m_store->db())
                    .submit(decision::beginMaintenance(eve, at(0), key("db6"), {eve, u"new disk"_s, at(0), at(90)}))
                    .applied());
        const Status refused = m_there->savePlan(u"b"_s, moveOf("db6", "db4", {}, u"bob"_s), at(1));
        QVERIFY(!refused.ok());
        QVERIFY2(refused.error().message.startsWith(u"db6:3306 is in maintenance by eve since")
                     && refused.error().message.contains(u"new disk"),
                 qPrintable(refused.error().message));
        VERIFY_OK(m_there->savePlan(u"c"_s, moveOf("db7", "db6", {}, u"bob"_s), at(1)));
    }

    void theLastMoveIsFoundByWhoWasMovedAndByTheNewMaster()
    {
        QVERIFY2(!m_here->lastMoveOf(key("db3")).ok(), "it has not ended");
        VERIFY_OK(m_here->closePlan(u"a"_s, PlanState::Done, at(2)));
        VERIFY_OK(m_here->savePlan(u"b"_s, moveOf("db4", "db2", {}, u"ann"_s), at(3)));
        VERIFY_OK(m_here->closePlan(u"b"_s, PlanState::Done, at(4)));
        VERIFY_OK(m_here->savePlan(u"c"_s, moveOf("db4", "db5", {}, u"ann"_s), at(5)));
        VERIFY_OK(m_here->closePlan(u"c"_s, PlanState::Undone, at(6)));
        const auto summary = [this](const char *host) {
            const Result<Plan> last = m_here->lastMoveOf(key(host));
            return last.ok() ? last->summary : last.error().message;
        };
        QCOMPARE(summary("db3"), u"Move db3 below db2."_s);
        QCOMPARE(summary("db4"), u"Move db4 below db2."_s);
        QCOMPARE(summary("db2"), u"Move db4 below db2."_s);
        QCOMPARE(summary("db5"), u"nobody has moved db5:3306, or a server below it, with Baton"_s);
    }

    void aClockThatWasAheadDoesNotDecideWhichMoveIsTheLast()
    {
        const auto carriedOut = [this](const QString &uid, const Plan &plan, int second) {
            const QString step =
                u"insert into baton_step (recovery_uid, revision, step_id, stage, kind, target, state, started_at, outcome, prior, step) "
                "values (?, 1, 1, 0, 'point-to', '', 'done', 0, '', '{}', '{}')"_s;
            return m_here->savePlan(uid, plan, at(second)).ok() && m_store->db().write(step, {uid}).ok()
                && m_here->closePlan(uid, PlanState::Done, at(second)).ok();
        };
        QVERIFY(carriedOut(u"x"_s, moveOf("db7", "db6", {}, u"ann"_s), 600));
        QVERIFY(carriedOut(u"y"_s, moveOf("db7", "db8", {}, u"ann"_s), 10));
        QCOMPARE(m_here->lastMoveOf(key("db7")).valueOr({}).summary, u"Move db7 below db8."_s);
    }

    void onlyARejoinPassesARebuild()
    {
        const auto begins = [this](const QString &command, const char *server, const char *to) {
            Plan plan = moveOf(server, to, {}, u"bob"_s);
            plan.order.command = command;
            return m_there->savePlan(command, plan, at(1)).ok();
        };
        QVERIFY(begins(u"rebuild"_s, "db6", "db7"));
        QVERIFY(!begins(u"relocate"_s, "db7", "db8"));
        QVERIFY(!begins(u"rejoin"_s, "db2", "db8"));
        m_there->storeRepairsIf([] { return false; });
        QVERIFY(!begins(u"rejoin"_s, "db7", "db8"));
        m_there->storeRepairsIf([] { return true; });
        QVERIFY(begins(u"rejoin"_s, "db7", "db8"));
    }

    void whatBatonDoesByItselfIsNobodysLastMove()
    {
        VERIFY_OK(m_here->closePlan(u"a"_s, PlanState::Done, at(2)));
        Plan own = moveOf("db3", "db5", {}, u"Baton"_s);
        own.order.orderer = Orderer::RejoinOldMaster;
        VERIFY_OK(m_here->savePlan(u"b"_s, own, at(3)));
        VERIFY_OK(m_here->closePlan(u"b"_s, PlanState::Done, at(4)));
        const Result<Plan> last = m_here->lastMoveOf(key("db3"));
        QVERIFY(last.ok());
        QCOMPARE(last->summary, u"Move db3 below db2."_s);
        QVERIFY(!m_here->lastMoveOf(key("db5")).ok());
    }

    void whatWasTakenBackIsOver()
    {
        const auto carriedOut = [this](const QString &uid, const Plan &plan, int second) {
            return m_here->savePlan(uid, plan, at(second)).ok()
                && m_here->closePlan(uid, PlanState::Done, at(second + 1)).ok();
        };
        Plan back = moveOf("db7", "db1", {}, u"ann"_s);
        back.order.command = kUndoCommand.toString();
        back.moves = {{key("db7"), key("db6"), key("db1")}};
        Plan there = moveOf("db7", "db6", {}, u"ann"_s);
        there.moves = {{key("db7"), key("db1"), key("db6")}};
        Plan before = moveOf("db7", "db1", {}, u"ann"_s);
        before.moves = {{key("db7"), key("db8"), key("db1")}};
        QVERIFY(carriedOut(u"x"_s, before, 10) && carriedOut(u"y"_s, there, 12) && carriedOut(u"z"_s, back, 14));
        for (const char *one : {"db7", "db8"}) { // the moved server, and its former master
            const Result<Plan> last = m_here->lastMoveOf(key(one));
            QVERIFY(last.ok());
            QCOMPARE(last->moves, before.moves);
        }
        QVERIFY(!m_here->lastMoveOf(key("db6")).ok());
    }

private:
    std::unique_ptr<TempStore> m_store;
    std::unique_ptr<PlanTable> m_here, m_there;
};

BATON_TEST(TstChangeAdmission)
#include "tst_changeadmission.moc"
