// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainhealth.h"

#include "model/assessment/assess.h"
#include "model/assessment/explainedrepairs.h"

namespace baton {

using namespace Qt::StringLiterals;

/// Without analysis results, which concern a server's source or its replicas. The result must not outlive the arguments.
static FleetFacts factsOfSingleServers(const FleetSnapshot &fleet, const Policy &policy)
{
    return {FleetPtr(FleetPtr(), &fleet), healthyLeader(), std::shared_ptr<const Policy>(FleetPtr(), &policy),
            [](const Cluster &) { return QList<FindingView>(); }};
}

QMap<InstanceKey, Phrase> unreliableServers(const ClusterPtr &cluster, const FleetSnapshot &fleet, const Policy &policy)
{
    const FleetFacts facts = factsOfSingleServers(fleet, policy);
    QMap<InstanceKey, Phrase> notes;
    for (const ServerPtr &server : cluster->servers) {
        const InstanceKey &key = server->key();
        if (server == cluster->master())
            continue;
        const Assessment verdict = assess(explainServer(cluster, key, facts), OpenItems());
        if (const std::optional<Downtime> &downtime = server->marks.downtime)
            notes.insert(key, {u"drain-downtime", {key.toString(), downtime->owner, downtime->reason}});
        else if (!verdict.problems.isEmpty())
            notes.insert(key, {u"drain-unhealthy", {key.toString(), toSentence(verdict.problems.first().what)}});
        else if (!server->instance.readOnly && !server->instance.isBinlogServer()) // only the analysis reports that
            notes.insert(key, {u"drain-writable", {key.toString()}});
    }
    return notes;
}

bool namesUnreliableServer(const Phrase &note)
{
    return note.code() == u"drain-downtime" || note.code() == u"drain-unhealthy" || note.code() == u"drain-writable";
}

std::optional<Explanation::Repair> pendingRepairOf(const ServerPtr &server, const FleetSnapshot &fleet,
                                                   const Policy &policy)
{
    const QList<Explanation::Repair> repairs = repairsToExplain({server}, factsOfSingleServers(fleet, policy));
    return repairs.isEmpty() ? std::nullopt : std::optional(repairs.first());
}

} // namespace baton
