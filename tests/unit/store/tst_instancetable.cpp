// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/instancetable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;

namespace {

std::shared_ptr<Server> answered(const char *host, Wall when)
{
    auto server = std::make_shared<Server>();
    server->instance.key = key(host);
    server->instance.version = ServerVersion::parse(QStringLiteral("8.0.36"), QStringLiteral("MySQL Community Server"));
    server->instance.versionComment = QStringLiteral("MySQL Community Server");
    server->everSeen = true;
    server->observation.contact = Contact::Answered;
    server->observation.lastSeenWall = server->observation.lastCheckedWall = server->observation.lastAttemptedWall =
        when;
    return server;
}

/// Every field that has a column, none at its default.
std::shared_ptr<Server> fullServer()
{
    auto server = answered("db2", at(5));
    Instance &i = server->instance;
    i.alias = QStringLiteral("second");
    i.uptimeSeconds = 77;
    i.serverId = 4000000000U;
    i.serverUuid = QStringLiteral("3e11fa47-71ca-11e1-9e33-c80aa9429562");
    i.readOnly = i.logBin = i.logReplicaUpdates = i.usingPseudoGtid = i.replicationCredentialsAvailable = true;
    i.binlogFormat = QStringLiteral("ROW");
    i.binlogRowImage = QStringLiteral("FULL");
    i.binlog = {QStringLiteral("binlog.000007"), 1234567890123};
    i.gtidMode = QStringLiteral("ON");
    i.gtidExecuted = QStringLiteral("3e11fa47-71ca-11e1-9e33-c80aa9429562:1-5");
    i.gtidPurged = QStringLiteral("3e11fa47-71ca-11e1-9e33-c80aa9429562:1");
    i.gtidErrant = QStringLiteral("3e11fa47-71ca-11e1-9e33-c80aa9429562:5");
    Replication &r = i.replication;
    r.master = key("db1");
    r.masterUuid = QStringLiteral("00000000-0000-0000-0000-000000000001");
    r.ioThread = ThreadState::Other;
    r.sqlThread = ThreadState::Running;
    r.read = {QStringLiteral("binlog.000003"), 40};
    r.executed = {QStringLiteral("binlog.000003"), 30};
    r.relayLog = {QStringLiteral("relay.000002"), 20};
    r.lastIoError = QStringLiteral("error connecting to master 'repl@db1'\nretry: 1 \u4e16");
    r.lastSqlError = QStringLiteral("\"quoted\"");
    r.secondsBehindMaster = 9;
    r.sqlDelay = 3;
    r.gtidUse = GtidUse::MySql;
    r.hasFilters = r.hasCredentials = r.usesTls = true;
    i.semiSync = {true, 2, true, true, true, true, 18446744073709551615U, 2, 3};
    i.group = {
        QStringLiteral("g"), false, QStringLiteral("ONLINE"), QStringLiteral("SECONDARY"), {key("db1"), key("db3")},
        key("db1"),          {}};
    i.replicas = {key("db4"), key("db5", 3307)};
    i.lagSeconds = 8;
    i.suggestedClusterAlias = QStringLiteral("shop");
    i.dataCenter = QStringLiteral("east");
    i.region = QStringLiteral("eu");
    i.physicalEnvironment = QStringLiteral("prod");
    server->clusterName = QStringLiteral("db1:3306");
    server->depth = 1;
    server->isCoMaster = true;
    server->ancestryUuid = QStringLiteral("a,b");
    server->observation.latency = 1500us;
    return server;
}

Server only(InstanceTable &table)
{
    const auto all = table.loadAll();
    return all.ok() && all->size() == 1 ? all->first() : Server{};
}

QString wholeRow(TempStore &store)
{
    QStringList columns;
    for (const InstanceColumn &column : instanceColumns())
        columns.append(QStringLiteral("quote(%1)").arg(QString::fromLatin1(column.name)));
    return store.value(QStringLiteral("select %1 from database_instance").arg(columns.join(QStringLiteral("||'|'||"))));
}

/// A row whose columns all have one value.
class ValueRow final : public Row
{
public:
    explicit ValueRow(QVariant value) : m_value(std::move(value)) {}
    bool isNull(int) const override { return m_value.isNull(); }
    QString text(int) const override { return m_value.toString(); }
    qint64 number(int) const override { return m_value.toLongLong(); }

private:
    const QVariant m_value;
};

} // namespace

