// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/raft/storeimage.h"

#include "server/store/schema/schema.h"
#include "server/store/tablecopy.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/recordkinds.h"

namespace baton {
namespace {

using namespace Qt::StringLiterals;

/// A decision is submitted again within seconds or never, and cron jobs make a million of them in a week. Requests are kept.
QString imagedRowsOf(const QString &table)
{
    if (table != u"baton_command")
        return rowsIn(Copy::RaftImage, table);
    return table
        + u" where kind = 'change' or at > (select max(at) from baton_command) - %1"_s.arg(Duration(1h).count());
}

Result<QJsonObject> imageOfTable(Database &database, const QString &table)
{
    BATON_TRY(columns, copiedColumnsOf(database, table));
    QJsonArray rows;
    BATON_CHECK(dumpRows(database, imagedRowsOf(table), columns, [&rows](const QJsonArray &row) { rows.append(row); }));
    return QJsonObject{{u"columns"_s, QJsonArray::fromStringList(columns)}, {u"rows"_s, rows}};
}

Status restoreTable(Database &database, const QString &table, const QJsonObject &image)
{
    BATON_CHECK(database.write(u"delete from "_s + rowsIn(Copy::RaftImage, table)));
    const QStringList columns = image[u"columns"].toVariant().toStringList();
    BATON_TRY(loader, RowLoader::begin(database, table, columns));
    for (const QJsonValue &row : image[u"rows"].toArray()) {
        // The image of an earlier version also has the local records of the node that made it.
        if (table != u"kv_store" || recordKindOf(row[columns.indexOf(u"store_key")].toString()).isReplicated)
            BATON_CHECK(loader.load(row.toArray()));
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

Result<QJsonObject> imageOf(Database &database)
{
    QJsonObject tables;
    for (const QString &table : tablesIn(Copy::RaftImage)) {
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
    for (const QString &table : tablesIn(Copy::RaftImage))
        BATON_CHECK(restoreTable(database, table, image[u"tables"][table].toObject()));
    return restoreServers(database, keysFromText(image[u"servers"].toString()));
}

Result<qint64> countReplicatedRows(Database &database)
{
    qint64 count = 0;
    for (const QString &table : tablesIn(Copy::RaftImage) + QStringList{u"database_instance"_s}) {
        if (table != u"active_node") // has its row in an empty store, too
            BATON_CHECK(database.read(u"select count(*) from "_s + rowsIn(Copy::RaftImage, table), {},
                                      [&](const Row &row) { count += row.number(0); }));
    }
    return count;
}

} // namespace baton
