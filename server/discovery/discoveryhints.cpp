// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/discoveryhints.h"

#include "server/config/settings.h"
#include "server/core/log.h"

namespace baton {

void warnOfMissingAccount(const Settings &settings)
{
    if (settings.mySqlTopologyUser.isEmpty() && settings.serverAccounts.isEmpty())
        logWarning(QStringLiteral(
            "MySQLTopologyUser is not set, so Baton logs in to servers as the operating system's user. "
            "Set MySQLTopologyUser and MySQLTopologyPassword; 'baton grants FLAVOUR' prints what the account needs."));
}

static void warnOfMissingReplicas(const Instance &master, qsizetype found)
{
    if (found < master.binlogReaders)
        logWarning(
            QStringLiteral(
                "%1: found only %2 of the %3 readers of its binary log as replicas. Baton looks for them on port %4 only. "
                "If they listen on other ports, set DiscoverByShowSlaveHosts to true.")
                .arg(master.key.toString(), QString::number(found), QString::number(master.binlogReaders),
                     QString::number(master.key.port)));
}

void MissingReplicaLog::tick(const FleetSnapshot &fleet, Mono now)
{
    constexpr Duration kTimeToDiscover = 10s;
    if (m_asksReplicaHosts)
        return;
    m_masters.removeIf([&fleet](QHash<InstanceKey, Master>::iterator it) { return !fleet.servers.contains(it.key()); });
    for (const ServerPtr &server : fleet.servers) {
        const int readers = server->instance.binlogReaders;
        Master &master = m_masters[server->key()];
        if (readers <= master.explained) {
            master.missingSince = kNever;
            continue;
        }
        if (master.missingSince == kNever)
            master.missingSince = now;
        const qsizetype found = fleet.clusterOf(server->key())->replicasOf(server->key()).size();
        if (found >= readers || now - master.missingSince >= kTimeToDiscover) {
            warnOfMissingReplicas(server->instance, found);
            master = {readers, kNever};
        }
    }
}

} // namespace baton
