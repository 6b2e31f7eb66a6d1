// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/proxysqlhostgroups.h"

#include <algorithm>

namespace baton::proxysql {

using namespace Qt::StringLiterals;

Table rowsIn(Table table, int hostgroup)
{
    table.removeIf([hostgroup](const Row &row) {
        return hostgroupOf(row) != hostgroup || row[u"status"_s].toUpper() == u"OFFLINE_HARD";
    });
    return table;
}

Status checkIsNotForeign(const Table &table, int hostgroup, const IsRow &isOwn, const QString &key)
{
    Table rows = table;
    rows.removeIf([hostgroup](const Row &row) { return hostgroupOf(row) != hostgroup; });
    if (rows.isEmpty() || std::ranges::any_of(rows, isOwn))
        return Done{};
    return Error{ErrorCode::Conflict,
                 u"hostgroup %1 has %2, which is not in this cluster, so Baton does not change it; name a free "
                 "hostgroup in %3, or delete that row"_s.arg(QString::number(hostgroup),
                                                             serverOf(rows.first()).toString(), key)};
}

Status checkHasNoForeignServer(const Table &runtime, int hostgroup, const IsRow &isOwn)
{
    for (const Row &row : rowsIn(runtime, hostgroup)) {
        if (getsTraffic(row) && !isOwn(row))
            return Error{
                ErrorCode::Conflict,
                u"hostgroup %1 also sends traffic to %2, which is not in this cluster; delete that row, or give "
                "the cluster a hostgroup of its own"_s.arg(QString::number(hostgroup), serverOf(row).toString())};
    }
    return Done{};
}

Status checkWriterIsOnline(const Table &runtime, int hostgroup, const IsRow &isMaster)
{
    for (const Row &row : rowsIn(runtime, hostgroup)) {
        const QString status = row[u"status"_s].toUpper();
        if ((status == u"ONLINE" && getsTraffic(row)) || !isMaster(row))
            continue;
        const QString remedy = status.startsWith(u"SHUNNED")
            ? u"ProxySQL's log and monitor.mysql_server_ping_log have the cause"_s
            : u"change that in mysql_servers"_s;
        return Error{ErrorCode::Conflict,
                     u"%1 gets no traffic in hostgroup %2 (status %3, weight %4); %5"_s.arg(
                         serverOf(row).toString(), QString::number(hostgroup), status, row[u"weight"_s], remedy)};
    }
    return Done{};
}

bool looksLikeReaders(const Table &own, int writers, int readers, const IsRow &isReplica)
{
    // Whatever their status: just after a switchover, only one reader may be online.
    const Table inWriters = rowsIn(own, writers);
    if (inWriters.size() < 2)
        return false;
    const auto onlineReplicas =
        std::ranges::count_if(inWriters, [&](const Row &row) { return getsTraffic(row) && isReplica(row); });
    if (onlineReplicas > 0 && rowsIn(own, readers).size() == 1)
        return true;
    bool hasReplicasElsewhere = false;
    for (const Row &row : own) {
        if (hostgroupOf(row) == writers)
            continue;
        if (!isReplica(row) && getsTraffic(row)
            && activeRows(rowsIn(own, hostgroupOf(row)), hostgroupOf(row)).size() == 1)
            return true;
        hasReplicasElsewhere = hasReplicasElsewhere || isReplica(row);
    }
    return !hasReplicasElsewhere && onlineReplicas > 1;
}

} // namespace baton::proxysql
