// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "model/planning/changes/changes.h"
#include "model/planning/changes/rejoining.h"
#include "server/core/clock.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/tables/requesttable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

const ChangeRequest kWithId{u"/api/skip-query/db3/3306?id=a1"_s, u"a1"_s};
const ChangeRequest kWithout{u"/api/graceful-master-takeover-auto/orders?"_s, {}};

/// A change of `server` that an operator asked for.
Plan orderFor(const char *server)
{
    Step step;
    step.id = 1;
    step.kind = StepKind::SkipTransaction;
    step.target = key(server);
    Plan plan;
    plan.kind = kChangeKind.toString();
    plan.summary = u"Skip."_s;
    plan.order = {u"skip-query"_s, key(server)};
    plan.stages = {Stage{u"Skip"_s, {step}, false, false}};
    return plan;
}

} // namespace

/// Which repeated requests for changes are recognised, and how they are answered.
class TstRequestTable : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_store = std::make_unique<TempStore>();
        m_plans = std::make_unique<PlanTable>(m_store->db());
        m_requests = std::make_unique<RequestTable>(m_store->db());
    }

    void anIdIsOneChangeForEver()
    {
        QCOMPARE(earlier(kWithId), u"new"_s);
        VERIFY_OK(begin(kWithId, u"one"_s, "db3", 0));
        QCOMPARE(earlier(kWithId), u"one"_s);
        QCOMPARE(int(begin(kWithId, u"two"_s, "db3", 1).error().code), int(ErrorCode::Conflict));
        QCOMPARE(m_store->value(u"select count(*) from baton_plan"_s), u"1"_s);
        VERIFY_OK(m_plans->closePlan(u"one"_s, PlanState::Done, at(2)));
        VERIFY_OK(begin(kWithout, u"three"_s, "db3", 3)); // whatever else happens
        makeOld();
        RequestTable otherNode(m_store->db());
        QCOMPARE(otherNode.planOf(kWithId).valueOr({}).value_or(u"new"_s), u"one"_s);
    }

    void anIdThatWasGivenToAnotherChangeIsRefused()
    {
        VERIFY_OK(begin(kWithId, u"one"_s, "db3", 0));
        const auto other = m_requests->planOf({u"/api/skip-query/db4/3306?id=a1"_s, u"a1"_s});
        QCOMPARE(int(other.error().code), int(ErrorCode::InvalidArgument));
        QVERIFY2(other.error().message.contains(u"db3"_s), qPrintable(other.error().message));
    }

    void withoutAnIdTheSameWordsAreTheSameRequestForAMoment()
    {
        VERIFY_OK(begin(kWithout, u"one"_s, "db1", 0));
        makeOld();
        QCOMPARE(earlier(kWithout), u"one"_s); // it is under way
        VERIFY_OK(m_plans->closePlan(u"one"_s, PlanState::Done, at(1)));
        QCOMPARE(earlier(kWithout), u"new"_s);
        VERIFY_OK(m_requests->end(kWithout));
        QCOMPARE(earlier(kWithout), u"one"_s);
        makeOld();
        VERIFY_OK(begin(kWithout, u"two"_s, "db1", 2));
        QCOMPARE(earlier(kWithout), u"two"_s);
        makeOld();
        VERIFY_OK(
            m_plans->closePlan(u"two"_s, PlanState::Done, SystemClock().wall())); // by the node that went on with it
        QCOMPARE(earlier(kWithout), u"two"_s);
    }

    void thereAndBackAndThereAgainAreThreeRequests()
    {
        VERIFY_OK(begin(kWithout, u"there"_s, "db1", 0));
        VERIFY_OK(m_plans->closePlan(u"there"_s, PlanState::Done, at(1)));
        VERIFY_OK(m_plans->savePlan(u"elsewhere"_s, orderFor("db9"), at(2)));
        QCOMPARE(earlier(kWithout), u"there"_s);
        VERIFY_OK(begin({u"/api/graceful-master-takeover-auto/db2/3306?"_s, {}}, u"back"_s, "db1", 3));
        QCOMPARE(earlier(kWithout), u"new"_s);
    }

    /// An operator's client that repeats a switch must not get a second one because Baton tended its servers meanwhile.
    void whatBatonDoesByItselfMakesNoNewRequest()
    {
        VERIFY_OK(begin(kWithout, u"there"_s, "db1", 0));
        VERIFY_OK(m_plans->closePlan(u"there"_s, PlanState::Done, at(1)));
        for (const Orderer orderer : {Orderer::RejoinOldMaster, Orderer::Baton}) {
            const int by = int(orderer);
            Plan own = orderFor("db1");
            own.order.orderer = orderer;
            VERIFY_OK(m_plans->savePlan(u"own %1"_s.arg(by), own, at(2)));
            VERIFY_OK(m_plans->closePlan(u"own %1"_s.arg(by), PlanState::Done, at(3)));
            QCOMPARE(earlier(kWithout), u"there"_s);
        }
    }

    void whatCameToNothingMayBeDone()
    {
        VERIFY_OK(begin(kWithId, u"one"_s, "db3", 0));
        VERIFY_OK(m_requests->release(kWithId, u"another"_s));
        QCOMPARE(earlier(kWithId), u"one"_s);
        VERIFY_OK(m_requests->release(kWithId, u"one"_s));
        VERIFY_OK(begin(kWithId, u"two"_s, "db3", 1));
        QCOMPARE(earlier(kWithId), u"two"_s);
    }

    void whatIsNeverRecognisedLeavesNothing()
    {
        VERIFY_OK(begin({}, u"one"_s, "db3", 0));
        VERIFY_OK(begin({}, u"two"_s, "db3", 1));
        QCOMPARE(earlier({}), u"new"_s);
        QCOMPARE(m_store->value(u"select count(*) from baton_command"_s), u"0"_s);
    }

    void tellsWhatBecameOfIt()
    {
        VERIFY_OK(begin(kWithId, u"one"_s, "db3", 0));
        QCOMPARE(int(m_requests->changeOf(u"one"_s)->state), int(PlanState::Open));
        StepRecord step;
        step.recoveryUid = u"one"_s;
        step.step = orderFor("db3").stages.first().steps.first();
        step.state = StepState::Failed;
        step.started = at(0);
        VERIFY_OK(m_plans->beginStep(step));
        step.outcome = u"it does not respond"_s;
        VERIFY_OK(m_plans->endStep(step));
        VERIFY_OK(m_plans->closePlan(u"one"_s, PlanState::Undone, at(1)));
        const auto change = m_requests->changeOf(u"one"_s);
        QCOMPARE(int(change->state), int(PlanState::Undone));
        QCOMPARE(change->plan.order.server, key("db3"));
        QCOMPARE(change->errors, QStringList(u"skip-transaction db3:3306: it does not respond"_s));
        QVERIFY(!change->isForGood);
        VERIFY_OK(begin(kWithout, u"two"_s, "db3", 2));
        step.recoveryUid = u"two"_s;
        step.state = StepState::Done;
        VERIFY_OK(m_plans->beginStep(step));
        VERIFY_OK(m_plans->closePlan(u"two"_s, PlanState::Undone, at(3)));
        QVERIFY(m_requests->changeOf(u"two"_s)->isForGood); // a skipped transaction cannot be undone
        QCOMPARE(int(m_requests->changeOf(u"unknown"_s).error().code), int(ErrorCode::NotFound));
    }

    void findsWhoTookOverJustNow()
    {
        StoreDecisionLog log(m_store->db());
        Recovery made = recovery("r1", key("db1"), "db1:3306", at(0));
        QVERIFY(log.submit(decision::writeRecovery(u"node1"_s, made, {})).applied());
        QCOMPARE(takeover("db1", 0), u"r1"_s); // under way
        QCOMPARE(takeover("db2", 0), u"none"_s);
        made.successor = key("db2");
        made.successful = true;
        made.end = at(5);
        QVERIFY(log.submit(decision::resolveRecovery(u"node1"_s, made)).applied());
        QCOMPARE(takeover("db1", 5), u"r1"_s);
        QCOMPARE(takeover("db1", 6), u"none"_s);
        QCOMPARE(takeover("db2", 0), u"none"_s);
        QCOMPARE(m_requests->changeOf(u"r1"_s).ok(), false);
    }

private:
    Status begin(const ChangeRequest &request, const QString &uid, const char *server, int second)
    {
        return m_requests->begin(request, uid, [&] { return m_plans->savePlan(uid, orderFor(server), at(second)); });
    }
    QString earlier(const ChangeRequest &request)
    {
        const auto uid = m_requests->planOf(request);
        return uid.ok() ? uid->value_or(u"new"_s) : QString(uid.error().message);
    }
    QString takeover(const char *master, int since)
    {
        const auto uid = m_requests->takeoverFrom(key(master), at(since));
        return uid.ok() ? uid->value_or(u"none"_s) : QString(uid.error().message);
    }
    /// As if a minute had passed for all requests.
    void makeOld() { VERIFY_OK(m_store->db().write(u"update baton_command set at = at - 60000000"_s)); }

    std::unique_ptr<TempStore> m_store;
    std::unique_ptr<PlanTable> m_plans;
    std::unique_ptr<RequestTable> m_requests;
};

BATON_TEST(TstRequestTable)
#include "tst_requesttable.moc"
