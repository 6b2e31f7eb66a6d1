// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/historyimport.h"

#include "model/topology/importedhistory.h"
#include "server/core/log.h"
#include "server/discovery/fleetstate.h"
#include "server/discovery/probes/observing.h"
#include "server/store/decisions/decisions.h"
#include "server/store/raft/storecommands.h"
#include "server/store/recoveries/recoveryquestions.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/keyvaluetable.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

struct PendingImport {
    QList<InstanceKey> servers;
    QList<KeyValue> records;
};

Result<PendingImport> pendingImport(Database &database, const QList<Recovery> &recoveries,
                                    const StandingDecisions &decisions)
{
    BATON_TRY(foreign, RecoveryQuestions(database).uidsOfOrchestrator());
    BATON_TRY(imported, KeyValueTable(database).valuesUnder(kImportedUnder));
    PendingImport pending;
    QSet<InstanceKey> explained;
    for (const Recovery &recovery : recoveries) {
        const bool isForeign = foreign.contains(recovery.uid);
        for (const InstanceKey &key : QList{recovery.oldMaster} + recovery.lostReplicas) {
            const KeyValue record{kImportedUnder + keyToText(key), recovery.uid};
            if (isForeign && !explained.contains(key) && imported.value(record.key) != record.value) {
                pending.servers << key;
                pending.records << record;
            }
            explained << key;
        }
    }
    for (const QStringList &names : decisions.formerNames) {
        for (const QString &name : names)
            explained << keyFromText(name);
    }
    // The downtime lasts longer than its recovery is kept.
    for (const auto &[key, marks] : decisions.marks.asKeyValueRange()) {
        if (isLostInRecovery(marks) && !explained.contains(key))
            pending.servers << key;
    }
    return pending;
}

/// The servers as they were last seen, by orchestrator or by Baton: the first probes may not have ended yet.
Result<FleetPtr> fleetInBackend(Database &database, const StandingDecisions &decisions, const Clock &clock)
{
    BATON_TRY(servers, InstanceTable(database).loadAll());
    FleetState state;
    state.setMarks({decisions.marks, decisions.clusterAlias, decisions.clusterDomain, decisions.aliasOverride,
                    decisions.virtualNames, decisions.formerNames, decisions.clusters});
    for (Server &server : servers) {
        server.observation = observationFromRecord(server.observation, clock.now(), clock.wall());
        state.put(std::move(server));
    }
    return state.commitWithRecords(clock.wall());
}

} // namespace

Result<bool> importOrchestratorHistory(Database &database, DecisionLog &log, const QString &nodeHost,
                                       const Clock &clock)
{
    const Wall now = clock.wall();
    BATON_TRY(recoveries, RecoveryQuestions(database).ofMastersSince({}));
    BATON_TRY(decisions, DecisionTable(database).readAll(now));
    BATON_TRY(pending, pendingImport(database, recoveries, decisions));
    if (pending.servers.isEmpty())
        return false;
    BATON_TRY(fleet, fleetInBackend(database, decisions, clock));
    const ImportedHistory history = importedHistory(*fleet, recoveries, pending.servers);
    for (const auto &[master, former] : history.formerMasters.asKeyValueRange()) {
        const QString name = master.toString();
        const auto ownName = [&name](const QHash<QString, QString> &names) {
            return names.value(name) == name ? QString() : names.value(name);
        };
        const decision::ClusterNames names{former, decisions.formerNames.value(name), ownName(decisions.clusterAlias),
                                           ownName(decisions.clusterDomain)};
        BATON_CHECK(statusOf(log.submit(decision::renameCluster(nodeHost, now, name, names))));
        logInfo(u"orchestrator has replaced %1. The master is now %2."_s.arg(former.join(u", "), name));
    }
    for (const InstanceKey &key : history.mastersAgain) {
        BATON_CHECK(statusOf(log.submit(decision::endDowntime(nodeHost, now, key, kLostInRecovery.toString()))));
        logInfo(u"%1 is a master, so its downtime %2 is ended."_s.arg(key.toString(), kLostInRecovery));
    }
    const Downtime lost{u"orchestrator"_s, kLostInRecovery.toString(), now, now + Policy().lostDowntime};
    for (const InstanceKey &key : history.stillDown)
        BATON_CHECK(statusOf(log.submit(decision::beginDowntime(nodeHost, now, key, lost))));
    if (!pending.records.isEmpty())
        BATON_CHECK(statusOf(log.submit(decision::putKeyValues(nodeHost, now, pending.records))));
    return !pending.records.isEmpty() || !history.mastersAgain.isEmpty();
}

Result<bool> wasLostByOrchestrator(Database &database, const InstanceKey &server)
{
    BATON_TRY(imported, KeyValueTable(database).value(kImportedUnder + keyToText(server)));
    if (!imported)
        return false;
    BATON_TRY(foreign, RecoveryQuestions(database).uidsOfOrchestrator());
    BATON_TRY(recoveries, RecoveryQuestions(database).concerning(server, RecoveryFilter::kPageSize));
    const auto latest = std::ranges::find_if(recoveries, &Recovery::successful);
    return latest == recoveries.end() || foreign.contains(latest->uid);
}

} // namespace baton
