// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/decisions/decisions.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/schema/schematables.h"
#include "server/store/tables/attributetable.h"
#include "server/store/tables/audittable.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/nodetable.h"
#include "server/store/tables/topologytable.h"
#include "tests/contract/subject.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

#include <QFile>
#include <QRegularExpression>

using namespace baton;
using namespace baton::test;

namespace {

QStringList linesOf(const QString &path)
{
    QFile file(QStringLiteral(BATON_TEST_DATA "/") + path);
    if (!file.open(QIODevice::ReadOnly))
        throw std::runtime_error("no test data");
    return QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts);
}

QStringList statementsOf(const QString &path)
{
    QStringList kept;
    for (const QString &line : linesOf(path)) {
        if (!line.startsWith(u"--"))
            kept.append(line);
    }
    return (kept.join(u'\n') + u'\n').split(QStringLiteral(";\n"), Qt::SkipEmptyParts);
}

void runAll(Database &database, const QString &path)
{
    for (const QString &statement : statementsOf(path)) {
        if (const auto done = database.write(statement); !done.ok())
            throw std::runtime_error(done.error().message.toStdString());
    }
}

/// A backend that orchestrator made and used, and that Baton has not touched.
struct Orchestrators {
    TestBackend backend;
    std::unique_ptr<Database> database = backend.connect();

    Orchestrators()
    {
        run(QStringLiteral("backend/%1.sql").arg(backend.isSqlite() ? u"sqlite" : u"mysql"));
        run(QStringLiteral("backend/rows.sql"));
    }
    void run(const QString &path) { runAll(*database, path); }
    /// How the tables of orchestrator are defined now.
    QStringList definitions()
    {
        QStringList list;
        for (const UpstreamTable &table : upstreamTables(database->engine())) {
            const QString name = QString::fromLatin1(table.name);
            const auto add = [&](const Row &row, int column) {
                // The counter's present value is no part of the definition.
                static const QRegularExpression counter(QStringLiteral(" AUTO_INCREMENT=[0-9]+"));
                // Baton may widen a column's character set, which orchestrator does not notice.
                static const QRegularExpression script(
                    QStringLiteral(" (CHARACTER SET|COLLATE) [a-z0-9_]+(?=[^)]*,?$)"),
                    QRegularExpression::MultilineOption);
                list.append(row.text(column).remove(counter).remove(script));
            };
            const auto read = backend.isSqlite()
                ? database->read(QStringLiteral("select sql from sqlite_master where tbl_name = ? order by name"),
                                 {name}, [&](const Row &row) { add(row, 0); })
                : database->read(QStringLiteral("show create table ") + name, {}, [&](const Row &row) { add(row, 1); });
            if (!read.ok())
                throw std::runtime_error(read.error().message.toStdString());
        }
        return list;
    }
    QString value(const QString &sql)
    {
        QString result;
        (void)database->read(sql, {}, [&](const Row &row) { result = row.text(0); });
        return result;
    }
};

/// The type of a MySQL column as every server would tell it: without the display width of integers.
QString plainType(QString type)
{
    static const QRegularExpression width(QStringLiteral("int\\([0-9]+\\)"));
    static const QRegularExpression charset(QStringLiteral(" charset .*"));
    return type.remove(charset).replace(width, QStringLiteral("int"));
}

QString plainDefault(QString value)
{
    if (value.isNull() || value == u"NULL")
        return {};
    if (value.startsWith(u"current_timestamp", Qt::CaseInsensitive))
        return QStringLiteral("now");
    return value.remove(u'\'');
}

} // namespace

/// What each engine guarantees: upstream's schema, and the take-over of orchestrator's backend.
class TstBackendContract : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void columnsAreUpstreams();
    void indexesAreUpstreams();
    void orchestratorsRowsAreRead();
    void orchestratorsTablesStayAsTheyAre();
    void gotcha_longValuesHinderNoWrite();
    void textsAreInEveryScript();
    void aReleasedStoreOpensWhole_data();
    void aReleasedStoreOpensWhole();
    void thePastOfATopologyIsKept();
};

