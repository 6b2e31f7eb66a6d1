// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/masterchange.h"
#include "model/planning/repair/repairplan.h"
#include "server/plans/durabilityrecords.h"
#include "server/plans/repairrecords.h"
#include "server/store/recoveries/plantable.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/durability/protectedcluster.h"
#include "tests/unit/store/serverrecords.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What a plan stores about the master m and its replicas before each step, also while others change the same records.
class TstPlanRecords : public QObject
{
    Q_OBJECT

    using enum StepKind;

    struct Site : ProtectedCluster, DecisionLog {
        Site()
        {
            plan.managedMasters = {key("m")}, plan.kind = kChangeKind.toString(), plan.order.command = u"relocate"_s;
        }

        Outcome submit(const Decision &decision) override
        {
            ++submitted;
            if (isBackendDown)
                return {};
            if (conflicts-- > 0) {
                ServerRecord other = stored("m");
                other.facts.discardedGtids += u'x';
                (void)storeRecord(store.db(), key("m"), other);
            }
            return StoreDecisionLog(store.db()).submit(decision);
        }
        ServerRecord stored(const char *name) { return recordIn(store.db(), key(name)).value_or(ServerRecord()); }
        DurabilityRecord ofMaster() { return stored("m").durability.value_or(DurabilityRecord()); }
        void put(const char *name, const DurabilityRecord &one) { (void)storeRecord(store.db(), key(name), {one}); }
        DurabilityRecords records() { return {plans, *this, clock, u"node"_s}; }

        /// Stores `record` as m's, and prepares the step. Returns the refusal, or whether the target needs semi-sync.
        QString before(StepKind kind, const char *target, const QString &text = {}, const InstanceKey &other = {})
        {
            put("m", record);
            return prepare(kind, target, text, other);
        }
        QString prepare(StepKind kind, const char *target, const QString &text = {}, const InstanceKey &other = {})
        {
            Step step;
            step.kind = kind, step.target = key(target), step.text = text, step.other = other;
            const Result<bool> needs = records().prepare(plan, step, instance(target), isPromoted);
            return !needs.ok() ? u"refused: "_s + needs.error().message : *needs ? u"needs semi-sync"_s : QString();
        }
        void planFailoverTo(const char *successor)
        {
            MasterChange change{record, DurabilityRecord()};
            plan.kind = kDeadMasterKind.toString(), plan.order = {};
            plan.oldMaster = key("m"), plan.successor = change.from.successor = key(successor);
            plan.masterChange = toJson(change);
        }

        TempStore store;
        PlanTable plans{store.db()};
        HandClock clock;
        Plan plan;
        int conflicts = 0, submitted = 0;
        bool isBackendDown = false, isPromoted = false;
    };

private Q_SLOTS:
    void aRecordThatOthersChangeIsReadAgainButNotForEver()
    {
        for (const int conflicts : {3, 100}) {
            Site s;
            s.conflicts = conflicts;
            QCOMPARE(s.before(PointTo, "a").isEmpty(), conflicts == 3);
            QCOMPARE(s.ofMaster().replicas[key("a")].mayHaveMoved, conflicts == 3);
            s.conflicts = conflicts;
            const Status added = RepairRecords{s.plans, s, s.clock, u"node"_s}.add({{key("m"), {.delay = 60}}});
            QCOMPARE(added.ok(), conflicts == 3);
            QCOMPARE(s.stored("m").repair.has_value(), conflicts == 3);
            QCOMPARE(s.submitted, conflicts == 3 ? 8 : 40);
        }
    }

    void aSecondRepairIsCombinedWithTheFirst()
    {
        Site s;
        const RepairRecords repairs{s.plans, s, s.clock, u"node"_s};
        QCOMPARE(pendingRepairOf(s.plans, key("a")).error().code, ErrorCode::NotFound);
        VERIFY_OK(repairs.add({{key("a"), {.delay = 60}}}));
        VERIFY_OK(repairs.add({{key("a"), {.usesGtid = true}}}));
        VERIFY_OK(s.store.db().write(u"drop table baton_step"_s));
        QVERIFY2(!repairs.add({{key("a"), {.isWritable = true}}}).ok(), "the first one cannot be checked any more");
        QVERIFY(s.stored("a").repair == (PendingRepair{.usesGtid = true, .delay = 60}));
    }

    void withoutTheBackendOnlyAPromotedMastersReplicasAreStillMoved()
    {
        Site s;
        s.isBackendDown = true;
        QCOMPARE(s.before(FlushLogs, "m"), u"");
        QCOMPARE(s.before(SetReadOnly, "m"), u"needs semi-sync");
        QCOMPARE(s.submitted, 0);
        QVERIFY(s.before(PointTo, "a").startsWith(u"refused"));
        s.isPromoted = true, s.plan.successor = s.plan.oldMaster = key("m");
        QCOMPARE(s.before(PointTo, "a"), u"");
        QVERIFY(s.before(SetWriteable, "m").startsWith(u"refused"));
    }

    void afterThePromotionTheOldMastersRecordStaysAsItIs()
    {
        Site s;
        s.planFailoverTo("a");
        s.isPromoted = true;
        QCOMPARE(s.before(PointTo, "b"), u"");
        QVERIFY(s.ofMaster() == s.record);
    }

