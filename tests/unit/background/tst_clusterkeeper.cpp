// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/restartingreplicas.h"
#include "model/topology/skippedtransactions.h"
#include "server/background/housekeeping/clusterkeeper.h"
#include "server/store/decisions/decisions.h"
#include "server/store/recoveries/recoverytable.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/recordkinds.h"
#include "tests/support/testmain.h"
#include "tests/support/timejumps.h"
#include "tests/unit/background/keptcluster.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What the leader stores and tells when somebody changes the servers of a cluster. At first, b and c replicate from a.
class TstClusterKeeper : public QObject
{
    Q_OBJECT

    struct Site : KeptCluster {
        explicit Site(int seconds = 3) { tick(seconds); }
        void tick(int seconds = 1)
        {
            for (; seconds > 0; --seconds) {
                VirtualTime::pass(1s);
                watch->round();
                clusters.tick();
            }
        }
        void showRecords()
        {
            ++shown;
            const StandingDecisions stored = DecisionTable(store.db()).readAll(clock.wall()).valueOr({});
            otherMarks.marks = stored.marks, otherMarks.records = stored.clusters;
            otherMarks.marks[key("c")].tags = stored.tags.value(key("c"));
            watch->round();
        }
        ClusterRecord cluster() const { return *watch->fleet()->clusterOf(key("c"))->record; }
        QString audit() { return store.value(u"select count(*) || ' ' || coalesce(max(audit_type), '') from audit"_s); }
        void replaceDeadMasterByB()
        {
            servers.kill(u"a"_s);
            tick(2);
            servers.with(u"b"_s, [](MemoryServer &b) { b.link = {}; });
            servers.with(u"c"_s, [](MemoryServer &c) { c.link.source = key("b"); });
            QVERIFY(execute("b", u"SET GLOBAL read_only = OFF"_s));
        }
        /// As a plan does just before it promotes b.
        void recordPromotionOfB(const QString &uid)
        {
            const auto record = std::make_shared<const ClusterRecord>(cluster());
            VERIFY_OK(writer.store({{record, withPromotion(*record, uid, key("b"), false, clock.wall())}}));
            showRecords();
        }
        /// A failover that has just ended; without a successor, it has failed.
        void addRecovery(const char *uid, const char *old, const InstanceKey &successor)
        {
            VirtualTime::pass(2s);
            RecoveryTable table(store.db());
            const auto begun = table.registerRecovery(recovery(uid, key(old), old, clock.wall()), {0s, true});
            VERIFY_OK(begun);
            Recovery ended = begun->recovery;
            ended.successful = successor.isValid(), ended.successor = successor, ended.end = clock.wall();
            VERIFY_OK(table.resolve(ended));
        }
        ClusterRecord imported()
        {
            (void)importPromotions(store.db(), writer);
            showRecords();
            return cluster();
        }

        int shown = 0;
        QList<InstanceKey> unfenced, noted;
        StoreDecisionLog decisions{store.db()};
        ClusterRecordWriter writer{plans, decisions, clock, u"node"_s};
        ClusterKeeper clusters{{clock, store.db(), *watch, plans, decisions, u"node"_s, [this] { showRecords(); },
                                [this](const InstanceKey &one) { unfenced << one; },
                                [this](const InstanceKey &one) { noted << one; },
                                [this](const InstanceKey &one) { return servers.connect(one); }},
                               Policy()};
    };

private Q_SLOTS:
    void initTestCase() { BATON_NEEDS_TIME_JUMPS(); }
    void initTestCase_data() { addFlavors(); }

    void aPromotedServerIsAdoptedOnceNoPlanIsOpen()
    {
        Site s;
        s.openPlan("b", "a");
        s.replaceDeadMasterByB();
        s.tick(3);
        QCOMPARE(s.cluster().master, key("a"));
        s.closePlan();
        s.tick();
        QCOMPARE(s.cluster().master, key("b"));
        QCOMPARE(s.audit(), u"1 adopt-master");
        QCOMPARE(s.log.with(u"Somebody has promoted b:3306 in place of a:3306"_s), 1);
        QVERIFY(s.unfenced.isEmpty());
    }

    void theMembersAreProbedAgainBeforeAnAdoption()
    {
        Site s;
        s.replaceDeadMasterByB();
        VirtualTime::pass(1s);
        s.watch->round();
        s.servers.start(u"a"_s); // writable
        s.clusters.tick();
        QCOMPARE(s.cluster().master, key("a"));
        QCOMPARE(s.audit(), u"0 ");
    }

    void anOldMasterThatHasRestartedIsAskedWhoHasMadeItWritable()
    {
        for (const bool isByPerson : {false, true}) {
            Site s;
            s.replaceDeadMasterByB();
            s.tick(5);
            s.servers.kill(u"b"_s);
            s.servers.start(u"a"_s);
            QVERIFY(!isByPerson || s.execute("a", u"SET GLOBAL read_only = OFF"_s));
            s.openPlan("c", "b");
            s.tick(2);
            QVERIFY(!s.cluster().members[key("a")].isPromoted && s.cluster().members[key("a")].readOnlyAt == Wall());
            s.closePlan();
            s.tick();
            QCOMPARE(s.cluster().members[key("a")].isPromoted, isByPerson);
            const int shown = s.shown;
            s.tick();
            QCOMPARE(s.shown, shown); // nothing has changed
        }
    }

