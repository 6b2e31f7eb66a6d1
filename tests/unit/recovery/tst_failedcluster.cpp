// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/rebuilding.h"
#include "server/plans/clusterrecords.h"
#include "server/recovery/failedcluster.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Which servers a recovery takes into account. a and b replicate from m, and c from a.
class TstFailedCluster : public QObject
{
    Q_OBJECT

    struct Site : FleetBuilder {
        Site()
        {
            master(u"m"_s);
            replica(u"a"_s);
            replica(u"b"_s);
            replica(u"c"_s, u"a"_s);
        }
    };
    static Finding findingOn(const char *host, bool responds = false)
    {
        Finding finding;
        finding.facts.key = key(host), finding.facts.lastCheckValid = responds;
        return finding;
    }
    static QString hostsOf(const QList<ServerPtr> &servers)
    {
        QStringList hosts;
        for (const ServerPtr &server : servers)
            hosts << server->key().host;
        hosts.sort();
        return hosts.join(u' ');
    }

private Q_SLOTS:
    void theReplicasOfAFailedServerDecideAndThoseThatCouldTakeThem()
    {
        const Cluster cluster = Site().cluster();
        QCOMPARE(hostsOf(concernedBy(cluster, findingOn("m"))), u"a b");
        QCOMPARE(hostsOf(concernedBy(cluster, findingOn("m", true))), u"a b m");
        QCOMPARE(hostsOf(concernedBy(cluster, findingOn("a"))), u"b c m");
    }

    void onlyNewReplicasAreNamed()
    {
        Site s;
        const Cluster before = s.cluster();
        s.replica(u"d"_s);
        QCOMPARE(followersBeside(before, s.cluster(), key("m")), {u"d:3306"_s});
    }

    void aReplicaThatIsDownForItsRebuildIsLeftOut()
    {
        TempStore store;
        const HandClock clock;
        PlanTable plans(store.db());
        Plan plan;
        plan.order.command = kRebuildCommand.toString();
        Step &copy = plan.stages.emplaceBack().steps.emplaceBack();
        copy.kind = StepKind::AwaitCopy, copy.target = key("b");
        StepRecord begun;
        begun.recoveryUid = u"1"_s, begun.step = copy, begun.state = StepState::Started;
        VERIFY_OK(plans.savePlan(begun.recoveryUid, plan, clock.wall()));
        VERIFY_OK(plans.beginStep(begun));
        Site s;
        s.find(u"c"_s).fails();
        QCOMPARE(hostsOf(withoutCopiedServers(s.cluster(), plans).servers), u"a b c m");
        s.find(u"b"_s).fails();
        QCOMPARE(hostsOf(withoutCopiedServers(s.cluster(), plans).servers), u"a c m");
    }

    void aCandidateThatHasDiedAtItsPromotionIsNoIntermediateMaster()
    {
        TempStore store;
        const HandClock clock;
        PlanTable plans(store.db());
        StoreDecisionLog decisions(store.db());
        const ClusterRecord record{.id = u"shop"_s, .master = key("m"), .members = {{key("m"), {}}, {key("a"), {}}}};
        const ClusterRecordWriter writer{plans, decisions, clock, u"node"_s};
        VERIFY_OK(writer.store({{nullptr, withPromotion(record, u"1"_s, key("a"), false, clock.wall())}}));
        for (const char *dead : {"a", "b"}) {
            Site s;
            s.find(key(dead).host).fails();
            Cluster cluster = s.cluster();
            cluster.record = std::make_shared<const ClusterRecord>(record);
            QCOMPARE(whyOutdated(cluster, findingOn("a"), plans),
                     key(dead) == key("a") ? u"a:3306 has just become the master"_s : QString());
            QCOMPARE(whyOutdated(cluster, findingOn("b"), plans), QString());
        }
    }
};

BATON_TEST(TstFailedCluster)
#include "tst_failedcluster.moc"
