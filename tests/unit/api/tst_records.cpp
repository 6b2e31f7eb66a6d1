// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/recoveries/recoverytable.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/servicefixture.h"

using namespace baton;
using namespace baton::test;

namespace {

Detection detection(const ServiceFixture &fixture, const QString &host, const QString &alias)
{
    Detection one;
    one.key = {host, 3306};
    one.code = AnalysisCode::DeadMaster;
    one.clusterName = host + QStringLiteral(":3306");
    one.clusterAlias = alias;
    one.replicas = {{QStringLiteral("r"), 3306}};
    one.at = fixture.clock.wall();
    return one;
}

/// A stored recovery of db1:3306; ended `ago` before now, or running.
Recovery stored(ServiceFixture &fixture, const QString &uid, std::optional<Duration> ago)
{
    RecoveryTable table(*fixture.store.database);
    Recovery one = fixture.recovery();
    one.uid = uid;
    one.id = 0;
    one.oldMaster = {uid, 3306};
    one.start = fixture.clock.wall() - std::chrono::hours(1);
    const auto registered = table.registerRecovery(one, {Duration::zero(), true});
    if (!registered || !registered->registered)
        qFatal("not registered");
    if (ago) {
        one.successor = {QStringLiteral("db2"), 3302};
        one.end = fixture.clock.wall() - *ago;
        one.successful = true;
        if (!table.resolve(one).ok())
            qFatal("not resolved");
    }
    return one;
}

QString uids(const QJsonValue &list)
{
    QStringList found;
    for (const QJsonValue &each : list.toArray())
        found.append(each[u"UID"].toString());
    return found.join(u' ');
}

} // namespace

