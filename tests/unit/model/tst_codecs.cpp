// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/clusterjson.h"
#include "model/json/evidencejson.h"
#include "model/json/healthjson.h"
#include "model/json/recoveryjson.h"
#include "tests/support/testmain.h"
#include "tests/unit/model/goldenfile.h"
#include "tests/unit/model/healthyservers.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

static WireContext context()
{
    WireContext context;
    context.now = kNow;
    context.wall = kNowWall;
    context.nodeHost = u"node1"_s;
    context.nodeToken = u"abc"_s;
    context.policy.recoverMasterFilters = {u"shop"_s};
    return context;
}

static QStringList contract(const QString &name)
{
    return QString::fromUtf8(dataFile(name)).split(u'\n', Qt::SkipEmptyParts);
}

/// A dead master whose every number differs, so that swapped fields show.
static Finding deadMaster()
{
    Finding finding;
    Facts &facts = finding.facts;
    facts.key = key("db1");
    facts.clusterName = u"db1:3306"_s;
    facts.clusterAlias = u"shop"_s;
    facts.dataCenter = u"dc1"_s;
    facts.region = u"eu"_s;
    facts.physicalEnvironment = u"prod"_s;
    facts.binlog = {u"bin.000007"_s, 345};
    facts.isMaster = facts.lastCheckPartialSuccess = facts.mySqlGtidImmediateTopology = true;
    facts.semiSyncMasterEnabled = true;
    facts.hasAutomatedMasterRecovery = true;
    int number = 10;
    for (int *count :
         {&facts.countReplicas, &facts.countValidReplicas, &facts.countValidReplicatingReplicas,
          &facts.countReplicasFailingToConnectToMaster, &facts.countDowntimedReplicas, &facts.replicationDepth,
          &facts.semiSyncMasterWaitForReplicaCount, &facts.semiSyncMasterClients, &facts.countSemiSyncReplicasEnabled,
          &facts.countLoggingReplicas, &facts.countStatementBasedLoggingReplicas, &facts.countMixedBasedLoggingReplicas,
          &facts.countRowBasedLoggingReplicas, &facts.countDistinctMajorVersionsLoggingReplicas,
          &facts.countDelayedReplicas, &facts.countLaggingReplicas})
        *count = ++number;
    facts.gtidMode = u"ON"_s;
    facts.minReplicaGtidMode = u"OFF"_s;
    facts.maxReplicaGtidMode = u"ON_PERMISSIVE"_s;
    facts.maxReplicaGtidErrant = u"uuid-db2:1"_s;
    facts.isDowntimed = true;
    facts.downtimeEnd = kNowWall + 61s;
    facts.replicas = {key("db3"), key("db2")};
    finding.code = AnalysisCode::DeadMaster;
    finding.description = u"Master cannot be reached & no replica replicates"_s;
    finding.skippableDueToDowntime = finding.actionable = true;
    return finding;
}

static Recovery recovery()
{
    Recovery recovery;
    recovery.id = 7;
    recovery.uid = u"1772600767:ff"_s;
    recovery.code = AnalysisCode::DeadMaster;
    recovery.oldMaster = key("db1");
    recovery.clusterName = u"db1:3306"_s;
    recovery.clusterAlias = u"shop"_s;
    recovery.countReplicas = 2;
    recovery.replicas = {key("db3"), key("db2")};
    recovery.successor = key("db2");
    recovery.successorAlias = u"second"_s;
    recovery.successorBinlog = {u"bin.000001"_s, 99};
    recovery.successful = true;
    recovery.lostReplicas = {key("db3")};
    recovery.participating = {key("db2"), key("db1")};
    recovery.errors = {u"one"_s, u"two"_s};
    recovery.start = kCheckedWall;
    recovery.end = kNowWall;
    recovery.nodeHost = u"node2"_s;
    recovery.nodeToken = u"def"_s;
    recovery.acknowledged = true;
    recovery.acknowledgedAt = kNowWall;
    recovery.acknowledgedBy = u"ann"_s;
    recovery.acknowledgedComment = u"seen"_s;
    recovery.detectionId = 5;
    return recovery;
}

static QByteArray recorded(const Recovery &recovery)
{
    JsonWriter out;
    writeRecordedRecovery(out, recovery, context());
    return out.take();
}

static QByteArray written(const Evidence &evidence, const GateVerdict *gate)
{
    JsonWriter out;
    writeEvidence(out, evidence, gate, kNow);
    return out.take();
}

