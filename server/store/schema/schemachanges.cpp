// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/schema/schematables.h"

#include <QSet>

namespace baton {
namespace {

QString latin(const char *text)
{
    return QString::fromLatin1(text);
}

/// The definitions of a column list: at commas outside brackets.
QStringList definitions(const QString &columns)
{
    QStringList result;
    int depth = 0;
    qsizetype start = 0;
    for (qsizetype i = 0; i <= columns.size(); ++i) {
        if (i == columns.size() || (depth == 0 && columns.at(i) == u',')) {
            result.append(columns.mid(start, i - start).trimmed());
            start = i + 1;
        } else if (columns.at(i) == u'(') {
            ++depth;
        } else if (columns.at(i) == u')') {
            --depth;
        }
    }
    return result;
}

QString nameOf(const QString &definition)
{
    return definition.section(u' ', 0, 0).toLower();
}

Result<QSet<QString>> names(Database &database, const QString &sqlite, const QString &mysql, const QString &table)
{
    QSet<QString> found;
    BATON_CHECK(database.read(database.engine() == Engine::Sqlite ? sqlite : mysql, {table},
                              [&](const Row &row) { found.insert(row.text(0).toLower()); }));
    return found;
}

Result<QSet<QString>> indexesOf(Database &database, const QString &table)
{
    return names(database, QStringLiteral("select name from pragma_index_list(?)"),
                 QStringLiteral("select distinct index_name from information_schema.statistics where table_schema = "
                                "database() and table_name = ?"),
                 table);
}

QString indexSql(const UpstreamIndex &index, const QString &table)
{
    return QStringLiteral("create %1index %2 on %3 (%4)")
        .arg(index.unique ? QStringLiteral("unique ") : QString(), latin(index.name), table, latin(index.columns));
}

/// On MySQL the table comes with its indexes: one statement, so that an interruption leaves nothing half done.
QString createSql(const UpstreamTable &table, Engine engine)
{
    QStringList parts = definitions(latin(table.columns));
    if (*table.primaryKey)
        parts.append(QStringLiteral("primary key (%1)").arg(latin(table.primaryKey)));
    if (engine == Engine::Sqlite)
        return QStringLiteral("create table %1 (%2)").arg(latin(table.name), parts.join(u", "));
    for (const UpstreamIndex &index : table.indexes)
        parts.append(
            QStringLiteral("%1key %2 (%3)")
                .arg(index.unique ? QStringLiteral("unique ") : QString(), latin(index.name), latin(index.columns)));
    // Upstream left that one table in an old default character set of the server.
    const bool isAudit = qstrcmp(table.name, "audit") == 0;
    return QStringLiteral("create table if not exists %1 (%2) engine=InnoDB default charset=%3")
        .arg(latin(table.name), parts.join(u", "), isAudit ? QStringLiteral("latin1") : QStringLiteral("ascii"));
}

/// `owner varchar(128) character set utf8 not null` with another character set.
QString widened(QString definition)
{
    definition.remove(QStringLiteral(" character set utf8"));
    const qsizetype type = definition.indexOf(u' ') + 1;
    const qsizetype end = definition.indexOf(u' ', type);
    return definition.insert(end, QStringLiteral(" character set utf8mb4 collate utf8mb4_bin"));
}

} // namespace

Result<QSet<QString>> columnsOf(Database &database, const QString &table)
{
    return names(
        database, QStringLiteral("select name from pragma_table_info(?)"),
        QStringLiteral("select column_name from information_schema.columns where table_schema = database() and "
                       "table_name = ?"),
        table);
}

QStringList wideningStatements()
{
    static const QHash<QString, QStringList> texts = {
        {QStringLiteral("access_token"), {QStringLiteral("generated_by")}},
        {QStringLiteral("cluster_alias"), {QStringLiteral("alias")}},
        {QStringLiteral("cluster_alias_override"), {QStringLiteral("alias")}},
        {QStringLiteral("cluster_domain_name"), {QStringLiteral("domain_name")}},
        {QStringLiteral("database_instance"),
         {QStringLiteral("suggested_cluster_alias"), QStringLiteral("data_center"), QStringLiteral("region"),
          QStringLiteral("physical_environment"), QStringLiteral("instance_alias"), QStringLiteral("version_comment")}},
        {QStringLiteral("database_instance_downtime"), {QStringLiteral("owner"), QStringLiteral("reason")}},
        {QStringLiteral("database_instance_maintenance"), {QStringLiteral("owner"), QStringLiteral("reason")}},
        {QStringLiteral("database_instance_pool"), {QStringLiteral("pool")}},
        {QStringLiteral("database_instance_tags"), {QStringLiteral("tag_name"), QStringLiteral("tag_value")}},
        {QStringLiteral("host_attributes"), {QStringLiteral("attribute_name"), QStringLiteral("attribute_value")}},
        {QStringLiteral("kv_store"), {QStringLiteral("store_value")}},
        {QStringLiteral("topology_failure_detection"), {QStringLiteral("cluster_alias")}},
        {QStringLiteral("topology_recovery"),
         {QStringLiteral("cluster_alias"), QStringLiteral("successor_alias"), QStringLiteral("all_errors"),
          QStringLiteral("acknowledged_by"), QStringLiteral("acknowledge_comment")}},
    };
    QStringList statements;
    for (const UpstreamTable &table : upstreamTables(Engine::MySql)) {
        const QStringList columns = texts.value(latin(table.name));
        QStringList changes;
        for (const QString &column : definitions(latin(table.columns))) {
            if (columns.contains(nameOf(column)))
                changes.append(QStringLiteral("modify column ") + widened(column));
        }
        if (!changes.isEmpty())
            statements.append(QStringLiteral("alter table %1 %2").arg(latin(table.name), changes.join(u", ")));
    }
    return statements;
}

QList<UpstreamTable> upstreamTables(Engine engine)
{
    return engine == Engine::Sqlite ? instancesTables() + decisionsTables() + serviceTables()
                                    : mysqlInstancesTables() + mysqlDecisionsTables() + mysqlServiceTables();
}

Result<bool> tableExists(Database &database, const QString &table)
{
    BATON_TRY(columns, columnsOf(database, table));
    return !columns.isEmpty();
}

Result<QStringList> missingOf(Database &database, const UpstreamTable &table)
{
    const QString name = latin(table.name);
    const bool sqlite = database.engine() == Engine::Sqlite;
    QStringList statements;
    BATON_TRY(columns, columnsOf(database, name));
    if (columns.isEmpty()) {
        statements.append(createSql(table, database.engine()));
        if (!sqlite)
            return statements;
    } else {
        QString before;
        for (const QString &column : definitions(latin(table.columns))) {
            const QString place = sqlite || before.isEmpty() ? QString() : QStringLiteral(" after ") + before;
            if (!columns.contains(nameOf(column)))
                statements.append(QStringLiteral("alter table %1 add column %2%3").arg(name, column, place));
            before = nameOf(column);
        }
    }
    BATON_TRY(indexes, indexesOf(database, name));
    for (const UpstreamIndex &index : table.indexes) {
        if (!indexes.contains(latin(index.name).toLower()))
            statements.append(indexSql(index, name));
    }
    return statements;
}

Status ensureTables(Database &database, const QList<OwnTable> &tables)
{
    const bool sqlite = database.engine() == Engine::Sqlite;
    for (const OwnTable &table : tables) {
        const QString sql =
            QStringLiteral("create table if not exists %1 (%2)%3")
                .arg(latin(table.name), latin(sqlite ? table.sqlite : table.mysql),
                     sqlite ? QString() : QStringLiteral(" engine=InnoDB default charset=utf8mb4 collate=utf8mb4_bin"));
        BATON_CHECK(database.write(sql));
        for (const char *index : sqlite ? table.sqliteIndexes : QList<const char *>())
            BATON_CHECK(database.write(latin(index)));
    }
    return Done{};
}

} // namespace baton
