// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/raft/replicatedstore.h"

#include "server/core/log.h"
#include "server/core/syncedfile.h"
#include "server/store/decisions/decisionhandlers.h"
#include "server/store/raft/storecommands.h"
#include "server/store/raft/storeimage.h"
#include "server/store/schema/schema.h"
#include "server/store/tablecopy.h"
#include "server/store/tables/serverrecordtable.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QJsonDocument>

namespace baton {
namespace {

using namespace Qt::StringLiterals;

const QString kPositionKey = u"baton/position"_s;
const QString kChecksumKey = u"baton/checksum"_s;
const QString kOrchestratorKey = u"baton/last-orchestrator"_s;
const QString kNoToken = u"none"_s;
/// An image is this byte and compressed JSON; a command is JSON, and begins with a bracket.
constexpr char kImageMark = 'I';

Result<QString> raftValue(Database &database, const QString &key)
{
    QString value;
    BATON_CHECK(database.read(u"select store_value from raft_store where store_key = ?"_s, {key},
                              [&value](const Row &row) { value = row.text(0); }));
    return value;
}

Status storeRaftValue(Database &database, const QString &key, const QString &value)
{
    BATON_TRY(updated, database.write(u"update raft_store set store_value = ? where store_key = ?"_s, {value, key}));
    if (updated.rows == 0)
        BATON_CHECK(database.write(u"insert into raft_store (store_value, store_key) values (?, ?)"_s, {value, key}));
    return Done{};
}

Result<LogPosition> storedPosition(Database &database)
{
    BATON_TRY(text, raftValue(database, kPositionKey));
    const QStringList parts = text.split(u' ');
    return LogPosition{parts.value(0).toULongLong(), parts.value(1).toULongLong(), parts.value(2).toULongLong()};
}

Status storePosition(Database &database, const LogPosition &position)
{
    return storeRaftValue(database, kPositionKey,
                          u"%1 %2 %3"_s.arg(position.group).arg(position.node).arg(position.index));
}

/// Identifies the last service of orchestrator that has started on this backend.
Result<QString> lastOrchestratorToken(Database &database)
{
    QString token = kNoToken;
    BATON_CHECK(database.read(u"select token from node_health_history where extra_info = 'HttpMode' and app_version "
                              "like '3.%' order by history_id desc limit 1"_s,
                              {}, [&token](const Row &row) { token = row.text(0); }));
    return token;
}

/// `POSITION SCHEMA/HASH`. Two checksums can be compared only if the part before the slash is the same.
Result<QString> checksumOfDecisions(Database &database)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QString &table :
         {u"candidate_database_instance"_s, u"cluster_alias_override"_s, u"database_instance_downtime"_s,
          u"database_instance_maintenance"_s, u"database_instance_pool"_s, u"database_instance_tags"_s,
          u"global_recovery_disable"_s, u"hostname_unresolve"_s, u"topology_recovery"_s}) {
        BATON_TRY(columns, copiedColumnsOf(database, table));
        QByteArrayList rows;
        BATON_CHECK(dumpRows(database, table, columns, [&rows](const QJsonArray &row) {
            rows << QJsonDocument(row).toJson(QJsonDocument::Compact);
        }));
        std::ranges::sort(rows);
        hash.addData(table.toUtf8() + rows.join());
    }
    BATON_TRY(position, storedPosition(database));
    return u"%1 %2 %3/%4"_s.arg(position.group)
        .arg(position.index)
        .arg(migrations().last().version)
        .arg(QString::fromLatin1(hash.result().toHex()));
}

} // namespace

Result<StoreWeight> ReplicatedStore::weight()
{
    BATON_TRY(position, storedPosition(m_database));
    BATON_TRY(rows, countReplicatedRows(m_database));
    return StoreWeight{position.index, rows};
}

