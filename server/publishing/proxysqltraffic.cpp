// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/proxysqltraffic.h"

#include <algorithm>

namespace baton::proxysql {

using namespace Qt::StringLiterals;

// They go to the start of a comment, because the note of a failover is at its end.
constexpr QStringView kLentWeightNote = u"[Baton: was weight 0]", kDrainNote = u"[Baton drain: was ONLINE]";

QList<InstanceKey> onlineIn(const Table &table, int hostgroup)
{
    QList<InstanceKey> servers;
    for (const Row &row : table) {
        if (hostgroupOf(row) == hostgroup && getsTraffic(row))
            servers << serverOf(row);
    }
    return servers;
}

static bool wouldGetTraffic(const Row &row, const Table &runtime)
{
    const auto isShunned = [&row](const Row &live) {
        return hostgroupOf(live) == hostgroupOf(row) && serverOf(live) == serverOf(row)
            && live[u"status"_s].startsWith(u"SHUNNED");
    };
    return getsTraffic(row) && row[u"max_connections"_s] != u"0" && std::ranges::none_of(runtime, isShunned);
}

bool hasServerWithTraffic(const Table &table, int hostgroup, const Table &runtime)
{
    return std::ranges::any_of(
        table, [&](const Row &row) { return hostgroupOf(row) == hostgroup && wouldGetTraffic(row, runtime); });
}

Status checkGetsReads(const Table &runtime, int hostgroup)
{
    if (hasServerWithTraffic(runtime, hostgroup, runtime))
        return Done{};
    return Error{ErrorCode::Conflict,
                 u"no server of hostgroup %1 gets reads; look at runtime_mysql_servers"_s.arg(hostgroup)};
}

Status checkLeadsToNone(const Table &runtime, const IsRow &isDrained)
{
    for (const Row &row : runtime) {
        if (getsTraffic(row) && isDrained(row))
            return Error{
                ErrorCode::Conflict,
                u"hostgroup %1 still sends traffic to %2; give it another server, or make that row OFFLINE_SOFT"_s.arg(
                    QString::number(hostgroupOf(row)), serverOf(row).toString())};
    }
    return Done{};
}

static bool hasNote(const Row &row, QStringView note)
{
    return row[u"comment"_s].contains(note);
}

static void setNote(Row &row, QStringView note, bool isSet)
{
    QString &comment = row[u"comment"_s].remove(note.toString());
    if (isSet)
        comment.prepend(note);
}

Table withLentWeights(Table table, int hostgroup, const IsRow &needsWeight)
{
    for (Row &row : table) {
        const bool isLent = hasNote(row, kLentWeightNote);
        if (hostgroupOf(row) != hostgroup || (!isLent && row.value(u"weight"_s) != u"0") || needsWeight(row) == isLent)
            continue;
        if (row.value(u"weight"_s) == (isLent ? u"1" : u"0")) // otherwise an operator has changed it since
            row[u"weight"_s] = isLent ? u"0"_s : u"1"_s;
        setNote(row, kLentWeightNote, !isLent);
    }
    return table;
}

Table withoutDrained(Table table, const Table &runtime, const IsRow &isDrained, const IsRow &isBack)
{
    Table staying;
    QList<Row *> leaving;
    for (Row &row : table) {
        if (isDrained(row)) {
            leaving << &row;
            continue;
        }
        if (hasNote(row, kDrainNote) && isBack(row)) {
            setNote(row, kDrainNote, false);
            if (row.value(u"status"_s) == u"OFFLINE_SOFT")
                row[u"status"_s] = u"ONLINE"_s;
        }
        staying << row;
    }
    for (Row *row : std::as_const(leaving)) {
        if (row->value(u"status"_s).toUpper() != u"ONLINE"
            || !hasServerWithTraffic(staying, hostgroupOf(*row), runtime))
            continue;
        setNote(*row, kDrainNote, true);
        (*row)[u"status"_s] = u"OFFLINE_SOFT"_s;
    }
    return table;
}

/// Those that have a connection, oldest first. Reading this table slows ProxySQL down.
static QList<ProxySession> listedSessions(const ProxySqlAdmin &ask, int hostgroup)
{
    constexpr int kLongLivedMs = 1000;
    const Table rows =
        ask(u"SELECT user, cli_host, cli_port, l_srv_host, l_srv_port, time_ms FROM stats_mysql_processlist "
            "WHERE hostgroup = %1 AND srv_host <> '' ORDER BY time_ms DESC"_s.arg(hostgroup))
            .valueOr({});
    QList<ProxySession> listed;
    for (const Row &row : rows)
        listed << ProxySession{u"%1@%2:%3"_s.arg(row[u"user"_s], row[u"cli_host"_s], row[u"cli_port"_s]),
                               {row[u"l_srv_host"_s], row[u"l_srv_port"_s].toInt()},
                               row[u"time_ms"_s].toLongLong() > kLongLivedMs};
    return listed;
}

Result<QList<ProxySession>> sessionsIn(const ProxySqlAdmin &ask, int hostgroup, bool withDetails)
{
    BATON_TRY(
        pool,
        ask(u"SELECT SUM(ConnUsed) AS used FROM stats_mysql_connection_pool WHERE hostgroup = %1"_s.arg(hostgroup)));
    QList<ProxySession> open = withDetails ? listedSessions(ask, hostgroup) : QList<ProxySession>();
    open.resize(std::max(0, pool.value(0).value(u"used"_s).toInt()));
    return open;
}

bool hasSessions(const ProxySqlAdmin &ask, int hostgroup, const InstanceKey &server)
{
    const QString used =
        u"SELECT srv_host, srv_port FROM stats_mysql_connection_pool WHERE ConnUsed > 0 AND hostgroup = %1"_s;
    return std::ranges::any_of(ask(used.arg(hostgroup)).valueOr({}), [&server](const Row &pool) {
        return InstanceKey{pool[u"srv_host"_s], pool[u"srv_port"_s].toInt()} == server;
    });
}

} // namespace baton::proxysql
