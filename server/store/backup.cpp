// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/backup.h"

#include "model/drains/drain.h"
#include "model/topology/restoredservers.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/schema/schema.h"
#include "server/store/tablecopy.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/instanceextras.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/maintenancetable.h"
#include "server/store/tables/nodetable.h"
#include "server/store/tables/serverrecordtable.h"

#include <QCryptographicHash>
#include <QIODevice>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <cerrno>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr int kBackupFormat = 1;
constexpr QStringView kServersTable = u"database_instance";

QStringList backupTables()
{
    return QStringList{kServersTable.toString()} + tablesIn(Copy::Backup);
}

QString backedUpRowsOf(const QString &table, int schema)
{
    constexpr int kSchemaWithPlanLocks = 5;
    const bool hasPlanLocks = table == u"database_instance_maintenance" && schema >= kSchemaWithPlanLocks;
    return hasPlanLocks ? table + u" where "_s + kAskedFor : rowsIn(Copy::Backup, table);
}

QByteArray backupLine(const QJsonDocument &json)
{
    return json.toJson(QJsonDocument::Compact) + '\n';
}

QByteArray checksumLine(const QCryptographicHash &hash)
{
    return backupLine(QJsonDocument(QJsonObject{{u"sha256"_s, QString::fromLatin1(hash.result().toHex())}}));
}

class BackupWriter
{
public:
    explicit BackupWriter(QIODevice &file) : m_file(file) {}

    void add(const QJsonDocument &json)
    {
        const QByteArray line = backupLine(json);
        m_hash.addData(line);
        write(line);
    }
    Result<int> addTable(Database &database, const QString &table, int schema)
    {
        BATON_TRY(columns, copiedColumnsOf(database, table));
        if (columns.isEmpty() && table == kServersTable)
            return Error{
                ErrorCode::NotFound,
                u"%1 has none of Baton's tables; check the backend's name in the configuration"_s.arg(database.name())};
        if (columns.isEmpty()) // a later schema has added it
            return 0;
        if (table == kServersTable)
            columns = {u"hostname"_s, u"port"_s, u"cluster_name"_s};
        add(QJsonDocument(QJsonObject{{u"table"_s, table}, {u"columns"_s, QJsonArray::fromStringList(columns)}}));
        return dumpRows(database, backedUpRowsOf(table, schema), columns,
                        [this](const QJsonArray &row) { add(QJsonDocument(row)); });
    }
    Status finish()
    {
        write(checksumLine(m_hash));
        return m_error == 0 ? Status(Done{}) : Status(writeError(m_error));
    }

private:
    void write(const QByteArray &bytes)
    {
        if (m_error == 0 && m_file.write(bytes) != bytes.size())
            m_error = errno == 0 ? EIO : errno;
    }

    QIODevice &m_file;
    QCryptographicHash m_hash{QCryptographicHash::Sha256};
    int m_error = 0; ///< errno of the first write that failed
};

Error badBackup(const QString &why)
{
    return {ErrorCode::InvalidArgument, why};
}

Status checkIsUnused(Database &database, Wall now)
{
    NodeTable nodes(database);
    BATON_TRY(sharedNow, nodes.now(now));
    BATON_TRY(running, nodes.available(sharedNow));
    if (!running.isEmpty())
        return Error{ErrorCode::Conflict,
                     u"Baton on %1 is using %2; stop it, and try again after three seconds"_s.arg(running.first().host,
                                                                                                  database.name())};
    for (const QString &table : backupTables()) {
        BATON_TRY(rows,
                  database.read(u"select 1 from %1 limit 1"_s.arg(backedUpRowsOf(table, migrations().last().version)),
                                {}, [](const Row &) {}));
        if (rows > 0)
            return Error{ErrorCode::Conflict,
                         u"%1 is not empty (%2 has rows); restore into a new SQLite file or a new database"_s.arg(
                             database.name(), table)};
    }
    return Done{};
}

/// The rows of one table in a backup, and where they go.
struct TableLoad {
    QString table;
    RowLoader rows;
};

Result<TableLoad> beginTableLoad(Database &database, const QJsonObject &head)
{
    const QString table = head[u"table"].toString();
    if (!backupTables().contains(table))
        return badBackup(u"the backup has a table that this version does not know; install the newer Baton"_s);
    BATON_TRY(rows, RowLoader::begin(database, table, head[u"columns"].toVariant().toStringList()));
    return TableLoad{table, rows};
}

/// A replica may have been promoted since the backup. Its former cluster keeps it a member even if the backup has no records of
/// clusters. The earliest backups have no cluster names either.
Status loadServer(Database &database, const QJsonArray &row, Wall now)
{
    const InstanceKey key{row.at(0).toString(), row.at(1).toString().toInt()};
    const QString cluster = row.at(2).toString();
    BATON_CHECK(InstanceTable(database).addStubs({key}));
    const bool wasReplica = !cluster.isEmpty() && cluster != key.toString();
    return wasReplica ? saveFormerCluster(database, key, cluster, now) : Status(Done{});
}

