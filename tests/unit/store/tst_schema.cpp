// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/config/settings.h"
#include "server/store/schema/schema.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

#include <QFile>

using namespace baton;
using namespace baton::test;

namespace {

QList<QStringList> tsv(const char *name)
{
    QFile file(QStringLiteral(BATON_TEST_DATA "/schema/%1").arg(QString::fromLatin1(name)));
    QList<QStringList> rows;
    if (!file.open(QIODevice::ReadOnly))
        return rows;
    for (const QString &line : QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts)) {
        if (!line.startsWith(u'#'))
            rows.append(line.split(u'\t'));
    }
    return rows;
}

Migration creating(int version, const char *table)
{
    const QString sql = QStringLiteral("create table %1 (id integer)").arg(QString::fromLatin1(table));
    return {version, QString::fromLatin1(table), [sql](Database &database) -> Status {
                BATON_CHECK(database.write(sql));
                return Done{};
            }};
}

} // namespace

class TstSchema : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void columnsAreUpstreams();
    void indexesAreUpstreams();
    void upstreamsUniqueKeysHold();
    void migratingTwiceChangesNothing();
    void anOrchestratorBackendIsTakenOver();
    void aFailedMigrationLeavesNothing();
    void aNewerSchemaIsRefused();
    void openBackendFollowsTheSettings();
};

void TstSchema::columnsAreUpstreams()
{
    TempStore store;
    const auto expected = tsv("columns.tsv");
    QCOMPARE(expected.size(), 353);
    for (const QStringList &row : expected) {
        const QString where = QStringLiteral(" from pragma_table_info('%1') where name = '%2'").arg(row[0], row[1]);
        const QString what = row[0] + u'.' + row[1];
        QCOMPARE(what + store.value(QStringLiteral("select type") + where), what + row[2]);
        QCOMPARE(what + store.value(QStringLiteral("select case \"notnull\" when 1 then 'no' else 'yes' end") + where),
                 what + row[3]);
        QCOMPARE(what + store.value(QStringLiteral("select coalesce(dflt_value, '(none)')") + where), what + row[4]);
        QCOMPARE(what + store.value(QStringLiteral("select cid + 1") + where), what + row[5]);
    }
}

void TstSchema::indexesAreUpstreams()
{
    TempStore store;
    for (const QStringList &row : tsv("indexes.tsv")) {
        if (row[1].startsWith(u'(')) {
            QCOMPARE(row[0]
                         + store.value(
                             QStringLiteral("select group_concat(name) from (select name from pragma_table_info('%1') "
                                            "where pk > 0 order by pk)")
                                 .arg(row[0])),
                     row[0] + row[3]);
            continue;
        }
        QCOMPARE(
            row[1] + store.value(QStringLiteral("select group_concat(name) from pragma_index_info('%1')").arg(row[1])),
            row[1] + row[3]);
        QCOMPARE(row[1]
                     + store.value(QStringLiteral("select case \"unique\" when 1 then 'yes' else 'no' end from "
                                                  "pragma_index_list('%1') where name = '%2'")
                                       .arg(row[0], row[1])),
                 row[1] + row[2]);
    }
}

void TstSchema::upstreamsUniqueKeysHold()
{
    TempStore store;
    const QString sql =
        QStringLiteral("insert into topology_recovery (hostname, port, in_active_period, start_active_period, "
                       "end_active_period_unixtime, processing_node_hostname, processcing_node_token) values "
                       "('db1', 3306, 1, '', 0, '', '')");
    VERIFY_OK(store.db().write(sql));
    QVERIFY(!store.db().write(sql).ok());
    QVERIFY(
        !store.db()
             .write(QStringLiteral("insert into candidate_database_instance (hostname, port, promotion_rule) values "
                                   "('db1', 3306, 'sometimes')"))
             .ok());
}

void TstSchema::migratingTwiceChangesNothing()
{
    TempStore store;
    const QString count = QStringLiteral("select group_concat(sql) from sqlite_master");
    const QString before = store.value(count);
    VERIFY_OK(migrate(store.db()));
    QCOMPARE(store.value(count), before);
    QCOMPARE(schemaVersion(store.db()).valueOr(-1), migrations().last().version);
    int expected = 0;
    for (const Migration &migration : migrations())
        QCOMPARE(migration.version, ++expected);
}

