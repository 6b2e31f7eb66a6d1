// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/gate.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

namespace {

/// A dead master whose recovery may begin.
struct Request {
    Finding finding;
    GateContext context;
    Policy policy;
    Mono now = at(10s);

    Request()
    {
        finding.facts.key = keyOf(QStringLiteral("m"));
        finding.facts.clusterName = QStringLiteral("m:3306");
        finding.facts.clusterAlias = QStringLiteral("main");
        finding.facts.countReplicas = 2;
        finding.code = AnalysisCode::DeadMaster;
        finding.actionable = true;
        finding.evidence.verdict = EvidenceVerdict::MasterDead;
        finding.evidence.why = QStringLiteral("no replica that was asked can reach m:3306");
        finding.evidence.standingSince = at(9s);
        policy.recoverMasterFilters = {QStringLiteral("*")};
    }
    GateVerdict admitted() const { return admit(finding, context, policy, now); }
};

using Change = void (*)(Request &);

/// Since eight seconds.
void cannotWrite(Request &request, WriteHindrance hindrance)
{
    request.finding.code = AnalysisCode::UnwritableMaster;
    request.finding.evidence = {};
    request.finding.facts.writeTrouble = {hindrance, at(2s), {}};
}

} // namespace

Q_DECLARE_METATYPE(Change)

