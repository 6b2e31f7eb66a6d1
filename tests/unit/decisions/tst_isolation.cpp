// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/isolation.h"
#include "model/readiness/readiness.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

#include <QJsonObject>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstIsolation : public QObject
{
    Q_OBJECT

    static Policy fencing()
    {
        Policy policy;
        policy.recoverMasterFilters = policy.recoverIntermediateMasterFilters = {u"*"_s};
        policy.fenceOnIsolation = true;
        return policy;
    }
    /// All three have answered at(0s).
    static FleetBuilder trio()
    {
        FleetBuilder fleet;
        fleet.master(u"m"_s);
        fleet.replica(u"near"_s);
        fleet.replica(u"far"_s);
        return fleet;
    }
    static FleetBuilder withSilentReplica()
    {
        FleetBuilder fleet = trio();
        fleet.find(u"far"_s).server().observation.lastAnswered = at(-kUnheardFor - 1ms);
        return fleet;
    }
    static QString witnessIn(const FleetBuilder &fleet)
    {
        return lostWitnesses(fleet.cluster(), keyOf(u"m"_s), at(0s)).value(0).host;
    }
    /// For a server that has been found dead since at(0s).
    static GateVerdict gateAfter(Duration time, Mono nodesHeard, const Policy &policy = fencing(),
                                 AnalysisCode code = AnalysisCode::DeadMaster, bool isForced = false)
    {
        Finding finding;
        finding.code = code;
        finding.actionable = true;
        finding.facts.lastCheckValid = false;
        finding.evidence.verdict = EvidenceVerdict::MasterDead;
        finding.evidence.standingSince = at(0s);
        GateContext context;
        context.nodesHeard = nodesHeard;
        context.forced = isForced;
        return admit(finding, context, policy, at(time));
    }

private Q_SLOTS:
    void aReplicaThatIsSilentOrHasLostItsMasterCouldTestify()
    {
        QCOMPARE(witnessIn(trio()), u"");
        QCOMPARE(witnessIn(withSilentReplica()), u"far");
        FleetBuilder fleet = trio();
        fleet.find(u"far"_s).threads(ThreadState::Other, ThreadState::Running);
        QCOMPARE(witnessIn(fleet), u"far");
        fleet.find(u"far"_s).threads(ThreadState::Stopped, ThreadState::Stopped);
        QCOMPARE(witnessIn(fleet), u"");
        fleet.find(u"far"_s).downtimed().server().observation.lastAnswered = kNever;
        fleet.replica(u"below"_s, u"near"_s).server().observation.lastAnswered = kNever;
        QCOMPARE(witnessIn(fleet), u"");
    }
    void aMasterThatTheMajorityWouldNotReplaceIsLeftOpen()
    {
        FleetBuilder fleet = withSilentReplica();
        QVERIFY(hasAutomaticFailover(fleet.cluster(), fencing()));
        Policy other = fencing();
        other.recoverMasterFilters = {u"elsewhere"_s};
        QVERIFY(!hasAutomaticFailover(fleet.cluster(), other));
    }
    void theMajorityWaitsOnlyForANodeThatHasNotAnsweredSince()
    {
        QVERIFY(gateAfter(1ms, at(0s)).open());
        const GateVerdict waiting = gateAfter(kFenceWait - 1s, at(-1ms));
        QVERIFY(waiting.gate == Gate::Confirming);
        QCOMPARE(waiting.retryIn, 1s);
        QVERIFY(waiting.why.contains(u"FenceMasterOnIsolation"));
        QVERIFY(gateAfter(kFenceWait, at(-1ms)).open());
    }
    void otherRecoveriesDoNotWait()
    {
        Policy off = fencing();
        off.fenceOnIsolation = false;
        QVERIFY(gateAfter(1ms, at(-1h), off).open());
        QVERIFY(gateAfter(1ms, at(-1h), fencing(), AnalysisCode::DeadIntermediateMaster).open());
        QVERIFY(gateAfter(1ms, at(-1h), fencing(), AnalysisCode::DeadMaster, true).open());
        QVERIFY(!gateAfter(1ms, at(-1h), fencing(), AnalysisCode::DeadCoMaster).open());
    }
    void readinessCountsTheWait()
    {
        const auto readiness = [](bool isOn, Mono nodesHeard) {
            Policy policy = fencing();
            policy.silentMasterWait = 0s;
            policy.fenceOnIsolation = isOn;
            GateContext context;
            context.nodesHeard = nodesHeard;
            return readinessOf(trio().cluster(), context, policy, at(0s)).value();
        };
        const Readiness off = readiness(false, at(-1h)), whole = readiness(true, at(-1s)),
                        away = readiness(true, at(-1h));
        QVERIFY(off.ready() && whole.ready() && away.ready());
        QCOMPARE(whole.expected, off.expected);
        QCOMPARE(whole.worst, off.worst + kFenceWait);
        QCOMPARE(away.expected, off.expected + kFenceWait);
        QVERIFY(toText(away).contains(u"a raft node does not respond"));
        QVERIFY(!toText(whole).contains(u"raft") && !toText(off).contains(u"raft"));
    }
    void aMasterStaysClosedWhereOperatorsMayHaveReplacedIt()
    {
        using Edit = std::function<void(FleetBuilder &)>;
        const auto why = [](const Edit &meanwhile, FleetBuilder fleet = trio()) {
            const Instance master = fleet.find(u"m"_s).server().instance;
            const ClosedMaster closed{
                master.key, {}, digestOfWrites(master), digestOfOthers(fleet.cluster(), master.key)};
            meanwhile(fleet);
            return whyStaysClosed(closed, fleet.cluster());
        };
        const Edit flushed = [](FleetBuilder &fleet) {
            fleet.find(u"m"_s).server().instance.binlog.file = u"bin.000002"_s;
        };
        const Edit opened = [](FleetBuilder &fleet) { fleet.find(u"far"_s).server().instance.readOnly = false; };
        const Edit stopped = [](FleetBuilder &fleet) {
            fleet.find(u"far"_s).threads(ThreadState::Stopped, ThreadState::Stopped);
        };
        const auto after = [](const Edit &edit) {
            FleetBuilder fleet = trio();
            edit(fleet);
            return fleet;
        };
        QCOMPARE(why(flushed), u"");
        QCOMPARE(why(stopped), u"");
        QCOMPARE(why(flushed, after(opened)), u""); // the replicas of some fleets are never read-only
        QCOMPARE(why(stopped, after(opened)), u"far:3306 accepts writes");
        QVERIFY(why(opened).contains(u"has another read_only"));
        QVERIFY(why([](FleetBuilder &fleet) { fleet.replica(u"new"_s); }).contains(u"has joined or left"));
        QVERIFY(why([](FleetBuilder &fleet) { fleet.find(u"m"_s).downtimed(); }).contains(u"downtime"));
        QVERIFY(why([](FleetBuilder &fleet) {
                    fleet.find(u"m"_s).gtids(ServerBuilder::uuid(1) + u":1"_s);
                }).contains(u"has written"));
        QVERIFY(
            why(flushed, after([](FleetBuilder &fleet) { fleet.find(u"m"_s).noGtid(0, 0); })).contains(u"has written"));
    }
    void closedMastersKeepTheirJson()
    {
        const QList<ClosedMaster> masters{{{u"::1"_s, 3307}, Wall(5'000'000'000s), u"0a"_s, u"0b"_s}};
        const QJsonArray json{QJsonObject{{u"host"_s, u"::1"_s},
                                          {u"port"_s, 3307},
                                          {u"at"_s, qint64(5'000'000'000)},
                                          {u"written"_s, u"0a"_s},
                                          {u"others"_s, u"0b"_s}}};
        QCOMPARE(toJson(masters), json);
        QCOMPARE(closedMastersFrom(json + 7), masters);
    }
};

BATON_TEST(TstIsolation)
#include "tst_isolation.moc"
