// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

/// MariaDB: `c` replicates by coordinates, `a` and `b` by GTID. Only `c` has received what the master wrote last.
class TstMixedLinks : public QObject
{
    Q_OBJECT

    static void setUp(FleetBuilder &fleet, bool hasApplied)
    {
        fleet.master(m).fails().mariaDb(u"0-1-107"_s);
        for (const QString &name : {a, b})
            fleet.replica(name).mariaDb(u"0-1-100"_s, u"0-1-100"_s);
        fleet.replica(c).mariaDb(hasApplied ? u"0-1-107"_s : u"0-1-100"_s).with([hasApplied](Server &server) {
            Replication &link = server.instance.replication;
            link.gtidUse = GtidUse::None;
            link.read = {u"bin.000001"_s, 1700};
            link.executed = {u"bin.000001"_s, hasApplied ? 1700 : 1000};
        });
    }
    /// The plan up to the moment when the replicas are compared.
    static QString beginningOf(const FleetBuilder &fleet)
    {
        const Result<Plan> plan = planned(fleet, {}, PlanPhase::Whole);
        return plan.ok() ? stagesOf(*plan).join(u'\n').section(u"Check again"_s, 0, 0) : QString(plan.error().message);
    }

private Q_SLOTS:
    void itAppliesBeforeItIsCompared()
    {
        for (const bool hasApplied : {false, true}) { // its receiver still runs
            FleetBuilder fleet;
            setUp(fleet, hasApplied);
            QVERIFY2(beginningOf(fleet).contains(u"drain c"), qPrintable(beginningOf(fleet)));
        }
    }

    void whatOnlyItHasIsNotLost()
    {
        FleetBuilder fleet;
        setUp(fleet, true);
        fleet.find(c).threads(ThreadState::Stopped, ThreadState::Running);
        const Result<Plan> plan = planned(fleet);
        QVERIFY2(plan.ok(), plan.ok() ? "" : qPrintable(plan.error().message));
        QCOMPARE(plan->knownLoss, 0);
        QVERIFY2(plan->successor.host == c || stagesOf(*plan).join(u'\n').contains(u"fetch a -> c"),
                 qPrintable(stagesOf(*plan).join(u'\n')));
    }

    void oneThatIsBehindFetchesTheRest()
    {
        FleetBuilder fleet;
        setUp(fleet, false);
        fleet.find(c).threads(ThreadState::Stopped, ThreadState::Running);
        for (const QString &name : {a, b}) {
            Server &server = fleet.find(name).mariaDb(u"0-1-107"_s, u"0-1-107"_s).server();
            server.instance.replication.read = server.instance.replication.executed = {u"bin.000001"_s, 2400};
            server.marks.promotionRule = PromotionRule::MustNot;
        }
        const Result<Plan> plan = planned(fleet);
        QVERIFY2(plan.ok(), plan.ok() ? "" : qPrintable(plan.error().message));
        const QString stages = stagesOf(*plan).join(u'\n');
        QCOMPARE(plan->knownLoss, 0);
        QVERIFY2(stages.contains(u"drain c") && stages.contains(u"fetch c -> a"), qPrintable(stages));
    }

    /// A delay is kept, and a stopped applier stays so.
    void othersAreNotWaitedFor()
    {
        for (const Untidy &change : QList<Untidy>{
                 [](FleetBuilder &fleet) { fleet.find(c).server().instance.replication.sqlDelay = 3600; },
                 [](FleetBuilder &fleet) { fleet.find(c).threads(ThreadState::Running, ThreadState::Stopped); },
                 [](FleetBuilder &fleet) { fleet.find(c).fails(); },
                 [](FleetBuilder &fleet) {
                     for (const QString &name : {a, b})
                         fleet.find(name).server().instance.replication.gtidUse = GtidUse::None;
                 }}) {
            FleetBuilder fleet;
            setUp(fleet, false);
            change(fleet);
            QVERIFY2(!beginningOf(fleet).contains(u"drain c"), qPrintable(beginningOf(fleet)));
        }
    }
};

BATON_TEST(TstMixedLinks)
#include "tst_mixedlinks.moc"
