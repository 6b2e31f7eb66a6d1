// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// Cases in which no replica is promoted, and the reasons given for that.
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;

class TstRefusals : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void withoutGtid()
    {
        FleetBuilder fleet;
        fleet.master(m).fails();
        fleet.replica(a).noGtid(1000, 900);
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted"));
        fleet.replica(b).noGtid(900, 900);
        refuses(planned(fleet), QStringLiteral("a:3306 replicates without GTID, so b:3306 could not be attached"));
        fleet.find(b).fails();
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted, b lost"));
    }

    /// Positions are found by matching the entries of both logs, once all threads are stopped.
    void withPseudoGtid()
    {
        FleetBuilder fleet;
        fleet.master(m).fails();
        fleet.replica(a).noGtid(1000, 900);
        fleet.replica(b).noGtid(900, 900);
        Policy policy;
        policy.pseudoGtid.emplace();
        const Result<Plan> plan = planned(fleet, policy);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(fatesOf(*plan), QStringLiteral("a promoted, b reattached"));
        const QStringList stages = stagesOf(*plan);
        QVERIFY(stages.contains(QStringLiteral("Stop replication: stop-replication b")));
        QVERIFY(stages.contains(QStringLiteral("Re-attach: reset-replication a, match b -> a")));
    }

    /// Every MariaDB server counts GTIDs, also when its replicas use coordinates.
    void withoutGtidOnMariaDb()
    {
        FleetBuilder fleet;
        fleet.master(m).fails().mariaDb(QStringLiteral("0-1-100"));
        fleet.replica(a).mariaDb(QStringLiteral("0-1-100")).noGtid(1000, 1000);
        fleet.replica(b).mariaDb(QStringLiteral("0-1-90")).noGtid(900, 900);
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted, b reattached"));
    }

    void promotionNotApplied()
    {
        FleetBuilder fleet;
        build(fleet);
        Policy policy;
        policy.applyPromotion = false;
        const Result<Plan> plan = planned(fleet, policy);
        QVERIFY(stagesOf(*plan).contains(QStringLiteral("Re-attach!: point-to b -> a, point-to c -> a")));
        QVERIFY(!stagesOf(*plan).join(u' ').contains(QStringLiteral("set-writeable")));
        QVERIFY(plan->warnings.first().contains(QStringLiteral("ApplyMySQLPromotionAfterMasterFailover")));
    }

    void requestedSuccessor()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(c).rule(PromotionRule::MustNot);
        fleet.replica(QStringLiteral("a1"), a);
        fleet.find(b).with([](Server &s) { s.instance.replication.hasFilters = true; }); // somebody knows what it lacks
        QCOMPARE(planned(fleet, {}, PlanPhase::Whole, b)->successor, keyOf(b));
        refuses(planned(fleet, {}, PlanPhase::Whole, c),
                QStringLiteral("c:3306 cannot take over from m:3306: its promotion rule"));
        refuses(planned(fleet, {}, PlanPhase::Whole, QStringLiteral("a1")), QStringLiteral("not a direct replica"));
    }

    void vetoesComeBeforeAnythingIsTouched()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(a).rule(PromotionRule::MustNot);
        fleet.find(b).fails();
        fleet.find(c).with([](Server &s) { s.instance.logBin = false; });
        const Result<Plan> plan = planned(fleet, {}, PlanPhase::Whole);
        for (const QString &reason :
             {QStringLiteral("a:3306: its promotion rule is must_not"), QStringLiteral("b:3306: it does not respond"),
              QStringLiteral("c:3306: it has no binary log")})
            refuses(plan, reason);

        FleetBuilder lonely;
        lonely.master(m).fails();
        refuses(planned(lonely), QStringLiteral("has no replicas"));
        QCOMPARE(planDeadMaster(lonely.cluster(), keyOf(b), {}, PlanPhase::Whole).error().code, ErrorCode::NotFound);
        FleetBuilder chain;
        chain.master(m);
        chain.replica(a).fails();
        refuses(planDeadMaster(chain.cluster(), keyOf(a), {}, PlanPhase::Whole),
                QStringLiteral("replicates from m:3306"));
    }

    void notAppliedIsAVetoWhenConfigured()
    {
        FleetBuilder fleet;
        fleet.master(m).fails().gtids(upTo(100));
        fleet.replica(a).gtids(upTo(99), upTo(100));
        Policy policy;
        QVERIFY(planned(fleet, policy).ok());
        policy.failPromotionIfNotApplied = true;
        refuses(planned(fleet, policy), QStringLiteral("FailMasterPromotionIfSQLThreadNotUpToDate"));
        const Result<Plan> whole = planned(fleet, policy, PlanPhase::Whole);
        QVERIFY(whole.ok()
                && whole->warnings.first().contains(QStringLiteral("FailMasterPromotionIfSQLThreadNotUpToDate")));
    }
};

BATON_TEST(TstRefusals)
#include "tst_refusals.moc"