class TstCodecs : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void clusters()
    {
        Cluster shop = cluster({server("db1"), replica("db2", "db1")});
        shop.name = u"db1:3306"_s;
        shop.alias = u"shop"_s;
        shop.domain = u"shop.db"_s;
        QCOMPARE(toJson(clusterInfo(shop, context().policy)),
                 QByteArray("{\"ClusterName\":\"db1:3306\",\"ClusterAlias\":\"shop\",\"ClusterDomain\":\"shop.db\","
                            "\"CountInstances\":2,\"HeuristicLag\":0,\"HasAutomatedMasterRecovery\":true,"
                            "\"HasAutomatedIntermediateMasterRecovery\":false}"));
        shop.alias.clear();
        QVERIFY(toJson(clusterInfo(shop, {})).contains("\"ClusterAlias\":\"db1:3306\""));
    }

    void findingFields()
    {
        QCOMPARE(contract(u"analysis.fields"_s).size(), 57);
        QCOMPARE(fieldNames(toJson(deadMaster(), context())), contract(u"analysis.fields"_s));
    }

    void aCompleteCheckIsAPartialSuccessToo()
    {
        Finding finding;
        QVERIFY(toJson(finding, context()).contains(R"("LastCheckPartialSuccess":false)"));
        finding.facts.lastCheckValid = true;
        QVERIFY(toJson(finding, context()).contains(R"("LastCheckPartialSuccess":true)"));
    }

    void findings()
    {
        QVERIFY(isGolden(toJson(deadMaster(), context()), u"analysis-dead-master.json"_s));
        Finding structural;
        structural.facts.key = key("db1");
        structural.facts.masterKey = key("db0");
        structural.facts.clusterDomain = u"shop.db"_s;
        structural.structure = {StructureCode::ErrantGtid, StructureCode::NoFailoverSupport};
        structural.replicasDowntimed = true;
        const FindingExtras extras{kCheckedWall, u"force-master-failover"_s, 3, true};
        QVERIFY(isGolden(toJson(structural, context(), extras), u"analysis-structure.json"_s));
    }

    void gotcha_theRemainingDowntimeIsPositive()
    {
        Finding still = deadMaster();
        still.facts.isDowntimed = true;
        still.facts.downtimeEnd = kNowWall + 90s;
        QVERIFY(toJson(still, context()).contains("\"DowntimeRemainingSeconds\":90,"));
    }

    void anEntryInMaintenanceSaysSo()
    {
        QVERIFY(!toJson(deadMaster(), context()).contains("SkippableDueToMaintenance"));
        Finding inMaintenance = deadMaster();
        inMaintenance.skippableDueToMaintenance = true;
        QVERIFY(toJson(inMaintenance, context()).endsWith(",\"SkippableDueToMaintenance\":true}"));
    }

    void theRemainingDowntimeIsNeverNegative()
    {
        Finding over = deadMaster();
        over.facts.downtimeEnd = kNowWall - 1s;
        QVERIFY(toJson(over, context()).contains("\"DowntimeRemainingSeconds\":0,"));
    }

    void recoveryFields()
    {
        const QStringList fields = contract(u"recovery.fields"_s);
        QCOMPARE(fields.size(), 23);
        QCOMPARE(fieldNames(recorded(recovery())), fields);
        JsonWriter detection;
        write(detection, DetectionRecord{}, context());
        QCOMPARE(fieldNames(detection.result()), fields);
    }

    void recordedRecoveries()
    {
        QVERIFY(isGolden(recorded(recovery()), u"recovery-recorded.json"_s));
        Recovery running = recovery();
        running.successor = {};
        running.errors.clear();
        running.end = running.acknowledgedAt = {};
        QVERIFY(isGolden(recorded(running), u"recovery-running.json"_s));
    }

    void detections()
    {
        DetectionRecord detection;
        detection.id = 5;
        detection.code = AnalysisCode::DeadMaster;
        detection.key = key("db1");
        detection.clusterName = u"db1:3306"_s;
        detection.countReplicas = 2;
        detection.replicas = {key("db2")};
        detection.start = kCheckedWall;
        detection.active = true;
        detection.nodeHost = u"node2"_s;
        detection.relatedRecoveryId = 7;
        JsonWriter out;
        write(out, detection, context());
        QVERIFY(isGolden(out.result(), u"recovery-detection.json"_s));
    }

    void steps()
    {
        JsonWriter out;
        write(out, RecoveryAuditLine{3, u"uid"_s, kCheckedWall, u"Promoting db2:3306"_s}, context());
        QCOMPARE(out.result(),
                 QByteArray("{\"Id\":3,\"RecoveryUID\":\"uid\",\"AuditAt\":\"2026-03-04T05:06:07Z\","
                            "\"Message\":\"Promoting db2:3306\"}"));
    }

    void health()
    {
        HealthStatus health;
        QVERIFY(isGolden(toJson(health, TimeForm::Sqlite), u"health-empty.json"_s));
        const NodeHealth node{u"node1"_s, u"abc"_s, u"0.1.0"_s, kCheckedWall, kNowWall, {}, {}, u"/var/lib/baton.db"_s};
        health = {true, u"node1"_s,        u"abc"_s,      true,           node, true, {node}, u"10.0.0.1:10008"_s,
                  true, u"http://node1"_s, u"10.0.0.1"_s, {u"10.0.0.1"_s}};
        QVERIFY(isGolden(toJson(health, TimeForm::MySql), u"health-leader.json"_s));
    }

    void evidence()
    {
        Evidence evidence;
        evidence.verdict = EvidenceVerdict::MasterDead;
        evidence.remedy = u"none needed"_s;
        evidence.lostAt = kNow - 250ms;
        evidence.receiverTest = key("db3");
        evidence.witnesses = {{key("db2"), Testimony::MasterDead, u"2003 since 0.2 s"_s, 1500us}};
        evidence.why =
            Phrase(u"tested", {u"db2:3306 (2003)"_s, u"1"_s}).then({u"no-test"}).worded(u"2 of 2 replicas testify"_s);
        GateVerdict gate{Gate::AntiFlapping, u"a recovery is too recent"_s, u"acknowledge it"_s, 60s};
        gate.remedy = Phrase(u"acknowledge").worded(gate.remedy);
        QVERIFY(isGolden(written(evidence, &gate), u"evidence.json"_s));
        QVERIFY(isGolden(written({}, nullptr), u"evidence-empty.json"_s));
    }
};

BATON_TEST(TstCodecs)
#include "tst_codecs.moc"
