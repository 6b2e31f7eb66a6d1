// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/readiness/serverproblems.h"

#include "model/durability/eligibility.h"
#include "model/planning/failover/caughtup.h"
#include "model/planning/failover/deadmaster.h"
#include "model/topology/readonlyrights.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

using Problems = QList<ServerProblem>;

/// Whether a server refuses new logins. Baton's open connections do not show that.
bool refusesLogins(const Server &server, const Rehearsal &rehearsal)
{
    return !rehearsal.servers.value(server.key()).refusal.isEmpty();
}

/// The cluster as a failover would find it: the master is dead, and replicas that refuse new logins cannot be reached.
Cluster withoutMaster(const Cluster &cluster, const ServerPtr &master, const Policy &policy, const Rehearsal &rehearsal)
{
    Cluster view = cluster;
    for (ServerPtr &server : view.servers) {
        const bool isReplica = server->instance.replication.master == master->key();
        if (server != master && !(isReplica && refusesLogins(*server, rehearsal)))
            continue;
        Server changed = *server;
        changed.observation.contact = Contact::Unreachable;
        server = std::make_shared<const Server>(std::move(changed));
    }
    return withCaughtUpReplicas(view, *master, policy);
}

/// Whether at least one replica could testify that the master is dead.
bool hasWitness(const Cluster &cluster, const InstanceKey &master)
{
    const QList<ServerPtr> replicas = cluster.replicasOf(master);
    return std::any_of(replicas.cbegin(), replicas.cend(), [](const ServerPtr &one) {
        return one->observation.valid() && !one->marks.downtime && !one->instance.isStalled()
            && one->instance.replication.ioThread != ThreadState::Stopped;
    });
}

ServerProblem warning(QStringView rule, const InstanceKey &server, const Phrase &why, const Phrase &remedy = {})
{
    return {rule, server, {Gate::Open, why, remedy}};
}

Problems refusalsOf(const QList<ServerPtr> &replicas, const Rehearsal &rehearsal, Gate gate)
{
    Problems refusals;
    for (const ServerPtr &server : replicas) {
        const QString why = rehearsal.servers.value(server->key()).refusal;
        if (!why.isEmpty())
            refusals << ServerProblem{
                u"login",
                server->key(),
                {gate, Phrase(u"%1 refuses new connections: %2").arg(server->key().toString(), why), {}}};
    }
    return refusals;
}

Problems problemsOfMaster(const Server &master, const ServerTrial &trial)
{
    Problems problems;
    for (const QString &account : trial.ignoringReadOnly)
        problems << warning(u"bypass-read-only", master.key(), warnOfAccount(account, master.instance));
    if (trial.startsWritable)
        problems << warning(
            u"read-only-restart", master.key(),
            Phrase(
                u"%1 starts writable, so it could take a write when it returns after a failover: configure read_only=ON there")
                .arg(master.key().toString()));
    return problems;
}

Problems problemsOfVersions(const QList<ServerPtr> &replicas, const Server &successor)
{
    Problems problems;
    for (const ServerPtr &replica : replicas) {
        if (!replica->instance.isBinlogServer()
            && std::is_lt(ServerVersion::compareMajor(successor.instance.version, replica->instance.version)))
            problems << warning(
                u"version", replica->key(),
                Phrase(
                    u"%1 runs a newer version: if it alone has the last transactions and %2 cannot apply them, it is promoted and the older servers are lost")
                    .arg(replica->key().toString(), successor.key().toString()));
    }
    return problems;
}

