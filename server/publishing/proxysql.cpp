// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/proxysql.h"

#include "server/core/serverconnection.h"
#include "server/mysql/dialect.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

class ProxySql final : public Destination
{
public:
    explicit ProxySql(ProxySqlOptions options) : m_options(std::move(options)) {}

    Status deliver(const QString &, const PublishedMaster &entry) override
    {
        if (!m_options.writerHostgroups.contains(entry.name))
            return Done{};
        const int group = m_options.writerHostgroups.value(entry.name);
        const QList<InstanceKey> alone{entry.master};
        BATON_TRY(running, serversIn(u"runtime_mysql_servers"_s, group));
        if (entry.isWithdrawn)
            return running.contains(entry.master) ? withdraw(group, entry.master) : Done{};
        if (running == alone && !m_unsaved)
            return Done{};
        m_unsaved = true;
        // submit-masters-to-kv-stores may do the same at this moment, and have inserted the row first.
        if (const Status made = makeOnlyServer(group, entry.master); !made.ok())
            BATON_CHECK(isAway(made.error()) ? made : makeOnlyServer(group, entry.master));
        BATON_CHECK(ask(u"LOAD MYSQL SERVERS TO RUNTIME"_s));
        BATON_CHECK(ask(u"SAVE MYSQL SERVERS TO DISK"_s));
        m_unsaved = false;
        BATON_TRY(after, serversIn(u"runtime_mysql_servers"_s, group));
        if (after == alone)
            return Done{};
        return Error{ErrorCode::Conflict,
                     u"it does not keep %1 alone in hostgroup %2; take that out of mysql_replication_hostgroups"_s.arg(
                         entry.master.toString(), QString::number(group))};
    }

private:
    Status ask(const QString &statement, const ServerConnection::RowsReader &read = {})
    {
        constexpr int kFirstClientError = 2000, kLastClientError = 2999;
        if (!m_connection.isOpen()) {
            ServerLogin login;
            login.host = m_options.admin.host;
            login.port = m_options.admin.port;
            login.user = m_options.user;
            login.password = m_options.password;
            login.connectTimeoutSeconds = login.timeoutSeconds = int(kDestinationTimeout.count());
            if (const auto fault = m_connection.open(login))
                return Error{ErrorCode::Unreachable,
                             fault->number == 1045 ? fault->said + u"; check ProxySQLAdminUser and its password"_s
                                                   : fault->said};
        }
        const auto fault = m_connection.ask(statement, read);
        if (!fault)
            return Done{};
        m_connection.close();
        const bool isLost = fault->number >= kFirstClientError && fault->number <= kLastClientError;
        return Error{isLost ? ErrorCode::Unreachable : ErrorCode::Refused, u"%1: %2"_s.arg(statement, fault->said)};
    }

    /// A server that was removed stays in the running configuration as OFFLINE_HARD for a while; it is left out there.
    Result<QList<InstanceKey>> serversIn(const QString &table, int group)
    {
        QList<InstanceKey> servers;
        const bool isRunning = table.startsWith(u"runtime");
        const auto take = [&servers, isRunning](ServerRows &rows) {
            while (rows.next()) {
                if (!isRunning || rows.cell(2) != QByteArrayView("OFFLINE_HARD"))
                    servers << InstanceKey{QString::fromUtf8(rows.cell(0)), rows.cell(1).toInt()};
            }
        };
        BATON_CHECK(
            ask(u"SELECT hostname, port, status FROM %1 WHERE hostgroup_id = %2"_s.arg(table).arg(group), take));
        return servers;
    }

    /// OFFLINE_HARD also ends the sessions that ProxySQL has there. It is not saved: the successor follows at once.
    Status withdraw(int group, const InstanceKey &master)
    {
        BATON_CHECK(ask(u"UPDATE mysql_servers SET status = 'OFFLINE_HARD' "
                        "WHERE hostgroup_id = %1 AND hostname = %2 AND port = %3"_s.arg(
                            QString::number(group), sqlQuoted(master.host), QString::number(master.port))));
        return ask(u"LOAD MYSQL SERVERS TO RUNTIME"_s);
    }

    /// The master takes over the row of its predecessor, with its limits and its use_ssl.
    Status makeOnlyServer(int group, const InstanceKey &master)
    {
        BATON_TRY(listed, serversIn(u"mysql_servers"_s, group));
        const QString id = QString::number(group), host = sqlQuoted(master.host), port = QString::number(master.port);
        if (listed.isEmpty())
            return ask(
                u"INSERT INTO mysql_servers (hostgroup_id, hostname, port) VALUES (%1, %2, %3)"_s.arg(id, host, port));
        const InstanceKey kept = listed.contains(master) ? master : listed.first();
        BATON_CHECK(ask(u"UPDATE mysql_servers SET hostname = %1, port = %2, status = 'ONLINE' "
                        "WHERE hostgroup_id = %3 AND hostname = %4 AND port = %5"_s.arg(
                            host, port, id, sqlQuoted(kept.host), QString::number(kept.port))));
        return ask(u"DELETE FROM mysql_servers WHERE hostgroup_id = %1 AND NOT (hostname = %2 AND port = %3)"_s.arg(
            id, host, port));
    }

    const ProxySqlOptions m_options;
    ServerConnection m_connection;
    bool m_unsaved = false; ///< after its restart it might run with the old master again
};

} // namespace

DestinationSpec proxySqlDestination(const ProxySqlOptions &options)
{
    return {u"ProxySQL at "_s + options.admin.toString(), 4s, [options] { return std::make_unique<ProxySql>(options); },
            true};
}

} // namespace baton
