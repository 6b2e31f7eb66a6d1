// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/sql/database.h"

#include "server/core/log.h"
#include "server/store/raft/replicatedlog.h"
#include "server/store/sql/mysqlconnection.h"
#include "server/store/sql/mysqlerrors.h"
#include "server/store/sql/sqliteconnection.h"
#include "server/store/sql/sqltext.h"
#include "server/store/tablecopy.h"

#include <QRandomGenerator>

namespace baton {
namespace {

using namespace std::chrono_literals;

constexpr int kMostAttempts = 5;
constexpr int kPauseMs = 20; ///< on average, after the first attempt
constexpr int kMostAlterations = 20;
constexpr auto kBetweenAlterations = 2s;

/// Of random length, because nodes that pause alike collide again. The pauses add up to 0.6 s on average, since a member of a
/// multi-primary group rejects a write until it has applied the others' writes of that row.
void pauseAfter(int attempt)
{
    const int mean = kPauseMs * attempt * attempt;
    std::this_thread::sleep_for(std::chrono::milliseconds(mean / 2 + QRandomGenerator::global()->bounded(mean)));
}

} // namespace

Database::Database(Engine engine, const QString &name) : m_engine(engine), m_name(name) {}
Database::~Database() = default;

Result<std::unique_ptr<Database>> Database::open(const QString &sqliteFile)
{
    std::unique_ptr<Database> database(new Database(Engine::Sqlite, sqliteFile));
    database->m_writer.connection = std::make_unique<SqliteConnection>(sqliteFile);
    BATON_CHECK(database->m_writer.connection->open());
    return database;
}

Result<std::unique_ptr<Database>> Database::openToRead(const QString &sqliteFile)
{
    std::unique_ptr<Database> database(new Database(Engine::Sqlite, sqliteFile));
    database->m_writer.connection = std::make_unique<SqliteConnection>(sqliteFile, true);
    BATON_CHECK(database->m_writer.connection->open());
    return database;
}

Result<std::unique_ptr<Database>> Database::connect(const BackendAddress &address, bool mayCreate)
{
    std::unique_ptr<Database> database(new Database(Engine::MySql, address.toString()));
    database->m_lockSeconds =
        std::max(1, address.readTimeoutSeconds - 1); // an answer before the connection is given up
    auto writer = std::make_unique<MySqlConnection>(address);
    writer->allowCreating(mayCreate);
    BATON_CHECK(writer->open());
    auto reader = std::make_unique<MySqlConnection>(address);
    reader->allowCreating(mayCreate); // on a member that lags, this waits for the writer's CREATE DATABASE
    reader->reconnectWith(*writer);
    database->m_writer.connection = std::move(writer);
    database->m_reader.connection = std::move(reader);
    return database;
}

Error Database::noted(const Error &error)
{
    const Connection &connection = *m_writer.connection;
    if (isMyTransaction() && !m_doom && (connection.isConflict(error) || connection.isLost(error)))
        m_doom = error;
    return error;
}

Result<int> Database::read(const QString &sql, const Binds &binds, const RowReader &row)
{
    Slot &slot = readingSlot();
    const std::lock_guard lock(slot.mutex);
    if (isMyTransaction() && m_doom)
        return *m_doom;
    // A lost connection is noticed before the first row is handed out, so no row comes twice.
    auto count = slot.connection->read(sql, binds, row);
    if (!count.ok() && !isMyTransaction() && slot.connection->isLost(count.error()))
        count = slot.connection->read(sql, binds, row);
    return count.ok() ? count : noted(count.error());
}

Result<Written> Database::write(const QString &sql, const Binds &binds)
{
    const std::lock_guard lock(m_writer.mutex);
    if (isMyTransaction() && m_doom)
        return *m_doom;
    if (log() && writesReplicatedRows(sql, binds))
        return Error{ErrorCode::Internal,
                     QStringLiteral("%1: would not reach the other raft nodes").arg(sqlSummary(sql))};
    for (int attempt = 1;; ++attempt) {
        auto written = m_writer.connection->write(sql, binds);
        if (written.ok() && m_replay)
            m_replay->rows += written->rows;
        if (written.ok())
            return written;
        // A single statement that lost against another one has not taken place.
        if (isMyTransaction() || attempt == kMostAttempts || !m_writer.connection->isConflict(written.error()))
            return noted(written.error());
        pauseAfter(attempt);
    }
}

Status Database::alter(const QString &sql)
{
    const std::lock_guard lock(m_writer.mutex);
    if (m_engine == Engine::Sqlite) {
        BATON_CHECK(write(sql));
        return Done{};
    }
    Connection &connection = *m_writer.connection;
    for (int attempt = 1;; ++attempt) {
        BATON_CHECK(connection.write(
            QStringLiteral("set @baton_patience = @@session.lock_wait_timeout, session lock_wait_timeout = 1"), {}));
        const auto written = connection.write(sql, {});
        // This fails when the connection was lost, and the setting with it. The error to report is that of the change.
        (void)connection.write(QStringLiteral("set session lock_wait_timeout = @baton_patience"), {});
        if (written.ok())
            return Done{};
        if (attempt == kMostAlterations || !connection.isConflict(written.error()))
            return written.error();
        logWarning(
            QStringLiteral("%1: %2 waits until a transaction that uses the table has ended; see SHOW PROCESSLIST")
                .arg(m_name, sql.section(u' ', 0, 2)));
        std::this_thread::sleep_for(kBetweenAlterations);
    }
}

Status Database::writeEach(const QString &sql, const QList<Binds> &rows)
{
    const std::lock_guard lock(m_writer.mutex);
    for (const Binds &row : rows)
        BATON_CHECK(write(sql, row));
    return Done{};
}

Status Database::transaction(const std::function<Status()> &body, Sync sync)
{
    if (m_engine != Engine::Sqlite || sync == Sync::Later || isMyTransaction())
        return within(Begin::Write, body);
    return sync == Sync::Shared ? syncedTogether(body) : syncedAtCommit(body);
}

Status Database::syncedAtCommit(const std::function<Status()> &body)
{
    const std::lock_guard lock(m_writer.mutex);
    BATON_CHECK(write(QStringLiteral("pragma synchronous = FULL")));
    const Status done = within(Begin::Write, body);
    (void)write(QStringLiteral("pragma synchronous = NORMAL"));
    return done;
}

/// The steps of a stage begin at the same time. With a sync for each, a failover would take longer with every replica.
Status Database::syncedTogether(const std::function<Status()> &body)
{
    ++m_sharers;
    std::unique_lock lock(m_writer.mutex);
    Status done = within(Begin::Write, body);
    if (--m_sharers == 0)
        m_sharersDone.notify_all();
    if (!done.ok())
        return done;
    const quint64 before = m_sharedSyncs;
    m_sharersDone.wait(lock, [&] { return m_sharers == 0 || m_sharedSyncs != before; });
    if (m_sharedSyncs != before)
        return Done{};
    // SQLite syncs only a transaction that changes something.
    const auto change = [this]() -> Status {
        BATON_CHECK(write(QStringLiteral("update baton_order set turn = turn + 1 where anchor = 1")));
        return Done{};
    };
    BATON_CHECK(syncedAtCommit(change));
    ++m_sharedSyncs;
    return Done{};
}

Status Database::batch(const std::function<Status()> &body)
{
    return within(Begin::Plain, body);
}

Status Database::snapshot(const std::function<Status()> &body)
{
    return within(Begin::Read, body);
}

Status Database::replay(const std::function<Status()> &body)
{
    return within(Begin::Write, [&] {
        m_replay = Replay{};
        const Status done = body();
        m_replay.reset();
        return done;
    });
}

Result<int> Database::rehearse(const std::function<Status()> &body)
{
    std::optional<int> rows;
    const Status done = replay([&]() -> Status {
        BATON_CHECK(body());
        rows = m_replay->rows;
        return Error{ErrorCode::Conflict, {}}; // rolls back
    });
    return rows ? Result<int>(*rows) : done.error();
}

QString Database::nowSql() const
{
    if (!isReplaying() && !m_log)
        return microsecondsNow(m_engine);
    const Wall now = isReplaying() ? m_replay->at : m_log->now();
    return QString::number(toMicroseconds(std::chrono::floor<std::chrono::seconds>(now)));
}

Result<QVariant> Database::nextId(const QString &table, const QString &column)
{
    QVariant id;
    if (isReplaying())
        BATON_CHECK(read(QStringLiteral("select coalesce(max(%1), 0) + 1 from %2").arg(column, table), {},
                         [&id](const Row &row) { id = row.number(0); }));
    return id;
}

bool Database::breaksConstraint(const Error &error) const
{
    constexpr int kSqliteConstraint = 19;
    constexpr int kNullInColumn = 1048;
    constexpr int kDuplicateEntry = 1062;
    return m_engine == Engine::Sqlite ? error.native == kSqliteConstraint
                                      : error.native == kNullInColumn || error.native == kDuplicateEntry;
}

Status Database::within(Begin how, const std::function<Status()> &body)
{
    const std::lock_guard lock(m_writer.mutex);
    if (m_transactions > 0) // joins the outer transaction, which commits or rolls back
        return body();
    for (int number = 1;; ++number) {
        const Status status = attempt(how, body);
        if (status.ok() || number == kMostAttempts || !m_writer.connection->isConflict(status.error()))
            return status;
        pauseAfter(number);
    }
}

Status Database::attempt(Begin how, const std::function<Status()> &body)
{
    BATON_CHECK(m_writer.connection->begin(how));
    m_doom.reset();
    m_transactionThread = std::this_thread::get_id();
    ++m_transactions;
    Status status = body();
    --m_transactions;
    m_transactionThread = std::thread::id();
    if (m_doom) // also when `body` ignored the error
        status = *m_doom;
    m_doom.reset();
    if (status.ok()) {
        status = m_writer.connection->end(true);
        if (status.ok())
            return status;
    }
    // Some errors (disk full, deadlock) have rolled back already; then this one fails and nothing is left to do.
    (void)m_writer.connection->end(false);
    return status;
}

Status Database::alone(const std::function<Status()> &body)
{
    if (m_engine == Engine::Sqlite)
        return transaction(body);
    const std::lock_guard lock(m_writer.mutex);
    // Named after the database, because all databases of a server share the names of locks.
    const QString name = QStringLiteral("concat('baton-schema-', left(sha2(database(), 256), 40))");
    int got = 0;
    const auto locked =
        m_writer.connection->read(QStringLiteral("select get_lock(%1, %2)").arg(name).arg(m_lockSeconds), {},
                                  [&](const Row &row) { got = int(row.number(0)); });
    if (!locked.ok())
        return isLockRefused(locked.error().native) ? body() : Status(locked.error());
    if (got != 1)
        return Error{ErrorCode::Storage,
                     QStringLiteral("%1: another process has been changing the schema for %2 s; wait until it is done")
                         .arg(m_name)
                         .arg(m_lockSeconds)};
    const Status status = body();
    (void)m_writer.connection->read(QStringLiteral("select release_lock(%1)").arg(name), {}, [](const Row &) {});
    return status;
}

static QString valuesOf(const QStringList &columns)
{
    return QStringLiteral("(%1) values (%2)")
        .arg(columns.join(u','), QStringList(columns.size(), QStringLiteral("?")).join(u','));
}

QString Database::upsertSql(const QString &table, const QStringList &keys, const QStringList &columns,
                            const QStringList &updates) const
{
    const bool sqlite = m_engine == Engine::Sqlite;
    const QString set = sqlite ? QStringLiteral("%1 = excluded.%1") : QStringLiteral("%1 = values(%1)");
    QStringList sets;
    for (const QString &column : updates.isEmpty() ? columns : updates) {
        if (!updates.isEmpty() || !keys.contains(column))
            sets.append(set.arg(column));
    }
    if (sets.isEmpty()) // every column is part of the key
        sets.append(set.arg(keys.first()));
    const QString conflict = sqlite ? QStringLiteral("on conflict (%1) do update set").arg(keys.join(u','))
                                    : QStringLiteral("on duplicate key update");
    return QStringLiteral("insert into %1 %2 %3 %4").arg(table, valuesOf(columns), conflict, sets.join(u','));
}

QString Database::insertIgnoreSql(const QString &table, const QStringList &columns) const
{
    return QStringLiteral("insert %1 into %2 %3")
        .arg(m_engine == Engine::Sqlite ? QStringLiteral("or ignore") : QStringLiteral("ignore"), table,
             valuesOf(columns));
}

static QString escaped(const QString &text, bool (*fits)(QChar))
{
    QString result = QStringLiteral("");
    for (const QChar c : text) {
        if (fits(c))
            result += c;
        else
            result += QStringLiteral("\\u%1").arg(int(c.unicode()), 4, 16, QLatin1Char('0'));
    }
    return result;
}

QVariant Database::asciiText(const QString &text) const
{
    return m_engine == Engine::Sqlite ? sqlText(text) : escaped(text, [](QChar c) { return c.unicode() < 0x80; });
}

QVariant Database::planeText(const QString &text) const
{
    return m_engine == Engine::Sqlite ? sqlText(text) : escaped(text, [](QChar c) { return !c.isSurrogate(); });
}

} // namespace baton
