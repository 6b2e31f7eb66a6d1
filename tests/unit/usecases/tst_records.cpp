// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/coordinatestable.h"
#include "server/usecases/explain/storedassessment.h"
#include "server/usecases/history/records.h"
#include "server/usecases/history/storehistory.h"
#include "server/usecases/measures.h"
#include "server/usecases/serverquestions.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What people and commands are told of the past, and of what the leading node has found.
class TstRecords : public QObject
{
    Q_OBJECT

    /// `m` and its replica `r`, whose threads stand.
    static Explanation explained(const char *host, bool ofCluster = false)
    {
        FleetBuilder fleet;
        fleet.master(u"m"_s);
        fleet.replica(u"r"_s).threads(ThreadState::Stopped, ThreadState::Stopped).with([](Server &server) {
            server.instance.replication.relayLog = {u"relay.000002"_s, 700};
        });
        const auto cluster = std::make_shared<const Cluster>(fleet.cluster());
        return {ofCluster, cluster->find(key(host)), cluster, {}, {}, {}};
    }

private Q_SLOTS:
    /// Also under the name that the cluster had before.
    void whatHoldsUpARecoveryIsTold()
    {
        TempStore store;
        RecoveryTable recoveries(store.db());
        HandClock clock;
        const Wall begin = clock.wall();
        Recovery earlier = recovery("1:old", key("old"), "old:3306", begin);
        VERIFY_OK(recoveries.registerRecovery(earlier, {}));
        earlier.end = begin;
        earlier.successful = true;
        earlier.successor = key("m");
        VERIFY_OK(recoveries.resolve(earlier));
        VERIFY_OK(AuditTable(store.db()).add({0, begin, u"begin-downtime"_s, key("x"), u"old:3306"_s, {}}));
        const Records records(store.db(), clock);
        const auto history = records.historyOf(explained("m", true), 1h);
        VERIFY_OK(history);
        QVERIFY(history->blocking && history->blocking->uid == u"1:old");
        QCOMPARE(history->recoveries.size(), 1);
        QCOMPARE(history->audit.size(), 1);
        QCOMPARE(records.recentlyPromoted(key("m"))->size(), 1);
        QCOMPARE(records.recentOfCluster(u"old:3306"_s)->size(), 1);
        clock.pass(6min);
        QCOMPARE(records.recentlyPromoted(key("m"))->size(), 0);
        QCOMPARE(records.recentOfCluster(u"old:3306"_s)->size(), 0);
    }

    void sinceWhenAReplicaAppliesNothingIsTold()
    {
        TempStore store;
        HandClock clock;
        const Explanation told = explained("r"), well = explained("m");
        const Wall begin = clock.wall();
        for (int sample = 0; sample < 3; ++sample) {
            VERIFY_OK(CoordinatesTable(store.db()).record(told.cluster->servers, clock.wall()));
            clock.pass(1min);
        }
        const Records records(store.db(), clock);
        QVERIFY(records.historyOf(told, 1h)->appliedNothingSince == begin);
        QVERIFY(records.historyOf(well, 1h)->appliedNothingSince == Wall{});
    }

    /// Orchestrator's recoveries have none.
    void aRecoveryWithoutAPlanIsShown()
    {
        TempStore store;
        RecoveryTable recoveries(store.db());
        VERIFY_OK(recoveries.registerRecovery(recovery("1:m", key("m"), "m:3306", test::at(0)), {}));
        PlanTable plans(store.db());
        StoreRecoveryHistory history(recoveries, plans);
        const auto dossier = history.dossier(u"1:m"_s);
        VERIFY_OK(dossier);
        QVERIFY(!dossier->plan && dossier->recovery.oldMaster == key("m"));
        VERIFY_OK(plans.savePlan(u"1:m"_s, Plan(), test::at(0)));
        StepRecord step;
        step.recoveryUid = u"1:m"_s;
        VERIFY_OK(plans.beginStep(step));
        const auto planned = history.dossier(u"1:m"_s);
        QVERIFY(planned.ok() && planned->plan);
        QCOMPARE(planned->steps.size(), 1);
        QCOMPARE(int(history.dossier(u"2:m"_s).error().code), int(ErrorCode::NotFound));
    }

