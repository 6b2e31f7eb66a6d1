// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "model/analysis/gate.h"
#include "model/durability/lastcommit.h"
#include "model/planning/claims.h"
#include "model/planning/failover/restartingreplicas.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

/// The semi-sync master `m` has died while a job restarts `a`. It was last probed after `a` had gone down.
class TstRestartingReplicas : public QObject
{
    Q_OBJECT

    static Cluster cluster(const Untidy &change = [](FleetBuilder &) {})
    {
        FleetBuilder fleet;
        build(fleet);
        Server &master = fleet.find(m).server();
        master.instance.semiSync = {.masterEnabled = true, .masterStatus = true, .waitForReplicaCount = 1};
        master.instance.binlog.position = 2000;
        master.observation.lastComplete = at(2s);
        Server &restarted = fleet.find(a).fails().server();
        restarted.instance.semiSync.replicaEnabled = true;
        restarted.marks.tags.insert(claimTag(ClaimKind::Restart), u"job 1"_s);
        change(fleet);
        return fleet.cluster();
    }

    static InstanceKey awaitedIn(const Cluster &cluster) { return lastCommitOf(cluster, *cluster.master()).awaited; }

private Q_SLOTS:
    void theFailoverWaitsForALimitedTime()
    {
        const Cluster shop = cluster();
        Policy policy;
        policy.recoverMasterFilters = {u"*"_s};
        Finding finding;
        finding.facts = countFacts(shop, *shop.master(), policy);
        finding.code = AnalysisCode::DeadMasterAndSomeReplicas;
        finding.actionable = true;
        finding.evidence.verdict = EvidenceVerdict::MasterDead;
        finding.evidence.lostAt = finding.evidence.standingSince = at(3s);
        QVERIFY(admit(finding, {}, policy, at(4s)).why.startsWith(u"a:3306 is being restarted"));
        GateContext byHand;
        byHand.forced = true;
        QVERIFY(admit(finding, byHand, policy, at(4s)).open());
        QVERIFY(admit(finding, {}, policy, at(3s) + kRestartingReplicaWait).open());
    }

    void itWaitsOnlyIfThatCanSaveCommits()
    {
        QCOMPARE(awaitedIn(cluster()), keyOf(a));
        const QList<Untidy> reasons{
            [](FleetBuilder &fleet) { fleet.find(b).server().instance.replication.read.position = 2000; },
            [](FleetBuilder &fleet) { fleet.find(m).server().instance.semiSync.waitForReplicaCount = 2; },
            [](FleetBuilder &fleet) { fleet.find(m).server().instance.semiSync.masterStatus = false; },
            [](FleetBuilder &fleet) { fleet.find(a).server().marks.tags.clear(); }};
        for (const Untidy &reason : reasons)
            QCOMPARE(awaitedIn(cluster(reason)), InstanceKey());
    }

    void aFailoverWithoutItTagsIt()
    {
        const Result<Plan> plan = planDeadMaster(cluster(), keyOf(m), Policy(), PlanPhase::Whole);
        QVERIFY(plan.ok() && stagesOf(*plan).join(u' ').contains(u"put-tag a"));
    }
};

BATON_TEST(TstRestartingReplicas)
#include "tst_restartingreplicas.moc"
