// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"
#include "model/planning/failover/orderedrecovery.h"
#include "model/planning/switchover/masterswitch.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

namespace {

Result<Plan> ordered(const FleetBuilder &fleet, QStringView command, const QString &to = {})
{
    return planChange(snapshotOf(fleet), {command.toString(), keyOf(m), to.isEmpty() ? InstanceKey{} : keyOf(to)},
                      Policy());
}

/// `m` is dead, and no replica is connected to it.
void die(FleetBuilder &fleet)
{
    build(fleet);
    for (const QString &name : {a, b, c})
        fleet.find(name).with([](Server &s) { s.instance.replication.ioThread = ThreadState::Other; });
}

} // namespace

class TstOrderedRecovery : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aDeadMasterIsReplacedByWhomAPersonNames()
    {
        FleetBuilder fleet;
        die(fleet);
        const Result<Plan> plan = ordered(fleet, kRecoverCommand, b);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(plan->successor, keyOf(b));
        QVERIFY(!plan->isSwitch() && plan->isByHand());
        QCOMPARE(fatesOf(*plan), u"a reattached, b promoted, c reattached"_s);
        QVERIFY(plan->warnings.join(u" ").contains(u"be sure that nobody writes there"_s));
        const Result<Plan> stored = planFromJson(toJson(*plan));
        QVERIFY(stored.ok());
        QCOMPARE(stored->order, plan->order);
    }

    void oneThatAnswersIsNotRecoveredFrom()
    {
        FleetBuilder fleet;
        fleet.master(m).gtids(upTo(100));
        fleet.replica(a).gtids(upTo(100), upTo(100));
        const Result<Plan> plan = ordered(fleet, kRecoverCommand);
        refuses(plan, u"m:3306 responds, so there is nothing to recover from"_s);
        QCOMPARE(plan.error().code, ErrorCode::NotFound);
        refuses(planChange(snapshotOf(fleet), {u"make-master"_s, keyOf(a), {}}, Policy()), u"m:3306 responds"_s);
    }

    void whoOrdersItAcceptsTheLoss()
    {
        FleetBuilder fleet;
        die(fleet);
        fleet.find(m).gtids(upTo(103)).with([](Server &s) { s.observation.lastComplete = kNever; });
        refuses(planned(fleet), u"accept the loss: `baton recover m:3306`"_s);
        const Result<Plan> plan = ordered(fleet, kRecoverCommand);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(plan->knownLoss, 3);
    }

    void whatADeadReplicaSaidLastDoesNotCount()
    {
        FleetBuilder fleet;
        die(fleet);
        fleet.find(c).fails().with([](Server &s) { s.instance.replication.ioThread = ThreadState::Running; });
        const Result<Plan> plan = ordered(fleet, kRecoverCommand);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(fatesOf(*plan), u"a promoted, b reattached, c lost"_s);
    }

    void oneThatReplicasAreConnectedToIsReplacedOnlyByForce()
    {
        FleetBuilder fleet;
        die(fleet);
        fleet.find(a).with([](Server &s) { s.instance.replication.ioThread = ThreadState::Running; });
        refuses(ordered(fleet, kRecoverCommand), u"it may be up, because replicas are connected to it: a:3306. If"_s);
        const Result<Plan> plan = ordered(fleet, kForceFailoverCommand);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(plan->kind, u"dead-master"_s);
        QVERIFY(plan->warnings.join(u" ").contains(u"may be up and accept writes that will be missing"_s));
    }
};

BATON_TEST(TstOrderedRecovery)

#include "tst_orderedrecovery.moc"
