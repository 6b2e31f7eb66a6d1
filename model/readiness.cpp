// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/readiness.h"

#include "model/analysis/analyzer.h"
#include "model/isolation.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/singlemaster.h"
#include "model/readonlyrights.h"
#include "model/replicawarnings.h"
#include "model/topology/losslessness.h"

#include <algorithm>

namespace baton {

namespace {

// How long it takes to notice a death and a hang: as `./dev bench failover` measures it, with a margin.
constexpr Duration kNoticed = 200ms;
constexpr Duration kHangNoticed = 5s;

bool isUpToDate(const Server &replica, const Policy &policy)
{
    const Instance &instance = replica.instance;
    return replica.observation.valid() && instance.isReplicating() && instance.replication.sqlDelay == 0
        && instance.lagSeconds.value_or(0) <= policy.reasonableLagSeconds;
}

/// Whether a server refuses new logins. Baton's open connections do not show that.
bool refusesLogins(const Server &server, const Rehearsal &rehearsal)
{
    return !rehearsal.servers.value(server.key()).refusal.isEmpty();
}

/// The cluster as a failover would find it: the master is dead, and replicas that refuse new logins cannot be reached. Servers were probed
/// at different moments, so a replica whose receiver runs is taken to have received everything, and one that keeps up to have applied it.
Cluster withoutMaster(const Cluster &cluster, const ServerPtr &master, const Policy &policy, const Rehearsal &rehearsal)
{
    Cluster view = cluster;
    for (ServerPtr &server : view.servers) {
        Server changed = *server;
        Replication &link = changed.instance.replication;
        if (server == master || (link.master == master->key() && refusesLogins(*server, rehearsal))) {
            changed.observation.contact = Contact::Unreachable;
        } else if (link.master == master->key() && server->observation.valid() && link.ioThread == ThreadState::Running
                   && !server->instance.isStalled()) {
            link.retrievedGtid = master->instance.gtidExecuted;
            link.read = master->instance.binlog;
            if (isUpToDate(*server, policy)) {
                changed.instance.gtidExecuted = master->instance.gtidExecuted;
                link.executed = master->instance.binlog;
            }
        }
        server = std::make_shared<const Server>(std::move(changed));
    }
    return view;
}

/// The finding of the master's death, with full proof that has stood long enough.
Finding deathOf(const Cluster &cluster, const Server &master, const Policy &policy, Mono now)
{
    Finding finding;
    finding.facts = countFacts(cluster, master, policy);
    finding.facts.lastCheckValid = finding.facts.isSilent = false;
    finding.code = master.isCoMaster ? AnalysisCode::DeadCoMaster : AnalysisCode::DeadMaster;
    finding.actionable = true;
    finding.skippableDueToDowntime = finding.facts.isDowntimed;
    finding.skippableDueToMaintenance = finding.facts.inMaintenance;
    finding.evidence.verdict = EvidenceVerdict::MasterDead;
    finding.evidence.standingSince = now - std::max(policy.failureConfirmation, kFenceWait);
    return finding;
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

/// How long the steps may take until a server takes writes again.
Duration longestUntilPromotion(const Plan &plan, const Policy &policy)
{
    Duration whole = Duration::zero();
    for (const Stage &stage : plan.stages) {
        Duration longest = Duration::zero();
        for (const Step &step : stage.steps) {
            if (step.kind != StepKind::RunHooks || policy.hasHooksBeforeFailover)
                longest = std::max(longest, step.budget);
        }
        whole += longest;
        if (stage.pointOfNoReturn)
            break;
    }
    return whole;
}

QStringList warningsOfMaster(const Server &master, const ServerTrial &trial)
{
    QStringList warnings;
    for (const QString &account : trial.ignoringReadOnly)
        warnings << warnOfAccount(account, master.instance);
    if (trial.startsWritable)
        warnings
            << QStringLiteral(
                   "%1 starts writable, so it could take a write when it returns after a failover: configure read_only=ON there")
                   .arg(master.key().toString());
    return warnings;
}

QStringList warningsOfVersions(const QList<ServerPtr> &replicas, const Server &successor)
{
    QStringList warnings;
    for (const ServerPtr &replica : replicas) {
        if (!replica->instance.isBinlogServer()
            && ServerVersion::compareMajor(successor.instance.version, replica->instance.version) < 0)
            warnings
                << QStringLiteral(
                       "%1 runs a newer version: if it alone has the last transactions and %2 cannot apply them, it is promoted and the older servers are lost")
                       .arg(replica->key().toString(), successor.key().toString());
    }
    return warnings;
}

GateVerdict nobodyCan(const QString &why, const QString &remedy = {})
{
    return {Gate::NoCandidate, why, remedy};
}

QStringList refusalsOf(const QList<ServerPtr> &replicas, const Rehearsal &rehearsal)
{
    QStringList refusals;
    for (const ServerPtr &server : replicas) {
        if (refusesLogins(*server, rehearsal))
            refusals << QStringLiteral("%1 refuses new connections: %2")
                            .arg(server->key().toString(), rehearsal.servers.value(server->key()).refusal);
    }
    return refusals;
}

/// The newest attempt to replace a master that is dead, if it failed and no other one runs. Attempts that ended before the master was
/// last seen (records have whole seconds) concern an earlier failure.
std::optional<GateVerdict> lastFailure(const Server &master, const QList<Recovery> &attempts)
{
    const Wall seen = master.observation.lastSeenWall;
    const auto newest = std::find_if(attempts.cbegin(), attempts.cend(), [&](const Recovery &one) {
        return one.oldMaster == master.key() && (one.end == Wall{} || one.end + 1s >= seen);
    });
    if (master.observation.valid() || newest == attempts.cend() || newest->end == Wall{} || newest->successful)
        return std::nullopt;
    const QString why = newest->errors.isEmpty() ? QStringLiteral("no reason is recorded") : newest->errors.join(u"; ");
    return nobodyCan(QStringLiteral("the last attempt failed at %1 UTC: %2").arg(toSqlText(newest->end), why),
                     QStringLiteral("fix that; recover -i %1 tries again at once").arg(master.key().toString()));
}

QList<GateVerdict> obstaclesBesideGates(const Cluster &cluster, const Server &master, const Rehearsal &rehearsal,
                                        const QList<Recovery> &attempts)
{
    QList<GateVerdict> obstacles;
    if (!cluster.replicasOf(master.key()).isEmpty() && !hasWitness(cluster, master.key())) {
        const Phrases why = baton::say("no-witness-left", {master.key().toString()});
        obstacles << GateVerdict{Gate::EvidenceLacking, toText(why), {}, Duration::zero(), why, {}};
    }
    for (const QString &why : rehearsal.hooks)
        obstacles << nobodyCan(why);
    if (const auto failure = lastFailure(master, attempts))
        obstacles << *failure;
    return obstacles;
}

/// What was found wrong with the server that would take over.
void judgeSuccessor(const InstanceKey &successor, const ServerTrial &trial, Readiness &readiness)
{
    const QString name = successor.toString();
    if (!trial.missingRights.isEmpty())
        readiness.blockers << nobodyCan(QStringLiteral("Baton's account lacks privileges to promote %1").arg(name),
                                        trial.missingRights.join(QStringLiteral("; ")));
    for (const QString &account : trial.missingAccounts)
        readiness.warnings
            << QStringLiteral("replicas could not log in to %1: it has no account '%2'").arg(name, account);
}

} // namespace

std::optional<Readiness> readinessOf(const Cluster &cluster, const GateContext &context, const Policy &policy, Mono now,
                                     const Rehearsal &rehearsal, const QList<Recovery> &attempts)
{
    const ServerPtr master = cluster.master();
    if (!master || master->instance.group.isMember() || isLostInRecovery(master->marks))
        return std::nullopt;
    Readiness readiness;
    readiness.clusterName = cluster.name;
    readiness.clusterAlias = cluster.alias;
    readiness.master = master->key();
    readiness.whyMayLose = whyWritesMayBeLost(cluster, *master);
    readiness.mayLose = !readiness.whyMayLose.isEmpty();
    readiness.silentWait = readiness.mayLose ? policy.silentMasterWait : policy.silentLosslessMasterWait;
    readiness.nobodyWrites =
        countFacts(cluster, *master, policy).nobodyWrites && checkNotReplaced(cluster, *master).ok();
    readiness.blockers = obstaclesTo(deathOf(cluster, *master, policy, now), context, policy, now)
        + obstaclesBesideGates(cluster, *master, rehearsal, attempts);
    const Result<Plan> plan =
        planDeadMaster(withoutMaster(cluster, master, policy, rehearsal), master->key(), policy, PlanPhase::Whole, {});
    const QStringList refusals = refusalsOf(cluster.replicasOf(master->key()), rehearsal);
    if (!plan.ok()) {
        for (const QString &why : refusals)
            readiness.blockers << nobodyCan(why);
        readiness.blockers << nobodyCan(plan.error().message);
        return readiness;
    }
    readiness.warnings = refusals + warningsOfMaster(*master, rehearsal.servers.value(master->key()))
        + warningsOfVersions(cluster.replicasOf(master->key()), *cluster.find(plan->successor));
    readiness.warnings << replicaWarnings(cluster, master->key(), policy, rehearsal);
    readiness.successor = plan->successor;
    judgeSuccessor(plan->successor, rehearsal.servers.value(plan->successor), readiness);
    const ServerPtr successor = cluster.find(plan->successor);
    const auto behind = std::chrono::seconds(successor ? successor->instance.lagSeconds.value_or(0) : 0);
    const Duration longestWait =
        std::max(policy.failureConfirmation, policy.fenceOnIsolation ? kFenceWait : Duration::zero());
    const bool isNodeAway = policy.fenceOnIsolation && context.nodesHeard < now - 2 * kUnheardFor;
    if (isNodeAway)
        readiness.warnings << QStringLiteral(
            "a raft node does not respond, so the failover waits for it (FenceMasterOnIsolation)");
    readiness.expected = kNoticed + (isNodeAway ? longestWait : policy.failureConfirmation) + behind;
    readiness.worst = kHangNoticed + std::max(longestWait, readiness.silentWait) + longestUntilPromotion(*plan, policy);
    return readiness;
}

bool hasAutomaticFailover(const Cluster &cluster, const Policy &policy)
{
    const ServerPtr master = cluster.master();
    if (!master || master->instance.belongsToGroup())
        return false;
    const Facts facts = countFacts(cluster, *master, policy);
    return clusterMatches(policy.recoverMasterFilters, facts.clusterName, facts.clusterAlias, facts.formerClusterNames);
}

QStringList accountsNeededAt(const Cluster &cluster, const Server &replica)
{
    QStringList accounts;
    for (const ServerPtr &sibling : cluster.replicasOf(replica.instance.replication.master)) {
        if (const QString user = sibling->instance.replication.user; sibling->key() != replica.key() && !user.isEmpty())
            accounts << user;
    }
    accounts.removeDuplicates();
    return accounts;
}

QString toText(const Readiness &readiness)
{
    const QString cluster = readiness.clusterAlias.isEmpty() ? readiness.clusterName : readiness.clusterAlias;
    const QString master = readiness.master.toString();
    const QString now = readiness.nobodyWrites
        ? QStringLiteral(" No server is writable now: %1 is read-only; set-writeable -i %1 ends that.").arg(master)
        : QString();
    if (!readiness.ready()) {
        QStringList reasons;
        for (const GateVerdict &blocker : readiness.blockers)
            reasons << (blocker.remedy.isEmpty() ? blocker.why
                                                 : QStringLiteral("%1 (%2)").arg(blocker.why, blocker.remedy));
        return QStringLiteral("%1: no replica would take over from %2: %3.")
                   .arg(cluster, master, reasons.join(QStringLiteral("; ")))
            + now;
    }
    QStringList beside = readiness.warnings;
    if (readiness.silentWait > Duration::zero())
        beside.prepend(QStringLiteral("an unresponsive master gets %1").arg(toHumanText(readiness.silentWait)));
    beside.prepend(readiness.mayLose ? QStringLiteral("the last writes may be lost (%1)").arg(readiness.whyMayLose)
                                     : QStringLiteral("semi-sync is lossless"));
    beside.prepend(QStringLiteral("%1: %2 would take over from %3 in about %4, at worst %5")
                       .arg(cluster, readiness.successor.toString(), master, toHumanText(readiness.expected),
                            toHumanText(readiness.worst)));
    return beside.join(QStringLiteral("; ")) + u'.' + now;
}

bool saysTheSame(const Readiness &a, const Readiness &b)
{
    const auto isSame = [](const GateVerdict &one, const GateVerdict &other) {
        const auto codes = [](const GateVerdict &verdict) {
            QStringList list;
            for (const Phrase &phrase : verdict.whySaid)
                list << phrase.code;
            return list;
        };
        return one.gate == other.gate && codes(one) == codes(other) && (!one.whySaid.isEmpty() || one.why == other.why);
    };
    return a.master == b.master && a.successor == b.successor && a.mayLose == b.mayLose && a.whyMayLose == b.whyMayLose
        && a.silentWait == b.silentWait && a.nobodyWrites == b.nobodyWrites && a.clusterAlias == b.clusterAlias
        && a.warnings == b.warnings && a.checks == b.checks
        && std::equal(a.blockers.cbegin(), a.blockers.cend(), b.blockers.cbegin(), b.blockers.cend(), isSame);
}

} // namespace baton