/// Settings of the master's replicas that would lose a replica in a failover, or disturb it.
Problems problemsOfReplicas(const QList<ServerPtr> &replicas, const Policy &policy, const Rehearsal &rehearsal)
{
    Problems problems;
    for (const ServerPtr &replica : replicas) {
        const InstanceKey &key = replica->key();
        const ServerTrial trial = rehearsal.servers.value(key);
        if (!trial.lockHolders.isEmpty())
            problems << warning(
                u"replication-stalled", key,
                Phrase(u"the SQL thread of %1 waits for a lock, which a failover may have to end: it is held by %2")
                    .arg(key.toString(), trial.lockHolders));
        if (trial.usesSourceList)
            problems << warning(
                u"source-list", key,
                Phrase(u"%1 has SOURCE_CONNECTION_AUTO_FAILOVER=1 and may choose another master during a failover "
                       u"(switch it off, as Baton does when it repoints a replica)")
                    .arg(key.toString()));
        if (!policy.pseudoGtid || replica->instance.usesGtid() || replicas.size() < 2)
            continue;
        if (!trial.reordering.isEmpty())
            problems << warning(
                u"commit-order", key,
                Phrase(u"%1 has %2: Pseudo-GTID cannot use its binlog, so a replica that is behind may be lost "
                       u"(preserve the commit order, or use GTID)")
                    .arg(key.toString(), trial.reordering));
        if (replica->instance.replication.hasFilters)
            problems << warning(
                u"filters", key,
                Phrase(u"%1 has replication filters: if they drop the Pseudo-GTID entries, a replica may be lost "
                       u"(check with `baton last-pseudo-gtid %1`)")
                    .arg(key.toString()));
    }
    return problems;
}

Problems problemsOfSuccessor(const InstanceKey &successor, const ServerTrial &trial)
{
    Problems problems;
    const QString name = successor.toString();
    if (!trial.missingRights.isEmpty())
        problems << ServerProblem{u"privileges",
                                  successor,
                                  {Gate::NoCandidate,
                                   Phrase(u"Baton's account lacks privileges to promote %1").arg(name),
                                   trial.missingRights.join(QStringLiteral("; "))}};
    for (const QString &account : trial.missingAccounts)
        problems << warning(u"replication-account", successor,
                            Phrase(u"replicas could not log in to %1: it has no account '%2'").arg(name, account));
    return problems;
}

} // namespace

FailoverForecast forecastFailover(const Cluster &cluster, const ServerPtr &master, const Policy &policy,
                                  const Rehearsal &rehearsal)
{
    const InstanceKey &key = master->key();
    const QList<ServerPtr> replicas = cluster.replicasOf(key);
    Problems problems;
    if (!replicas.isEmpty() && !hasWitness(cluster, key)) {
        const Phrase why = Phrase(u"no-witness-left", {key.toString()});
        problems << ServerProblem{u"no-candidate", key, {Gate::EvidenceLacking, why, {}}};
    }
    if (const Status apart = checkHoldsNoBackend(*master, policy); !apart.ok())
        problems << ServerProblem{u"no-candidate", key, refusedByPlanner(apart.error())};
    Result<Plan> plan =
        planDeadMaster(withoutMaster(cluster, master, policy, rehearsal), key, policy, PlanPhase::Whole, {});
    problems << refusalsOf(replicas, rehearsal, plan.ok() ? Gate::Open : Gate::NoCandidate);
    if (plan.ok())
        problems << problemsOfMaster(*master, rehearsal.servers.value(key))
                 << problemsOfVersions(replicas, *cluster.find(plan->successor))
                 << problemsOfReplicas(replicas, policy, rehearsal)
                 << problemsOfSuccessor(plan->successor, rehearsal.servers.value(plan->successor));
    else
        problems << ServerProblem{u"no-candidate", key, refusedByPlanner(plan.error())};
    return {std::move(plan), problems};
}

QList<ServerProblem> problemsWithoutMarks(const Cluster &cluster, const Policy &policy, const Rehearsal &rehearsal,
                                          const QList<ServerProblem> *known)
{
    Cluster view = cluster;
    for (ServerPtr &server : view.servers) {
        if (!server->marks.downtime && !server->marks.inMaintenance)
            continue;
        Server unmarked = *server;
        unmarked.marks.downtime.reset();
        unmarked.marks.inMaintenance = false;
        server = std::make_shared<const Server>(std::move(unmarked));
        known = nullptr;
    }
    const ServerPtr master = view.master();
    if (known || !master || master->instance.group.isMember())
        return known ? *known : Problems();
    return forecastFailover(view, master, policy, rehearsal).problems;
}

} // namespace baton