Status loadRow(Database &database, const TableLoad &load, const QJsonArray &row, Wall now)
{
    if (load.table == kServersTable)
        return loadServer(database, row, now);
    BATON_TRY(isNew, load.rows.load(row));
    if (!isNew)
        return Error{
            ErrorCode::Conflict,
            u"%1 takes two rows of %2 for the same; restore into the kind of backend that the backup came from"_s.arg(
                database.name(), load.table)};
    return Done{};
}

Result<BackupSummary> loadRows(Database &database, QIODevice &file, Wall now)
{
    file.seek(0);
    BackupSummary summary{QJsonDocument::fromJson(file.readLine())[u"created"].toString()};
    TableLoad load;
    while (!file.atEnd()) {
        const QJsonDocument line = QJsonDocument::fromJson(file.readLine());
        if (line.object().contains(u"sha256"))
            return summary;
        if (line.isArray() && !load.table.isEmpty()) {
            BATON_CHECK(loadRow(database, load, line.array(), now));
            ++(load.table == kServersTable ? summary.servers : summary.records);
        } else if (line.isObject()) {
            BATON_TRY(next, beginTableLoad(database, line.object()));
            load = next;
        } else {
            break;
        }
    }
    return badBackup(u"the backup cannot be read to its end"_s);
}

/// The latest new master of each replaced one. Deletes the former names, which may be out of date. Backups of earlier versions lack them,
/// so the recoveries are read as well.
Result<QHash<InstanceKey, InstanceKey>> takeNewMasters(Database &database)
{
    QHash<InstanceKey, InstanceKey> newMasters;
    const auto replace = [&newMasters](const InstanceKey &old, const InstanceKey &next) {
        for (InstanceKey &master : newMasters)
            master = master == old ? next : master;
        newMasters.insert(old, next);
        newMasters.remove(next);
    };
    BATON_CHECK(database.read(
        u"select hostname, port, successor_hostname, successor_port from topology_recovery where is_successful = 1 and successor_port > 0 order by recovery_id"_s,
        {}, [&](const Row &row) {
            replace({row.text(0), int(row.number(1))}, {row.text(2), int(row.number(3))});
        }));
    KeyValueTable records(database);
    BATON_TRY(formerNames, records.valuesUnder(kFormerNamesUnder));
    for (const auto &[key, names] : formerNames.asKeyValueRange()) {
        const InstanceKey master = keyFromText(key.mid(kFormerNamesUnder.size()));
        for (const QString &name : master.isValid() ? names.split(u',', Qt::SkipEmptyParts) : QStringList())
            newMasters.insert(keyFromText(name), master);
        BATON_CHECK(records.set(key, {}, {}));
    }
    return newMasters;
}

/// Baton keeps lost and fenced servers read-only, but one of them may have become the master since. So kUnverifiedTag replaces their
/// downtime or tag. A server whose recovery was running gets it too. Returns all servers that have it.
Result<QList<InstanceKey>> tagUnverifiedServers(Database &database, Wall now)
{
    const QString fenced = u"database_instance_tags where tag_name = '%1'"_s.arg(kFenceTag);
    const QString lost = u"database_instance_downtime where reason = '%1'"_s.arg(kLostInRecovery);
    const QString lostBefore = u"database_instance_tags where tag_name = '%1'"_s.arg(kLostTag);
    const auto readServers = [&database](const QString &rows) -> Result<QList<InstanceKey>> {
        QList<InstanceKey> keys;
        BATON_CHECK(database.read(u"select hostname, port from %1 order by hostname, port"_s.arg(rows), {},
                                  [&keys](const Row &row) {
                                      keys.append({row.text(0), int(row.number(1))});
                                  }));
        return keys;
    };
    BATON_TRY(newMasters, takeNewMasters(database));
    const QString putTag =
        database.upsertSql(u"database_instance_tags"_s, {u"hostname"_s, u"port"_s, u"tag_name"_s},
                           {u"hostname"_s, u"port"_s, u"tag_name"_s, u"tag_value"_s, u"last_updated"_s});
    for (const QString &rows :
         {u"topology_recovery where end_recovery is null"_s, fenced, lostBefore, lost}) { // the last one counts
        BATON_TRY(keys, readServers(rows));
        for (const InstanceKey &key : std::as_const(keys)) {
            const QString value = rows == fenced                                   ? kWasFenced.toString()
                : (rows == lost || rows == lostBefore) && newMasters.contains(key) ? keyToText(newMasters[key])
                                                                                   : kWasLost.toString();
            BATON_CHECK(
                database.write(putTag, {key.host, key.port, kUnverifiedTag.toString(), value, sqlTimeNotNull(now)}));
        }
    }
    for (const QString &rows : {fenced, lostBefore, lost})
        BATON_CHECK(database.write(u"delete from "_s + rows));
    return readServers(u"database_instance_tags where tag_name = '%1'"_s.arg(kUnverifiedTag));
}

