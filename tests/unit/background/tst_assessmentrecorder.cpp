// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/assessmentrecorder.h"
#include "server/store/tables/keyvaluetable.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstAssessmentRecorder : public QObject
{
    Q_OBJECT

    struct Leader {
        HandClock clock;
        TempStore store;
        AssessmentRecorder recorder{store.db(), clock};

        StoredAssessments stored() { return loadAssessments(store.db()).valueOr({}); }
        FindingView finding() { return stored().value(u"m:3306"_s).findings.value(0); }
    };

    static FindingView blockedFor(const QString &time)
    {
        FindingView view;
        view.finding.facts.key = keyOf(u"m"_s);
        view.finding.facts.clusterName = u"m:3306"_s;
        view.finding.code = AnalysisCode::DeadMaster;
        view.finding.evidence.verdict = EvidenceVerdict::MasterDead;
        view.finding.evidence.why = u"all replicas say so"_s;
        view.gate = {.gate = Gate::AntiFlapping,
                     .why = {u"recovered-lately", {u"1"_s, u"shop"_s, time}},
                     .remedy = {u"acknowledge"},
                     .reason = {u"unproven", {u"lossless"_s, u"why"_s, u"remedy"_s}}};
        return view;
    }

    static Readiness under(DurabilityPolicy policy)
    {
        Readiness readiness;
        readiness.clusterName = u"m:3306"_s;
        readiness.protection = {.configured = policy, .why = Phrase(u"%1 commits alone").arg(u"m"_s)};
        return readiness;
    }

private Q_SLOTS:
    void everyPartIsReadAsItWasFound()
    {
        Leader leader;
        const FindingView view = blockedFor(u"20 s"_s);
        const Readiness readiness = under(DurabilityPolicy::Strict);
        const QList<Check> checks{{u"gtid"_s, CheckSeverity::Info, {keyOf(u"m"_s)}, u"off"_s, u"switch it on"_s}};
        const Rehearsal rehearsal{
            {{keyOf(u"a"_s), {u"1045"_s, {u"GRANT"_s}, {u"repl"_s}, {u"admin"_s}, u"x"_s, true, true, u"7"_s}}},
            {u"no such program"_s}};
        VERIFY_OK(leader.recorder.record({{view}, {readiness}, {{u"m:3306"_s, checks}}, rehearsal}));
        const FindingView read = leader.finding();
        QVERIFY(read.finding.key() == view.finding.key() && read.finding.code == view.finding.code);
        QVERIFY(read.finding.evidence.verdict == EvidenceVerdict::MasterDead && read.gate.gate == Gate::AntiFlapping);
        QCOMPARE(read.finding.evidence.why, view.finding.evidence.why);
        QCOMPARE(read.gate.why, view.gate.why);
        QCOMPARE(read.gate.remedy.code(), u"acknowledge"_s); // the assessment decides by these two
        QVERIFY(read.gate.reason.code() == u"unproven" && read.gate.reason.args() == view.gate.reason.args());
        QVERIFY(leader.stored()[u"m:3306"_s].protection == readiness.protection);
        QVERIFY(leader.stored()[u"m:3306"_s].checks == checks);
        QVERIFY(leader.stored()[QString()].rehearsal == rehearsal);
        VERIFY_OK(leader.recorder.record({.readiness = {under(DurabilityPolicy::Unmanaged)}}));
        QVERIFY(leader.stored().isEmpty());
    }

    void aNewReasonIsWrittenAtOnceAndANewTimeLater()
    {
        Leader leader;
        VERIFY_OK(leader.recorder.record({{blockedFor(u"20 s"_s)}}));
        FindingView view = blockedFor(u"10 s"_s);
        VERIFY_OK(leader.recorder.record({{view}}));
        QVERIFY(leader.finding().gate.why.contains(u"20 s"));
        leader.clock.pass(10s);
        VERIFY_OK(leader.recorder.record({{view}}));
        QVERIFY(leader.finding().gate.why.contains(u"10 s"));
        view.gate = {Gate::GloballyDisabled, {u"disabled"}, {}};
        VERIFY_OK(leader.recorder.record({{view}}));
        QVERIFY(leader.finding().gate.gate == Gate::GloballyDisabled);
    }

    void itWritesOnlyChangesUntilAnotherNodeHasLed()
    {
        Leader leader;
        const AssessmentRecorder::Results results{.readiness = {under(DurabilityPolicy::Lossless)}};
        VERIFY_OK(leader.recorder.record(results));
        VERIFY_OK(storeAssessment(leader.store.db(), u"m:3306"_s, {}, {}));
        VERIFY_OK(storeAssessment(leader.store.db(), u"gône:3306"_s, {{blockedFor({})}}, {}));
        leader.clock.pass(1h);
        VERIFY_OK(leader.recorder.record(results));
        QCOMPARE(leader.stored().keys(), QStringList{u"gône:3306"_s});
        leader.recorder.pause();
        VERIFY_OK(leader.recorder.record(results));
        QCOMPARE(leader.stored().keys(), QStringList{u"m:3306"_s});
    }

    void theRecordsOfVersion0110AreDeleted()
    {
        Leader leader;
        KeyValueTable table(leader.store.db());
        for (const QStringView key : {u"findings/m:3306", u"checks/m:3306", u"protection/m:3306", u"rehearsal"})
            VERIFY_OK(table.set(u"baton/"_s + key.toString(), u"[]"_s, {}));
        VERIFY_OK(leader.recorder.record({}));
        QVERIFY(table.valuesUnder(u"baton/"_s)->isEmpty());
    }

    void aRecordFitsIntoARow()
    {
        Leader leader;
        const FindingView view = blockedFor(QString(100'000, u'主'));
        VERIFY_OK(leader.recorder.record({QList<FindingView>(500, view)}));
        const auto rows = KeyValueTable(leader.store.db()).valuesUnder(kAssessmentsUnder);
        QVERIFY(rows->cbegin()->toUtf8().size() < 65'536);
        QVERIFY(leader.finding().gate.why.startsWith(u"recovery 1 blocks"));
    }
};

BATON_TEST(TstAssessmentRecorder)
#include "tst_assessmentrecorder.moc"