void TstBackendContract::columnsAreUpstreams()
{
    TempStore store;
    BATON_ONLY_IF(!store.backend.isSqlite(), "tests/unit/store/tst_schema.cpp looks at SQLite's columns");
    int rows = 0;
    for (const QString &line : linesOf(QStringLiteral("schema/mysqlcolumns.tsv"))) {
        const QStringList row = line.split(u'\t');
        if (line.startsWith(u'#'))
            continue;
        ++rows;
        QStringList found;
        VERIFY_OK(store.db().read(
            QStringLiteral("select column_type, lower(is_nullable), column_default, ordinal_position, "
                           "coalesce(character_set_name, '') from information_schema.columns where table_schema = "
                           "database() and table_name = ? and column_name = ?"),
            {row[0], row[1]}, [&](const Row &r) {
                const QString charset =
                    r.text(4) == u"utf8mb4" || !r.text(4).startsWith(u"utf8") ? r.text(4) : QStringLiteral("utf8");
                const QString value = r.isNull(2) ? QString() : r.text(2);
                found = {plainType(r.text(0)), r.text(1), plainDefault(value), r.text(3), charset};
            }));
        const bool isUtf8 = row[2].contains(u"charset utf8");
        const bool isText = row[2].contains(u"char(") || row[2].contains(u"text") || row[2].startsWith(u"enum");
        const QString wanted = row[4] == u"(none)" ? QString() : row[4];
        if (row[3].startsWith(u"undeclared") && found.size() > 2)
            found[1] = row[3]; // as the server has it
        const QStringList expected = {plainType(row[2]), row[3], plainDefault(wanted), row[5],
                                      isUtf8 ? QStringLiteral("utf8")
                                             : (isText ? QStringLiteral("ascii") : QStringLiteral(""))};
        // Texts of `audit` are latin1 by default, and Baton may have widened a character set.
        if ((row[0] == u"audit" && isText && !isUtf8) || found.value(4) == u"utf8mb4")
            found.last() = expected.last();
        // Without explicit_defaults_for_timestamp a server gives a NOT NULL timestamp a default of its own.
        if (row[2] == u"timestamp" && wanted.isEmpty() && found.size() > 2)
            found[2] = QString();
        QCOMPARE(line + u'|' + found.join(u'|'), line + u'|' + expected.join(u'|'));
    }
    QCOMPARE(rows, 353);
}

void TstBackendContract::indexesAreUpstreams()
{
    TempStore store;
    BATON_ONLY_IF(!store.backend.isSqlite(), "tests/unit/store/tst_schema.cpp looks at SQLite's indexes");
    for (const QString &line : linesOf(QStringLiteral("schema/mysqlindexes.tsv"))) {
        if (line.startsWith(u'#'))
            continue;
        const QStringList row = line.split(u'\t');
        QStringList columns;
        QString unique;
        VERIFY_OK(store.db().read(
            QStringLiteral("select column_name, non_unique, sub_part from information_schema.statistics where "
                           "table_schema = database() and table_name = ? and index_name = ? order by seq_in_index"),
            {row[0], row[1]}, [&](const Row &r) {
                columns.append(r.isNull(2) ? r.text(0) : QStringLiteral("%1(%2)").arg(r.text(0), r.text(2)));
                unique = r.flag(1) ? QStringLiteral("no") : QStringLiteral("yes");
            }));
        QCOMPARE(row[0] + row[1] + unique + columns.join(u','), row[0] + row[1] + row[2] + row[3]);
    }
}

