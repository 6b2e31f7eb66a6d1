// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/stepurgency.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;

/// What the steps of a failover may do about an SQL thread that holds them up.
class TstStepUrgency : public QObject
{
    Q_OBJECT

    using When = StepUrgency::When;

    /// `a` is preferred and has received that many transactions; `b` has received 100.
    static Plan failover(int received)
    {
        FleetBuilder fleet;
        fleet.master(m).fails().gtids(upTo(50));
        fleet.replica(a).gtids(upTo(50), upTo(received)).rule(PromotionRule::Prefer);
        fleet.replica(b).gtids(upTo(50), upTo(100));
        return planned(fleet).valueOr({});
    }
    static std::optional<StepUrgency> urgency(const Plan &plan, StepKind kind, const QString &target)
    {
        bool isPromoted = false;
        for (const Stage &stage : plan.stages) {
            isPromoted = isPromoted || stage.pointOfNoReturn;
            for (const Step &step : stage.steps) {
                if (step.kind == kind && step.target == keyOf(target))
                    return urgencyOf(plan, step, isPromoted);
            }
        }
        return std::nullopt;
    }

private Q_SLOTS:
    void theCandidateIsAwaitedUnlessAnotherHasEverything()
    {
        QVERIFY(urgency(failover(101), StepKind::Drain, a) == (StepUrgency{When::Always, When::Always}));
        QVERIFY(urgency(failover(100), StepKind::Drain, a) == (StepUrgency{When::Always, When::Never}));
        QVERIFY(urgency(failover(99), StepKind::Drain, a) == (StepUrgency{When::Always, When::Never}));
    }

    void theOnlyCopyIsAwaitedIfItMayBeAcknowledged()
    {
        Plan plan = failover(99);
        QVERIFY(urgency(plan, StepKind::Fetch, a) == (StepUrgency{When::Always, When::Always}));
        QVERIFY(urgency(plan, StepKind::Drain, b) == (StepUrgency{When::Always, When::IfItAcknowledges}));
        plan.masterChange.insert(u"from", true);
        QVERIFY(urgency(plan, StepKind::Drain, b) == (StepUrgency{When::Always, When::Always}));
    }

    void aSiblingIsUrgentWhileClientsWaitForIt()
    {
        const Plan plan = failover(100);
        QVERIFY(urgency(plan, StepKind::PointTo, b) == (StepUrgency{When::IfCommitsWait, When::IfCommitsWait}));
        Step beforePromotion;
        beforePromotion.kind = StepKind::PointTo;
        QVERIFY(urgencyOf(plan, beforePromotion, false) == (StepUrgency{When::Always, When::Always}));
    }

    void otherPlansEndNoSession()
    {
        Plan plan = failover(101);
        for (const QStringView kind : {kChangeKind, kDeadIntermediateKind}) {
            plan.kind = kind.toString();
            QVERIFY(urgency(plan, StepKind::Drain, a) == StepUrgency());
        }
    }
};

BATON_TEST(TstStepUrgency)
#include "tst_stepurgency.moc"
