// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;

/// The master died while it sent a transaction to its replicas.
class TstUnfinishedTransactions : public QObject
{
    Q_OBJECT

    static void setUp(FleetBuilder &fleet, const QStringList &replicas)
    {
        fleet.master(m).fails().gtids(upTo(100));
        for (const QString &name : replicas)
            fleet.replica(name)
                .gtids(upTo(100), upTo(100))
                .threads(ThreadState::Stopped, ThreadState::Running)
                .with([](Server &s) { s.instance.replication.lacksRest = true; });
    }
    static Step stepOf(const Result<Plan> &plan, StepKind kind)
    {
        for (const Stage &stage : plan.ok() ? plan->stages : QList<Stage>()) {
            for (const Step &step : stage.steps) {
                if (step.kind == kind)
                    return step;
            }
        }
        return {};
    }

private Q_SLOTS:
    /// The worst case of `readiness` is the sum of the budgets.
    void theForecastForASingleReplicaAllowsForTheMinute()
    {
        FleetBuilder fleet;
        fleet.master(m).fails().gtids(upTo(100));
        fleet.replica(a).gtids(upTo(100), upTo(100));
        QVERIFY(stepOf(planned(fleet), StepKind::StopReplication).budget > 60s);
        fleet.replica(b).gtids(upTo(100), upTo(100));
        QVERIFY(stepOf(planned(fleet), StepKind::StopReplication).budget < 60s);
    }

    void theSuccessorHearsFromAnotherReplicaThatItDoesNotGoOn()
    {
        FleetBuilder fleet;
        setUp(fleet, {a, b});
        const Result<Plan> plan = planned(fleet);
        const Step fetch = stepOf(plan, StepKind::Fetch);
        QCOMPARE(fetch.target.host, a);
        QCOMPARE(fetch.other.host, b);
        QVERIFY2(fetch.why.contains(u"had only begun to send"), qPrintable(fetch.why));
        QVERIFY(stepOf(plan, StepKind::StopReplication).budget < 10s);
    }

    void aLoneSuccessorGetsTheMinuteThatItsServerWaits()
    {
        FleetBuilder fleet;
        setUp(fleet, {a});
        const Result<Plan> plan = planned(fleet);
        QVERIFY(!stepOf(plan, StepKind::Fetch).target.isValid());
        const Step stop = stepOf(plan, StepKind::StopReplication);
        QVERIFY(stop.budget > 60s);
        QVERIFY2(stop.why.contains(u"may wait a minute"), qPrintable(stop.why));
    }

    /// An applier that stands holds nothing, and a receiver that runs again gets the rest.
    void nothingIsFetchedWhereNothingIsHeld()
    {
        for (const auto &[receiver, applier] : {std::pair(ThreadState::Stopped, ThreadState::Stopped),
                                                std::pair(ThreadState::Running, ThreadState::Running)}) {
            FleetBuilder fleet;
            setUp(fleet, {a, b});
            fleet.find(a).threads(receiver, applier);
            fleet.find(b).threads(receiver, applier);
            const Result<Plan> plan = planned(fleet);
            QVERIFY2(plan.ok(), plan.ok() ? "" : qPrintable(plan.error().message));
            QVERIFY(!stepOf(plan, StepKind::Fetch).target.isValid());
            QVERIFY(stepOf(plan, StepKind::StopReplication).budget < 10s);
        }
    }
};

BATON_TEST(TstUnfinishedTransactions)
#include "tst_unfinishedtransactions.moc"