class TstRecords : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void listsDetections()
    {
        ServiceFixture fixture;
        QCOMPARE(fixture.get("/api/audit-failure-detection").body, "[]");
        RecoveryTable table(*fixture.store.database);
        const auto first = table.registerDetection(detection(fixture, QStringLiteral("a"), QStringLiteral("one")), 1s);
        const auto second = table.registerDetection(detection(fixture, QStringLiteral("b"), QStringLiteral("two")), 1s);
        QVERIFY(first.ok() && second.ok());
        const QJsonArray all = fixture.json("/api/audit-failure-detection").toArray();
        QCOMPARE(all.size(), 2);
        QCOMPARE(all[0][u"Id"].toInt(), int(second->id));
        QCOMPARE(all[0][u"AnalysisEntry"][u"Analysis"].toString(), QStringLiteral("DeadMaster"));
        QCOMPARE(all[0][u"AnalysisEntry"][u"StartActivePeriod"].toString(), QStringLiteral("2026-03-01T12:00:00Z"));
        QVERIFY(all[0][u"AllErrors"].isNull() && all[0][u"SuccessorKey"].isNull());
        QCOMPARE(fixture.json("/api/audit-failure-detection/1").toArray().size(), 0);
        QCOMPARE(fixture.json("/api/audit-failure-detection/x").toArray().size(), 2);
        QCOMPARE(fixture.json("/api/audit-failure-detection/-3").toArray().size(), 2);
        const QByteArray byId = "/api/audit-failure-detection/id/" + QByteArray::number(first->id);
        QCOMPARE(fixture.json(byId)[0][u"AnalysisEntry"][u"AnalyzedInstanceKey"][u"Hostname"].toString(),
                 QStringLiteral("a"));
        QCOMPARE(fixture.json("/api/audit-failure-detection/id/0").toArray().size(), 2);
        QCOMPARE(fixture.json("/api/audit-failure-detection/alias/one").toArray().size(), 1);
        QCOMPARE(fixture.json("/api/audit-failure-detection/alias/one/1").toArray().size(), 0);
    }

    void listsActiveAndRecentRecoveries()
    {
        ServiceFixture fixture;
        stored(fixture, QStringLiteral("old"), 6min);
        stored(fixture, QStringLiteral("fresh"), 4min);
        stored(fixture, QStringLiteral("running"), {}); // the last one: while it runs no other begins
        QCOMPARE(uids(fixture.json("/api/active-cluster-recovery/db1:3301")), QStringLiteral("running"));
        QCOMPARE(uids(fixture.json("/api/active-cluster-recovery/main")), QString()); // the exact name only
        QCOMPARE(uids(fixture.json("/api/recently-active-cluster-recovery/db1:3301")), QStringLiteral("fresh"));
        QCOMPARE(uids(fixture.json("/api/recently-active-instance-recovery/db2/3302")), QStringLiteral("fresh"));
        QCOMPARE(uids(fixture.json("/api/recently-active-instance-recovery/fresh/3306")), QString());
    }

    void tellsHowAnalysesChanged()
    {
        ServiceFixture fixture;
        QCOMPARE(fixture.get("/api/replication-analysis-changelog").body, "null");
        AnalysisTable table(*fixture.store.database);
        const InstanceKey key{QStringLiteral("db1"), 3306};
        const QStringList codes{QStringLiteral("NoProblem"), QStringLiteral("DeadMaster"), QStringLiteral("DeadMaster"),
                                QStringLiteral("NoProblem")};
        for (const QString &code : codes) {
            QVERIFY(table.note(key, code, fixture.clock.wall()).ok());
            fixture.clock.pass(1s);
        }
        QVERIFY(table.note({QStringLiteral("db9"), 1}, QStringLiteral("UnreachableMaster"), fixture.clock.wall()).ok());
        const QByteArray expected =
            R"([{"AnalyzedInstanceKey":{"Hostname":"db1","Port":3306},"Changelog":["2026-03-01T12:00:01Z;DeadMaster,",)"
            R"("2026-03-01T12:00:03Z;NoProblem,"]},{"AnalyzedInstanceKey":{"Hostname":"db9","Port":1},"Changelog":[)"
            R"("2026-03-01T12:00:04Z;UnreachableMaster,"]}])";
        QCOMPARE(fixture.get("/api/replication-analysis-changelog").body, expected);
        QVERIFY(table.purge(fixture.clock.wall()).ok());
        QCOMPARE(fixture.json("/api/replication-analysis-changelog").toArray().size(), 1);
    }

    void writesTimesAsTheBackendDoes()
    {
        ServiceFixture fixture([](HttpOptions &options) { options.timeForm = TimeForm::MySql; });
        AnalysisTable table(*fixture.store.database);
        QVERIFY(table.note({QStringLiteral("a"), 1}, QStringLiteral("DeadMaster"), fixture.clock.wall()).ok());
        QVERIFY(
            fixture.get("/api/replication-analysis-changelog").body.contains("\"2026-03-01 12:00:00;DeadMaster,\""));
    }

    void findsEquivalentPlaces()
    {
        ServiceFixture fixture;
        const QByteArray path = "/api/master-equivalent/db1/3306/binlog.000007/120";
        QCOMPARE(fixture.json(path)[u"Details"], QJsonValue());
        QVERIFY(fixture.store.database
                    ->write(QStringLiteral(
                        "insert into master_position_equivalence (master1_hostname, master1_port, "
                        "master1_binary_log_file, master1_binary_log_pos, master2_hostname, master2_port, "
                        "master2_binary_log_file, master2_binary_log_pos, last_suggested) values ('db1', "
                        "3306, 'binlog.000007', 120, 'db2', 3307, 'binlog.000001', 4, '2026-01-01 00:00:00')"))
                    .ok());
        const QByteArray expected = R"("Details":[{"Key":{"Hostname":"db2","Port":3307},"Coordinates":{"LogFile":)"
                                    R"("binlog.000001","LogPos":4,"Type":0}}]})";
        QVERIFY(fixture.get(path).body.endsWith(expected));
        QCOMPARE(fixture.json("/api/master-equivalent/db2/3307/binlog.000001/4")[u"Details"].toArray().size(), 1);
        QCOMPARE(fixture.get("/api/master-equivalent/db1/3306/binlog.000007/x").status, 500);
    }

    void explainsAServer()
    {
        ServiceFixture fixture;
        const QByteArray path = "/api/v2/explain/instance/db1/3301";
        QCOMPARE(fixture.json(path)[u"summary"].toString(),
                 u"Baton would not fail over: RecoverMasterClusterFilters does not name cluster db1:3301.");
        fixture.fleet.views = {fixture.deadMaster()};
        AnalysisTable table(*fixture.store.database);
        const InstanceKey key{QStringLiteral("db1"), 3301};
        QVERIFY(table.note(key, QStringLiteral("UnreachableMaster"), fixture.clock.wall()).ok());
        QVERIFY(table.note(key, QStringLiteral("DeadMaster"), fixture.clock.wall()).ok());
        Recovery recovery = stored(fixture, QStringLiteral("db9"), 1h);
        const QJsonValue told = fixture.json(path);
        QVERIFY(told[u"summary"].toString().contains(QStringLiteral("Baton does not act")));
        QCOMPARE(told[u"server"][u"marks"][u"promotionRule"].toString(), QStringLiteral("neutral"));
        QCOMPARE(told[u"findings"][0][u"evidence"][u"witnesses"].toArray().size(), 1);
        QMap<QString, bool> gates;
        for (const QJsonValue &gate : told[u"gates"].toArray())
            gates.insert(gate[u"gate"].toString(), gate[u"open"].toBool());
        QCOMPARE(gates.value(toString(Gate::FilteredOut), true), false);
        QCOMPARE(gates.value(toString(Gate::NotLeader), false), true);
        QCOMPARE(told[u"analyses"][0][u"code"].toString(), QStringLiteral("DeadMaster"));
        QCOMPARE(told[u"analyses"][0][u"key"][u"Port"].toInt(), 3301);
        QVERIFY(told[u"text"].toString().contains(QStringLiteral("evidence from db2:3302: master-dead")));
        QCOMPARE(fixture.json("/api/v2/explain/instance/db2/3302")[u"recoveries"][0][u"UID"].toString(), recovery.uid);
        QCOMPARE(fixture.get("/api/v2/explain/instance/nobody/1").status, 500);
    }

    /// What a server's explanation has, a cluster's has too, of all its servers and all the names that it had.
    void explainsACluster()
    {
        ServiceFixture fixture;
        fixture.fleet.views = {fixture.deadMaster()};
        fixture.store.know(fixture.fleet.snapshot->find({QStringLiteral("db2"), 3302}));
        QVERIFY(AnalysisTable(*fixture.store.database)
                    .note({QStringLiteral("db2"), 3302}, QStringLiteral("DeadMaster"), fixture.clock.wall())
                    .ok());
        const Recovery recovery = stored(fixture, QStringLiteral("db9"), 1h);
        QVERIFY(AuditTable(*fixture.store.database)
                    .add({0, fixture.clock.wall(), QStringLiteral("recover-dead-master"), recovery.oldMaster,
                          QStringLiteral("db9:3306"), QStringLiteral("by itself")})
                    .ok());
        fixture.store.run(QStringLiteral("update topology_recovery set cluster_name = 'db9:3306'"));
        fixture.get("/api/begin-downtime/db2/3302/ops/disk/2h");
        const QJsonValue told = fixture.json("/api/v2/explain/main");
        QCOMPARE(told[u"cluster"][u"ClusterAlias"].toString(), QStringLiteral("main"));
        QCOMPARE(told[u"server"][u"instance"][u"Key"][u"Port"].toInt(), 3301);
        QMap<QString, bool> gates;
        for (const QJsonValue &gate : told[u"gates"].toArray())
            gates.insert(gate[u"gate"].toString(), gate[u"open"].toBool());
        QCOMPARE(gates.value(toString(Gate::FilteredOut), true), false);
        QCOMPARE(gates.value(toString(Gate::NotLeader), false), true);
        QVERIFY(gates.contains(toString(Gate::AntiFlapping)));
        QCOMPARE(told[u"recoveries"][0][u"UID"].toString(), recovery.uid);
        QCOMPARE(told[u"analyses"][0][u"key"][u"Port"].toInt(), 3302);
        QCOMPARE(told[u"audit"][0][u"type"].toString(), QStringLiteral("begin-downtime"));
        QCOMPARE(told[u"audit"][1][u"message"].toString(), QStringLiteral("by itself"));
        QCOMPARE(told[u"recordError"].toString(), QString());
        QVERIFY(told[u"text"].toString().startsWith(QStringLiteral("cluster db1:3301 (main), 3 servers\n")));
        QCOMPARE(fixture.get("/api/v2/explain/nobody").status, 500);
    }

    void explainsWithoutTheRecord()
    {
        ServiceFixture fixture;
        fixture.store.run(QStringLiteral("drop table topology_recovery"));
        const QJsonValue told = fixture.json("/api/v2/explain/main");
        QVERIFY(!told[u"recordError"].toString().isEmpty());
        QVERIFY(!told[u"gates"].toArray().isEmpty());
        QCOMPARE(told[u"recoveries"].toArray().size(), 0);
    }

    void takesSnapshotsOfTopologies()
    {
        ServiceFixture fixture;
        const QJsonValue answer = fixture.json("/api/snapshot-topologies");
        QCOMPARE(answer[u"Code"].toString(), QStringLiteral("OK"));
        QVERIFY(answer[u"Details"].isString());
    }

    void givesTheLeaseAway()
    {
        ServiceFixture fixture;
        const auto holder = [&fixture] {
            QString host;
            const auto read = fixture.store.database->read(QStringLiteral("select hostname from active_node"), {},
                                                           [&host](const Row &row) { host = row.text(0); });
            return read.ok() ? host : QStringLiteral("?");
        };
        QCOMPARE(fixture.get("/api/grab-election").status, 200);
        QCOMPARE(holder(), QStringLiteral("node1"));
        QCOMPARE(fixture.get("/api/reelect").status, 200);
        QCOMPARE(holder(), QString());
    }
};

BATON_TEST(TstRecords)
#include "tst_records.moc"
