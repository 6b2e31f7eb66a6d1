// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/readiness/readiness.h"
#include "server/store/backup.h"
#include "server/store/decisions/decisions.h"
#include "server/store/tables/instancetable.h"
#include "server/usecases/marking.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/recoveries.h"

#include <QBuffer>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstPausing : public QObject
{
    Q_OBJECT

    struct Site {
        HandClock clock;
        Recoveries store;
        StoreDecisionLog log{store.db()};
        Marking marking{store.db(), log, clock, {}};

        static FleetBuilder servers(const QString &master, const QString &replica)
        {
            FleetBuilder built;
            built.master(master);
            built.replica(replica);
            return built;
        }
        bool pause(Duration duration = {}, const QString &reason = u"迁移 %1"_s)
        {
            const Cluster cluster = servers(u"db1"_s, u"db2"_s).cluster();
            return marking.pauseFailover(u"anna"_s, cluster, u"anna"_s, reason, duration).ok();
        }
        QList<InstanceKey> paused() { return DecisionTable(store.db()).readAll(clock.wall()).valueOr({}).marks.keys(); }
    };

private Q_SLOTS:
    void aStoredPauseStopsARecoveryThatHasNotReadIt()
    {
        Site site;
        QVERIFY(site.pause());
        const Registration refused = site.store.attempt(recovery("u1", key("db1"), "db1:3306", site.clock.wall()));
        QCOMPARE(refused.why, u"anna has paused automatic failover (迁移 %1)"_s);
        QVERIFY(!site.store.attempt(recovery("u2", key("db2"), "db1:3306", site.clock.wall())).registered);
        QVERIFY(site.store.attempt(recovery("u3", key("db9"), "db9:3306", site.clock.wall())).registered);
        QVERIFY(site.store.attempt(recovery("u4", key("db1"), "db1:3306", site.clock.wall()), true).registered);
    }

    void itEndsOnlyWhenAsked()
    {
        Site site;
        QVERIFY(!site.pause({}, u" "_s) && !site.pause({}, QString(501, u'x')) && site.paused().isEmpty());
        QVERIFY(site.pause(1h));
        site.clock.pass(59min);
        QCOMPARE(site.paused().size(), 1);
        site.clock.pass(1min);
        QVERIFY(site.paused().isEmpty() && site.pause());
        site.clock.pass(1000h);
        QCOMPARE(site.paused().size(), 1);
        // Somebody has swapped the two without Baton.
        VERIFY_OK(site.marking.resumeFailover(u"bo"_s, Site::servers(u"db2"_s, u"db1"_s).cluster()));
        QVERIFY(site.paused().isEmpty());
        QCOMPARE(site.store.value(u"select count(*) from audit where audit_type like '%-failover'"_s), u"3"_s);
    }

    void itFollowsNewNamesAndIsInABackup()
    {
        Site site;
        QVERIFY(site.pause());
        const decision::ClusterNames names{{u"db1:3306"_s}, {}, {}, {}};
        QVERIFY(site.log.submit(decision::renameCluster(u"node"_s, site.clock.wall(), u"db2:3306"_s, names)).applied());
        QCOMPARE(site.paused(), QList<InstanceKey>{key("db2")});
        VERIFY_OK(DecisionTable(site.store.db()).rename(key("db2"), key("fd00::2"), false));
        QBuffer file;
        QVERIFY(file.open(QIODevice::ReadWrite));
        VERIFY_OK(writeBackup(site.store.db(), file, site.clock.wall()));
        Site restored;
        VERIFY_OK(restoreBackup(restored.store.db(), file, site.clock.wall()));
        QCOMPARE(restored.paused(), QList<InstanceKey>{key("fd00::2")});
    }

    void forgettingAMasterWithoutOtherMembersEndsIt()
    {
        Site site;
        VERIFY_OK(InstanceTable(site.store.db()).addStubs({keyOf(u"db1"_s)}));
        QVERIFY(site.pause());
        VERIFY_OK(site.marking.forget(u"anna"_s, keyOf(u"db1"_s)));
        QCOMPARE(site.paused(), QList<InstanceKey>());
    }

    void readinessNamesItWhicheverFormerMasterHasIt()
    {
        FleetBuilder servers = Site::servers(u"db1"_s, u"db2"_s);
        servers.find(u"db2"_s).server().marks.failoverPause = {u"anna"_s, u"move"_s, {}, test::at(qint64(0))};
        QVERIFY2(!servers.cluster().failoverPause(), "db2 was the master of another cluster");
        Cluster cluster = servers.cluster();
        cluster.formerNames = {u"db2:3306"_s};
        Policy policy;
        policy.recoverMasterFilters = {u"*"_s};
        const Readiness readiness = readinessOf(cluster, {}, policy, test::at(1s)).value_or(Readiness());
        QCOMPARE(readiness.blockers.value(0).why,
                 u"anna has paused automatic failover until 2026-03-01 12:00:00 UTC (move)"_s);
    }
};

BATON_TEST(TstPausing)
#include "tst_pausing.moc"
