// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "model/analysis/rules.h"
#include "model/membership/recordupdates.h"
#include "model/membership/relatives.h"
#include "model/planning/changes/changes.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/failover/masterrepair.h"
#include "model/topology/restoredservers.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

/// After a restore. `m` is read-only and unverified, and `b` replicates from it.
class TstRestoredServers : public QObject
{
    Q_OBJECT

    static auto tagged(QStringView value)
    {
        return [value](Server &server) { server.marks.tags.insert(kUnverifiedTag.toString(), value.toString()); };
    }
    static void makeWritable(Server &server) { server.instance.readOnly = false; }
    static FleetBuilder restored(QStringView value)
    {
        FleetBuilder fleet;
        fleet.master(m).gtids(upTo(100)).with(tagged(value)).with([](Server &server) {
            server.instance.readOnly = true;
        });
        fleet.replica(b).gtids(upTo(100), upTo(100));
        return fleet;
    }
    static Result<Plan> changed(const FleetBuilder &fleet, const QString &command, Orderer orderer = Orderer::Person)
    {
        return planChange(snapshotOf(fleet), {.command = command, .server = keyOf(m), .orderer = orderer}, Policy());
    }
    static QStringList stages(const Result<Plan> &plan)
    {
        return plan.ok() ? stagesOf(*plan) : QStringList{plan.error().message};
    }

private Q_SLOTS:
    void theRepairLeavesItReadOnly()
    {
        for (const QStringView value : {kWasFenced, kWasLost, QStringView(u"a:3306")})
            refuses(planNonWriteableMaster(restored(value).cluster(), keyOf(m), Policy(), PlanPhase::Whole, {}),
                    u"when the restored backup was made"_s);
    }

    void aFailoverAddsNoWriterUnlessItIsOrdered()
    {
        const auto failsOver = [](QStringView value, bool wasWritable, bool isOrdered) {
            FleetBuilder fleet = restored(value);
            fleet.find(m).fails().with([&](Server &server) { server.instance.readOnly = !wasWritable; });
            FailoverTerms terms;
            terms.acceptsLoss = isOrdered;
            return planDeadMaster(fleet.cluster(), keyOf(m), Policy(), PlanPhase::Whole, terms).ok();
        };
        QVERIFY(!failsOver(kWasFenced, false, false));
        QVERIFY(!failsOver(u"a:3306", true, false));
        QVERIFY(failsOver(kWasFenced, true, false));
        QVERIFY(failsOver(u"a:3306", false, true));
    }

    void setWriteableByAnOperatorRemovesTheTag()
    {
        FleetBuilder fleet = restored(u"a:3306");
        QCOMPARE(stages(changed(fleet, u"set-writeable"_s, Orderer::Baton)),
                 QStringList{u"Allow writes: set-writeable m"_s});
        fleet.master(a);
        const Result<Plan> plan = changed(fleet, u"set-writeable"_s);
        QCOMPARE(stages(plan), (QStringList{u"Allow writes: set-writeable m"_s, u"Forget it: delete-tag m"_s}));
        QCOMPARE(plan->stages.last().steps.first().text, kUnverifiedTag);
        QVERIFY(plan->warnings.value(0).startsWith(u"a:3306 had replaced m:3306"));
    }

    void unfenceIsOnlyForAFencedOne()
    {
        const Result<Plan> plan = changed(restored(kWasFenced), u"unfence"_s);
        QCOMPARE(stages(plan), (QStringList{u"Forget it!: delete-tag m"_s, u"Allow writes!: set-writeable m"_s}));
        QCOMPARE(plan->stages.first().steps.first().text, kUnverifiedTag);
        refuses(changed(restored(u"a:3306"), u"unfence"_s), u"is not fenced"_s);
    }

    void aReplicaIsVerifiedByAVerifiedSource()
    {
        FleetBuilder fleet = restored(u"a:3306");
        fleet.find(b).with(tagged(kWasLost));
        fleet.master(a);
        QCOMPARE(verifiedAgain(snapshotOf(fleet)), QList<InstanceKey>());
        fleet.find(m).below(a).threads(ThreadState::Stopped, ThreadState::Running);
        QCOMPARE(verifiedAgain(snapshotOf(fleet)), QList<InstanceKey>());
        fleet.find(m).below(a);
        QCOMPARE(verifiedAgain(snapshotOf(fleet)), QList{keyOf(m)});
        fleet.find(m).fails();
        QCOMPARE(verifiedAgain(snapshotOf(fleet)), QList<InstanceKey>());
    }

    void aMasterIsVerifiedWhenItsReplacementReplicatesFromIt()
    {
        FleetBuilder fleet = restored(u"a:3306");
        fleet.find(m).with(makeWritable);
        QCOMPARE(verifiedAgain(snapshotOf(fleet)), QList<InstanceKey>());
        fleet.replica(a, b);
        QCOMPARE(verifiedAgain(snapshotOf(fleet)), QList{keyOf(m)});
    }

    /// `a` had replaced `m`, and has become a replica of `c` since.
    void twoWritersRaiseAnAlert()
    {
        FleetBuilder old = restored(u"a:3306");
        old.find(m).with(makeWritable);
        FleetBuilder next;
        next.master(c);
        next.replica(a);
        FleetSnapshot fleet = snapshotOf(old.cluster());
        fleet.servers.insert(snapshotOf(next.cluster()).servers);
        fleet.clusters.insert(snapshotOf(next.cluster()).clusters);
        const ClusterRecords records = updatedRecords(fleet, {});
        QCOMPARE(records.size(), 1);
        Cluster left = old.cluster(), right = next.cluster();
        left.record = right.record = *records.cbegin();
        left = withRelatives(left, {std::make_shared<const Cluster>(right)});
        const Facts facts = countFacts(left, *left.master(), Policy());
        int row = 0;
        QCOMPARE(toString(decide(facts, Policy(), &row)), u"TwoWriteableMasters"_s);
        QVERIFY(!isOnlyTold(row));
        QCOMPARE(facts.otherMaster, keyOf(c));
    }
};

BATON_TEST(TstRestoredServers)
#include "tst_restoredservers.moc"
