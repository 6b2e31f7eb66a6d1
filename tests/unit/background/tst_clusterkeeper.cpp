// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/skippedtransactions.h"
#include "server/background/housekeeping/clusterkeeper.h"
#include "server/store/decisions/decisions.h"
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
        Site() { tick(3); }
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

        int shown = 0;
        QList<InstanceKey> unfenced;
        StoreDecisionLog decisions{store.db()};
        ClusterKeeper clusters{{clock, store.db(), *watch, plans, decisions, u"node"_s, [this] { showRecords(); },
                                [this](const InstanceKey &one) { unfenced << one; }, [](const InstanceKey &) {},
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
