// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/raft/storeimage.h"

#include "server/store/schema/schema.h"
#include "server/store/schema/schematables.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/instancetable.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace baton {
namespace {

using namespace Qt::StringLiterals;

const QStringList kReplicatedTables = {u"access_token"_s,
                                       u"active_node"_s,
                                       u"baton_command"_s,
                                       u"baton_plan"_s,
                                       u"baton_plan_owner"_s,
                                       u"baton_plan_server"_s,
                                       u"baton_step"_s,
                                       u"candidate_database_instance"_s,
                                       u"cluster_alias"_s,
                                       u"cluster_alias_override"_s,
                                       u"cluster_domain_name"_s,
                                       u"database_instance_downtime"_s,
                                       u"database_instance_maintenance"_s,
                                       u"database_instance_pool"_s,
                                       u"database_instance_tags"_s,
                                       u"global_recovery_disable"_s,
                                       u"host_attributes"_s,
                                       u"hostname_unresolve"_s,
                                       u"hostname_unresolve_history"_s,
                                       u"kv_store"_s,
                                       u"topology_failure_detection"_s,
                                       u"topology_recovery"_s,
                                       u"topology_recovery_steps"_s};

/// A decision is submitted again within seconds or never, and cron jobs make a million of them in a week. Requests are kept.
QString conditionFor(const QString &table)
{
    return table == u"baton_command"
        ? u" where kind = 'change' or at > (select max(at) from baton_command) - %1"_s.arg(Duration(1h).count())
        : QString();
}

Result<QJsonObject> imageOfTable(Database &database, const QString &table)
{
    BATON_TRY(known, columnsOf(database, table));
    QStringList columns = known.values();
    columns.sort();
    QJsonArray rows;
    BATON_CHECK(database.read(u"select %1 from %2%3"_s.arg(columns.join(u','), table, conditionFor(table)), {},
                              [&](const Row &row) {
                                  QJsonArray values;
                                  for (int column = 0; column < columns.size(); ++column)
                                      values.append(row.isNull(column) ? QJsonValue() : QJsonValue(row.text(column)));
                                  rows.append(values);
                              }));
    return QJsonObject{{u"columns"_s, QJsonArray::fromStringList(columns)}, {u"rows"_s, rows}};
}

/// Leaves out columns that only the other store has: an operator may have added them.
Status restoreTable(Database &database, const QString &table, const QJsonObject &image)
{
    BATON_CHECK(database.write(u"delete from "_s + table));
    BATON_TRY(known, columnsOf(database, table));
    const QStringList all = image[u"columns"].toVariant().toStringList();
    QStringList columns = all;
    columns.removeIf([&known](const QString &column) { return !known.contains(column); });
    // IGNORE lets MySQL take the empty times that SQLite's rows may have.
    const QString insert = database.insertIgnoreSql(table, columns);
    for (const QJsonValue &row : image[u"rows"].toArray()) {
        Binds binds;
        for (const QString &column : std::as_const(columns)) {
            const QJsonValue value = row[all.indexOf(column)];
            binds << (value.isNull() ? QVariant() : sqlText(value.toString()));
        }
        BATON_CHECK(database.write(insert, binds));
    }
    return Done{};
}

Status restoreServers(Database &database, const QList<InstanceKey> &keys)
{
    InstanceTable instances(database);
    const QSet<InstanceKey> listed(keys.cbegin(), keys.cend());
    BATON_TRY(known, instances.keys());
    for (const InstanceKey &key : std::as_const(known)) {
        if (!listed.contains(key))
            BATON_CHECK(instances.forget(key));
    }
    return instances.addStubs(keys);
}

} // namespace

bool writesReplicatedTable(const QString &sql)
{
    static const QRegularExpression kTarget(u"^(?:insert (?:or )?(?:ignore )?into|update|delete from) (\\w+)"_s);
    const QString table = kTarget.match(sql).captured(1);
    // A node also keeps notes for its own commands in kv_store, under keys that no decision reads.
    return table != u"kv_store" && kReplicatedTables.contains(table);
}

Result<QJsonObject> imageOf(Database &database)
{
    QJsonObject tables;
    for (const QString &table : kReplicatedTables) {
        BATON_TRY(image, imageOfTable(database, table));
        tables.insert(table, image);
    }
    BATON_TRY(keys, InstanceTable(database).keys());
    return QJsonObject{
        {u"schema"_s, migrations().last().version}, {u"tables"_s, tables}, {u"servers"_s, keysToList(keys)}};
}

Status restoreImage(Database &database, const QJsonObject &image)
{
    const int schema = image[u"schema"].toInt();
    if (schema < 1 || schema > migrations().last().version)
        return Error{ErrorCode::Storage,
                     u"the raft group's tables have schema version %1, which this program does not know; install the "
                     "newer Baton here too"_s.arg(schema)};
    for (const QString &table : kReplicatedTables)
        BATON_CHECK(restoreTable(database, table, image[u"tables"][table].toObject()));
    return restoreServers(database, keysFromText(image[u"servers"].toString()));
}

Result<qint64> countReplicatedRows(Database &database)
{
    qint64 count = 0;
    for (const QString &table : kReplicatedTables + QStringList{u"database_instance"_s}) {
        if (table != u"active_node") // has its row in an empty store, too
            BATON_CHECK(
                database.read(u"select count(*) from "_s + table, {}, [&](const Row &row) { count += row.number(0); }));
    }
    return count;
}

} // namespace baton
