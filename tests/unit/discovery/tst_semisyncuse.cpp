// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/semisyncuse.h"
#include "model/planning/repair/repairneeds.h"
#include "tests/support/testmain.h"
#include "tests/unit/discovery/recordedfleet.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// A cluster without a policy whose masters change.
class TstSemiSyncUse : public QObject
{
    Q_OBJECT

    using F = RecordedFleet;

    static F::Change semiSync(bool isOn, int clients = 2, int waitCount = 1)
    {
        return [=](Instance &one) {
            one.semiSync.available = true;
            one.semiSync.masterEnabled = isOn;
            one.semiSync.clients = clients;
            one.semiSync.waitForReplicaCount = waitCount;
        };
    }
    static void see(F &f, const char *master, const F::Change &change)
    {
        f.probe(master, {change});
        f.keep();
    }
    /// The new master has semi-sync off, and the leader has not stored anything since the promotion.
    static void switchOver(F &f, const char *from, const char *to)
    {
        f.probe(from, {F::readOnly});
        f.store(withPromotion(f.record(from), QLatin1StringView(to), F::key(to), true, f.wall()));
        f.probe(to, {F::reset, F::writable, semiSync(false)});
        f.probe(from, {F::below(to), semiSync(false, 0)});
        f.probe("c", {F::below(to)});
    }
    static bool isRepaired(F &f, const char *master, const QString &filter = u"*"_s)
    {
        Policy policy;
        policy.recoverMasterFilters = {filter};
        return repairNeedsOf(*f.fleet(), *f.find(master), policy).contains(RepairNeed{RepairKind::EnableSemiSync});
    }

private Q_SLOTS:
    void aNewMasterGetsItWhenEnoughReplicasCanAcknowledge()
    {
        F f;
        see(f, "a", semiSync(true));
        QVERIFY(!isRepaired(f, "a"));
        switchOver(f, "a", "b");
        see(f, "b", semiSync(false, 0));
        QVERIFY(!isRepaired(f, "b"));
        see(f, "b", semiSync(false, 1, 2));
        QVERIFY(!isRepaired(f, "b"));
        see(f, "b", semiSync(false, 2, 2));
        QVERIFY(isRepaired(f, "b"));
        QVERIFY(!isRepaired(f, "b", u"another"_s));
        f.probe("b", {F::readOnly});
        QVERIFY(!isRepaired(f, "b"));
    }

    void theRingOfASwitchoverDoesNotEndIt()
    {
        F f;
        see(f, "a", semiSync(true));
        f.probe("a", {F::readOnly});
        f.store(withPromotion(f.record("a"), u"plan"_s, F::key("b"), true, f.wall()));
        f.probe("a", {F::below("b"), semiSync(false, 0)});
        f.keep();
        QCOMPARE(f.record("b").master, F::key("b"));
        f.probe("b", {F::reset, F::writable});
        see(f, "b", semiSync(false));
        QVERIFY(isRepaired(f, "b"));
    }

    void aFormerMasterGetsItAgain()
    {
        F f;
        see(f, "a", semiSync(true));
        switchOver(f, "a", "b");
        switchOver(f, "b", "a");
        f.keep();
        QVERIFY(isRepaired(f, "a"));
    }

    void aRestartIsNoDecision()
    {
        F f;
        see(f, "a", semiSync(true));
        f.restart("a", {semiSync(false)});
        f.keep();
        QVERIFY(isRepaired(f, "a"));
    }

    void aPersonMaySwitchItOff()
    {
        F f;
        see(f, "a", semiSync(true));
        switchOver(f, "a", "b");
        see(f, "b", semiSync(true));
        f.probe("b", {semiSync(false)});
        QVERIFY(!isRepaired(f, "b"));
        f.keep();
        switchOver(f, "b", "a");
        QVERIFY(!isRepaired(f, "a"));
    }

    void aClusterWithoutItGetsItOnlyIfItIsEnforced()
    {
        F f;
        switchOver(f, "a", "b");
        QVERIFY(!isRepaired(f, "b"));
        see(f, "b", [](Instance &one) { one.semiSync.priority = 1; });
        QVERIFY(isRepaired(f, "b"));
    }

    void itIsStored()
    {
        F f;
        for (const bool isOn : {true, false}) {
            see(f, "a", semiSync(isOn));
            QCOMPARE(clusterRecordFrom(toJson(f.record("a"))), f.record("a"));
            QCOMPARE(f.record("a").semiSync.isOn, std::optional(isOn));
        }
    }

    void theNewestNoteOfAnEarlierVersionCounts()
    {
        const auto isRepairedWith = [](const QString &ofA, const QString &ofB) {
            F f;
            f.probe("a", {semiSync(false)});
            ClusterRecord record = f.record("a");
            const qint64 now = f.wall().time_since_epoch().count();
            record.semiSync = semiSyncUseWithNotes(
                record,
                {{u"a:3306"_s, ofA.arg(now - 1)}, {u"b:3306"_s, ofB.arg(now - 2)}, {u"x:3306"_s, ofB.arg(now)}});
            f.store(record);
            return isRepaired(f, "a");
        };
        QVERIFY(isRepairedWith(u"ought %1"_s, u"off %1"_s));
        QVERIFY(!isRepairedWith(u"off %1"_s, u"waits %1"_s));
        QVERIFY(!isRepairedWith(u"waits %1"_s, u"ought %1"_s));
    }
};

BATON_TEST(TstSemiSyncUse)
#include "tst_semisyncuse.moc"