class TstGate : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void waitingCommitsGetARemedyThatWorks()
    {
        Request r;
        Facts &facts = r.finding.facts;
        r.finding.code = AnalysisCode::LockedSemiSyncMaster;
        facts.lastCheckValid = facts.staleBinlogCoordinates = true;
        facts.replicas = {keyOf(QStringLiteral("a")), keyOf(QStringLiteral("b"))};
        r.policy.recoverLockedSemiSync = true;
        QVERIFY(
            r.admitted().remedy.startsWith(u"start replication on one of a:3306, b:3306; in an emergency, set rpl"));
        facts.countValidReplicatingReplicas = 1;
        QVERIFY(r.admitted().open());
        facts.durability = DurabilityPolicy::Lossless;
        QVERIFY(r.admitted().remedy.contains(u"commit alone after a few seconds"));
        facts.durability = DurabilityPolicy::Strict;
        r.policy.recoverLockedSemiSync = false;
        QVERIFY(r.admitted().remedy.contains(u"set Durability to lossless"));
        QVERIFY(!r.admitted().why.contains(u"RecoverLockedSemiSyncMaster"));
        facts.hasRestoredRecord = true;
        QVERIFY(r.admitted().remedy.contains(u"were restored; in an emergency, set rpl"));
    }

    void noFencingIsPromisedWithoutABackend()
    {
        Request r;
        r.finding.code = AnalysisCode::TwoWriteableMasters;
        r.finding.actionable = false;
        QVERIFY(r.admitted().why.contains(u"Baton makes it read-only"));
        r.context.backendAvailable = false;
        QVERIFY(r.admitted().why.startsWith(u"the backend does not respond"));
    }

    void gates_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QString>("gate");
        QTest::addColumn<QString>("forced");
        QTest::addColumn<QString>("says");
        const auto row = [](const char *name, Change change, const char *gate, const char *forced, const char *says) {
            QTest::newRow(name) << change << QString::fromLatin1(gate) << QString::fromLatin1(forced)
                                << QString::fromLatin1(says);
        };
        row(
            "open", [](Request &) {}, "open", "open", "");
        row(
            "a locked master without the setting",
            [](Request &r) {
                r.finding.code = AnalysisCode::LockedSemiSyncMaster;
                r.finding.facts.lastCheckValid = r.finding.facts.staleBinlogCoordinates = true;
                r.finding.facts.countValidReplicatingReplicas = 1;
            },
            "not-actionable", "not-actionable", "RecoverLockedSemiSyncMaster is not set");
        row(
            "nobody said when a master that cannot write is replaced",
            [](Request &r) { cannotWrite(r, WriteHindrance::Storage); }, "not-actionable", "open",
            "RecoverUnwritableMasterAfterSeconds is not set");
        row(
            "it has not lasted long enough",
            [](Request &r) {
                cannotWrite(r, WriteHindrance::Storage);
                r.policy.recoverUnwritableAfter = 10s;
            },
            "confirming", "open", "this has been so for 8 s; Baton acts when it stays so for 10 s");
        row(
            "it has",
            [](Request &r) {
                cannotWrite(r, WriteHindrance::Storage);
                r.policy.recoverUnwritableAfter = 8s;
            },
            "open", "open", "");
        row(
            "a lock is no reason to replace a master",
            [](Request &r) {
                cannotWrite(r, WriteHindrance::Lock);
                r.policy.recoverUnwritableAfter = 8s;
            },
            "not-actionable", "not-actionable", "a session has locked the tables of m:3306");
        row(
            "nor is a missing acknowledgement",
            [](Request &r) {
                cannotWrite(r, WriteHindrance::Acknowledgement);
                r.policy.recoverUnwritableAfter = 8s;
            },
            "not-actionable", "not-actionable", "no replica acknowledges what m:3306 commits");
        row(
            "not actionable",
            [](Request &r) { r.finding.actionable = false, r.finding.code = AnalysisCode::DeadMasterAndReplicas; },
            "not-actionable", "not-actionable", "DeadMasterAndReplicas");
        row(
            "a suspicion says what the evidence lacks, and is never forced",
            [](Request &r) {
                r.finding.actionable = false, r.finding.code = AnalysisCode::UnreachableMaster;
                r.finding.evidence.verdict = EvidenceVerdict::Unproven;
                r.finding.evidence.why = QStringLiteral("r2:3306 is silent");
            },
            "evidence-lacking", "not-actionable", "r2:3306 is silent");
        row(
            "a suspicion is never recovered",
            [](Request &r) { r.finding.actionable = false, r.finding.code = AnalysisCode::UnreachableMaster; },
            "not-actionable", "not-actionable", "UnreachableMaster");
        row(
            "downtimed", [](Request &r) { r.finding.skippableDueToDowntime = r.finding.facts.isDowntimed = true; },
            "downtimed", "open", "m:3306 is in downtime");
        row(
            "replicas downtimed", [](Request &r) { r.finding.skippableDueToDowntime = true; }, "downtimed", "open",
            "every replica of m:3306 is in downtime");
        row(
            "maintenance", [](Request &r) { r.finding.skippableDueToMaintenance = true; }, "in-maintenance", "open",
            "in maintenance");
        row(
            "not leader", [](Request &r) { r.context.isLeader = false; }, "not-leader", "not-leader", "leader");
        row(
            "no quorum", [](Request &r) { r.context.noQuorum = QStringLiteral("b is away"); }, "not-leader",
            "not-leader", "no raft quorum: b is away");
        row(
            "backend away", [](Request &r) { r.context.backendAvailable = false; }, "backend-unavailable",
            "backend-unavailable", "backend");
        row(
            "globally disabled", [](Request &r) { r.context.globallyDisabled = true; }, "globally-disabled", "open",
            "disable-global-recoveries");
        row(
            "paused",
            [](Request &r) {
                r.finding.facts.failoverPause = {QStringLiteral("anna"), {}, {}, {}};
            },
            "paused", "open", "anna has paused");
        row(
            "braked",
            [](Request &r) {
                r.context.brake = {Wall(1s), 7, {QStringLiteral("x:3306")}, {}};
            },
            "failover-brake", "open", "7 masters failed");
        row(
            "released under its former name",
            [](Request &r) {
                r.finding.facts.formerClusterNames = {QStringLiteral("x:3306")};
                r.context.brake = {Wall(1s), 7, {QStringLiteral("x:3306")}, {}};
            },
            "open", "open", "");
        row(
            "filtered", [](Request &r) { r.policy.recoverMasterFilters.clear(); }, "filtered-out", "open",
            "RecoverMasterClusterFilters does not name cluster m:3306 (alias main)");
        row(
            "filter by alias", [](Request &r) { r.policy.recoverMasterFilters = {QStringLiteral("alias=main")}; },
            "open", "open", "");
        row(
            "co-master filter",
            [](Request &r) { r.finding.code = AnalysisCode::DeadCoMaster, r.policy.recoverMasterFilters.clear(); },
            "filtered-out", "open", "RecoverMasterClusterFilters");
        row(
            "intermediate filter", [](Request &r) { r.finding.code = AnalysisCode::DeadIntermediateMaster; },
            "filtered-out", "open", "RecoverIntermediateMasterClusterFilters");
        row(
            "group filter", [](Request &r) { r.finding.code = AnalysisCode::DeadReplicationGroupMemberWithReplicas; },
            "filtered-out", "open", "RecoverIntermediateMasterClusterFilters");
        row(
            "semi-sync obeys filters, too",
            [](Request &r) {
                r.finding.code = AnalysisCode::LockedSemiSyncMaster, r.finding.facts.lastCheckValid = true;
                r.policy.recoverMasterFilters.clear();
            },
            "filtered-out", "not-actionable", "RecoverMasterClusterFilters");
        row(
            "unproven",
            [](Request &r) {
                r.finding.evidence.verdict = EvidenceVerdict::Unproven;
                r.finding.evidence.why = QStringLiteral("r2:3306 cannot testify");
            },
            "evidence-lacking", "open", "r2:3306 cannot testify");
        row(
            "not weighed", [](Request &r) { r.finding.evidence = {}; }, "evidence-lacking", "open",
            "no replica has been asked");
        row(
            "what answers needs no evidence",
            [](Request &r) {
                r.finding.evidence = {}, r.finding.facts.lastCheckValid = true;
                r.finding.code = AnalysisCode::NoWriteableMasterStructureWarning;
            },
            "open", "open", "");
        row(
            "but it has to last",
            [](Request &r) {
                r.finding.evidence = {}, r.finding.facts.lastCheckValid = true;
                r.finding.code = AnalysisCode::NoWriteableMasterStructureWarning;
                r.context.standsFor = 2s;
            },
            "confirming", "open", "this has been so for 2 s; Baton acts when it stays so for 5 s");
        row(
            "what is no master's death needs proof, too",
            [](Request &r) {
                r.finding.code = AnalysisCode::DeadCoMaster;
                r.finding.evidence.verdict = EvidenceVerdict::Unproven;
                r.finding.evidence.why = QStringLiteral("r2:3306 is silent");
            },
            "evidence-lacking", "open", "r2:3306 is silent");
        row(
            "an intermediate master is suspected under its own filter",
            [](Request &r) {
                r.finding.actionable = false;
                r.finding.code = AnalysisCode::UnreachableIntermediateMasterWithLaggingReplicas;
            },
            "filtered-out", "not-actionable", "RecoverIntermediateMasterClusterFilters");
        row(
            "a suspected intermediate master says what the evidence lacks",
            [](Request &r) {
                r.finding.actionable = false, r.finding.code = AnalysisCode::UnreachableIntermediateMaster;
                r.finding.evidence.verdict = EvidenceVerdict::Unproven;
                r.finding.evidence.why = QStringLiteral("r2:3306 is silent");
                r.policy.recoverIntermediateMasterFilters = {QStringLiteral("*")};
            },
            "evidence-lacking", "not-actionable", "r2:3306 is silent");
        row(
            "confirming", [](Request &r) { r.policy.failureConfirmation = 5s; }, "confirming", "open",
            "FailureConfirmationMilliseconds");
        row(
            "confirmed", [](Request &r) { r.policy.failureConfirmation = 1s; }, "open", "open", "");
        row(
            "in progress", [](Request &r) { r.context.inProgress = true; }, "recovery-in-progress",
            "recovery-in-progress", "m:3306");
        row(
            "anti-flapping",
            [](Request &r) { r.context.blockingUid = QStringLiteral("7:ab"), r.context.blockLeft = 60s; },
            "anti-flapping", "open", "recovery 7:ab");
        row(
            "shadow mode", [](Request &r) { r.policy.noop = true; }, "shadow-mode", "shadow-mode", "--noop");
        row(
            "shadow mode makes no test",
            [](Request &r) {
                r.policy.noop = true;
                r.finding.evidence.verdict = EvidenceVerdict::Unproven;
                r.finding.evidence.receiverRetries = {{QStringLiteral("r2"), 3306}};
            },
            "shadow-mode", "shadow-mode", "the IO thread of r2:3306");
        row(
            "shadow mode has nothing to test",
            [](Request &r) {
                r.policy.noop = true;
                r.finding.evidence.verdict = EvidenceVerdict::Unproven;
                r.finding.evidence.why = QStringLiteral("r2:3306 cannot testify");
            },
            "evidence-lacking", "shadow-mode", "r2:3306 cannot testify");
    }
    void gates()
    {
        QFETCH(Change, change);
        QFETCH(QString, says);
        Request request;
        change(request);
        const GateVerdict verdict = request.admitted();
        QTEST(toString(verdict.gate), "gate");
        QVERIFY2(verdict.why.contains(says), qPrintable(verdict.why));
        QCOMPARE(verdict.why.isEmpty(), verdict.open());
        if (verdict.gate != Gate::EvidenceLacking) { // that gate passes on the reasons of the evidence
            QCOMPARE(verdict.why.namedClauses().join(u"; "), verdict.why);
            QCOMPARE(verdict.remedy.namedClauses().join(u"; "), verdict.remedy);
        }
        request.context.forced = true;
        QTEST(toString(request.admitted().gate), "forced");
    }

    /// Orchestrator attempts nothing for 5 s after it has restarted receivers, and gives no reason.
    void gotcha_aTestUnderWayHoldsNoForcedRecovery()
    {
        Request request;
        request.finding.evidence.verdict = EvidenceVerdict::Gathering;
        request.finding.evidence.why = QStringLiteral("r2:3306 was restarted as a test");
        QCOMPARE(toString(request.admitted().gate), toString(Gate::EvidenceLacking));
        request.context.forced = true;
        QVERIFY(request.admitted().open());
    }

    void aRunningRecoveryIsNotSaidToLackEvidence()
    {
        Request r;
        r.context.inProgress = true;
        r.finding.evidence.verdict = EvidenceVerdict::Void;
        QCOMPARE(toString(r.admitted().gate), toString(Gate::RecoveryInProgress));
    }

    void theFirstClosedGateWins()
    {
        Request r;
        r.policy.noop = true;
        r.context.blockingUid = QStringLiteral("7:ab");
        r.context.inProgress = true;
        QCOMPARE(toString(r.admitted().gate), toString(Gate::RecoveryInProgress));
        r.context.inProgress = false;
        r.policy.failureConfirmation = 5s;
        QCOMPARE(toString(r.admitted().gate), toString(Gate::Confirming));
        r.finding.evidence.verdict = EvidenceVerdict::Void;
        QCOMPARE(toString(r.admitted().gate), toString(Gate::EvidenceLacking));
        r.policy.recoverMasterFilters.clear();
        QCOMPARE(toString(r.admitted().gate), toString(Gate::FilteredOut));
        r.context.globallyDisabled = true;
        QCOMPARE(toString(r.admitted().gate), toString(Gate::GloballyDisabled));
        r.context.isLeader = false;
        QCOMPARE(toString(r.admitted().gate), toString(Gate::NotLeader));
        r.context.backendAvailable = false;
        QCOMPARE(toString(r.admitted().gate), toString(Gate::BackendUnavailable));
        r.finding.skippableDueToMaintenance = true;
        QCOMPARE(toString(r.admitted().gate), toString(Gate::InMaintenance));
        r.finding.skippableDueToDowntime = true;
        QCOMPARE(toString(r.admitted().gate), toString(Gate::Downtimed));
        r.finding.actionable = false;
        QCOMPARE(toString(r.admitted().gate), toString(Gate::NotActionable));
    }

    /// A clean restart that takes 3 s is over before a confirmation of 5 s.
    void confirmationCountsFromTheEvidence()
    {
        Request request;
        request.policy.failureConfirmation = 5s;
        request.now = at(12s);
        QCOMPARE(toString(request.admitted().gate), toString(Gate::Confirming));
        QCOMPARE(request.admitted().retryIn, Duration(2s));
        request.now = at(14s);
        QVERIFY(request.admitted().open());
    }

    void blocksTellWhenTheyEnd()
    {
        Request request;
        request.context.blockingUid = QStringLiteral("7:ab");
        request.context.blockLeft = 60s;
        QCOMPARE(request.admitted().retryIn, Duration(60s));
        QVERIFY(request.admitted().remedy.contains(QStringLiteral("as handled")));
    }
};

BATON_TEST(TstGate)
#include "tst_gate.moc"
