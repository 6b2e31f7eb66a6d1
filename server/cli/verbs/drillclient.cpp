// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/verbs/drillclient.h"

#include "server/core/randomtoken.h"
#include "server/publishing/applicationroute.h"

#include <QRegularExpression>

namespace baton::verbs {

using namespace Qt::StringLiterals;

DrillClient::DrillClient(const CliPorts &ports, ServerLogin login, ServerTls tls)
    : m_ports(ports)
    , m_login(std::move(login))
    , m_tls(std::move(tls))
{
}

Result<QStringList> DrillClient::ask(ServerConnection &connection, const QStringList &statements) const
{
    return m_ports.askAsClient ? m_ports.askAsClient(connection, m_login, m_tls, statements)
                               : askAsApplication(connection, m_login, m_tls, statements);
}

// Here and below, a transaction keeps a proxy from sending the query to a reader.
Status DrillClient::checkLeadsTo(Session &server) const
{
    const QString lock = randomToken();
    ServerConnection connection;
    BATON_TRY(names,
              ask(connection,
                  {u"START TRANSACTION"_s, u"SELECT CONCAT(@@hostname, ':', @@port), GET_LOCK('%1', 0)"_s.arg(lock)}));
    const Answer answer = server.ask(u"SELECT IS_FREE_LOCK('%1') AS free"_s.arg(lock));
    if (answer.error)
        return *answer.error;
    if (answer.sets.value(0).text(u"free") == u"0")
        return Done{};
    return Error{ErrorCode::Conflict, u"it leads to %1"_s.arg(names.value(0))};
}

Status DrillClient::checkIsOrdinary() const
{
    static const QRegularExpression bypass(uR"((ALL PRIVILEGES|SUPER|READ.ONLY ADMIN|CONNECTION_ADMIN).* ON \*\.\*)"_s);
    ServerConnection connection;
    BATON_TRY(grants, ask(connection, {u"SHOW GRANTS"_s}));
    if (grants.filter(bypass).isEmpty())
        return Done{};
    return Error{ErrorCode::Conflict,
                 u"%1 can write on a read-only server. Give --user an ordinary account"_s.arg(m_login.user)};
}

Status DrillClient::start()
{
    ServerConnection connection;
    BATON_CHECK(ask(connection,
                    {u"CREATE TABLE IF NOT EXISTS baton_drill (id BIGINT PRIMARY KEY) ENGINE=InnoDB"_s,
                     u"DELETE FROM baton_drill"_s, u"INSERT INTO baton_drill VALUES (0)"_s, u"START TRANSACTION"_s,
                     u"SELECT id FROM baton_drill"_s}));
    m_lastAcknowledged = m_ports.clock.now();
    m_writer = std::jthread([this](const std::stop_token &stop) { write(stop); });
    return Done{};
}

void DrillClient::write(const std::stop_token &stop)
{
    ServerConnection connection;
    for (qint64 row = 1; !stop.stop_requested(); ++row, m_ports.sleep(20ms, stop)) {
        const Result<QStringList> done =
            ask(connection, {u"SET autocommit = 1"_s, u"INSERT INTO baton_drill VALUES (%1)"_s.arg(row)});
        connection.close();
        const std::lock_guard lock(m_mutex);
        if (!done) {
            m_error = done.error().message;
            continue;
        }
        m_rows << row;
        const Mono now = m_ports.clock.now();
        m_outage = std::max(m_outage, now - std::exchange(m_lastAcknowledged, now));
    }
}

qint64 DrillClient::acknowledged() const
{
    const std::lock_guard lock(m_mutex);
    return m_rows.size();
}

QString DrillClient::lastError() const
{
    const std::lock_guard lock(m_mutex);
    return m_error;
}

Duration DrillClient::takeOutage()
{
    const std::lock_guard lock(m_mutex);
    return std::max(std::exchange(m_outage, {}), m_ports.clock.now() - m_lastAcknowledged);
}

Result<qint64> DrillClient::countLost() const
{
    std::unique_lock lock(m_mutex);
    QSet<qint64> missing = m_rows;
    lock.unlock();
    ServerConnection connection;
    BATON_TRY(found, ask(connection, {u"START TRANSACTION"_s, u"SELECT id FROM baton_drill"_s}));
    for (const QString &row : std::as_const(found))
        missing.remove(row.toLongLong());
    return missing.size();
}

} // namespace baton::verbs
