// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/edge/forwarding.h"
#include "server/store/recoveries/plantable.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/servicefixture.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstInsight : public QObject
{
    Q_OBJECT

    static QString column(const QJsonValue &rows, QStringView name)
    {
        QStringList cells;
        for (const QJsonValue &row : rows.toArray())
            cells << row[name].toVariant().toString();
        return cells.join(u' ');
    }
    static QByteArray text(const QJsonValue &list)
    {
        return QJsonDocument(list.toArray()).toJson(QJsonDocument::Compact);
    }
    static void answerWith(ServiceFixture &fixture, const QList<ResultSet> &sets)
    {
        fixture.open = [sets](const InstanceKey &) {
            auto session = std::make_unique<ScriptedSession>();
            session->then(sets);
            return session;
        };
    }

private Q_SLOTS:
    void aReaderIsToldSoAndSeesNeitherStatementsNorSettings()
    {
        ServiceFixture fixture([](HttpOptions &options) {
            options.access.method = AccessMethod::Proxy;
            options.access.powerUsers = {u"ann"_s};
        });
        const auto rightsIn = [](const QByteArray &body) {
            QJsonObject told = QJsonDocument::fromJson(body).object();
            told.remove(u"node");
            return QJsonDocument(told).toJson(QJsonDocument::Compact);
        };
        QCOMPARE(rightsIn(fixture.ask("GET /api/v2/caller", "X-Forwarded-User: ann\r\n").body),
                 R"({"mayWrite":true,"user":"ann"})");
        QCOMPARE(rightsIn(fixture.ask("GET /api/v2/caller", "X-Forwarded-User: bob\r\n").body),
                 R"({"mayWrite":false,"user":"bob"})");
        for (const char *request : {"POST /api/v2/settings", "POST /api/v2/sessions/db1/3301"})
            QVERIFY(fixture.ask(request, "X-Forwarded-User: bob\r\n").body.contains("Unauthorized"));
        QCOMPARE(
            rightsIn(ServiceFixture([](HttpOptions &options) { options.readOnly = true; }).get("/api/v2/caller").body),
            R"({"mayWrite":false,"user":""})");
    }

    void settingsHoldNoSecretAndSayWhetherTheyCount()
    {
        ServiceFixture fixture;
        fixture.settings.backendDb = u"sqlite"_s;
        fixture.settings.webhookSecret = u"s3cret"_s;
        fixture.settings.replicationCredentialsQuery = u"SELECT 'repl', 's3cret'"_s;
        QVERIFY(!fixture.get("/api/v2/settings").body.contains("s3cret"));
        QHash<QString, QJsonValue> told;
        for (const QJsonValue &row : fixture.json("/api/v2/settings").toArray())
            told.insert(row[u"key"].toString(), row);
        QCOMPARE(told.value(u"WebhookSecret"_s)[u"isDefault"], false);
        QCOMPARE(told.value(u"AuditPurgeDays"_s)[u"isDefault"], true);
        QCOMPARE(told.value(u"AuditPurgeDays"_s)[u"whyUnused"].toString(), QString());
        QVERIFY(told.value(u"MySQLOrchestratorHost"_s)[u"whyUnused"].toString().contains(u"sqlite"));
    }

    void theAuditTellsEachActOnceAndIsSearched()
    {
        ServiceFixture fixture;
        Database &database = *fixture.store.database;
        const InstanceKey db2{u"db2"_s, 3302}, db3{u"db3"_s, 3303};
        const Wall now = fixture.clock.wall();
        Plan plan;
        plan.kind = kChangeKind.toString();
        plan.summary = u"Move it."_s;
        plan.order = {u"relocate"_s, db3, db2, {}, u"ann"_s, {}, false, u"10.0.0.7"_s};
        VERIFY_OK(AuditTable(database).add({0, now - 1h, u"relocate"_s, db3, {}, u"by an earlier program"_s}));
        VERIFY_OK(PlanTable(database).savePlan(u"change:1"_s, plan, now + 500ms, PlanState::Done));
        VERIFY_OK(AuditTable(database).add({0, now + 900ms, u"relocate"_s, db3, {}, u"Move it. By ann"_s}));
        VERIFY_OK(AuditTable(database).add({0, now + 5s, u"begin-downtime"_s, db2, {}, u"owner: bob"_s}));
        const QJsonValue all = fixture.json("/api/v2/audit");
        QCOMPARE(column(all[u"acts"], u"text"), u"owner: bob Move it. by an earlier program"_s);
        QVERIFY(all[u"hasMarks"].toBool() && all[u"isWhole"].toBool());
        const QJsonValue found = fixture.json("/api/v2/audit?search=DB3+ann")[u"acts"];
        QCOMPARE(column(found, u"by") + column(found, u"from") + column(found, u"outcome"), u"ann10.0.0.7done"_s);
        const AuditTrail newest = fixture.records.trail({}, 1).valueOr({});
        QVERIFY(newest.acts.size() == 1 && !newest.isWhole);
    }

    void theAuditParsesAPlanOnceAndFollowsItsState()
    {
        ServiceFixture fixture;
        Database &database = *fixture.store.database;
        PlanTable plans(database);
        const Wall now = fixture.clock.wall();
        const auto shown = [&fixture] {
            const QJsonValue acts = fixture.json("/api/v2/audit")[u"acts"];
            return QString(column(acts, u"text") + u' ' + column(acts, u"outcome"));
        };
        Plan plan;
        plan.summary = u"first"_s;
        VERIFY_OK(plans.savePlan(u"1"_s, plan, now));
        QCOMPARE(shown(), u"first open"_s);
        plan.summary = u"second"_s;
        VERIFY_OK(plans.replacePlan(u"1"_s, plan, now));
        QCOMPARE(shown(), u"second open"_s);
        VERIFY_OK(plans.closePlan(u"1"_s, PlanState::Done, now));
        VERIFY_OK(database.write(u"update baton_plan set json = ''"_s));
        QCOMPARE(shown(), u"second done"_s);
    }

    void theHistoryHasEachChangeOnceWithOrWithoutTheAudit()
    {
        ServiceFixture fixture;
        Database &database = *fixture.store.database;
        const InstanceKey db2{u"db2"_s, 3302}, db3{u"db3"_s, 3303};
        const Wall now = fixture.clock.wall();
        Cluster cluster;
        Plan plan;
        plan.kind = kChangeKind.toString();
        plan.clusterName = cluster.name = u"db1:3301"_s;
        plan.summary = u"Move it."_s;
        plan.order = {u"relocate"_s, db3, db2, {}, u"ann"_s};
        VERIFY_OK(PlanTable(database).savePlan(u"1"_s, plan, now - 2h, PlanState::Failed));
        VERIFY_OK(PlanTable(database).savePlan(u"2"_s, plan, now - 1h, PlanState::Done));
        VERIFY_OK(PlanTable(database).savePlan(u"3"_s, plan, now, PlanState::Done));
        VERIFY_OK(AuditTable(database).add({0, now, u"relocate"_s, db3, cluster.name, u"audited"_s}));
        const auto texts = [&fixture](const auto &subject) {
            QStringList found;
            for (const Happening &one : fixture.records.happenings(subject).valueOr({}))
                found << one.text;
            return found;
        };
        QCOMPARE(texts(db3), (QStringList{u"audited"_s, u"Move it. By ann"_s, u"failed: Move it. By ann"_s}));
        QCOMPARE(texts(cluster), texts(db3));
        QCOMPARE(texts(db2), QStringList());
    }

    void aForwardedRequestNamesBothAddresses()
    {
        HttpRequest first, second;
        first.head.method = "POST";
        first.peer = QHostAddress(u"::ffff:10.0.0.7"_s);
        QCOMPARE(originOf(first), u"10.0.0.7"_s);
        QVERIFY(forwardedRequest(first, "leader").contains(kForwardedField + ": 10.0.0.7\r\n"));
        second.peer = QHostAddress(u"10.0.0.2"_s);
        second.head.fields = {{kForwardedField, "10.0.0.7"}};
        QCOMPARE(originOf(second), u"10.0.0.7 via 10.0.0.2"_s);
        second.head.fields = {{kForwardedField, "1"}};
        QCOMPARE(originOf(second), u"10.0.0.2"_s);
    }

    void aTimelineHasTheServersOfTheClustersFormerNames()
    {
        ServiceFixture fixture;
        const InstanceKey db1{u"db1"_s, 3301}, db2{u"db2"_s, 3302}, left{u"left"_s, 1}, other{u"other"_s, 1};
        const Wall then = fixture.clock.wall();
        VERIFY_OK(TopologyTable(*fixture.store.database)
                      .add({{db1, then, db2, db2.toString()},
                            {left, then, db2, db2.toString()},
                            {other, then, {}, other.toString()},
                            {db1, then + 1s, {}, db1.toString()}}));
        const QJsonValue told = fixture.json("/api/v2/timeline/main");
        QCOMPARE(column(told, u"server"), u"db1:3301 left:1 db1:3301"_s);
        QCOMPARE(column(told, u"master"), u"db2:3302 db2:3302 "_s);
        QCOMPARE(fixture.get("/api/v2/timeline/nothing").status, 500);
    }

    void curvesKeepTheHighestValuesOfSixHours()
    {
        ServiceFixture fixture;
        const InstanceKey db2{u"db2"_s, 3302};
        const auto note = [&](Duration at, std::optional<qint64> lag) {
            FleetSnapshot fleet = *fixture.fleet.snapshot;
            Server server = *fleet.find(db2);
            server.instance.lagSeconds = lag;
            fleet.servers.insert(db2, std::make_shared<const Server>(server));
            fixture.curves.note(fleet, Mono(100h) + at);
        };
        const auto lags = [&] { return fixture.json("/api/v2/curves/instance/db2/3302")[u"curves"][0][u"lagSeconds"]; };
        note(0s, 7);
        note(10s, 2);
        note(30s, std::nullopt);
        note(90s, 1'000'000);
        QCOMPARE(text(lags()), "[7,null,null,65504]");
        QCOMPARE(fixture.curves.of(fixture.fleet.snapshot->servers.keys(), 1).value(0).key, db2);
        QCOMPARE(column(fixture.json("/api/v2/curves/main")[u"curves"], u"server"), u"db1:3301 db2:3302 db3:3303"_s);
        note(6h + 60s, 0);
        QCOMPARE(lags().toArray().size(), Curves::kPeriods);
        QCOMPARE(lags()[0].toInt(), 65504);
        note(100h, 3);
        QVERIFY(lags().toArray().size() == Curves::kPeriods && lags()[0].isNull() && lags().toArray().last() == 3);
    }

    void clientsThatWorkAreListedFirst()
    {
        ServiceFixture fixture;
        answerWith(fixture,
                   {oneRow({{u"id"_s, u"9"_s}, {u"user"_s, u"baton"_s}}),
                    ResultSet({u"Id"_s, u"User"_s, u"Host"_s, u"Command"_s, u"Time"_s, u"State"_s, u"Info"_s},
                              {{u"1"_s, u"repl"_s, u"h"_s, u"Binlog Dump"_s, u"900"_s, u""_s, std::nullopt},
                               {u"2"_s, u"app"_s, u"h"_s, u"Sleep"_s, u"500"_s, u""_s, std::nullopt},
                               {u"3"_s, u"app"_s, u"h"_s, u"Query"_s, u"4"_s, u""_s, u"SELECT 1"_s},
                               {u"4"_s, u"app"_s, u"h"_s, u"Query"_s, u"40"_s, u""_s, u"SELECT 2"_s},
                               {u"9"_s, u"baton"_s, u"h"_s, u"Query"_s, u"0"_s, u""_s, u"SHOW"_s}})});
        const QJsonValue told = fixture.json("/api/v2/sessions/db1/3301");
        QCOMPARE(column(told, u"id"), u"4 3 2 1"_s);
        QCOMPARE(column(told, u"isServersOwn"), u"false false false true"_s);
        QCOMPARE(fixture.get("/api/v2/sessions/stranger/3306").status, 500);
    }

    void binaryLogsAreListedWithTheirSizes()
    {
        ServiceFixture fixture;
        answerWith(fixture, {oneRow({{u"Log_name"_s, u"bin.000007"_s}, {u"File_size"_s, u"5000000000"_s}})});
        QCOMPARE(fixture.get("/api/v2/binary-logs/db1/3301").body, R"([{"bytes":5000000000,"name":"bin.000007"}])");
    }
};

BATON_TEST(TstInsight)
#include "tst_insight.moc"
