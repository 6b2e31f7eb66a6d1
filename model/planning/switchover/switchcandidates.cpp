// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/switchover/switchcandidates.h"

#include "model/durability/serverrecord.h"
#include "model/planning/channels.h"
#include "model/planning/failover/caughtup.h"
#include "model/planning/switchover/masterswitch.h"
#include "model/planning/topologywalk.h"
#include "model/topology/drainedservers.h"
#include "model/topology/stalledreplicas.h"

#include <algorithm>

namespace baton {

/// Why a replica cannot take over from a master that lives; empty when it can.
static Phrase obstacleToSwitchover(const Candidate &candidate, const Policy &policy, bool forced)
{
    const Server &server = *candidate.server;
    const Instance &instance = server.instance;
    const Replication &link = instance.replication;
    if (!candidate.eligible)
        return candidate.why;
    if (server.marks.inMaintenance && !forced)
        return QStringLiteral("it is in maintenance");
    if (link.ioThread != ThreadState::Running || link.sqlThread != ThreadState::Running)
        return QStringLiteral("its replication does not run");
    if (instance.isStalled())
        return describeStall(instance).chopped(1);
    if (link.sqlDelay > 0)
        return Phrase(u"it is delayed by %1 s on purpose").arg(link.sqlDelay);
    if (forced)
        return {};
    const qint64 lag = instance.lagSeconds.value_or(0);
    if (lag > policy.reasonableMaintenanceLagSeconds)
        return Phrase(u"it lags %1 s, and more than %2 s are too many (ReasonableMaintenanceReplicationLagSeconds)")
            .arg(lag)
            .arg(policy.reasonableMaintenanceLagSeconds);
    if (!instance.gtidErrant.isEmpty())
        return Phrase(u"it has transactions of its own, which would go to every server: %1").arg(instance.gtidErrant);
    return {};
}

bool filtersOutWrites(const Server &replica, const Server &master, const QList<Candidate> &all)
{
    const auto logsEverything = [](const Candidate &one) { return !one.server->observation.past.filtersBinlog; };
    return durabilityOf(master)
        && (replica.instance.skipsMarkedEvents
            || (replica.observation.past.filtersBinlog && std::ranges::any_of(all, logsEverything)));
}

Phrase filterText(const Server &replica)
{
    return Phrase(u"it filters out part of the data (%1)")
        .arg(replica.instance.skipsMarkedEvents ? QStringLiteral("replicate_events_marked_for_skip")
                                                : QStringLiteral("binlog_do_db or binlog_ignore_db"));
}

Result<ServerPtr> chooseSwitchCandidate(const QList<Candidate> &ranked, const Server &master, const ChangeOrder &order,
                                        const InstanceKey &wanted, const Policy &policy)
{
    const QString old = master.key().toString();
    if (ranked.isEmpty())
        return cannotPlan(u"no-replicas", QStringLiteral("%1 has no replica that could take over"), {old});
    if (wanted == master.key())
        return cannotPlan(u"is-master", QStringLiteral("%1 is the master already; name one of its replicas"), {old});
    const bool chooses = !wanted.isValid() && (ranked.size() == 1 || order.command != kSwitchCommand);
    if (!wanted.isValid() && !chooses)
        return Error{ErrorCode::InvalidArgument,
                     Phrase(u"GracefulMasterTakeover: target instance not indicated, and %1 has %2 replicas: name "
                            "one, or let %3 choose")
                         .arg(old, QString::number(ranked.size()), kSwitchAutoCommand),
                     0};
    Phrases obstacles;
    for (const Candidate &candidate : ranked) {
        const InstanceKey &key = candidate.server->key();
        if (!chooses && key != wanted)
            continue;
        const bool isAccepted = isForced(order) && key == wanted;
        Phrase obstacle = !isAccepted && filtersOutWrites(*candidate.server, master, ranked)
            ? filterText(*candidate.server)
            : obstacleToSwitchover(candidate, policy, isForced(order));
        if (obstacle.isEmpty() && chooses && isInDrain(*candidate.server))
            obstacle = QStringLiteral("it is drained");
        if (const Marks &marks = candidate.server->marks;
            obstacle.isEmpty() && chooses && marks.downtime && hasOwnDowntime(marks))
            obstacle = Phrase(u"it is in a downtime of %1 (%2); end that, or name it as the new master")
                           .arg(marks.downtime->owner, marks.downtime->reason);
        if (obstacle.isEmpty())
            return candidate.server;
        obstacles << Phrase(u"%1 cannot take over from %2: %3").arg(key.toString(), old, obstacle);
    }
    if (obstacles.isEmpty())
        return cannotPlan(u"not-direct-replica", QStringLiteral("%1 must be directly replicating from the master %2"),
                          {wanted.toString(), old});
    return cannotPlan(u"switchover-blocked", QStringLiteral("%1"), {obstacles.join(QStringLiteral("; "))});
}

Result<QList<Candidate>> switchCandidates(const FleetSnapshot &fleet, const InstanceKey &master,
                                          const InstanceKey &wanted, const Policy &policy)
{
    FailoverTerms terms;
    terms.successor = wanted;
    const Cluster cluster = withGuests(fleet, clusterAround(fleet, master));
    Policy rules = policy;
    if (mayCrossSites(cluster, master, wanted))
        rules.preventCrossDataCenter = rules.preventCrossRegion = false;
    QList<Candidate> ranked = rankCandidates(cluster, master, rules, terms);
    // The candidate catches up before it is promoted, so its position at this moment must not decide.
    QList<InstanceKey> order;
    for (const Candidate &one :
         rankCandidates(withCaughtUpReplicas(cluster, *fleet.find(master), rules), master, rules, terms))
        order << one.server->key();
    std::ranges::stable_sort(ranked, {}, [&order](const Candidate &one) {
        return std::pair(!one.eligible, order.indexOf(one.server->key()));
    });
    const bool isReplica =
        std::any_of(ranked.cbegin(), ranked.cend(), [&](const Candidate &one) { return one.server->key() == wanted; });
    if (const ServerPtr named = fleet.find(wanted); named && !isReplica)
        BATON_CHECK(answersNow(*named));
    return ranked;
}

} // namespace baton
