// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/sql/mysqlconnection.h"

#include "server/store/sql/mysqlerrors.h"
#include "server/store/sql/sqltext.h"
#include "server/store/tables/nodetable.h"

#include <algorithm>
#include <errmsg.h>
#include <poll.h>
#include <thread>

namespace baton {
namespace {

using namespace std::chrono_literals;

constexpr auto kBetweenConnects = 500ms;
/// The server rolls back a transaction whose node has been silent for so long: that node is suspended, or its machine is gone, and
/// the others wait for its locks. By then its lease has run out too.
constexpr auto kMostSilence = NodeTable::kLease;
/// MySQL 5.6, and every MariaDB that calls itself 10.
constexpr unsigned long kOldestVersion = 50600;

class TextRow final : public Row
{
public:
    explicit TextRow(const ServerRows &rows) : m_rows(rows) {}
    bool isNull(int column) const override { return m_rows.cell(column).isNull(); }
    QString text(int column) const override { return QString::fromUtf8(m_rows.cell(column)); }
    /// An unsigned number beyond the signed range comes as its bits.
    qint64 number(int column) const override
    {
        const QByteArrayView digits = m_rows.cell(column);
        bool isSigned = false;
        const qint64 value = digits.toLongLong(&isSigned);
        return isSigned ? value : qint64(digits.toULongLong());
    }

private:
    const ServerRows &m_rows;
};

QString quotedName(QString name)
{
    return u'`' + name.replace(u'`', QStringLiteral("``")) + u'`';
}

} // namespace

Status MySqlConnection::connect(const QString &database)
{
    if (m_address.tls)
        BATON_CHECK(checkFiles(*m_address.tls));
    ServerLogin login;
    login.host = m_address.host;
    login.port = m_address.port;
    login.user = m_address.user;
    login.password = m_address.password;
    login.database = database;
    login.connectTimeoutSeconds = m_address.connectTimeoutSeconds;
    login.timeoutSeconds = m_address.readTimeoutSeconds;
    login.tls = m_address.tls ? &*m_address.tls : nullptr;
    login.countsMatched = true;
    if (const auto fault = m_server.open(login))
        return connectFailure(*fault);
    if (m_server.version() < kOldestVersion)
        return Error{
            ErrorCode::Storage,
            QStringLiteral("%1: the server is too old (%2); MySQL 5.6 and MariaDB 10.2 are the oldest that can be "
                           "the backend")
                .arg(m_address.toString(), m_server.versionText())};
    return prepare();
}

Error MySqlConnection::connectFailure(const ServerFault &fault)
{
    const auto &[number, said] = fault;
    if (!m_address.tls || number != CR_SSL_CONNECTION_ERROR)
        return backendError(m_address, QStringLiteral("connecting"), number, said);
    const auto limit = std::chrono::seconds(m_address.connectTimeoutSeconds);
    const auto why = m_explainer.explain(said, m_address.host, m_address.port, *m_address.tls, limit);
    return {
        ErrorCode::Storage,
        QStringLiteral("%1: connecting failed: %2 (%3: %4)").arg(m_address.toString(), why.words).arg(number).arg(said),
        number};
}

Status MySqlConnection::connectAndCreate()
{
    const Status connected = connect(m_address.database);
    if (connected.ok() || !m_mayCreate || connected.error().native != mysqlerror::kUnknownDatabase)
        return connected;
    BATON_CHECK(connect({}));
    // The same connection goes on, because another may reach a member of a cluster that has not applied the statement yet.
    // Nodes that start together can be in each other's way.
    constexpr int kAttempts = 5;
    const QString name = quotedName(m_address.database);
    for (int attempt = 1;; ++attempt) {
        Status made = ask(QStringLiteral("create database if not exists %1").arg(name));
        made = made.ok() ? ask(QStringLiteral("use %1").arg(name)) : made;
        if (made.ok() || attempt == kAttempts
            || (made.error().native != mysqlerror::kUnknownDatabase && !isConflict(made.error())))
            return made;
        std::this_thread::sleep_for(attempt * 100ms);
    }
}

/// The session as Baton's statements expect it: UTC, strict without the zero-date modes (upstream's tables need that), one state
/// per transaction, locks that give up before the read timeout does, and none held for a node that has fallen silent. It repeats the login's
/// character set, because init_connect can set another, in which a quote or backslash of mysqlLiteral() would be part of a character.
Status MySqlConnection::prepare()
{
    const int patience = std::clamp(m_address.readTimeoutSeconds / 2, 1, 10);
    const QStringList statements = {
        QStringLiteral("set session time_zone = '+00:00', sql_mode = 'STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,"
                       "NO_ENGINE_SUBSTITUTION', autocommit = 1, sql_safe_updates = 0, innodb_lock_wait_timeout = %1, "
                       "lock_wait_timeout = %1, wait_timeout = %2, net_read_timeout = %2, "
                       "character_set_client = utf8mb4, character_set_results = utf8mb4, "
                       "collation_connection = utf8mb4_general_ci")
            .arg(patience)
            .arg(std::chrono::ceil<std::chrono::seconds>(kMostSilence).count()),
        QStringLiteral("set session transaction isolation level repeatable read")};
    for (const QString &sql : statements)
        BATON_CHECK(ask(sql));
    return Done{};
}

/// An idle connection on which something arrived was closed: by a restart, a timeout or KILL.
bool MySqlConnection::wasClosedByServer() const
{
    pollfd socket{m_server.socket(), POLLIN, 0};
    return ::poll(&socket, 1, 0) > 0;
}

bool MySqlConnection::isTooOld() const
{
    const auto lifetime = std::chrono::seconds(m_address.lifetimeSeconds);
    return lifetime > 0s && std::chrono::steady_clock::now() - m_opened >= lifetime;
}

Status MySqlConnection::open()
{
    const quint64 writerConnects = m_writer ? m_writer->m_connects.load() : 0;
    if (m_server.isOpen()
        && (m_inTransaction || (!wasClosedByServer() && !isTooOld() && writerConnects == m_writerConnects)))
        return Done{};
    m_server.close();
    if (m_inTransaction)
        return backendError(m_address, QStringLiteral("a transaction"), CR_SERVER_LOST,
                            QStringLiteral("lost within it"));
    const auto now = std::chrono::steady_clock::now();
    if (m_failure && now < m_lastFailure + kBetweenConnects)
        return *m_failure;
    if (Status status = connectAndCreate(); !status.ok()) {
        m_server.close();
        m_failure = status.error();
        m_lastFailure = std::chrono::steady_clock::now();
        return status;
    }
    m_failure.reset();
    m_writerConnects = writerConnects;
    ++m_connects;
    m_opened = std::chrono::steady_clock::now();
    return Done{};
}

Status MySqlConnection::ask(const QString &sql, const Binds &binds, const ServerConnection::RowsReader &read)
{
    BATON_TRY(text, withLiterals(sql, binds));
    const auto fault = m_server.ask(QString::fromUtf8(text), read);
    if (!fault)
        return Done{};
    const Error error = backendError(m_address, sqlSummary(sql), fault->number, fault->said);
    if (isLost(error))
        m_server.close();
    return error;
}

Result<int> MySqlConnection::read(const QString &sql, const Binds &binds, const RowReader &row)
{
    BATON_CHECK(open());
    int count = 0;
    BATON_CHECK(ask(sql, binds, [&](ServerRows &rows) {
        for (; rows.next(); ++count)
            row(TextRow(rows));
    }));
    return count;
}

Result<Written> MySqlConnection::write(const QString &sql, const Binds &binds)
{
    BATON_CHECK(open());
    Written written;
    BATON_CHECK(ask(sql, binds, [&](const ServerRows &) { written = {int(m_server.changed()), m_server.lastId()}; }));
    return written;
}

Status MySqlConnection::begin(Begin how)
{
    const QString sql = how == Begin::Read ? QStringLiteral("start transaction with consistent snapshot")
                                           : QStringLiteral("start transaction");
    auto begun = write(sql, {});
    if (!begun.ok() && isLost(begun.error())) // nothing has happened yet
        begun = write(sql, {});
    if (!begun.ok())
        return begun.error();
    m_inTransaction = true;
    const Status ordered = how == Begin::Write ? orderWriters() : Status(Done{});
    if (!ordered.ok())
        (void)end(false);
    return ordered;
}

Status MySqlConnection::end(bool commit)
{
    const auto ended = write(commit ? QStringLiteral("commit") : QStringLiteral("rollback"), {});
    m_inTransaction = false;
    return ended.ok() ? Status(Done{}) : Status(ended.error());
}

/// Orders writers, here and on other nodes: each changes this row first. A lock on it would not do, because Galera's nodes do not
/// see each other's locks, but find out at the commit that both changed a row.
Status MySqlConnection::orderWriters()
{
    const auto ordered = write(QStringLiteral("update baton_order set turn = turn + 1 where anchor = 1"), {});
    if (ordered.ok() || ordered.error().native == mysqlerror::kNoSuchTable) // before the schema is there
        return Done{};
    return ordered.error();
}

bool MySqlConnection::isConflict(const Error &error) const
{
    return error.code == ErrorCode::Storage && isBackendConflict(error.native);
}

bool MySqlConnection::isLost(const Error &error) const
{
    return error.code == ErrorCode::Storage
        && (isBackendLost(error.native) || (m_address.rejectReadOnly && isBackendReadOnly(error.native)));
}

} // namespace baton