class TstInstanceTable : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyColumnHasARow();
    void aServerComesBackAsItWas();
    void textsAreUpstreams();
    void lastSeenChangesOnlyByAnAnswer();
    void gotcha_aStubNeverBlanksAKnownRow();
    void whateverChangesIsWritten();
    void whatVanishedIsNotInsertedAgain();
    void forgetting();
    void keyListsAreReadInBothForms();
};

void TstInstanceTable::everyColumnHasARow()
{
    TempStore store;
    QStringList names;
    for (const InstanceColumn &column : instanceColumns())
        names.append(QString::fromLatin1(column.name));
    names.sort();
    QCOMPARE(names, store.columns(QStringLiteral("database_instance")));
}

void TstInstanceTable::aServerComesBackAsItWas()
{
    TempStore store;
    InstanceTable table(store.db());
    const auto saved = fullServer();
    VERIFY_OK(table.saveAll({saved}));
    const Server loaded = only(table);
    QCOMPARE(int(loaded.observation.contact), int(Contact::Never));
    QVERIFY(loaded.observation.lastSent == kNever);
    QVERIFY(loaded.everSeen);
    QVERIFY(loaded.observation.lastSeenWall == at(5));
    QVERIFY(loaded.observation.latency == 1500us);
    // Saved again it makes the very same row: nothing was lost on the way.
    TempStore second;
    auto again = std::make_shared<Server>(loaded);
    again->observation.contact = Contact::Answered;
    VERIFY_OK(InstanceTable(second.db()).saveAll({again}));
    QCOMPARE(wholeRow(second), wholeRow(store));
    QCOMPARE(loaded.instance.replication.lastIoError, saved->instance.replication.lastIoError);
    QCOMPARE(loaded.instance.semiSync.masterTimeoutMs, saved->instance.semiSync.masterTimeoutMs);
    QVERIFY(loaded.instance.replicas == saved->instance.replicas);
    QVERIFY(loaded.instance.group.primary == key("db1"));
}

void TstInstanceTable::textsAreUpstreams()
{
    TempStore store;
    auto server = fullServer();
    server->instance.replication.masterUuid.clear();
    VERIFY_OK(InstanceTable(store.db()).saveAll({server}));
    const auto column = [&](const char *name) {
        return store.value(QStringLiteral("select %1 from database_instance").arg(QString::fromLatin1(name)));
    };
    QCOMPARE(column("last_seen"), QStringLiteral("2026-03-01 12:00:05"));
    QCOMPARE(column("master_uuid"), QStringLiteral("No"));
    QCOMPARE(column("last_sql_error"), QStringLiteral("\"\\\"quoted\\\"\""));
    QCOMPARE(column("slave_hosts"),
             QStringLiteral("[{\"Hostname\":\"db4\",\"Port\":3306},{\"Hostname\":\"db5\",\"Port\":3307}]"));
    QCOMPARE(column("num_slave_hosts"), QStringLiteral("2"));
    QCOMPARE(column("major_version"), QStringLiteral("8.0"));
    QCOMPARE(column("replication_io_thread_state"), QStringLiteral("2"));
    QCOMPARE(column("slave_io_running"), QStringLiteral("0"));
    QCOMPARE(column("last_discovery_latency"), QStringLiteral("1500000"));
}

void TstInstanceTable::lastSeenChangesOnlyByAnAnswer()
{
    TempStore store;
    InstanceTable table(store.db());
    auto server = answered("db1", at(0));
    VERIFY_OK(table.saveAll({server}));
    auto failing = std::make_shared<Server>(*server);
    failing->observation.contact = Contact::Unreachable;
    failing->observation.lastCheckedWall = failing->observation.lastAttemptedWall = at(0) + 300ms;
    VERIFY_OK(table.saveAll({failing}));
    QCOMPARE(store.value(QStringLiteral("select last_seen from database_instance")),
             QStringLiteral("2026-03-01 12:00:00"));
    // A check that failed within the same second must not look like a success.
    QCOMPARE(store.value(QStringLiteral("select last_checked <= last_seen from database_instance")),
             QStringLiteral("0"));
    VERIFY_OK(table.saveAll({answered("db1", at(9) + 900ms)}));
    QCOMPARE(store.value(QStringLiteral("select last_checked <= last_seen from database_instance")),
             QStringLiteral("1"));
}