    void onlyAPersonMakesAMasterWritableThatHasLostItsRecord()
    {
        Site s;
        QCOMPARE(s.prepare(SetWriteable, "m"), u"");
        s.plan.order.orderer = Orderer::Baton;
        QCOMPARE(s.prepare(SetWriteable, "m"), u"refused: m:3306 no longer has the record of a master");
    }

    void aRebuildChangesTheRevisionBeforeItAttachesAndNeverAttachesToAReplacedMaster()
    {
        Site s;
        s.plan.order.command = u"rebuild"_s;
        QCOMPARE(s.before(Attach, "a", {}, key("m")), u"");
        const auto revision = s.ofMaster().revision;
        QCOMPARE(s.prepare(Attach, "a", {}, key("m")), u"");
        QVERIFY(s.ofMaster().revision > revision);
        s.record.successor = key("b");
        QCOMPARE(s.before(Attach, "a", {}, key("m")),
                 u"refused: m:3306 has been replaced by b:3306; run: `baton rejoin a:3306 --to b:3306`");
        QCOMPARE(s.before(Attach, "a", {}, key("b")), u"");
    }

    void aMasterThatAPersonMakesWritableStartsFromWhatItHas()
    {
        Site s;
        QCOMPARE(s.before(SetWriteable, "m"), u"needs semi-sync");
        QCOMPARE(s.ofMaster().phase, DurabilityPhase::Protected);
        QCOMPARE(s.ofMaster().required, Site::upTo(10));
        s.record.required = Site::upTo(12), s.record.successor = key("a");
        QCOMPARE(s.before(SetWriteable, "m"), u"needs semi-sync");
        QCOMPARE(s.ofMaster().required, Site::upTo(10));
        QVERIFY(s.ofMaster().phase == DurabilityPhase::Unconfirmed && !s.ofMaster().successor.isValid());
    }

    void aMasterGoesOnAloneOnlyUnderLosslessAndNotWhileItsPolicyEnds()
    {
        Site s;
        QCOMPARE(s.before(ChangeSemiSync, "m", u"master off"_s), u"");
        QCOMPARE(s.ofMaster().phase, DurabilityPhase::Alone);
        s.record.phase = DurabilityPhase::Ending;
        QCOMPARE(s.before(ChangeSemiSync, "m", u"master off"_s), u"");
        QCOMPARE(s.ofMaster().phase, DurabilityPhase::Ending);
        s.record.policy = DurabilityPolicy::Strict;
        QCOMPARE(s.before(ChangeSemiSync, "m", u"master off"_s), u"refused: m:3306 may not commit without a replica");
    }

    void onlyASwitchoverForgetsThatTheMasterWasWritable()
    {
        Site s;
        (void)s.before(SetReadOnly, "m");
        QCOMPARE(s.ofMaster().masterStartedAt, Site::kStartedAt);
        s.plan.successor = key("a");
        (void)s.before(SetReadOnly, "a");
        QVERIFY(s.ofMaster() == s.record);
        (void)s.before(SetReadOnly, "m");
        QCOMPARE(s.ofMaster().masterStartedAt, 0);
    }

    void aReplicaIsRecordedBeforeAStepLetsItAcknowledge()
    {
        Site s;
        s.record.replicas.remove(key("b"));
        const auto isRecorded = [&s](StepKind kind, const QString &text, const InstanceKey &other = {}) {
            return s.before(kind, "b", text, other).isEmpty() && s.ofMaster().replicas.contains(key("b"));
        };
        QVERIFY(isRecorded(PointTo, {}, key("a"))); // it may have acknowledged already
        s.instance("b").semiSync.replicaStatus = false;
        QVERIFY(isRecorded(PointTo, {}, key("m")));
        QVERIFY(!isRecorded(PointTo, {}, key("a")));
        QVERIFY(!isRecorded(ReattachMasterHost, {}));
        s.plan.moves.emplaceBack().server = key("b");
        s.plan.moves.last().to = key("m");
        QVERIFY(isRecorded(ReattachMasterHost, {}));
        s.instance("b").semiSync = {};
        QVERIFY(!isRecorded(PointTo, {}, key("m")));
        QVERIFY(!isRecorded(ChangeSemiSync, u"replica off"_s));
        QVERIFY(isRecorded(ChangeSemiSync, u"replica on"_s));
    }

    void aStepThatKeepsTheRelayLogChangesNoRecord()
    {
        Site s;
        const auto isKept = [&s](StepKind kind) { return s.before(kind, "a").isEmpty() && s.ofMaster() == s.record; };
        QVERIFY(isKept(StartReplication) && isKept(ChangeSemiSync) && !isKept(SetDelay));
        s.plan.order.command = kRepairCommand.toString();
        QVERIFY(isKept(SetDelay) && !isKept(PointTo));
    }

    void noRepairConnectsAReplicaToAReplacedMaster()
    {
        Site s;
        s.record.successor = key("b");
        QCOMPARE(s.before(StartReplication, "a"), u"");
        s.plan.order.orderer = Orderer::Baton;
        QCOMPARE(s.before(StartReplication, "a"), u"refused: m:3306 has been replaced by b:3306");
    }

    void aRollbackBeforeTheMasterChangeStoresNothing()
    {
        Site s;
        s.put("m", s.record);
        s.planFailoverTo("a");
        VERIFY_OK(s.records().withdrawMasterChange(QString(), s.plan));
        QCOMPARE(s.submitted, 0);
    }
};

BATON_TEST(TstPlanRecords)
#include "tst_planrecords.moc"
