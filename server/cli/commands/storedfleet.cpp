// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/commands/storedfleet.h"

#include "model/topology/fedmasters.h"
#include "server/config/settings.h"
#include "server/discovery/fleetstate.h"
#include "server/discovery/probes/observing.h"
#include "server/store/decisions/decisions.h"
#include "server/store/sql/backendaddress.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/nametable.h"
#include "server/store/tables/nodetable.h"
#include "server/usecases/explain/storedassessment.h"

namespace baton {

// Not the time since boot: a row may be older than that, and the clock has nothing before its epoch. Only differences count, so any
// instant far enough from the epoch serves.
static constexpr Mono kInstant{std::chrono::hours(24 * 365 * 200)};

StoredFleet assembleFleet(QList<Server> servers, const StandingDecisions &decisions, Wall wallNow,
                          QHash<InstanceKey, InstanceKey> addresses)
{
    // A row may name its master by another address, when the process that wrote it did not know the master's name.
    QSet<InstanceKey> names;
    for (const Server &server : std::as_const(servers))
        names.insert(server.key());
    for (Server &server : servers) {
        InstanceKey &master = server.instance.replication.master;
        if (!names.contains(master))
            master = addresses.value(master, master);
    }
    FleetState state;
    state.setAddresses(std::move(addresses));
    state.setMarks({decisions.marks, decisions.clusterAlias, decisions.clusterDomain, decisions.aliasOverride,
                    decisions.virtualNames, decisions.formerNames, decisions.clusters});
    for (Server &server : servers) {
        server.observation = observationFromRecord(server.observation, kInstant, wallNow);
        state.put(std::move(server));
    }
    return {state.commitWithRecords(wallNow), kInstant, wallNow};
}

Result<std::unique_ptr<Database>> openBackendToRead(const Settings &settings)
{
    return settings.usesSqlite() ? Database::openToRead(settings.sqlite3DataFile)
                                 : Database::connect(backendAddress(settings), false);
}

Result<StoredFleet> loadFleet(Database &database, Wall wallNow)
{
    BATON_TRY(servers, InstanceTable(database).loadAll());
    BATON_TRY(decisions, DecisionTable(database).readAll(wallNow));
    BATON_TRY(names, NameTable(database).resolves());
    QHash<InstanceKey, InstanceKey> addresses;
    for (const ResolvedName &name : names) {
        if (const auto led = ledBy(name))
            addresses.insert(led->first, led->second);
    }
    return assembleFleet(std::move(servers), decisions, wallNow, std::move(addresses));
}

Result<QHash<QString, Protection>> loadProtection(Database &database, const StoredFleet &stored, const Policy &policy)
{
    BATON_TRY(active, NodeTable(database).active());
    const bool hasLeader = active && stored.wallNow - active->lastSeen <= NodeTable::kLease;
    BATON_TRY(leaders, hasLeader ? loadAssessments(database) : StoredAssessments());
    QHash<QString, Protection> all;
    for (const auto &[cluster, assessment] : leaders.asKeyValueRange()) {
        if (assessment.protection)
            all.insert(cluster, *assessment.protection);
    }
    for (const ClusterPtr &cluster : stored.fleet->clusters) {
        for (const ClusterPtr &tree : withFedTrees(cluster)) {
            const Cluster recorded = asRecorded(*tree);
            const ServerPtr master = recorded.master();
            if (!master || master->instance.group.isMember() || isLostInRecovery(master->marks)
                || all.contains(tree->name))
                continue;
            const Protection protection = protectionOf(recorded, *master, policy);
            all.insert(tree->name, hasLeader ? protection : withoutLeader(protection));
        }
    }
    return all;
}

} // namespace baton
