// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "server/core/counters.h"
#include "server/core/mailbox.h"
#include "server/store/auditoutputs.h"
#include "server/store/sql/backendaddress.h"
#include "server/store/sql/connection.h"
#include "server/store/sql/row.h"

#include <QString>
#include <QStringList>
#include <atomic>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>

namespace baton {

class ReplicatedLog;

/// When SQLite syncs a transaction to disk, and with it all earlier ones. Until then a power failure can undo it; the end of the process
/// cannot. A MySQL backend goes by its own settings.
enum class Sync {
    AtCommit, ///< before anybody can read it
    Shared,   ///< before the call returns, with one sync for all callers of that moment; only the caller may act on it
    Later,    ///< for observations, and for what a synced transaction follows before Baton acts
};

/// The backend: an SQLite file, or a MySQL or MariaDB server. Any thread may call that may wait for a disk; each connection serves
/// one at a time. SQLite has one connection, MySQL two: one for writers and transactions, one for reads outside of them. Every
/// error is ErrorCode::Storage with the backend's name, what went wrong and a remedy in its text, and the engine's number in
/// `native`; InvalidArgument where a value does not fit its column.
///
/// A MySQL backend that was away is used again as soon as it is back. A read outside a transaction is repeated once when the
/// connection was lost; a write is not, since it may have taken place.
class Database
{
public:
    /// Opens or creates the file and its folder. Does not touch the schema: see migrate().
    static Result<std::unique_ptr<Database>> open(const QString &sqliteFile);
    /// Opens a file that exists, and leaves it as it is: every write fails.
    static Result<std::unique_ptr<Database>> openToRead(const QString &sqliteFile);
    /// Connects, and creates the database on the server when it is missing and `mayCreate`. Does not touch the schema.
    static Result<std::unique_ptr<Database>> connect(const BackendAddress &address, bool mayCreate = true);
    ~Database();
    Database(const Database &) = delete;
    Database &operator=(const Database &) = delete;

    /// Calls `row` for each row; the number of rows. Placeholders are `?`.
    Result<int> read(const QString &sql, const Binds &binds, const RowReader &row);
    /// Outside a transaction it counts as Sync::Later.
    Result<Written> write(const QString &sql, const Binds &binds = {});
    /// For CREATE TABLE, and ALTER TABLE while others use the table. On MySQL such a statement waits for every transaction that has
    /// read the table, and all later statements on the table wait behind it. So it waits for a second only, and lets them go on
    /// before it tries again.
    Status alter(const QString &sql);
    /// The same statement once per element; stops at the first error (wrap it in a transaction).
    Status writeEach(const QString &sql, const QList<Binds> &rows);
    /// Runs `body` while no other transaction writes, on any node; commits when it returns success, rolls back otherwise. A
    /// transaction inside a transaction of the same thread joins it, and is synced with it. On MySQL `body` runs again, a few times at
    /// most, when a deadlock or a Galera node took the transaction back: so it sets its results, and does not add to them.
    Status transaction(const std::function<Status()> &body, Sync sync = Sync::AtCommit);
    /// All or nothing, without keeping other writers out: for observations. Otherwise as transaction() with Sync::Later.
    Status batch(const std::function<Status()> &body);
    /// Runs `body`, which only reads, on one state of the backend: does not wait for writers.
    Status snapshot(const std::function<Status()> &body);
    /// Runs `body`, which changes the schema, while no other process does. On SQLite that is a transaction; MySQL commits
    /// each change by itself. The nodes of a Galera cluster do not see each other's locks, and some give none: there, another
    /// process may be doing the same.
    Status alone(const std::function<Status()> &body);

