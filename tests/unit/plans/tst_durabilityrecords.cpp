// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/masterchange.h"
#include "server/plans/durabilityrecords.h"
#include "server/store/recoveries/plantable.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/serverrecords.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// How a plan changes the stored records. `m` is the master.
class TstDurabilityRecords : public QObject
{
    Q_OBJECT

    struct Records {
        TempStore store;
        PlanTable plans{store.db()};
        StoreDecisionLog log{store.db()};
        HandClock clock;
        DurabilityRecords records{plans, log, clock, u"node"_s};

        Records() { (void)storeRecord(store.db(), key("m"), {DurabilityRecord{.phase = DurabilityPhase::Protected}}); }
        std::optional<DurabilityRecord> of(const char *host) { return recordIn(store.db(), key(host))->durability; }
    };

    static Plan promotionOf(const char *host, DurabilityPhase phase = DurabilityPhase::Protected)
    {
        Plan plan;
        plan.oldMaster = key("m");
        plan.successor = key(host);
        plan.managedMasters = {plan.oldMaster, plan.successor};
        plan.masterChange = toJson(MasterChange{{.successor = plan.successor}, {.phase = phase}});
        return plan;
    }

    static Result<bool> prepareWrites(const Records &stored, const Plan &plan)
    {
        Step step;
        step.kind = StepKind::SetWriteable;
        step.target = plan.successor;
        return stored.records.prepare(plan, step, {}, true);
    }

private Q_SLOTS:
    void onlyTheLatestCandidateHasARecordUntilTheRollback()
    {
        Records stored;
        QVERIFY(!stored.records.isMasterChangeStored(promotionOf("a")));
        VERIFY_OK(stored.records.storeMasterChange(QString(), promotionOf("a")));
        VERIFY_OK(stored.records.storeMasterChange(QString(), promotionOf("b")));
        QVERIFY(!stored.of("a") && stored.of("b") && stored.of("m")->successor == key("b"));
        QVERIFY(!stored.records.isMasterChangeStored(promotionOf("a"))
                && stored.records.isMasterChangeStored(promotionOf("b")));
        VERIFY_OK(stored.records.withdrawMasterChange(QString(), promotionOf("b")));
        QVERIFY(!stored.of("b") && !stored.of("m")->successor.isValid());
    }

    void aServerThatHasBeenTheMasterKeepsItsRecord()
    {
        Records stored;
        VERIFY_OK(stored.records.storeMasterChange(QString(), promotionOf("a")));
        VERIFY_OK(storeRecord(stored.store.db(), key("a"), {DurabilityRecord{.masterStartedAt = 5}}));
        VERIFY_OK(stored.records.storeMasterChange(QString(), promotionOf("b")));
        QVERIFY(stored.of("a"));
    }

    void aMasterNeedsSemiSyncUnlessItIsRecordedAsAlone()
    {
        using enum DurabilityPhase;
        for (const DurabilityPhase phase : {Protected, Unconfirmed, Alone, Ending}) {
            Records stored;
            const Plan plan = promotionOf("a", phase);
            VERIFY_OK(stored.records.storeMasterChange(QString(), plan));
            const bool needs = phase == Protected || phase == Unconfirmed;
            QCOMPARE(prepareWrites(stored, plan).valueOr(!needs), needs);
            QCOMPARE(stored.records.needsSemiSync(key("a")), needs);
            QVERIFY(stored.of("a")->revision > 0 && !stored.records.needsSemiSync(key("b")));
        }
    }

    void noServerIsPromotedWithoutItsRecord()
    {
        Records stored;
        QVERIFY(!prepareWrites(stored, promotionOf("a")).ok());
        VERIFY_OK(stored.records.storeMasterChange(QString(), promotionOf("a")));
        VERIFY_OK(stored.store.db().write(u"pragma query_only = 1"_s));
        QVERIFY(!prepareWrites(stored, promotionOf("a")).ok());
    }

    void aRecordThatCannotBeReadIsTakenToBeThere()
    {
        Records stored;
        VERIFY_OK(stored.store.db().write(u"drop table kv_store"_s));
        QVERIFY(stored.records.needsSemiSync(key("a")) && stored.records.isMasterChangeStored(promotionOf("a")));
    }
};

BATON_TEST(TstDurabilityRecords)
#include "tst_durabilityrecords.moc"
