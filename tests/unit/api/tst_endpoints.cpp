// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/api/servicefixture.h"

using namespace baton;
using namespace baton::test;

/// The names of a list of instances, joined by blanks.
static QString names(const QJsonValue &list)
{
    QStringList all;
    for (const QJsonValue &each : list.toArray())
        all.append(each[u"Key"][u"Hostname"].toString());
    return all.join(u' ');
}

class TstEndpoints : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void listsClusters()
    {
        ServiceFixture fixture;
        QCOMPARE(fixture.get("/api/clusters").body, R"(["db1:3301"])");
        QCOMPARE(
            fixture.get("/api/clusters-info").body,
            R"([{"ClusterName":"db1:3301","ClusterAlias":"main","ClusterDomain":"","CountInstances":3,"HeuristicLag":0,)"
            R"("HasAutomatedMasterRecovery":false,"HasAutomatedIntermediateMasterRecovery":false}])");
        fixture.policy.recoverMasterFilters = {QStringLiteral("alias=main")};
        QCOMPARE(fixture.json("/api/cluster-info/alias/main")[u"HasAutomatedMasterRecovery"].toBool(), true);
        fixture.fleet.snapshot = std::make_shared<FleetSnapshot>();
        QCOMPARE(fixture.get("/api/clusters").body, "null");
        QCOMPARE(fixture.get("/api/clusters-info").body, "[]");
        QCOMPARE(fixture.get("/api/masters").body, "null");
        QCOMPARE(fixture.get("/api/all-instances").body, "[]");
        QCOMPARE(fixture.get("/api/problems").body, "null");
    }

    void listsInstances_data()
    {
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<QString>("expected");
        const auto row = [](const QByteArray &path, const char *expected) {
            QTest::newRow(path.constData()) << path << QString::fromLatin1(expected);
        };
        row("/api/cluster/main", "db1 db2 db3");
        row("/api/cluster/db1:3301", "db1 db2 db3");
        row("/api/cluster/db3:3303", "db1 db2 db3");
        row("/api/cluster/b3:3303", "db1 db2 db3");
        row("/api/cluster/alias/main", "db1 db2 db3");
        row("/api/cluster/instance/db2/3302", "db1 db2 db3");
        row("/api/all-instances", "db1 db2 db3");
        row("/api/instance-replicas/db1/3301", "db2 db3");
        row("/api/instance-replicas/db2/3302", "");
        row("/api/masters", "db1");
    }
    void listsInstances()
    {
        QFETCH(QByteArray, path);
        ServiceFixture fixture;
        QTEST(names(fixture.json(path)), "expected");
    }

    void namesWhatIsNotKnown_data()
    {
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<QString>("named");
        const auto row = [](const QByteArray &path, const char *named) {
            QTest::newRow(path.constData()) << path << QString::fromLatin1(named);
        };
        row("/api/cluster/nobody", "nobody");
        row("/api/cluster/alias/nobody", "nobody");
        row("/api/cluster-info/nobody", "nobody");
        row("/api/master/nobody", "nobody");
        row("/api/topology/nobody", "nobody");
        row("/api/instance/nobody/3306", "nobody:3306");
        row("/api/instance/db1/0", "port: 0");
        row("/api/instance/db1/x", "port: x");
        row("/api/instance-replicas/nobody/3306", "nobody:3306");
        row("/api/replication-analysis/instance/db1/70000", "70000");
        row("/api/v2/explain/nobody", "nobody");
        row("/api/v2/findings/nobody", "nobody");
        row("/api/v2/recovery/nothing", "nothing");
    }
    void namesWhatIsNotKnown()
    {
        QFETCH(QByteArray, path);
        QFETCH(QString, named);
        ServiceFixture fixture;
        const RawAnswer answer = fixture.get(path);
        QCOMPARE(answer.status, 500);
        const QJsonObject json = QJsonDocument::fromJson(answer.body).object();
        QCOMPARE(json[u"Code"].toString(), QStringLiteral("ERROR"));
        QVERIFY2(json[u"Message"].toString().contains(named), answer.body.constData());
        QVERIFY(json.contains(u"Details") && json[u"Details"].isNull());
    }

    void drawsTheTopology()
    {
        ServiceFixture fixture;
        const QString drawn = fixture.json("/api/topology/main")[u"Details"].toString();
        QCOMPARE(drawn.split(u'\n').size(), 3);
        QVERIFY2(drawn.startsWith(QStringLiteral("db1:3301   [0s,ok,10.11.19-MariaDB,rw,ROW,>>")), qPrintable(drawn));
        QVERIFY(fixture.get("/api/topology/main").body.contains("\\u003e\\u003e"));
        QVERIFY(fixture.json("/api/topology-tabulated/db2/3302")[u"Details"].toString().contains(u'|'));
        // As the old client sends it: host and port in one.
        QCOMPARE(fixture.json("/api/topology/db2:3302")[u"Details"].toString(), drawn);
    }

    void tellsProblemsOfThoseThatAreNotDowntimed()
    {
        ServiceFixture fixture;
        auto lagging = makeServer(fixture.clock, 3302, 3301);
        lagging->instance.replication.secondsBehindMaster = lagging->instance.lagSeconds = 500;
        auto downtimed = makeServer(fixture.clock, 3303, 3301);
        downtimed->instance.replication.secondsBehindMaster = downtimed->instance.lagSeconds = 500;
        downtimed->marks.downtime = Downtime{QStringLiteral("me"), QStringLiteral("why"), {}, {}};
        fixture.fleet.put({lagging, downtimed});
        QCOMPARE(names(fixture.json("/api/problems")), QStringLiteral("db2"));
        QCOMPARE(names(fixture.json("/api/problems/main")), QStringLiteral("db2"));
        QCOMPARE(fixture.get("/api/problems/other").body, "null");
    }

    void analyses()
    {
        ServiceFixture fixture;
        QCOMPARE(fixture.get("/api/replication-analysis").body, R"({"Code":"OK","Message":"Analysis","Details":[]})");
        fixture.fleet.views = {fixture.deadMaster()};
        for (const QByteArray path : {"/api/replication-analysis", "/api/replication-analysis/main",
                                      "/api/replication-analysis/instance/db1/3301"}) {
            const QJsonValue details = fixture.json(path)[u"Details"];
            QCOMPARE(details.toArray().size(), 1);
            QCOMPARE(details[0][u"Analysis"].toString(), QStringLiteral("DeadMaster"));
        }
        QCOMPARE(fixture.json("/api/replication-analysis/other")[u"Details"], QJsonValue(QJsonArray()));
        QCOMPARE(fixture.json("/api/replication-analysis/instance/db2/3302")[u"Details"], QJsonValue(QJsonArray()));
    }

    /// This route also lists findings about servers in downtime or maintenance, and marks them as such.
    void whatIsWorkedUponIsToldToo()
    {
        ServiceFixture fixture;
        FindingView view = fixture.deadMaster();
        view.finding.skippableDueToDowntime = view.finding.skippableDueToMaintenance = true;
        fixture.fleet.views = {view};
        const QJsonValue entry = fixture.json("/api/replication-analysis")[u"Details"][0];
        QVERIFY(entry[u"SkippableDueToDowntime"].toBool() && entry[u"SkippableDueToMaintenance"].toBool());
        QVERIFY(fixture.json("/api/v2/findings")[0][u"skippableDueToMaintenance"].toBool());
    }

    void explains()
    {
        ServiceFixture fixture;
        QVERIFY(fixture.json("/api/v2/explain/main")[u"summary"].toString().startsWith(
            u"Baton would not fail over: RecoverMaster"));
        fixture.fleet.views = {fixture.deadMaster()};
        const QJsonValue explanation = fixture.json("/api/v2/explain/main");
        QVERIFY(
            explanation[u"summary"].toString().contains(QStringLiteral("RecoverMasterClusterFilters names no such")));
        const QJsonValue finding = explanation[u"findings"][0];
        QCOMPARE(finding[u"row"].toInt(), 7);
        QCOMPARE(finding[u"description"], finding[u"analysis"][u"Description"]);
        QCOMPARE(finding[u"conditions"][0].toString(), QStringLiteral("it is a master"));
        QCOMPARE(finding[u"evidence"][u"witnesses"][0][u"said"].toString(), QStringLiteral("Connecting, error 2003"));
        QCOMPARE(finding[u"evidence"][u"gate"][u"remedy"].toString(), QStringLiteral("Add it."));
        QCOMPARE(fixture.json("/api/v2/findings").toArray().size(), 1);
    }

    void tellsWhoWouldTakeOver()
    {
        ServiceFixture fixture;
        const ClusterPtr cluster = fixture.fleet.snapshot->findCluster(QStringLiteral("main"));
        Readiness ready;
        ready.clusterName = cluster->name;
        ready.successor = {QStringLiteral("db2"), 3302};
        ready.expected = 200ms;
        Readiness other;
        other.clusterName = QStringLiteral("other:1");
        other.blockers = {{Gate::Downtimed, QStringLiteral("in downtime"), QStringLiteral("end it")}};
        fixture.fleet.ready = {ready, other};
        QCOMPARE(fixture.json("/api/v2/readiness").toArray().size(), 2);
        QCOMPARE(fixture.json("/api/v2/readiness")[1][u"blockers"][0][u"remedy"].toString(), QStringLiteral("end it"));
        const QJsonValue one = fixture.json("/api/v2/readiness/main");
        QCOMPARE(one.toArray().size(), 1);
        QVERIFY(one[0][u"ready"].toBool());
        QCOMPARE(one[0][u"successor"][u"Hostname"].toString(), QStringLiteral("db2"));
        QCOMPARE(one[0][u"expectedOutageMs"].toInt(), 200);
    }

    void readsTheRecord()
    {
        ServiceFixture fixture;
        fixture.history.recoveries = {fixture.recovery()};
        fixture.history.lines = {{1, QStringLiteral("17:abc"), fixture.clock.wall(), QStringLiteral("began")}};
        fixture.history.plan = Plan{QStringLiteral("dead-master"), {}, {}, {}, {}, {}, {}, 0, {}};
        const QJsonValue list = fixture.json("/api/audit-recovery/alias/main/2?unacknowledged=true");
        QCOMPARE(list[0][u"UID"].toString(), QStringLiteral("17:abc"));
        QCOMPARE(fixture.history.asked.page, 2);
        QCOMPARE(fixture.history.asked.clusterAlias, QStringLiteral("main"));
        QVERIFY(fixture.history.asked.unacknowledgedOnly);
        QCOMPARE(fixture.get("/api/audit-recovery/id/nothing").body, "[]");
        const QJsonValue lines = fixture.json("/api/audit-recovery-steps/17:abc");
        QCOMPARE(lines[0][u"Message"].toString(), QStringLiteral("began"));
        const QJsonValue dossier = fixture.json("/api/v2/recovery/17:abc");
        QCOMPARE(dossier[u"plan"][u"kind"].toString(), QStringLiteral("dead-master"));
        QCOMPARE(dossier[u"audit"].toArray().size(), 1);
        fixture.history.failure = Error{ErrorCode::Storage, QStringLiteral("The backend is unavailable.")};
        QCOMPARE(fixture.get("/api/audit-recovery").status, 500);
    }

    void tellsItsHealth()
    {
        ServiceFixture fixture;
        QCOMPARE(fixture.json("/api/health")[u"Details"][u"Healthy"].toBool(), true);
        QCOMPARE(fixture.get("/api/leader-check").body, "\"OK\"");
        fixture.node.facts.healthy = fixture.node.facts.isLeader = false;
        fixture.node.facts.why = QStringLiteral("the backend is unavailable");
        const RawAnswer ill = fixture.get("/api/status");
        QCOMPARE(ill.status, 500);
        QVERIFY(ill.body.contains("the backend is unavailable"));
        QVERIFY(ill.body.contains(R"("Healthy":false)"));
        const RawAnswer follower = fixture.get("/api/leader-check");
        QCOMPARE(follower.status, 404);
        QCOMPARE(follower.body, "\"Not leader\"");
        QCOMPARE(fixture.get("/api/leader-check/429").status, 429);
        QCOMPARE(fixture.get("/api/leader-check/-5").status, 404);
        QCOMPARE(fixture.get("/api/leader-check/abc").status, 404);
        QCOMPARE(fixture.get("/api/_ping").body, "\"OK\"");
    }

    void probesOfOrchestrationSystems()
    {
        ServiceFixture fixture;
        const auto statuses = [&fixture] {
            return QList{fixture.get("/health/live").status, fixture.get("/health/ready").status,
                         fixture.get("/health/leader").status};
        };
        QCOMPARE(statuses(), (QList{200, 200, 200}));
        fixture.node.facts.isLeader = false;
        QCOMPARE(statuses(), (QList{200, 200, 503}));
        fixture.node.facts.noQuorum = QStringLiteral("1 of 3 answer");
        QCOMPARE(statuses(), (QList{200, 503, 503}));
        QCOMPARE(fixture.get("/health/ready").body, "no raft quorum: 1 of 3 answer\n");
        fixture.node.facts.healthy = false;
        fixture.node.facts.why = QStringLiteral("the backend is unavailable");
        QCOMPARE(fixture.get("/health/ready").body, "unhealthy: the backend is unavailable\n");
    }

    void showsAChangeAtOnce()
    {
        ServiceFixture fixture;
        QCOMPARE(fixture.json("/api/instance/db1/3301")[u"ServerID"].toInt(), 3301);
        QCOMPARE(fixture.json("/api/all-instances").toArray().size(), 3);
        auto changed = makeServer(fixture.clock, 3301);
        changed->instance.serverId = 99;
        fixture.fleet.put({changed, makeServer(fixture.clock, 3304, 3301)});
        QCOMPARE(fixture.json("/api/instance/db1/3301")[u"ServerID"].toInt(), 99);
        QCOMPARE(fixture.json("/api/all-instances").toArray().size(), 4);
        fixture.clock.pass(2s);
        QCOMPARE(fixture.json("/api/instance/db1/3301")[u"SecondsSinceLastSeen"][u"Int64"].toInt(), 2);
    }
};

BATON_TEST(TstEndpoints)
#include "tst_endpoints.moc"