void TstBackendContract::orchestratorsRowsAreRead()
{
    Orchestrators made;
    Database &db = *made.database;
    VERIFY_OK(migrate(db));
    const auto servers = InstanceTable(db).loadAll();
    VERIFY_OK(servers);
    QCOMPARE(servers->size(), 2);
    const Server &db2 = servers->at(servers->at(0).key() == kDb2 ? 0 : 1);
    QVERIFY(db2.key() == kDb2 && db2.instance.replication.master == kDb1);
    QVERIFY(db2.observation.lastSeenWall == at(-62) && db2.observation.lastCheckedWall == at(-59));
    QCOMPARE(db2.instance.replication.executed.position, 4600);
    QCOMPARE(db2.instance.replication.lastIoError, QStringLiteral("error reconnecting to master"));
    QVERIFY(db2.instance.replication.secondsBehindMaster == 0 && !db2.instance.lagSeconds);

    const auto decided = DecisionTable(db).readAll(at(0));
    VERIFY_OK(decided);
    const Marks marks = decided->marks[kDb2];
    QVERIFY(marks.downtime && marks.downtime->end == at(3600));
    QCOMPARE(marks.downtime->reason, QStringLiteral("Wartung für die Platte"));
    QVERIFY(!marks.inMaintenance);
    QCOMPARE(int(marks.promotionRule), int(PromotionRule::Prefer));
    QCOMPARE(decided->clusterAlias[QStringLiteral("db1:3306")], QStringLiteral("shop"));

    RecoveryFilter all;
    const auto recoveries = RecoveryTable(db).list(all);
    VERIFY_OK(recoveries);
    QCOMPARE(recoveries->size(), 1);
    QVERIFY(recoveries->first().successor == kDb1 && recoveries->first().acknowledged);
    QCOMPARE(RecoveryTable(db).auditLines(recoveries->first().uid)->size(), 1);
    QCOMPARE(AuditTable(db).list(0)->size(), 1);
    // The lease of the orchestrator node is respected until it is overdue.
    NodeTable nodes(db);
    QVERIFY(!*nodes.attemptElection(QStringLiteral("baton1"), QStringLiteral("t"), at(-57)));
    QVERIFY(*nodes.attemptElection(QStringLiteral("baton1"), QStringLiteral("t"), at(0)));
}

void TstBackendContract::orchestratorsTablesStayAsTheyAre()
{
    Orchestrators made;
    Database &db = *made.database;
    const QStringList before = made.definitions();
    VERIFY_OK(migrate(db));
    StoreDecisionLog log(db);
    QVERIFY(
        log.submit(decision::beginDowntime(kMe, at(0), kDb1, {kMe, QStringLiteral("disk"), at(0), at(60)})).applied());
    QVERIFY(log.submit(decision::registerCandidate(kMe, at(0), kDb1, PromotionRule::MustNot)).applied());
    Recovery r;
    r.uid = QStringLiteral("u1");
    r.oldMaster = kDb2;
    r.clusterAlias = QStringLiteral("Käse");
    r.errors = {QStringLiteral("größer")};
    r.start = at(7200);
    r.nodeHost = r.nodeToken = QStringLiteral("baton1");
    QVERIFY(log.submit(decision::writeRecovery(kMe, r, {})).applied());
    r.end = at(7201);
    QVERIFY(log.submit(decision::resolveRecovery(kMe, r)).applied());
    auto odd = std::make_shared<Server>();
    odd->instance.key = {QStringLiteral("db3"), 3306};
    odd->observation.lastSeenWall = odd->observation.lastCheckedWall = at(0);
    odd->instance.dataCenter = QString(300, QChar(0x4e16)); // fits no column of upstream's
    VERIFY_OK(InstanceTable(db).saveAll({odd}));
    QCOMPARE(made.definitions(), before);
    QCOMPARE(made.value(QStringLiteral("select deployed_version from orchestrator_db_deployments")),
             QStringLiteral("3.2.6"));
    QCOMPARE(
        made.value(QStringLiteral("select promotion_rule from candidate_database_instance where hostname = 'db1'")),
        QStringLiteral("must_not"));
    QCOMPARE(made.value(QStringLiteral("select count(*) from database_instance")), QStringLiteral("3"));
    VERIFY_OK(migrate(db));
    QCOMPARE(made.definitions(), before);
}

