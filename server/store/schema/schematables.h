// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/sql/database.h"

#include <QList>
#include <QSet>

namespace baton {

/// An index under its name in that engine.
struct UpstreamIndex {
    const char *name;
    const char *columns;
    bool unique = false;
};
/// A table of upstream's backend as orchestrator 3.2.6 leaves it (reference: tests/data/schema, in the engine's column order).
/// `columns` are definitions separated by ", "; an empty primary key means that a column says so itself.
struct UpstreamTable {
    const char *name;
    const char *primaryKey;
    const char *columns;
    QList<UpstreamIndex> indexes;
};
// SQLite's
const QList<UpstreamTable> &instancesTables();
const QList<UpstreamTable> &decisionsTables();
const QList<UpstreamTable> &serviceTables();
// MySQL's
const QList<UpstreamTable> &mysqlInstancesTables();
const QList<UpstreamTable> &mysqlDecisionsTables();
const QList<UpstreamTable> &mysqlServiceTables();
/// All 47 of the engine.
QList<UpstreamTable> upstreamTables(Engine engine);

/// The statements that create what is missing of a table: the table, single columns (an older deployment), indexes. After an
/// interruption between any two of them, the next call gives the rest.
Result<QStringList> missingOf(Database &database, const UpstreamTable &table);
/// MySQL: what people and servers say in their own words is kept in every script, emoji included, and told apart as SQLite does.
/// The columns keep their widths; orchestrator reads them as before. Not `audit` and the steps of recoveries: they may have
/// millions of rows, and writers wait while a table is copied.
QStringList wideningStatements();
Result<bool> tableExists(Database &database, const QString &table);
/// In lower case.
Result<QSet<QString>> columnsOf(Database &database, const QString &table);

/// A table of ours, complete with its indexes, in each engine's words. Created only where it is missing.
struct OwnTable {
    const char *name;
    const char *sqlite;
    const char *mysql;
    QList<const char *> sqliteIndexes; ///< `create index if not exists …`; MySQL's stand in its table
};
Status ensureTables(Database &database, const QList<OwnTable> &tables);
const QList<OwnTable> &planTables();     ///< migration 2 (4 drops baton_event)
const QList<OwnTable> &orderTables();    ///< migration 3
const QList<OwnTable> &ownerTables();    ///< migration 5
const QList<OwnTable> &topologyTables(); ///< migration 8
const QList<OwnTable> &versionTables();  ///< before all migrations

} // namespace baton