void TstInstanceTable::gotcha_aStubNeverBlanksAKnownRow()
{
    TempStore store;
    InstanceTable table(store.db());
    auto stub = std::make_shared<Server>();
    stub->instance.key = key("db2");
    VERIFY_OK(table.saveAll({stub}));
    QCOMPARE(store.value(QStringLiteral("select last_seen from database_instance")), QStringLiteral("(null)"));
    QVERIFY(!only(table).everSeen);
    VERIFY_OK(table.saveAll({fullServer()}));
    stub->observation.contact = Contact::Unreachable;
    stub->observation.lastAttemptedWall = at(100);
    VERIFY_OK(table.saveAll({stub}));
    QCOMPARE(only(table).instance.alias, QStringLiteral("second"));
    QVERIFY(only(table).observation.lastSeenWall == at(5));
    QVERIFY(only(table).observation.lastAttemptedWall == at(100));
}

/// Knowing the stored row saves writes, but never changes the result.
void TstInstanceTable::whateverChangesIsWritten()
{
    TempStore store;
    InstanceTable table(store.db());
    const ServerPtr was = fullServer();
    const ServerPtr other = answered("db2", at(60));
    for (const InstanceColumn &column : instanceColumns()) {
        auto now = std::make_shared<Server>(*was);
        column.set(*now, ValueRow(column.get(*other)), 0);
        VERIFY_OK(table.saveAll({was}));
        VERIFY_OK(table.saveAll({now}, {{was->key(), was}}));
        const QString row = wholeRow(store);
        VERIFY_OK(table.saveAll({now}));
        QCOMPARE(row, wholeRow(store));
    }
}

void TstInstanceTable::whatVanishedIsNotInsertedAgain()
{
    TempStore store;
    InstanceTable table(store.db());
    const ServerPtr first = answered("db1", at(0));
    const ServerPtr second = answered("db2", at(0));
    VERIFY_OK(table.saveAll({first, second}));
    VERIFY_OK(table.forget(key("db2")));
    VERIFY_OK(table.saveAll({answered("db1", at(7)), answered("db2", at(7))}, {{key("db1"), {}}, {key("db2"), {}}}));
    VERIFY_OK(
        table.saveAll({answered("db1", at(8)), answered("db2", at(8))}, {{key("db1"), first}, {key("db2"), second}}));
    QVERIFY(table.keys().valueOr({}) == QList<InstanceKey>{key("db1")});
    QVERIFY(only(table).observation.lastSeenWall == at(8));
}

void TstInstanceTable::forgetting()
{
    TempStore store;
    InstanceTable table(store.db());
    auto old = answered("db3", at(-1000));
    old->clusterName = QStringLiteral("db1:3306");
    auto member = answered("db2", at(0));
    member->clusterName = QStringLiteral("db1:3306");
    VERIFY_OK(table.saveAll({answered("db9", at(0)), member, old}));
    QCOMPARE(int(table.forget(key("db8")).error().code), int(ErrorCode::NotFound));
    QCOMPARE(table.forgetUnseen(at(-500)).valueOr(-1), 1);
    QCOMPARE(table.forgetCluster(QStringLiteral("db1:3306")).valueOr(-1), 1);
    QVERIFY(table.keys().valueOr({}) == QList<InstanceKey>{key("db9")});
}

void TstInstanceTable::keyListsAreReadInBothForms()
{
    const QList<InstanceKey> keys = {key("db1"), {QStringLiteral("fe80::1"), 3307}};
    QVERIFY(keysFromText(keysToJson(keys)) == keys);
    QVERIFY(keysFromText(keysToList(keys)) == keys);
    QCOMPARE(keysToList({key("a"), key("b", 1)}), QStringLiteral("a:3306,b:1"));
    QCOMPARE(keysFromText(QStringLiteral("[fd00::7]:3306,a:1")).size(), 2);
    QVERIFY(keysFromText({}).isEmpty());
    QVERIFY(keysFromText(QStringLiteral("[nonsense")).isEmpty());
    QCOMPARE(keysFromText(QStringLiteral("a:3306,:::,b:1")).size(), 2);
}

BATON_TEST(TstInstanceTable)
#include "tst_instancetable.moc"