    /// From now on the replicated tables (tablecopy.h) are written only within replay(); a table's function that is called elsewhere
    /// commits itself to `log` instead. Before other threads use the backend; `log` outlives their last use.
    void replicateBy(ReplicatedLog &log) { m_log = &log; }
    bool isReplicated() const { return m_log != nullptr; }
    /// Where the calling thread has to commit a change of those tables; null when it writes them itself.
    ReplicatedLog *log() const { return isReplaying() ? nullptr : m_log; }
    /// A transaction that runs an entry of the log. Not within another one. It is not synced, because the log can repeat it.
    Status replay(const std::function<Status()> &body);
    /// The same, rolled back at its end; the number of rows that it would change.
    Result<int> rehearse(const std::function<Status()> &body);
    /// What nowSql() gives until the end of the replay.
    void setReplayTime(Wall at) { m_replay->at = at; }
    /// An expression: the time in microseconds since 1970, in whole seconds, by the clock that all processes on these tables share.
    QString nowSql() const;
    /// The bind for the id of a new row: NULL, so that the engine chooses. In a replay the next number, because MySQL's counters differ
    /// from node to node.
    Result<QVariant> nextId(const QString &table, const QString &column);
    /// Whether the statement would break a key or another constraint, so that repeating it is useless.
    bool breaksConstraint(const Error &error) const;

    Engine engine() const { return m_engine; }
    /// The file, or `host:port/database`.
    const QString &name() const { return m_name; }

    /// A statement that inserts one row of `columns`; where a row with the same `keys` exists, it sets `updates` (all other
    /// columns when empty) to the new values and leaves the rest alone. In this engine's words; binds in column order.
    QString upsertSql(const QString &table, const QStringList &keys, const QStringList &columns,
                      const QStringList &updates = {}) const;
    /// Inserts one row unless it would break a key.
    QString insertIgnoreSql(const QString &table, const QStringList &columns) const;
    /// `text` for a column that MySQL's tables keep in ASCII, because it is too long for an index otherwise (keys of kv_store): there,
    /// characters beyond become `\uXXXX`.
    QVariant asciiText(const QString &text) const;
    /// The same for columns that hold every script but no emoji, in tables too large to be copied at an upgrade.
    QVariant planeText(const QString &text) const;

    /// Where AuditTable::add() puts its lines from now on; the table alone at first.
    void setAuditOutputs(AuditOutputs outputs)
    {
        m_auditOutputs.set(std::make_shared<const AuditOutputs>(std::move(outputs)));
    }
    std::shared_ptr<const AuditOutputs> auditOutputs() const { return m_auditOutputs.get(); }
    /// Where the tables count what they read and write from now on; before other threads use the backend. `counters` outlives
    /// their last use.
    void countInto(Counters &counters) { m_counters = &counters; }
    void count(Counter what, qint64 by = 1) const
    {
        if (m_counters != nullptr)
            m_counters->count(what, by);
    }

private:
    /// A connection, and the mutex that its user holds.
    struct Slot {
        std::unique_ptr<Connection> connection;
        std::recursive_mutex mutex;
    };
    struct Replay {
        Wall at{};
        int rows = 0; ///< changed so far
    };
    Database(Engine engine, const QString &name);
    bool isReplaying() const { return isMyTransaction() && m_replay; }
    Status within(Begin how, const std::function<Status()> &body);
    Status syncedAtCommit(const std::function<Status()> &body);
    Status syncedTogether(const std::function<Status()> &body);
    Status attempt(Begin how, const std::function<Status()> &body);
    bool isMyTransaction() const { return m_transactionThread == std::this_thread::get_id(); }
    Slot &readingSlot() { return m_reader.connection && !isMyTransaction() ? m_reader : m_writer; }
    /// The error that ended the transaction of this thread early; its further statements fail with it.
    Error noted(const Error &error);

    const Engine m_engine;
    const QString m_name;
    Slot m_writer;
    Slot m_reader; ///< none on SQLite
    std::atomic<std::thread::id> m_transactionThread{};
    Published<AuditOutputs> m_auditOutputs{std::make_shared<const AuditOutputs>()};
    Counters *m_counters = nullptr;
    ReplicatedLog *m_log = nullptr;
    std::optional<Replay> m_replay; ///< under m_writer's mutex
    int m_lockSeconds = 30;         ///< how long alone() waits for others on MySQL
    int m_transactions = 0;         ///< under m_writer's mutex
    std::optional<Error> m_doom;    ///< under m_writer's mutex
    std::atomic<int> m_sharers = 0; ///< callers with Sync::Shared that have yet to commit
    quint64 m_sharedSyncs = 0;      ///< under m_writer's mutex
    std::condition_variable_any m_sharersDone;
};

} // namespace baton