    void newServersUnderTheSameNamesAreANewClusterWithoutAFence()
    {
        Site s;
        const QString former = s.cluster().id;
        for (const QString &host : {u"a"_s, u"b"_s, u"c"_s}) {
            s.servers.with(host, [](MemoryServer &one) {
                const InstanceKey source = one.link.source;
                one = MemoryServer(one.key, one.flavor, one.serverId + 10, source.isValid());
                one.link.source = source;
            });
            s.servers.start(host);
        }
        s.servers.write(u"a"_s);
        s.tick(3);
        QVERIFY(s.cluster().id != former);
        QCOMPARE(s.audit(), u"1 new-cluster");
        QCOMPARE(s.unfenced, {key("a")});
    }

    void aMasterThatHasDiedUnseenIsNotedOnceItsPlanHasEnded()
    {
        for (const bool hasDied : {false, true}) {
            Site s;
            s.servers.kill(u"a"_s);
            s.openPlan("b", "a");
            s.recordPromotionOfB(u"0"_s);
            if (hasDied)
                s.servers.kill(u"b"_s);
            s.tick(2);
            QVERIFY(s.noted.isEmpty());
            s.closePlan();
            s.tick();
            QCOMPARE(s.noted, hasDied ? QList{key("b")} : QList<InstanceKey>());
        }
    }

    void aRecordThatTheFleetDoesNotShowYetIsNotMadeAgain()
    {
        Site s;
        const QStringList ids = s.otherMarks.records.keys();
        s.otherMarks.records.clear();
        s.tick();
        QCOMPARE(s.otherMarks.records.keys(), ids);
    }

    void aFirstRecordFollowsAFailoverThatTheResponsesDoNotShowYet()
    {
        Site s(0);
        s.addRecovery("1", "a", key("b"));
        s.watch->round();
        s.clusters.tick();
        QCOMPARE(s.otherMarks.records.size(), 1);
        QCOMPARE(s.cluster().master, key("b"));
    }

    void failoversAndNotesThatDidNotKnowTheRecordAreImported()
    {
        Site s;
        s.addRecovery("1", "a", key("b"));
        s.addRecovery("2", "b", key("c"));
        s.addRecovery("3", "c", {});
        VERIFY_OK(KeyValueTable(s.store.db()).set(kSemiSyncUnder + u"a:3306"_s, u"waits 5"_s, s.clock.wall()));
        QCOMPARE(s.imported().master, key("c"));
        QVERIFY(s.cluster().semiSync.isOn.value_or(false));
        QVERIFY(!importPromotions(s.store.db(), s.writer).valueOr(true));
    }

    void theSuccessorOfARecoveryIsNotTakenForAPersonsPromotion()
    {
        Site s;
        s.replaceDeadMasterByB();
        s.addRecovery("1", "a", key("b"));
        s.tick(2);
        QCOMPARE(s.cluster().plan, u"1");
        QCOMPARE(s.audit(), u"0 ");
    }

    void theMembersAreNotRecordedWhileAPlanReplacesTheMaster()
    {
        Site s;
        s.openPlan("b", "a");
        s.servers.with(u"c"_s, [](MemoryServer &c) { c.link.source = key("b"); });
        s.tick(2);
        QCOMPARE(s.cluster().members[key("c")].source, key("a"));
        s.closePlan();
        s.tick(2);
        QCOMPARE(s.cluster().members[key("c")].source, key("b"));
    }

    void aPromotionIsWithdrawnOnlyIfItsOwnRecoveryHasFailed()
    {
        Site s;
        s.recordPromotionOfB(u"2"_s);
        s.addRecovery("1", "c", {});
        QCOMPARE(s.imported().master, key("b"));
        s.addRecovery("2", "a", {});
        QCOMPARE(s.imported().master, key("a"));
    }

    /// c stays below a.
    void anAdoptionStoresWhatAFailoverWould()
    {
        for (const QString &what : {u"plain"_s, u"under a policy"_s, u"a follows b"_s}) {
            Site s;
            const bool hasPolicy = what == u"under a policy";
            if (hasPolicy)
                s.changeRecord("a", [](ServerRecord &a) { a.durability.emplace(); });
            s.servers.with(u"b"_s, [](MemoryServer &b) { b.link = {}; });
            if (what == u"a follows b")
                s.servers.with(u"a"_s, [](MemoryServer &a) { a.link.source = key("b"); });
            s.watch->round();
            ClusterRecord adopted = withMaster(s.cluster(), key("b"), s.clock.wall());
            adopted.isAdopted = true;
            RecordUpdate update{std::make_shared<const ClusterRecord>(s.cluster()), adopted};
            update.kind = RecordUpdate::Kind::Adoption;
            VERIFY_OK(s.writer.changeMaster(update, *s.watch->fleet(), Policy()));
            QVERIFY2(!s.writer.store({update}).ok(), "the record has changed since");
            const StandingDecisions stored = DecisionTable(s.store.db()).readAll(s.clock.wall()).valueOr({});
            QCOMPARE(stored.formerNames.value(u"b:3306"_s), {u"a:3306"_s});
            QCOMPARE(isLostInRecovery(stored.marks.value(key("a"))), what != u"a follows b");
            QCOMPARE(stored.tags.value(key("c")).contains(kMissedFailoverTag.toString()), hasPolicy);
            QCOMPARE(s.record("b").durability.has_value(), hasPolicy);
            QCOMPARE(s.record("a").durability.value_or(DurabilityRecord()).successor == key("b"), hasPolicy);
        }
    }

    void aReplicaThatHasHadAFilterIsTagged()
    {
        Site s;
        s.servers.with(u"c"_s, [](MemoryServer &c) { c.link.ignoredTable = u"shop.orders"_s; });
        s.tick();
        QVERIFY(s.watch->fleet()->find(key("c"))->marks.tags.contains(kSkippedTag.toString()));
    }
};

BATON_TEST(TstClusterKeeper)
#include "tst_clusterkeeper.moc"
