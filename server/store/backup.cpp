// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/backup.h"

#include "server/store/recoveries/plantable.h"
#include "server/store/schema/schema.h"
#include "server/store/schema/schematables.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/maintenancetable.h"
#include "server/store/tables/nodetable.h"
#include "server/store/tables/pausetable.h"

#include <QCryptographicHash>
#include <QIODevice>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr int kBackupFormat = 1;
constexpr QStringView kServersTable = u"database_instance";

/// Left out: leases, locks of plans, access tokens, raft's state, observations, and kv_store but for the failover pauses. That holds what
/// Baton has concluded about the servers, such as the published masters, which may be wrong by the time of a restore.
QStringList backupTables()
{
    return {kServersTable.toString(),
            u"audit"_s,
            u"baton_plan"_s,
            u"baton_step"_s,
            u"baton_topology"_s,
            u"candidate_database_instance"_s,
            u"cluster_alias"_s,
            u"cluster_alias_override"_s,
            u"cluster_domain_name"_s,
            u"database_instance_analysis_changelog"_s,
            u"database_instance_downtime"_s,
            u"database_instance_maintenance"_s,
            u"database_instance_pool"_s,
            u"database_instance_tags"_s,
            u"database_instance_topology_history"_s,
            u"global_recovery_disable"_s,
            u"host_attributes"_s,
            u"hostname_unresolve"_s,
            u"hostname_unresolve_history"_s,
            u"kv_store"_s,
            u"topology_failure_detection"_s,
            u"topology_recovery"_s,
            u"topology_recovery_steps"_s};
}

/// The WHERE clause for a table of which a backup has only some rows.
QString backedUpRowsOf(const QString &table)
{
    if (table == u"kv_store")
        return u" where store_key like '"_s + kPausesUnder.toString() + u"%'"_s;
    return table == u"database_instance_maintenance" ? u" where "_s + kAskedFor : QString();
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
    Result<int> addTable(Database &database, const QString &table)
    {
        BATON_TRY(known, columnsOf(database, table));
        QStringList columns = table == kServersTable ? QStringList{u"hostname"_s, u"port"_s} : known.values();
        columns.sort();
        add(QJsonDocument(QJsonObject{{u"table"_s, table}, {u"columns"_s, QJsonArray::fromStringList(columns)}}));
        return database.read(u"select %1 from %2%3"_s.arg(columns.join(u','), table, backedUpRowsOf(table)), {},
                             [&](const Row &row) {
                                 QJsonArray values;
                                 for (int column = 0; column < columns.size(); ++column)
                                     values << (row.isNull(column) ? QJsonValue() : QJsonValue(row.text(column)));
                                 add(QJsonDocument(values));
                             });
    }
    Status finish()
    {
        write(checksumLine(m_hash));
        return m_hasFailed ? Status(Error{ErrorCode::Storage, m_file.errorString()}) : Status(Done{});
    }

private:
    void write(const QByteArray &bytes) { m_hasFailed = m_hasFailed || m_file.write(bytes) != bytes.size(); }

    QIODevice &m_file;
    QCryptographicHash m_hash{QCryptographicHash::Sha256};
    bool m_hasFailed = false;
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
        BATON_TRY(
            rows,
            database.read(u"select 1 from %1%2 limit 1"_s.arg(table, backedUpRowsOf(table)), {}, [](const Row &) {}));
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
    QList<qsizetype> kept; ///< positions of the columns that this backend has too: an operator may have added others
    QString insert;
};

Result<TableLoad> beginTableLoad(Database &database, const QJsonObject &head)
{
    TableLoad load{head[u"table"].toString(), {}, {}};
    if (!backupTables().contains(load.table))
        return badBackup(u"the backup has a table that this version does not know; install the newer Baton"_s);
    BATON_TRY(known, columnsOf(database, load.table));
    const QStringList all = head[u"columns"].toVariant().toStringList();
    QStringList columns;
    for (qsizetype at = 0; at < all.size(); ++at) {
        if (known.contains(all[at])) {
            columns << all[at];
            load.kept << at;
        }
    }
    load.insert = database.insertIgnoreSql(load.table, columns); // lets MySQL take SQLite's empty times
    return load;
}

