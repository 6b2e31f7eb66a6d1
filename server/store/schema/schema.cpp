// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/schema/schema.h"

#include "server/config/settings.h"
#include "server/store/schema/schematables.h"
#include "server/store/sql/mysqlerrors.h"
#include "server/store/tables/accesstokentable.h"

#include <chrono>

namespace baton {
namespace {

constexpr int kMostSecondsForATable = 3600;
constexpr int kMostOthers = 50; ///< tables and columns that other processes made at the same time

Status createUpstream(Database &database)
{
    for (const UpstreamTable &table : upstreamTables(database.engine())) {
        BATON_TRY(statements, missingOf(database, table));
        for (const QString &statement : statements)
            BATON_CHECK(database.alter(statement));
    }
    // Upstream's elections update this row.
    BATON_CHECK(database.write(database.insertIgnoreSql(QStringLiteral("active_node"),
                                                        {QStringLiteral("anchor"), QStringLiteral("hostname"),
                                                         QStringLiteral("token"), QStringLiteral("last_seen_active")}),
                               {1, QStringLiteral(""), QStringLiteral(""), sqlTimeNotNull({})}));
    return Done{};
}

Status createOurs(Database &database)
{
    return ensureTables(database, planTables());
}

Status createOrder(Database &database)
{
    BATON_CHECK(ensureTables(database, orderTables()));
    BATON_CHECK(
        database.write(database.insertIgnoreSql(QStringLiteral("baton_order"), {QStringLiteral("anchor")}), {1}));
    return Done{};
}

/// No version ever wrote to this table.
Status dropEvents(Database &database)
{
    BATON_CHECK(database.write(QStringLiteral("drop table if exists baton_event")));
    return Done{};
}

Status createOwners(Database &database)
{
    return ensureTables(database, ownerTables());
}

Status hashSecrets(Database &database)
{
    return AccessTokenTable(database).hashSecrets();
}

Status widenTexts(Database &database)
{
    if (database.engine() == Engine::Sqlite) // has one character set for all
        return Done{};
    for (const QString &statement : wideningStatements())
        BATON_CHECK(database.alter(statement));
    return Done{};
}

Status createTopology(Database &database)
{
    return ensureTables(database, topologyTables());
}

/// In a cluster, another node's schema change also aborts the statements that use its table.
bool isCausedByOthers(const Error &error)
{
    constexpr int kLockWait = 1205; // Database::alter() has waited long enough
    constexpr int kInterrupted = 1317;
    return isMadeAlready(error.native) || error.native == kInterrupted
        || (isBackendConflict(error.native) && error.native != kLockWait);
}

Error newerSchema(const Database &database, int found, int known)
{
    return {ErrorCode::Storage,
            QStringLiteral("%1: the schema is version %2, made by a newer Baton; this program knows versions up to %3. "
                           "Start the newer program, or name another backend")
                .arg(database.name())
                .arg(found)
                .arg(known)};
}

} // namespace

const QList<Migration> &migrations()
{
    static const QList<Migration> list = {
        {1, QStringLiteral("the tables of orchestrator 3.2.6"), createUpstream},
        {2, QStringLiteral("plans, steps, events and commands"), createOurs},
        {3, QStringLiteral("the order of writers"), createOrder},
        {4, QStringLiteral("no events, which nothing wrote"), dropEvents},
        {5, QStringLiteral("who runs a plan, and which servers it holds"), createOwners},
        {6, QStringLiteral("secrets of access tokens as hashes"), hashSecrets},
        {7, QStringLiteral("texts in every script"), widenTexts},
        {8, QStringLiteral("the past of topologies"), createTopology},
    };
    return list;
}

Result<int> schemaVersion(Database &database)
{
    BATON_TRY(exists, tableExists(database, QStringLiteral("baton_schema")));
    if (!exists)
        return 0;
    int version = 0;
    BATON_CHECK(database.read(QStringLiteral("select coalesce(max(version), 0) from baton_schema"), {},
                              [&](const Row &row) { version = int(row.number(0)); }));
    return version;
}

Status migrate(Database &database, const QList<Migration> &list)
{
    for (const Migration &migration : list) {
        const auto step = [&]() -> Status {
            // Asked again while alone: another process may have been migrating the same backend.
            BATON_TRY(version, schemaVersion(database));
            if (version > list.last().version)
                return newerSchema(database, version, list.last().version);
            if (version >= migration.version)
                return Done{};
            BATON_CHECK(ensureTables(database, versionTables()));
            BATON_CHECK(migration.apply(database));
            BATON_CHECK(database.write(
                QStringLiteral("insert into baton_schema (version, what, applied_at) values (?, ?, ?)"),
                {migration.version, migration.what,
                 qint64(std::chrono::duration_cast<Duration>(std::chrono::system_clock::now().time_since_epoch())
                            .count())}));
            return Done{};
        };
        Status done = database.alone(step);
        for (int others = 0; others < kMostOthers && !done.ok() && isCausedByOthers(done.error()); ++others)
            done = database.alone(step); // the next attempt finds what others have made
        if (!done.ok())
            return done.error().within(
                QStringLiteral("schema version %1 (%2)").arg(migration.version).arg(migration.what));
    }
    return Done{};
}

Status migrate(Database &database)
{
    BATON_TRY(version, schemaVersion(database));
    const int known = migrations().last().version;
    if (version > known)
        return newerSchema(database, version, known);
    return version == known ? Status(Done{}) : migrate(database, migrations());
}

namespace {

/// A change of a large table takes longer than a read may.
Status migratePatiently(const Settings &settings, Database &database)
{
    if (settings.usesSqlite())
        return migrate(database);
    BackendAddress address = backendAddress(settings);
    address.readTimeoutSeconds = kMostSecondsForATable;
    BATON_TRY(patient, Database::connect(address));
    return migrate(*patient);
}

Result<std::unique_ptr<Database>> connectTo(const Settings &settings)
{
    if (settings.usesSqlite())
        return Database::open(settings.sqlite3DataFile);
    const BackendAddress address = backendAddress(settings);
    return Database::connect(address, !settings.skipOrchestratorDatabaseUpdate);
}

} // namespace

Result<std::unique_ptr<Database>> openBackend(const Settings &settings)
{
    BATON_TRY(database, connectTo(settings));
    database->setAuditOutputs(auditOutputs(settings));
    BATON_TRY(version, schemaVersion(*database));
    const int known = migrations().last().version;
    if (version != known && settings.panicIfDifferentDatabaseDeploy)
        return Error{
            ErrorCode::Storage,
            QStringLiteral("%1: the schema is version %2, not %3, and PanicIfDifferentDatabaseDeploy forbids to "
                           "change it; unset that key to migrate")
                .arg(database->name())
                .arg(version)
                .arg(known)};
    if (version > known)
        return newerSchema(*database, version, known);
    if (!settings.skipOrchestratorDatabaseUpdate && version < known)
        BATON_CHECK(migratePatiently(settings, *database));
    else if (version > 0 && version < known)
        return Error{ErrorCode::Storage,
                     QStringLiteral("%1: the schema is version %2, this program needs version %3, and "
                                    "SkipOrchestratorDatabaseUpdate keeps it from being changed; run `baton -c "
                                    "redeploy-internal-db` once, which changes it all the same")
                         .arg(database->name())
                         .arg(version)
                         .arg(known)};
    return database;
}

} // namespace baton