/// Upstream's columns are narrow: a priority of one byte, a data centre of 32 characters. Longer values are cut there,
/// not refused; a running service uses the observed ones.
void TstBackendContract::gotcha_longValuesHinderNoWrite()
{
    TempStore store;
    auto server = std::make_shared<Server>();
    server->instance.key = kDb1;
    server->instance.semiSync.priority = 2586;
    server->instance.dataCenter = QString(300, u'd');
    server->everSeen = true;
    server->observation.contact = Contact::Answered;
    server->observation.lastSeenWall = server->observation.lastCheckedWall = at(0);
    VERIFY_OK(InstanceTable(store.db()).saveAll({server}));
    const auto all = InstanceTable(store.db()).loadAll();
    QVERIFY(all.ok());
    QCOMPARE(all->size(), 1);
    QVERIFY(all->first().instance.semiSync.priority >= 255);
    QVERIFY(all->first().instance.dataCenter.startsWith(QString(32, u'd')));
}

void TstBackendContract::textsAreInEveryScript()
{
    TempStore store;
    StoreDecisionLog log(store.db());
    const QString text = QStringLiteral("Bücher 本 🚨"), other = QStringLiteral("Bücher 本 🔥");
    QVERIFY(log.submit(decision::beginDowntime(kMe, at(0), kDb1, {text, other, at(0), at(60)})).applied());
    for (const QString &name : {text, other})
        QVERIFY(log.submit(decision::putTag(kMe, at(0), kDb1, name, text)).applied());
    QVERIFY(log.submit(decision::setClusterAliasOverride(kMe, at(0), kDb1.toString(), text)).applied());
    QVERIFY(log.submit(decision::setClusterAliasOverride(kMe, at(0), kDb2.toString(), other)).applied());
    QVERIFY(log.submit(decision::submitPool(kMe, at(0), text, {kDb1})).applied());
    QVERIFY(log.submit(decision::putHostAttribute(kMe, at(0), kDb1.host, text, other)).applied());
    QVERIFY(log.submit(decision::putKeyValues(kMe, at(0), {{text, other}})).applied());
    const auto decided = DecisionTable(store.db()).readAll(at(1));
    VERIFY_OK(decided);
    QCOMPARE(decided->marks[kDb1].downtime.value_or(Downtime{}).owner, text);
    QCOMPARE(decided->marks[kDb1].downtime.value_or(Downtime{}).reason, other);
    QCOMPARE(decided->tags[kDb1], (QMap<QString, QString>{{text, text}, {other, text}}));
    QCOMPARE(decided->aliasOverride[kDb1.toString()], text);
    QCOMPARE(decided->aliasOverride[kDb2.toString()], other);
    QCOMPARE(KeyValueTable(store.db()).value(text).valueOr({}).value_or(QString()), other);
    QCOMPARE(AttributeTable(store.db()).value(kDb1.host, text).valueOr({}).value_or(QString()), other);
    QVERIFY(log.submit(decision::deleteTag(kMe, at(2), kDb1, other)).result[u"ended"].toBool());

    auto server = std::make_shared<Server>();
    server->instance.key = kDb1;
    server->instance.dataCenter = text;
    server->instance.alias = other;
    server->everSeen = true;
    server->observation.contact = Contact::Answered;
    server->observation.lastSeenWall = server->observation.lastCheckedWall = at(0);
    VERIFY_OK(InstanceTable(store.db()).saveAll({server}));
    const auto servers = InstanceTable(store.db()).loadAll();
    QVERIFY(servers.ok() && servers->size() == 1);
    QCOMPARE(servers->first().instance.dataCenter, text);
    QCOMPARE(servers->first().instance.alias, other);
    AuditTable audit(store.db());
    VERIFY_OK(audit.add({0, at(0), QStringLiteral("note"), kDb1, {}, other}));
    QVERIFY(audit.list(0)->first().message.startsWith(QStringLiteral("Bücher 本 ")));
}

