// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/planners.h"
#include "server/recovery/hooks.h"
#include "server/recovery/recoveryrecord.h"
#include "server/recovery/takeoverrecord.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What the record of a recovery tells of its servers.
class TstRecoveryRecord : public QObject
{
    Q_OBJECT

    static Plan planOf(AnalysisCode code)
    {
        Plan plan;
        plan.kind = recoveryPlanner(code)->kind.toString();
        plan.successor = keyOf(u"new"_s);
        const std::pair<QString, ReplicaFate> fates[]{{u"new"_s, ReplicaFate::Promoted},
                                                      {u"given-up"_s, ReplicaFate::Lost},
                                                      {u"left"_s, ReplicaFate::Left},
                                                      {u"taken"_s, ReplicaFate::Reattached}};
        for (const auto &[host, fate] : fates) {
            plan.replicas.emplaceBack();
            plan.replicas.last().key = keyOf(host);
            plan.replicas.last().fate = fate;
        }
        return plan;
    }

private Q_SLOTS:
    void replicasThatWereNotBroughtAlongAreLost_data()
    {
        QTest::addColumn<AnalysisCode>("code");
        QTest::addColumn<bool>("pastNoReturn");
        QTest::addColumn<QStringList>("lost");
        QTest::newRow("a new master") << AnalysisCode::DeadMaster << true << QStringList{u"failed"_s, u"given-up"_s};
        QTest::newRow("everything was rolled back") << AnalysisCode::DeadMaster << false << QStringList{u"failed"_s};
        // Left below a dead server, it gets no new writes.
        QTest::newRow("an intermediate master")
            << AnalysisCode::DeadIntermediateMaster << true << QStringList{u"failed"_s, u"given-up"_s, u"left"_s};
    }
    void replicasThatWereNotBroughtAlongAreLost()
    {
        QFETCH(AnalysisCode, code);
        QFETCH(bool, pastNoReturn);
        Execution execution;
        execution.successful = execution.pastNoReturn = pastNoReturn;
        execution.plan = planOf(code);
        execution.lost = {keyOf(u"failed"_s)};
        const Recovery recovery = concluded({}, execution, Wall(1s));
        QStringList lost;
        for (const InstanceKey &key : recovery.lostReplicas)
            lost << key.host;
        QTEST(lost, "lost");
        QCOMPARE(recovery.successor, pastNoReturn ? keyOf(u"new"_s) : InstanceKey());
        QCOMPARE(recovery.participating.size(), 4);
    }

    /// An acknowledged recovery holds up no later one, and nobody looks at it.
    void onlyWhatChangedNothingNeedsNobody()
    {
        const auto acknowledgement = [](bool pastNoReturn, bool undone) {
            Execution execution;
            execution.plan = planOf(AnalysisCode::DeadMaster);
            execution.pastNoReturn = pastNoReturn;
            execution.undone = undone;
            return endingOf(execution).acknowledgement;
        };
        QCOMPARE(acknowledgement(true, false), QString());
        QCOMPARE(acknowledgement(false, false), u"no replica was promoted"_s);
        QVERIFY(acknowledgement(false, true).contains(u"everything was rolled back"));
    }

    /// A hook that goes by {isMaster} moves the master's address, or leaves it.
    void hooksAreToldWhetherAMasterIsReplaced()
    {
        TempStore store;
        StoreDecisionLog decisions(store.db());
        for (const AnalysisCode code : {AnalysisCode::DeadMaster, AnalysisCode::DeadIntermediateMaster}) {
            const TakeoverRecord record(u"1:a"_s, planOf(code), u"node"_s, u"token"_s, decisions, Wall(1s));
            QCOMPARE(record.finding().facts.isMaster, code == AnalysisCode::DeadMaster);
            QVERIFY(record.recovery().code == code);
        }
    }

    /// Scripts find the cluster's address by its alias or domain, and act otherwise after a planned switch.
    void hooksAreToldOfWhichClusterTheMasterIs()
    {
        TempStore store;
        StoreDecisionLog decisions(store.db());
        for (const bool isSwitch : {true, false}) {
            Plan plan = planOf(AnalysisCode::DeadMaster);
            if (isSwitch)
                plan.kind = kChangeKind.toString();
            plan.oldMaster = keyOf(u"old"_s);
            plan.clusterName = u"first:3306"_s;
            plan.clusterAlias = u"shop"_s;
            plan.clusterDomain = u"shop.example"_s;
            plan.summary = u"promote new"_s;
            const TakeoverRecord record(u"1:a"_s, plan, u"node"_s, u"token"_s, decisions, Wall(1s));
            const HookFacts told{record.finding(), record.recovery(), record.command(), u"node"_s};
            QCOMPARE(substitutePlaceholders(u"{failedHost} {failureCluster} {failureClusterAlias} "
                                            "{failureClusterDomain} {countReplicas} {failureDescription}"_s,
                                            told),
                     u"old first:3306 shop shop.example 4 "_s
                         + (isSwitch ? u"Planned: promote new"_s : u"By hand: promote new"_s));
        }
    }
};

BATON_TEST(TstRecoveryRecord)
#include "tst_recoveryrecord.moc"
