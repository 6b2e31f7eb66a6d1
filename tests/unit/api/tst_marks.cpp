// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/api/servicefixture.h"

using namespace baton;
using namespace baton::test;

namespace {

QByteArray ok(const char *message, const char *details)
{
    return QByteArray(R"({"Code":"OK","Message":")") + message + R"(","Details":)" + details + '}';
}
QByteArray failed(const char *message, const char *details = "null")
{
    return QByteArray(R"({"Code":"ERROR","Message":")") + message + R"(","Details":)" + details + '}';
}

constexpr const char *kDb1 = R"({"Hostname":"db1","Port":3301})";
constexpr const char *kDb2 = R"({"Hostname":"db2","Port":3302})";

} // namespace

/// HTTP answers to requests that set marks, and what is stored afterwards.
class TstMarks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// Requests in order against one service; each row of an answer is the whole body.
    void answers_data()
    {
        QTest::addColumn<QList<QByteArray>>("paths");
        QTest::addColumn<QList<QByteArray>>("bodies");
        using Talk = QList<std::pair<QByteArray, QByteArray>>;
        const auto row = [](const char *name, const Talk &talk) {
            QList<QByteArray> paths, bodies;
            for (const auto &[path, body] : talk) {
                paths.append(path);
                bodies.append(body);
            }
            QTest::newRow(name) << paths << bodies;
        };
        row("downtime",
            {{"/api/begin-downtime/db2/3302/ops/new%20disk/2h", ok("Downtime begun: db2:3302", kDb2)},
             {"/api/begin-downtime/db2/3302/ops/disk", ok("Downtime begun: db2:3302", kDb2)},
             {"/api/begin-downtime/db2/3302/ops/disk/2y",
              failed("Cannot parse simple time: 2y. Write a number and s, m, h, d or w, as 2h")},
             {"/api/begin-downtime/db2/x/ops/disk/2h", failed("Invalid port: x. It must be a number from 1 to 65535.")},
             {"/api/end-downtime/db2/3302", ok("Downtime ended: db2:3302", kDb2)},
             {"/api/end-downtime/db2/3302", ok("Downtime ended: db2:3302", kDb2)}});
        row("maintenance",
            {{"/api/maintenance", "[]"},
             {"/api/in-maintenance/db2/3302", ok("false", R"("")")},
             {"/api/begin-maintenance/db2/3302/ops/move", ok("Maintenance begun: db2:3302", kDb2)},
             {"/api/in-maintenance/db2/3302", ok("true", R"("db2:3302")")},
             {"/api/maintenance",
              R"([{"MaintenanceId":1,"Key":{"Hostname":"db2","Port":3302},"BeginTimestamp":"2026-03-01T12:00:00Z",)"
              R"("SecondsElapsed":0,"IsActive":true,"Owner":"ops","Reason":"move"}])"},
             {"/api/begin-maintenance/db2/3302/ops/again",
              failed(
                  "Cannot begin maintenance for db2:3302, reason again: db2:3302 is in maintenance already; end that "
                  "one first (by ops since 2026-03-01 12:00:00: move)",
                  "0")},
             {"/api/end-maintenance/x", failed("x is no maintenance key, which is a number")},
             {"/api/end-maintenance/1", ok("Maintenance ended: 1", "1")},
             {"/api/in-maintenance/db2/3302", ok("false", R"("")")},
             {"/api/end-maintenance/db2/3302", ok("Maintenance ended: db2:3302", kDb2)}});
        row("candidates",
            {{"/api/bulk-promotion-rules", "null"},
             {"/api/register-candidate/db2/3302/must_not", ok("Candidate registered: db2:3302", kDb2)},
             {"/api/register-candidate/db2/3302/must",
              failed("the promotion rule must cannot be registered; prefer is the strongest")},
             {"/api/bulk-promotion-rules",
              R"([{"Hostname":"db2","Port":3302,"PromotionRule":"must_not",)"
              R"("LastSuggestedString":"2026-03-01T12:00:00Z","PromotionRuleExpiry":"2026-03-01 13:00:00"}])"}});
        row("virtual names",
            {{"/api/register-hostname-unresolve/db2/3302/vip-2", ok("Virtual name registered: db2:3302", kDb2)},
             {"/api/register-hostname-unresolve/db2/x/vip-2",
              failed("Invalid port: x. It must be a number from 1 to 65535.")},
             {"/api/register-hostname-unresolve/_/3302/vip-2", failed("Invalid host name: _.")},
             {"/api/register-hostname-unresolve/db2/3302/vip%202",
              failed("a virtual name is a host name: without spaces, at most 128 characters; not \\\"vip 2\\\"")},
             {"/api/deregister-hostname-unresolve/db2/3302", ok("Virtual name removed: db2:3302", kDb2)}});
        row("tags",
            {{"/api/tag/db1/3301?tag=role%3Detl", ok("role=etl tagged: db1:3301", kDb1)},
             {"/api/tag/db2/3302/role/app", ok("role=app tagged: db2:3302", kDb2)},
             {"/api/tag/db2/3302/backup/", "404 page not found"},
             {"/api/tag/db2/3302?tag=backup", ok("backup= tagged: db2:3302", kDb2)},
             {"/api/tags/db2/3302", R"(["backup=","role=app"])"},
             {"/api/tag-value/db2/3302/role", R"("app")"},
             {"/api/tag-value/db2/3302/role?tag=backup", R"("")"},
             {"/api/tag-value/db2/3302/none", failed("tag none not found for db2:3302")},
             {"/api/tagged?tag=role", QByteArray("[") + kDb1 + ',' + kDb2 + ']'},
             {"/api/tagged?tag=role,!backup", QByteArray("[") + kDb1 + ']'},
             {"/api/tagged?tag=", failed("Unable to parse tag: \\\"\\\" has no name; write name or name=value")},
             {"/api/untag/db2/3302/role", ok("1 instances untagged", (QByteArray("[") + kDb2 + ']').data())},
             {"/api/untag/db2/3302?tag=role", ok("0 instances untagged", "[]")},
             {"/api/untag-all/role/etl", ok("1 instances untagged", (QByteArray("[") + kDb1 + ']').data())},
             {"/api/untag-all?tag=backup",
              failed(R"(untag-all removes one name=value everywhere; \"backup\" is no such tag)")}});
        row("pools",
            {{"/api/submit-pool-instances/readers?instances=db2:3302,db3:3303",
              ok("Pool readers has 2 members", R"("readers")")},
             {"/api/cluster-pool-instances/main",
              ok("Pools of cluster db1:3301",
                 R"({"readers":[{"Hostname":"db2","Port":3302},{"Hostname":"db3","Port":3303}]})")},
             {"/api/cluster-pool-instances/db1:3301/writers", ok("Pools of cluster db1:3301", "{}")},
             {"/api/heuristic-cluster-pool-lag/main/readers", ok("Largest lag of 2 instances", "0")},
             {"/api/heuristic-cluster-pool-lag/main/writers",
              failed("No reachable instance of this cluster is in such a pool.")},
             {"/api/submit-pool-instances/readers?instances=db2:port",
              failed(
                  R"(\"db2:port\" names no server: the port \"port\" is not a number; write host, host:port or [address]:port)")},
             {"/api/submit-pool-instances/readers", ok("Pool readers has 0 members", R"("readers")")},
             {"/api/cluster-pool-instances/main", ok("Pools of cluster db1:3301", "{}")}});
        row("values with slashes, as their senders encoded them",
            {{"/api/tag/db1/3301/path/%2Fsrv%2Fa%3Fb%23c", ok("path=/srv/a?b#c tagged: db1:3301", kDb1)},
             {"/api/tags/db1/3301", "[\"path=/srv/a?b#c\"]"},
             {"/api/tag/db1/3301?tag=mount%3D%2Fa+b%2Bc", ok("mount=/a b+c tagged: db1:3301", kDb1)},
             {"/api/submit-pool-instances/web%2Feu?instances=db2:3302", ok("Pool web/eu has 1 members", R"("web/eu")")},
             {"/api/cluster-pool-instances/main/web%2Feu",
              ok("Pools of cluster db1:3301", R"({"web/eu":[{"Hostname":"db2","Port":3302}]})")},
             {"/api/set-cluster-alias/main?alias=shop%2Feu", ok("Cluster db1:3301 now has alias 'shop/eu'", "null")},
             {"/api/begin-maintenance/db2/3302/ops%2Fdba/disk%201%2F2", ok("Maintenance begun: db2:3302", kDb2)},
             {"/api/maintenance",
              R"([{"MaintenanceId":1,"Key":{"Hostname":"db2","Port":3302},"BeginTimestamp":"2026-03-01T12:00:00Z",)"
              R"("SecondsElapsed":0,"IsActive":true,"Owner":"ops/dba","Reason":"disk 1/2"}])"}});
        row("global switch",
            {{"/api/check-global-recoveries", ok("Global recoveries enabled", R"("enabled")")},
             {"/api/disable-global-recoveries", ok("Globally disabled recoveries", R"("disabled")")},
             {"/api/check-global-recoveries", ok("Global recoveries disabled", R"("disabled")")},
             {"/api/enable-global-recoveries", ok("Globally enabled recoveries", R"("enabled")")},
             {"/api/check-global-recoveries", ok("Global recoveries enabled", R"("enabled")")}});
        row("servers",
            {{"/api/bulk-instances", QByteArray("[") + kDb1 + ',' + kDb2 + R"(,{"Hostname":"db3","Port":3303}])"},
             {"/api/forget/db9/3309", failed("forget: db9:3309 is not a known server")},
             {"/api/forget-cluster/nowhere",
              failed(
                  "Unable to determine cluster name from nowhere: it is neither a cluster's name, nor one cluster's alias, "
                  "nor a known instance.")},
             {"/api/set-cluster-alias/main?alias=shop", ok("Cluster db1:3301 now has alias 'shop'", "null")},
             {"/api/set-cluster-alias/main", ok("Cluster db1:3301 has no alias of its own now", "null")}});
        row("keys and values",
            {{"/api/submit-masters-to-kv-stores/main",
              ok("Submitted 5 key-value pairs",
                 R"([{"Key":"mysql/master/main","Value":"db1:3301"},)"
                 R"({"Key":"mysql/master/main/hostname","Value":"db1"},)"
                 R"({"Key":"mysql/master/main/port","Value":"3301"},)"
                 R"({"Key":"mysql/master/main/ipv4","Value":""},)"
                 R"({"Key":"mysql/master/main/ipv6","Value":""}])")}});
    }
    void answers()
    {
        QFETCH(QList<QByteArray>, paths);
        QFETCH(QList<QByteArray>, bodies);
        ServiceFixture fixture;
        for (qsizetype i = 0; i < paths.size(); ++i) {
            const RawAnswer answer = fixture.get(paths[i]);
            QCOMPARE(answer.body, bodies[i]);
            const bool error = answer.body.startsWith(R"({"Code":"ERROR")");
            QCOMPARE(answer.status, error ? 500 : answer.body.startsWith("404") ? 404 : 200);
        }
    }

    void warnsOfServersThatNobodyKnows_data()
    {
        QTest::addColumn<QByteArray>("path");
        for (const char *path :
             {"begin-downtime/%1/3302/ops/disk/2h", "end-downtime/%1/3302", "end-maintenance/%1/3302",
              "begin-maintenance/%1/3302/ops/move", "tag/%1/3302/role/etl"})
            QTest::newRow(path) << QByteArray("/api/") + path;
    }
    void warnsOfServersThatNobodyKnows()
    {
        QFETCH(QByteArray, path);
        ServiceFixture fixture;
        QCOMPARE(fixture.get(QByteArray(path).replace("%1", "db2")).field("Warning"), QByteArray());
        const RawAnswer answer = fixture.get(path.replace("%1", "db22"));
        QCOMPARE(answer.status, 200); // a new server may be marked beforehand
        QCOMPARE(answer.field("Warning"), "199 baton \"db22:3302 is not known; did you mean db2:3302?\"");
    }

    void storesVirtualNames()
    {
        ServiceFixture fixture;
        const auto names = [&fixture] {
            return fixture.store.rows("select hostname || ' ' || unresolved_hostname from hostname_unresolve");
        };
        QCOMPARE(fixture.ask("POST /api/register-hostname-unresolve/db2/3302/vip-2").status, 200);
        QCOMPARE(names(), QStringList{QStringLiteral("db2 vip-2")});
        QCOMPARE(fixture.ask("GET /api/register-hostname-unresolve/db2/3302/vip-3").status, 200);
        QCOMPARE(names(), QStringList{QStringLiteral("db2 vip-3")});
        QCOMPARE(fixture.ask("POST /api/deregister-hostname-unresolve/db2/3302").status, 200);
        QCOMPARE(names(), QStringList());
        QCOMPARE(fixture.json("/api/audit/instance/db2/3302")[1][u"Message"].toString(),
                 QStringLiteral("virtual name: vip-3, by: orchestrator"));
        QCOMPARE(fixture.store.decided, QStringList(3, QStringLiteral("register-hostname-unresolve orchestrator")));
    }

    void storesAndAuditsWhatWasDecided()
    {
        ServiceFixture fixture;
        fixture.get("/api/begin-downtime/db2/3302/ops/disk/2h");
        QCOMPARE(fixture.store.rows("select owner || ' ' || reason || ' ' || end_timestamp from "
                                    "database_instance_downtime"),
                 QStringList{QStringLiteral("ops disk 2026-03-01 14:00:00")});
        fixture.get("/api/begin-downtime/db2/3302/ops/disk");
        QCOMPARE(fixture.store.rows("select end_timestamp from database_instance_downtime"),
                 QStringList{QStringLiteral("2026-03-01 12:10:00")});
        fixture.get("/api/tag/db2/3302?tag=a");
        QCOMPARE(fixture.store.decided,
                 (QStringList{QStringLiteral("begin-downtime ops"), QStringLiteral("begin-downtime ops"),
                              QStringLiteral("put-instance-tag orchestrator")}));
        const QJsonArray audit = fixture.json("/api/audit").toArray();
        QCOMPARE(audit.size(), 3);
        QCOMPARE(audit[0][u"AuditType"].toString(), QStringLiteral("put-instance-tag"));
        QCOMPARE(audit[2][u"AuditInstanceKey"][u"Port"].toInt(), 3302);
        QCOMPARE(audit[2][u"Message"].toString(),
                 QStringLiteral("owner: ops, reason: disk, until: 2026-03-01 14:00:00"));
        QCOMPARE(fixture.json("/api/audit/instance/db1/3301").toArray().size(), 0);
        QCOMPARE(fixture.json("/api/audit/instance/db2/3302/0").toArray().size(), 3);
        QCOMPARE(fixture.json("/api/audit/1").toArray().size(), 0);
        QCOMPARE(fixture.json("/api/audit/-5").toArray().size(), 3);
    }

    void acknowledgesWithACommentOnly()
    {
        ServiceFixture fixture;
        for (int id = 1; id <= 4; ++id) {
            fixture.store.run(
                QStringLiteral(
                    "insert into topology_recovery (recovery_id, uid, hostname, port, in_active_period, "
                    "start_active_period, end_active_period_unixtime, processing_node_hostname, "
                    "processcing_node_token, cluster_name, cluster_alias) values (%1, 'u:%1', 'db%1', 3301, 1, "
                    "'2026-03-01 11:46:40', 0, '', '', '%2', 'main')")
                    .arg(id)
                    .arg(id < 3 ? QStringLiteral("db1:3301") : QStringLiteral("old:1")));
        }
        QCOMPARE(fixture.get("/api/ack-recovery/1").status, 500);
        QCOMPARE(fixture.get("/api/ack-recovery/1?comment=").status, 500);
        QCOMPARE(fixture.get("/api/ack-recovery/4?comment=seen").body, ok("1 recoveries acknowledged", R"("4")"));
        QCOMPARE(fixture.get("/api/ack-recovery/uid/u:2?comment=seen").body,
                 ok("1 recoveries acknowledged", R"("u:2")"));
        QCOMPARE(fixture.get("/api/ack-recovery/99?comment=seen").body, ok("0 recoveries acknowledged", R"("99")"));
        QCOMPARE(fixture.get("/api/ack-recovery/instance/db3/3301?comment=seen").body,
                 ok("1 recoveries acknowledged", R"({"Hostname":"db3","Port":3301})"));
        QCOMPARE(fixture.get("/api/ack-recovery/cluster/main?comment=well%20seen").body,
                 ok("1 recoveries acknowledged", R"("db1:3301")"));
        QCOMPARE(fixture.store.rows("select acknowledged_by || ' ' || acknowledge_comment from topology_recovery where "
                                    "recovery_id = 1"),
                 QStringList{QStringLiteral("orchestrator well seen")});
        QCOMPARE(fixture.get("/api/ack-all-recoveries?comment=seen").body,
                 ok("0 recoveries acknowledged", R"("seen")"));
    }

    void listsBlockedRecoveries()
    {
        ServiceFixture fixture;
        QCOMPARE(fixture.get("/api/blocked-recoveries").body, "[]");
        fixture.store.run(QStringLiteral(
            "insert into blocked_topology_recovery (hostname, port, cluster_name, analysis, last_blocked_timestamp, "
            "blocking_recovery_id) values ('db1', 3301, 'db1:3301', 'DeadMaster', '2026-03-01 11:59:59', 7)"));
        const QByteArray blocked =
            R"([{"FailedInstanceKey":{"Hostname":"db1","Port":3301},"ClusterName":"db1:3301","Analysis":"DeadMaster",)"
            R"("LastBlockedTimestamp":"2026-03-01T11:59:59Z","BlockingRecoveryId":7}])";
        QCOMPARE(fixture.get("/api/blocked-recoveries").body, blocked);
        QCOMPARE(fixture.get("/api/blocked-recoveries/cluster/main").body, blocked);
        QCOMPARE(fixture.get("/api/blocked-recoveries/cluster/other").body, "[]");
    }

    void forgetsServersAndClusters()
    {
        ServiceFixture fixture;
        for (const ServerPtr &server : fixture.fleet.snapshot->servers)
            fixture.store.know(server);
        QCOMPARE(fixture.get("/api/forget/db2/3302").body, ok("Forgotten: db2:3302", kDb2));
        QCOMPARE(fixture.get("/api/forget-cluster/main").body, ok("Cluster forgotten: db1:3301, 2 servers", "null"));
        QCOMPARE(fixture.store.rows("select hostname from database_instance"), QStringList());
        QCOMPARE(fixture.store.decided.last(), QStringLiteral("forget-cluster orchestrator"));
    }

    void forgettingAClusterSaysWhatKeepsItsMasterReadOnly()
    {
        for (const bool madeWritable : {false, true}) {
            ServiceFixture fixture(
                {}, [madeWritable](ServiceFixture &f) { f.policy.recoverNonWriteableMaster = madeWritable; });
            for (const ServerPtr &server : fixture.fleet.snapshot->servers)
                fixture.store.know(server);
            QCOMPARE(
                fixture.get("/api/forget-cluster/main")
                    .field("Warning")
                    .contains(
                        "no longer makes db1:3301 writable after a restart. Remove read_only and super_read_only from its my.cnf"),
                madeWritable);
        }
    }

    /// Under ReadOnly every change is refused, tags included, which upstream forgot; questions are answered.
    void refusesWritesToReaders()
    {
        ServiceFixture fixture([](HttpOptions &options) { options.readOnly = true; });
        for (const char *path : {"/api/tag/db1/3301?tag=a", "/api/untag/db1/3301?tag=a", "/api/untag-all?tag=a%3Db",
                                 "/api/submit-masters-to-kv-stores", "/api/begin-downtime/db1/3301/o/r/1h",
                                 "/api/ack-all-recoveries?comment=c", "/api/disable-global-recoveries",
                                 "/api/submit-pool-instances/p", "/api/forget/db1/3301"})
            QCOMPARE(fixture.get(path).body, failed("Unauthorized"));
        for (const char *path : {"/api/tagged?tag=a", "/api/tags/db1/3301", "/api/maintenance", "/api/audit",
                                 "/api/cluster-pool-instances/main", "/api/bulk-promotion-rules"})
            QCOMPARE(fixture.get(path).status, 200);
        QCOMPARE(fixture.store.decided, QStringList());
    }

    void acceptsPost()
    {
        ServiceFixture fixture;
        QCOMPARE(fixture.ask("POST /api/begin-downtime/db1/3301/ops/disk/1h").status, 200);
        QCOMPARE(fixture.ask("POST /api/tags/db1/3301").status, 404);
    }

    void drawsTags()
    {
        ServiceFixture fixture;
        auto tagged = std::make_shared<Server>(*fixture.fleet.snapshot->find({QStringLiteral("db2"), 3302}));
        tagged->marks.tags = {{QStringLiteral("role"), QStringLiteral("etl")}, {QStringLiteral("b"), QString()}};
        fixture.fleet.put({tagged});
        const QString text = fixture.json("/api/topology-tags/main")[u"Details"].toString();
        QVERIFY2(text.contains(QStringLiteral("] [b,role=etl]\n")) && text.endsWith(QStringLiteral("] []")),
                 qPrintable(text));
    }
};

BATON_TEST(TstMarks)
#include "tst_marks.moc"
