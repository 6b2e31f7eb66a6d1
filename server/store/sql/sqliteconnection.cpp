// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/sql/sqliteconnection.h"

#include "server/config/settings.h"
#include "server/store/sql/sqltext.h"

#include <QDir>
#include <QElapsedTimer>
#include <QFileInfo>
#include <QSqlError>
#include <fcntl.h>
#include <sys/stat.h>
#include <thread>
#include <unistd.h>

namespace baton {
namespace {

constexpr int kBusyTimeoutMs = 5000;

/// Primary result codes, as in "sqlite3.h".
enum SqliteCode {
    SqliteBusy = 5,
    SqliteLocked = 6,
    SqliteReadOnly = 8,
    SqliteDiskError = 10,
    SqliteCorrupt = 11,
    SqliteFull = 13,
    SqliteCannotOpen = 14,
    SqliteMisuse = 21,
    SqliteNoDatabase = 26,
};

QString remedy(int code)
{
    switch (code) {
    case SqliteBusy:
    case SqliteLocked:
        return QStringLiteral("locked by another process for more than 5 s; stop what holds it (see: fuser FILE)");
    case SqliteReadOnly:
        return QStringLiteral("read-only; make the file and its directory writable for the user that runs Baton");
    case SqliteDiskError: return QStringLiteral("the disk reports an error; check the disk and the system log");
    case SqliteCorrupt:
        return QStringLiteral("damaged; restore it from a backup, or move it away and let Baton discover again");
    case SqliteFull: return QStringLiteral("the disk is full; free some space");
    case SqliteCannotOpen: return QStringLiteral("cannot be opened; check that the directory exists and is writable");
    case SqliteNoDatabase: return QStringLiteral("not an SQLite database; name another file in SQLite3DataFile");
    default: return {};
    }
}

int codeOf(const QSqlError &error)
{
    return error.nativeErrorCode().toInt() & 0xff; // the low byte is the primary code
}

/// A value that the driver takes: an unsigned integer beyond the signed range is kept as its bits. Nothing for types that no column
/// has.
std::optional<QVariant> bound(const QVariant &value)
{
    switch (value.isNull() ? QMetaType::UnknownType : value.typeId()) {
    case QMetaType::ULongLong: return qint64(value.toULongLong());
    case QMetaType::UnknownType:
    case QMetaType::Bool:
    case QMetaType::Int:
    case QMetaType::UInt:
    case QMetaType::LongLong:
    case QMetaType::Double:
    case QMetaType::QString: return value;
    default: return std::nullopt;
    }
}

class QueryRow final : public Row
{
public:
    explicit QueryRow(const QSqlQuery &query) : m_query(query) {}
    bool isNull(int column) const override { return m_query.isNull(column); }
    QString text(int column) const override { return m_query.value(column).toString(); }
    qint64 number(int column) const override
    {
        const QVariant value = m_query.value(column);
        return value.typeId() == QMetaType::Double ? qint64(value.toDouble()) : value.toLongLong(); // not rounded
    }

private:
    const QSqlQuery &m_query;
};

} // namespace

Error SqliteConnection::failure(const QString &doing, const QSqlError &error) const
{
    const int code = codeOf(error);
    const QString known = remedy(code);
    const QString text = error.databaseText();
    QString message = QStringLiteral("%1: %2 failed").arg(m_file, doing);
    message += known.isEmpty() ? QStringLiteral(": ") + text : QStringLiteral(": %1 (%2)").arg(known, text);
    return {ErrorCode::Storage, message, code};
}

/// Waits for other processes that open a new file at the same time. SQLite's own busy timeout does not help there: changing the
/// journal mode needs the file alone, and waiting for that with a lock in hand might never end.
Status SqliteConnection::executePatiently(const QString &sql)
{
    QElapsedTimer waited;
    waited.start();
    while (true) {
        QSqlQuery query(*m_database);
        if (query.exec(sql))
            return Done{};
        if (codeOf(query.lastError()) != SqliteBusy || waited.hasExpired(kBusyTimeoutMs))
            return failure(QStringLiteral("opening"), query.lastError());
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
}

/// The file holds access tokens and what people say of their servers. SQLite gives the files beside it the same rights.
static void keepPrivate(const QString &file)
{
    constexpr mode_t kOwner = S_IRUSR | S_IWUSR;
    const QByteArray path = QFile::encodeName(file);
    // Only a new one: closing a file gives up every lock that this process has on it.
    if (const int made = ::open(path.constData(), O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, kOwner); made >= 0)
        ::close(made);
    for (const char *beside : {"", "-wal", "-shm"}) {
        const QByteArray one = path + beside;
        struct stat known {
        };
        if (::stat(one.constData(), &known) == 0 && known.st_uid == ::geteuid()
            && (known.st_mode & (S_IRWXG | S_IRWXO)) != 0)
            (void)::chmod(one.constData(), kOwner);
    }
}

Status SqliteConnection::open()
{
    if (m_file.isEmpty())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("no SQLite file is named; set SQLite3DataFile")};
    if (!m_database->isValid())
        return Error{ErrorCode::Storage,
                     QStringLiteral("%1: Qt's driver for SQLite is missing: install libqt6sql6-sqlite").arg(m_file)};
    if (m_onlyReads && !QFileInfo::exists(m_file))
        return Error{
            ErrorCode::NotFound,
            QStringLiteral("there is no backend at %1; run this as the service's user, with its -config").arg(m_file)};
    if (m_file != kInMemory && !m_onlyReads) {
        const QString folder = QFileInfo(m_file).absolutePath();
        if (!QDir().mkpath(folder))
            return Error{ErrorCode::Storage,
                         QStringLiteral("%1: the directory %2 cannot be created; check who may write there")
                             .arg(m_file, folder)};
        keepPrivate(m_file);
    }
    m_database->setDatabaseName(m_file);
    m_database->setConnectOptions(QStringLiteral("QSQLITE_BUSY_TIMEOUT=%1").arg(kBusyTimeoutMs));
    if (!m_database->open())
        return failure(QStringLiteral("opening"), m_database->lastError());
    if (m_onlyReads) // a connection that is opened read-only would leave its -wal and -shm files behind
        return executePatiently(QStringLiteral("pragma query_only = 1"));
    // WAL with NORMAL keeps every committed transaction when the process is killed. For a power failure, see Sync.
    for (const auto *pragma : {u"pragma journal_mode = WAL", u"pragma synchronous = NORMAL",
                               u"pragma temp_store = MEMORY", u"pragma cache_size = -8192"})
        BATON_CHECK(executePatiently(QString::fromUtf16(pragma)));
    // Only a read opens the -wal file. Until then, another connection deletes it when it closes.
    BATON_CHECK(executePatiently(QStringLiteral("pragma schema_version")));
    return checkFiles();
}

/// SQLite goes on writing to a file that was deleted or replaced, and all of that is lost at the next start.
Status SqliteConnection::checkFiles()
{
    if (m_file == kInMemory)
        return Done{};
    for (const QString &file : {m_file, m_file + QStringLiteral("-wal")}) {
        struct stat found {
        };
        const quint64 inode = ::stat(QFile::encodeName(file).constData(), &found) == 0 ? found.st_ino : 0;
        quint64 &known = m_inodes[file];
        if (known != 0 && known != inode)
            return Error{
                ErrorCode::Storage,
                QStringLiteral("%1 was deleted or replaced while Baton was using it; restart Baton").arg(file)};
        known = inode;
    }
    return Done{};
}

Result<QSqlQuery> SqliteConnection::executed(const QString &sql, const Binds &binds)
{
    // Taken out while in use: a callback may run the same statement again.
    const std::unique_ptr<QSqlQuery> idle(m_queries.take(sql));
    QSqlQuery query = idle ? std::move(*idle) : QSqlQuery(*m_database);
    if (!idle) {
        query.setForwardOnly(true);
        if (!query.prepare(sql)) {
            if (codeOf(query.lastError()) == SqliteMisuse)
                return Error{ErrorCode::Internal, QStringLiteral("%1: more than one statement").arg(sqlSummary(sql)),
                             0};
            return failure(sqlSummary(sql), query.lastError());
        }
    }
    // A statement that was run before would use its old values in place of missing ones.
    bool fits = !idle || query.boundValues().size() == binds.size();
    for (const QVariant &value : binds) {
        const auto taken = bound(value);
        fits = fits && taken;
        query.addBindValue(taken.value_or(QVariant()));
    }
    if (fits && query.exec())
        return query;
    if (!fits || query.lastError().databaseText().isEmpty()) // the driver counted the values, and did not ask SQLite
        return Error{ErrorCode::Internal, QStringLiteral("%1: the values do not fit").arg(sqlSummary(sql)), 0};
    return failure(sqlSummary(sql), query.lastError());
}

void SqliteConnection::keep(const QString &sql, QSqlQuery query)
{
    query.finish();
    m_queries.insert(sql, std::make_unique<QSqlQuery>(std::move(query)).release());
}

Result<int> SqliteConnection::read(const QString &sql, const Binds &binds, const RowReader &row)
{
    BATON_TRY(query, executed(sql, binds));
    int count = 0;
    for (const QueryRow view(query); query.next(); ++count)
        row(view);
    if (query.lastError().isValid())
        return failure(sqlSummary(sql), query.lastError());
    keep(sql, std::move(query));
    return count;
}

Result<Written> SqliteConnection::write(const QString &sql, const Binds &binds)
{
    BATON_TRY(query, executed(sql, binds));
    while (query.next()) { // a SELECT that is only run for its effect
    }
    if (query.lastError().isValid())
        return failure(sqlSummary(sql), query.lastError());
    const Written written{query.numRowsAffected(), query.lastInsertId().toLongLong()};
    keep(sql, std::move(query));
    return written;
}

Status SqliteConnection::begin(Begin how)
{
    if (how != Begin::Read)
        BATON_CHECK(checkFiles());
    BATON_CHECK(write(how == Begin::Read ? QStringLiteral("begin deferred") : QStringLiteral("begin immediate"), {}));
    return Done{};
}

Status SqliteConnection::end(bool commit)
{
    BATON_CHECK(write(commit ? QStringLiteral("commit") : QStringLiteral("rollback"), {}));
    return Done{};
}

} // namespace baton