/// They may have been undrained since the backup, so they must move nothing unless a person says so.
Status stopDrains(Database &database, Wall now)
{
    KeyValueTable table(database);
    BATON_TRY(rows, table.valuesUnder(kDrainsUnder));
    QList<Drain> drains = drainsFrom(kDrainsUnder, rows);
    for (Drain &drain : drains)
        drain.stop = u"It was restored from a backup."_s;
    const QHash<QString, QString> records = drainRecords(kDrainsUnder, drains);
    for (const auto &[key, text] : records.asKeyValueRange())
        BATON_CHECK(table.set(key, text, now));
    return Done{};
}

Status endRunningPlans(Database &database)
{
    // A backup has no jobs, so nothing else would end their downtimes.
    BATON_CHECK(database.write(u"delete from database_instance_downtime where reason like ?"_s,
                               {kRestartReason.toString() + u'%'}));
    BATON_CHECK(database.write(u"update baton_plan set state = ?, closed_at = created_at where state = ?"_s,
                               {toString(PlanState::Failed), toString(PlanState::Open)}));
    BATON_CHECK(database.write(u"update topology_recovery set end_recovery = start_active_period, all_errors = ? "
                               "where end_recovery is null"_s,
                               {u"it was running when the backup was made; its result is unknown"_s}));
    return Done{};
}

} // namespace

Error writeError(int number)
{
    return {ErrorCode::Storage,
            u"it cannot be written: %1; free some space, or name a file elsewhere"_s.arg(qt_error_string(number))};
}

Result<BackupSummary> writeBackup(Database &database, QIODevice &file, Wall now)
{
    BackupSummary summary;
    const Status done = database.snapshot([&]() -> Status {
        if (file.pos() > 0) // the backend has rolled the first attempt back
            return Error{ErrorCode::Storage, u"reading %1 was interrupted; try again"_s.arg(database.name())};
        BATON_TRY(schema, schemaVersion(database));
        if (schema > migrations().last().version)
            return Error{ErrorCode::Storage,
                         u"a newer Baton has made %1; back it up with that version"_s.arg(database.name())};
        summary = {toIsoText(now)};
        BackupWriter writer(file);
        writer.add(QJsonDocument(
            QJsonObject{{u"batonBackup"_s, kBackupFormat}, {u"schema"_s, schema}, {u"created"_s, summary.created}}));
        for (const QString &table : backupTables()) {
            BATON_TRY(rows, writer.addTable(database, table, schema));
            (table == kServersTable ? summary.servers : summary.records) += rows;
        }
        return writer.finish();
    });
    return done ? Result<BackupSummary>(summary) : done.error();
}

Status checkBackup(QIODevice &file)
{
    constexpr qint64 kChunk = 4096;
    QByteArray line = file.readLine(kChunk);
    const QJsonObject head = QJsonDocument::fromJson(line).object();
    if (head[u"batonBackup"].toInt() < 1)
        return badBackup(u"this is not a file that baton backup has written; if it is compressed, unpack it first"_s);
    if (head[u"batonBackup"].toInt() > kBackupFormat || head[u"schema"].toInt() > migrations().last().version)
        return badBackup(u"a newer Baton has written this backup; install that version to restore it"_s);
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (; !line.isEmpty() && !file.atEnd(); line = file.readLine(kChunk))
        hash.addData(line);
    if (line != checksumLine(hash))
        return badBackup(u"the backup is incomplete or damaged: its checksum does not match; use another copy"_s);
    return Done{};
}

Result<BackupSummary> restoreBackup(Database &database, QIODevice &file, Wall now)
{
    BackupSummary summary;
    const Status done = database.transaction([&]() -> Status {
        BATON_CHECK(checkIsUnused(database, now));
        // A service that has run here would take the restored recoveries for new ones, and send them to webhooks.
        BATON_CHECK(database.write(u"delete from kv_store"_s));
        BATON_TRY(loaded, loadRows(database, file, now));
        BATON_TRY(unverified, tagUnverifiedServers(database, now));
        BATON_CHECK(ServerRecordTable(database).unconfirmAll(now));
        BATON_CHECK(stopDrains(database, now));
        summary = loaded;
        summary.unverified = unverified;
        return endRunningPlans(database);
    });
    return done ? Result<BackupSummary>(summary) : done.error();
}

} // namespace baton