Status loadRow(Database &database, const TableLoad &load, const QJsonArray &row)
{
    if (load.table == kServersTable)
        return InstanceTable(database).addStubs({{row[0].toString(), row[1].toString().toInt()}});
    const bool lacksEmoji = load.table == u"audit" || load.table == u"topology_recovery_steps";
    Binds binds;
    for (const qsizetype at : load.kept) {
        const QString text = row[at].toString();
        binds << (row[at].isNull() ? QVariant() : lacksEmoji ? database.planeText(text) : sqlText(text));
    }
    BATON_TRY(written, database.write(load.insert, binds));
    if (written.rows == 0)
        return Error{
            ErrorCode::Conflict,
            u"%1 takes two rows of %2 for the same; restore into the kind of backend that the backup came from"_s.arg(
                database.name(), load.table)};
    return Done{};
}

Result<BackupSummary> loadRows(Database &database, QIODevice &file)
{
    file.seek(0);
    BackupSummary summary{QJsonDocument::fromJson(file.readLine())[u"created"].toString()};
    TableLoad load;
    while (!file.atEnd()) {
        const QJsonDocument line = QJsonDocument::fromJson(file.readLine());
        if (line.object().contains(u"sha256"))
            return summary;
        if (line.isArray() && !load.table.isEmpty()) {
            BATON_CHECK(loadRow(database, load, line.array()));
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

/// Baton makes these servers read-only whenever they are writable, but one of them may have become the master since.
Result<QList<InstanceKey>> releaseOldMasters(Database &database)
{
    QList<InstanceKey> released;
    for (const auto &[rows, value] : {std::pair(u"database_instance_downtime where reason = ?"_s, kLostInRecovery),
                                      std::pair(u"database_instance_tags where tag_name = ?"_s, kFenceTag)}) {
        BATON_CHECK(database.read(u"select hostname, port from "_s + rows, {value.toString()}, [&](const Row &row) {
            if (const InstanceKey key{row.text(0), int(row.number(1))}; !released.contains(key))
                released << key;
        }));
        BATON_CHECK(database.write(u"delete from "_s + rows, {value.toString()}));
    }
    return released;
}

Status endRunningPlans(Database &database)
{
    BATON_CHECK(database.write(u"update baton_plan set state = ?, closed_at = created_at where state = ?"_s,
                               {toString(PlanState::Failed), toString(PlanState::Open)}));
    BATON_CHECK(database.write(u"update topology_recovery set end_recovery = start_active_period, all_errors = ? "
                               "where end_recovery is null"_s,
                               {u"it was running when the backup was made; its result is unknown"_s}));
    return Done{};
}

} // namespace

Result<BackupSummary> writeBackup(Database &database, QIODevice &file, Wall now)
{
    BackupSummary summary;
    const Status done = database.snapshot([&]() -> Status {
        if (file.pos() > 0) // the backend has rolled the first attempt back
            return Error{ErrorCode::Storage, u"reading %1 was interrupted; try again"_s.arg(database.name())};
        summary = {toIsoText(now)};
        BackupWriter writer(file);
        writer.add(QJsonDocument(QJsonObject{{u"batonBackup"_s, kBackupFormat},
                                             {u"schema"_s, migrations().last().version},
                                             {u"created"_s, summary.created}}));
        for (const QString &table : backupTables()) {
            BATON_TRY(rows, writer.addTable(database, table));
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
        BATON_TRY(loaded, loadRows(database, file));
        BATON_TRY(released, releaseOldMasters(database));
        summary = loaded;
        summary.released = released;
        return endRunningPlans(database);
    });
    return done ? Result<BackupSummary>(summary) : done.error();
}

} // namespace baton