void TstSchema::anOrchestratorBackendIsTakenOver()
{
    QTemporaryDir folder;
    auto opened = Database::open(folder.filePath(QStringLiteral("orchestrator.sqlite3")));
    VERIFY_OK(opened);
    Database &db = **opened;
    // An older deployment: a table without its newest columns, with a row in it.
    VERIFY_OK(db.write(
        QStringLiteral("create table candidate_database_instance (hostname varchar(128) not null, port smallint not "
                       "null, last_suggested timestamp not null default '', primary key (hostname, port))")));
    VERIFY_OK(db.write(
        QStringLiteral("insert into candidate_database_instance values ('db1', 3306, '2026-03-01 12:00:00')")));
    VERIFY_OK(migrate(db));
    QString rule;
    VERIFY_OK(db.read(QStringLiteral("select promotion_rule from candidate_database_instance where hostname = 'db1'"),
                      {}, [&](const Row &row) { rule = row.text(0); }));
    QCOMPARE(rule, QStringLiteral("neutral"));
}

void TstSchema::aFailedMigrationLeavesNothing()
{
    QTemporaryDir folder;
    auto opened = Database::open(folder.filePath(QStringLiteral("store.sqlite3")));
    VERIFY_OK(opened);
    Database &db = **opened;
    const Migration breaking = {2, QStringLiteral("breaks half way"), [](Database &database) -> Status {
                                    BATON_CHECK(database.write(QStringLiteral("create table half (id integer)")));
                                    return Error{ErrorCode::Storage, QStringLiteral("out of luck")};
                                }};
    const Status failed = migrate(db, {creating(1, "first"), breaking});
    QVERIFY(!failed.ok());
    QVERIFY2(failed.error().message.contains(u"breaks half way"), qPrintable(failed.error().message));
    QCOMPARE(schemaVersion(db).valueOr(-1), 1);
    // The next start goes on where this one stopped.
    VERIFY_OK(migrate(db, {creating(1, "first"), creating(2, "half")}));
    QCOMPARE(schemaVersion(db).valueOr(-1), 2);
}

void TstSchema::aNewerSchemaIsRefused()
{
    TempStore store;
    VERIFY_OK(store.db().write(QStringLiteral("insert into baton_schema values (999, 'from the future', 0)")));
    const Status refused = migrate(store.db());
    QVERIFY(!refused.ok());
    QCOMPARE(int(refused.error().code), int(ErrorCode::Storage));
    QVERIFY2(refused.error().message.contains(u"newer Baton"), qPrintable(refused.error().message));
}

void TstSchema::openBackendFollowsTheSettings()
{
    QTemporaryDir folder;
    Settings settings;
    settings.backendDb = QStringLiteral("sqlite3");
    settings.sqlite3DataFile = folder.filePath(QStringLiteral("store.sqlite3"));
    settings.panicIfDifferentDatabaseDeploy = true;
    QVERIFY(openBackend(settings).error().message.contains(u"PanicIfDifferentDatabaseDeploy"));
    settings.panicIfDifferentDatabaseDeploy = false;
    VERIFY_OK(openBackend(settings));
    settings.panicIfDifferentDatabaseDeploy = true;
    VERIFY_OK(openBackend(settings));

    // A store of the previous version, whose schema may not be changed here (SkipOrchestratorDatabaseUpdate).
    settings.panicIfDifferentDatabaseDeploy = false;
    settings.skipOrchestratorDatabaseUpdate = true;
    VERIFY_OK(openBackend(settings));
    VERIFY_OK(
        Database::open(settings.sqlite3DataFile)
            .value()
            ->write(QStringLiteral("delete from baton_schema where version = %1").arg(migrations().last().version)));
    QVERIFY(openBackend(settings).error().message.contains(u"redeploy-internal-db"));
}

BATON_TEST(TstSchema)
#include "tst_schema.moc"