Result<QByteArray> ReplicatedStore::image()
{
    QJsonObject json;
    BATON_CHECK(m_database.snapshot([&]() -> Status {
        BATON_TRY(read, imageOf(m_database));
        json = read;
        return Done{};
    }));
    return kImageMark + qCompress(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

Result<QByteArray> ReplicatedStore::firstImage(Wall now)
{
    BATON_CHECK(m_database.replay([&] { return ServerRecordTable(m_database).unconfirmAll(now); }));
    return image();
}

Result<Outcome> ReplicatedStore::apply(const LogPosition &position, const QByteArray &entry)
{
    if (entry.startsWith(kImageMark))
        return applyOnce(position, [&](bool isMember) { return restore(entry, isMember); });
    const Result<Outcome> outcome = applyOnce(position, [&](bool) { return runEntry(m_database, entry); });
    if (outcome.ok() || (outcome.error().code == ErrorCode::Storage && !m_database.breaksConstraint(outcome.error())))
        return outcome;
    // Every store refuses it alike, and trying again would stop the group for good. What it had written is rolled back.
    return applyOnce(position, [&](bool) -> Result<Outcome> { return refusal(outcome.error()); });
}

Result<Outcome> ReplicatedStore::applyOnce(const LogPosition &position,
                                           const std::function<Result<Outcome>(bool isMember)> &run)
{
    Outcome outcome;
    LogPosition reached;
    BATON_CHECK(m_database.replay([&]() -> Status {
        BATON_TRY(stored, storedPosition(m_database));
        // It is `position` when the answer to the last commit was lost.
        if (m_stored && stored != *m_stored && stored != position)
            return Error{ErrorCode::Storage,
                         u"%1 was changed behind this node: each raft node needs a backend of its own. If the backend "
                         "was restored or emptied, restart Baton"_s.arg(m_database.name())};
        const bool isMember = stored.group == position.group;
        if (isMember && stored.index >= position.index) {
            outcome = {Outcome::State::Unknown, u"the backend's response was lost"_s, {}};
            reached = stored;
            return Done{};
        }
        BATON_TRY(now, run(isMember));
        outcome = now;
        reached = position;
        return storePosition(m_database, position);
    }));
    m_stored = reached;
    return outcome;
}

Result<Outcome> ReplicatedStore::restore(const QByteArray &entry, bool isMember)
{
    const QJsonObject image = QJsonDocument::fromJson(qUncompress(entry.sliced(1))).object();
    if (!isMember)
        BATON_CHECK(saveAside(image));
    BATON_CHECK(restoreImage(m_database, image));
    return applied();
}

Status ReplicatedStore::saveAside(const QJsonObject &replacement)
{
    BATON_TRY(rows, countReplicatedRows(m_database));
    BATON_TRY(own, imageOf(m_database));
    if (rows == 0 || own == replacement)
        return Done{};
    const QString file =
        u"%1/replaced-%2.json"_s.arg(m_folder, QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd-HHmmss"));
    if (const Status written = writeSynced(file, QJsonDocument(own).toJson()); !written.ok())
        return Error{ErrorCode::Storage, u"%1 cannot be written: %2"_s.arg(file, written.error().message)};
    logWarning(
        u"The raft group's downtimes, tags, rules and history replace those in %1. What it held is saved in %2."_s.arg(
            m_database.name(), file));
    return Done{};
}

Result<quint64> ReplicatedStore::group()
{
    BATON_TRY(position, storedPosition(m_database));
    return position.group;
}

Status ReplicatedStore::leaveGroup(Database &database)
{
    BATON_TRY(position, storedPosition(database));
    if (position.group != 0)
        BATON_CHECK(
            database.write(u"delete from raft_store where store_key in (?, ?)"_s, {kPositionKey, kChecksumKey}));
    return Done{};
}

Status ReplicatedStore::storeChecksum(Database &database)
{
    return database.replay([&]() -> Status {
        BATON_TRY(checksum, checksumOfDecisions(database));
        return storeRaftValue(database, kChecksumKey, checksum);
    });
}

Status ReplicatedStore::noteStart(Database &database)
{
    BATON_TRY(token, lastOrchestratorToken(database));
    return storeRaftValue(database, kOrchestratorKey, token);
}

Result<QString> ReplicatedStore::outsideChange(Database &database)
{
    BATON_TRY(position, storedPosition(database));
    if (position.group == 0)
        return QString();
    BATON_TRY(token, lastOrchestratorToken(database));
    BATON_TRY(known, raftValue(database, kOrchestratorKey));
    if (!known.isEmpty() && token != kNoToken && token != known)
        return u"orchestrator has used it"_s;
    BATON_TRY(stored, raftValue(database, kChecksumKey));
    BATON_TRY(checksum, checksumOfDecisions(database));
    const bool differs = stored != checksum && stored.section(u'/', 0, 0) == checksum.section(u'/', 0, 0);
    return differs ? u"its downtimes, tags, rules or recoveries are not as this node left them"_s : QString();
}

} // namespace baton