void TstBackendContract::aReleasedStoreOpensWhole_data()
{
    QTest::addColumn<int>("version");
    QTest::newRow("4") << 4;
    QTest::newRow("7") << 7;
}

/// The store as a service of version 4 left it in the middle of a failover, and as version 7 has upgraded that.
void TstBackendContract::aReleasedStoreOpensWhole()
{
    QFETCH(int, version);
    TestBackend backend;
    const auto database = backend.connect();
    runAll(*database,
           QStringLiteral("backend/version%1%2.sql").arg(version).arg(backend.isSqlite() ? u"sqlite" : u"mysql"));
    QCOMPARE(schemaVersion(*database).valueOr(0), version);
    VERIFY_OK(migrate(*database));
    QCOMPARE(schemaVersion(*database).valueOr(0), migrations().last().version);

    const auto decisions = DecisionTable(*database).readAll(at(0));
    VERIFY_OK(decisions);
    QCOMPARE(decisions->marks.value(key("db3.example")).downtime.value_or(Downtime{}).reason, QStringLiteral("disk"));
    QVERIFY(decisions->marks.value(key("db2.example")).inMaintenance);
    PlanTable plans(*database, PlanOwner{QStringLiteral("node"), QStringLiteral("token")});
    const auto left = plans.unfinished();
    VERIFY_OK(left);
    QCOMPARE(left->size(), 1);
    const UnfinishedPlan &plan = left->first();
    QCOMPARE(plan.plan.successor, (InstanceKey{QStringLiteral("127.0.0.1"), 22002}));
    QCOMPARE(plan.steps.size(), 1);
    QCOMPARE(plan.steps.first().prior[u"ioThread"].toString(), QStringLiteral("Yes"));
    QVERIFY2(*plans.claimPlan(plan.uid), "nobody ran it: that was not recorded yet");
    VERIFY_OK(plans.closePlan(plan.uid, PlanState::Undone, at(1)));
    QCOMPARE(plans.unfinished()->size(), 0);
}

void TstBackendContract::thePastOfATopologyIsKept()
{
    TestBackend backend;
    const auto database = backend.connect();
    VERIFY_OK(migrate(*database));
    TopologyTable table(*database);
    const InstanceKey a = key("a"), b = key("b"), c = key("c");
    const QString ofA = a.toString(), ofB = b.toString();
    VERIFY_OK(table.add({{a, at(0), {}, ofA}, {b, at(0), a, ofA, PastState::Ok, true}, {c, at(0), {}, c.toString()}}));
    VERIFY_OK(table.add({{a, at(10), {}, ofA, PastState::Silent},
                         {b, at(10), {}, ofB},
                         {c, at(10), {}, c.toString(), PastState::Gone}}));
    VERIFY_OK(table.add({{a, at(30), b, ofB, PastState::Ok, true}}));
    const auto told = [&] {
        QStringList words;
        for (const TopologyChange &one : table.ofClusters({ofB}).valueOr({}))
            words << QStringLiteral("%1 %2<%3 %4")
                         .arg(QString::number((one.since - at(0)) / 1s), one.key.host, one.master.host,
                              toString(one.state));
        return words.join(QStringLiteral(", "));
    };
    QCOMPARE(told(), QStringLiteral("0 a< ok, 0 b<a ok, 10 a< silent, 10 b< ok, 30 a<b ok"));
    const PastTopology newest = table.newest().valueOr({});
    QCOMPARE(newest.size(), 2);
    QVERIFY(newest.value(a).says({a, {}, b, ofB, PastState::Ok, true}) && newest.value(b).says({b, {}, {}, ofB}));
    VERIFY_OK(table.purge(at(20)));
    QCOMPARE(told(), QStringLiteral("20 a< silent, 20 b< ok, 30 a<b ok"));
    QCOMPARE(table.ofClusters({c.toString()})->size(), 0);
}

BATON_TEST(TstBackendContract)
#include "tst_backend.moc"