    void recoveriesThatHaveNotEndedAreCounted()
    {
        Metrics metrics;
        for (int begun = 0; begun < 4; ++begun)
            metrics.counters.count(Counter::MasterStart);
        metrics.counters.count(Counter::MasterSuccess);
        metrics.counters.count(Counter::MasterFail);
        NodeFacts node;
        node.isLeader = true;
        const QList<Measure> all = measuresOf(metrics, node, HandClock().wall());
        const auto measured = [&all](const QString &name) {
            const auto found =
                std::find_if(all.cbegin(), all.cend(), [&name](const Measure &one) { return one.name == name; });
            return found == all.cend() ? -1 : int(found->value);
        };
        QCOMPARE(measured(u"recover.pending"_s), 2);
        QCOMPARE(measured(u"elect.is_elected"_s), 1);
        QCOMPARE(measured(u"health.is_healthy"_s), 0);
    }

    /// A command sees only the rows, and the node that leads has asked the replicas.
    void commandsSayWhatTheLeaderHasFound()
    {
        FleetBuilder fleet;
        fleet.master(u"m"_s).fails();
        fleet.replica(u"r"_s);
        const Cluster cluster = fleet.cluster();
        FindingView stored, noted;
        stored.finding.facts.key = noted.finding.facts.key = key("m");
        stored.finding.code = AnalysisCode::UnreachableMaster;
        noted.finding.code = AnalysisCode::DeadMaster;
        noted.gate = {Gate::Downtimed, u"it is in downtime"_s, {}};
        const StoredAssessments words{{cluster.name, {.findings = {noted}}}};
        for (const QList<FindingView> &rows : {QList<FindingView>{stored}, QList<FindingView>()}) {
            const QList<FindingView> said = withStoredFindings(rows, cluster, words, {});
            QCOMPARE(said.size(), 1);
            QCOMPARE(toString(said.first().finding.code), u"DeadMaster"_s);
            QVERIFY(said.first().finding.actionable);
            QCOMPARE(said.first().gate.why, noted.gate.why);
        }
    }

    /// It would stop at once, or lack transactions.
    void aReplicaFollowsByGtidOnlyWhereItCan()
    {
        FleetBuilder fleet;
        ServerBuilder &master = fleet.master(u"m"_s).gtids(u"00000001-0000-0000-0000-000000000000:1-9"_s);
        ServerBuilder &replica = fleet.replica(u"r"_s).gtids(u"00000001-0000-0000-0000-000000000000:1-5"_s);
        VERIFY_OK(canReplicateByGtid(replica.server(), master.server()));
        master.server().instance.gtidPurged = u"00000001-0000-0000-0000-000000000000:1-6"_s;
        QVERIFY(!canReplicateByGtid(replica.server(), master.server()).ok());
        replica.mariaDb(u"0-1-5"_s);
        QVERIFY(!canReplicateByGtid(replica.server(), master.server()).ok());
        master.mariaDb(u"0-1-9"_s);
        VERIFY_OK(canReplicateByGtid(replica.server(), master.server()));
    }

    void anOutcomeIsToldInOneLine()
    {
        Recovery one = recovery("1:m", key("m"), "m:3306", test::at(0));
        QCOMPARE(outcomeText(one), u"DeadMaster, running"_s);
        one.end = test::at(5);
        one.errors = {u"nobody could be promoted"_s};
        QCOMPARE(outcomeText(one), u"DeadMaster, failed, nobody could be promoted"_s);
        one.successful = true;
        one.successor = key("r");
        one.lostReplicas = {key("x")};
        one.errors.clear();
        QCOMPARE(outcomeText(one), u"DeadMaster, promoted r:3306, 1 lost"_s);
        one.acknowledged = true;
        one.acknowledgedComment = u"planned"_s;
        QCOMPARE(outcomeText(one), u"switchover, promoted r:3306, 1 lost"_s);
    }
};

BATON_TEST(TstRecords)
#include "tst_records.moc"
