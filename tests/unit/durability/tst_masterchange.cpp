// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/masterchange.h"
#include "tests/support/testmain.h"
#include "tests/unit/durability/protectedcluster.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstMasterChange : public QObject
{
    Q_OBJECT

    using C = ProtectedCluster;

    static Result<DurabilityRecord> before(C &c, StepKind kind, const char *target, const Plan &plan = {})
    {
        Step step;
        step.kind = kind;
        step.target = c.server(target).key();
        return recordBeforeStep(c.record, keyOf(u"m"_s), plan, step, c.instance(target));
    }

    static MasterChange changeTo(const C &c, const QString &successor)
    {
        MasterChange change{c.record, c.record, true, GtidUse::MySql};
        change.from.successor = keyOf(successor);
        return change;
    }

private Q_SLOTS:
    void whatAReplicaHasReceivedIsRequiredBeforeItsRelayLogGoes()
    {
        C c;
        const InstanceKey b = keyOf(u"b"_s);
        c.instance("b").replication.retrievedGtid = C::upTo(12);
        QCOMPARE(before(c, StepKind::PointTo, "b")->replicas[b].startedAt, 0); // its IO thread runs
        c.instance("b").replication.ioThread = ThreadState::Stopped;
        const DurabilityRecord record = *before(c, StepKind::PointTo, "b");
        QCOMPARE(record.required, C::upTo(12));
        QVERIFY((record.replicas[b] == AckReplica{3, C::kStartedAt, true}));
        c.instance("b").startedAt += 10;
        QCOMPARE(before(c, StepKind::PointTo, "b")->replicas[b].startedAt, 0);
    }

    void onlyAPlanThatRestsOnAProofChangesWhatTheOldMasterRequires()
    {
        C c;
        MasterChange change = changeTo(c, u"a"_s);
        change.from.required = change.to.required = C::upTo(10);
        QCOMPARE(recordOfReplaced(c.record, change)->required, C::upTo(10));
        change.needsProof = false;
        ++c.record.revision;
        QCOMPARE(recordOfReplaced(c.record, change).valueOr({}).required, C::upTo(5));
    }

    void aFailoverEndsIfAReplicaHasReceivedMoreSinceThePlan()
    {
        C c;
        c.record.required = C::upTo(10);
        c.entry("b").mayHaveMoved = true;
        c.instance("b").replication.ioThread = ThreadState::Stopped;
        Plan plan;
        plan.masterChange = toJson(changeTo(c, u"a"_s));
        c.record.successor = keyOf(u"a"_s);
        QVERIFY(!before(c, StepKind::ChangeSemiSync, "b", plan).ok()); // it had another source when the plan was made
        plan.replicas.emplaceBack().key = keyOf(u"b"_s);
        QVERIFY(before(c, StepKind::DetachMasterHost, "b", plan).ok());
        c.instance("b").replication.retrievedGtid = C::upTo(11);
        QVERIFY(!before(c, StepKind::DetachMasterHost, "b", plan).ok());
    }

    void batonMakesNoMasterWritableThatIsReplacedOrLacksCommits()
    {
        C c;
        QCOMPARE(before(c, StepKind::SetWriteable, "m")->required, C::upTo(10));
        c.record.required = C::upTo(10);
        QVERIFY(before(c, StepKind::SetWriteable, "m")->revision > c.record.revision);

        c.record.required = C::upTo(11);
        QVERIFY(before(c, StepKind::SetWriteable, "m").error().message.contains(u"lacks acknowledged transactions"));
        c.record.required.clear();
        c.record.successor = keyOf(u"a"_s);
        QVERIFY(before(c, StepKind::SetWriteable, "m").error().message.contains(u"has been replaced"));
    }

    void thePlanMustStillFitTheStoredRecord()
    {
        const C c;
        const MasterChange change = changeTo(c, u"a"_s);
        const auto fitsAfter = [&](const std::function<void(DurabilityRecord &)> &alter) {
            DurabilityRecord stored = c.record;
            alter(stored);
            return recordOfReplaced(stored, change).ok();
        };
        QCOMPARE(recordOfReplaced(c.record, change)->successor, keyOf(u"a"_s));
        QVERIFY(!recordOfReplaced(std::nullopt, change).ok());
        QVERIFY(!fitsAfter([](DurabilityRecord &stored) { ++stored.revision; }));
        QVERIFY(!fitsAfter([](DurabilityRecord &stored) { stored.required = C::upTo(6); }));
        QVERIFY(!fitsAfter([](DurabilityRecord &stored) { stored.replicas.insert(keyOf(u"c"_s), {}); }));
    }

    void aNewMasterWithoutReplicasIsAloneOnlyUnderLossless()
    {
        C c;
        QCOMPARE(recordForSuccessor(c.record, c.server("a"), {}).phase, DurabilityPhase::Alone);
        c.record.policy = DurabilityPolicy::Strict;
        QCOMPARE(recordForSuccessor(c.record, c.server("a"), {}).phase, DurabilityPhase::Protected);
    }
};

BATON_TEST(TstMasterChange)
#include "tst_masterchange.moc"
