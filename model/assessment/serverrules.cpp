// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The problems of single servers: replicas, group members, old masters and lost replicas.
#include "model/assessment/problemrules.h"
#include "model/assessment/replicationtrouble.h"
#include "model/durability/lastcommit.h"
#include "model/durability/serverrecord.h"
#include "model/gtid/transactions.h"
#include "model/membership/memberidentity.h"
#include "model/membership/relatives.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/repair/repairneeds.h"
#include "model/text/quotedtext.h"
#include "model/topology/drainedservers.h"
#include "model/topology/replicationfilters.h"
#include "model/topology/skippedtransactions.h"

#include <algorithm>

namespace baton::rules {

using namespace Qt::StringLiterals;

namespace {

/// The server's name is the first argument.
ClusterProblem warningAbout(const Server &server, QStringView code, const Phrases &details = {},
                            const Phrase &action = {})
{
    return {ClusterState::Warning, {code, Phrases{server.key().toString()} + details}, {server.key()}, action};
}

QString untagLine(const Server &server)
{
    return shellLine({u"untag"_s, server.key(), {}, {{u"tag"_s, kSkippedTag.toString()}}});
}

ClusterProblem withRebuild(ClusterProblem problem, QStringView price = u"deletes-data")
{
    problem.riskyCommand = AdvisedCommand{u"rebuild"_s, problem.servers.first()};
    problem.price = {price};
    return problem;
}

ClusterProblem unfinishedRebuildProblem(const Server &server)
{
    return withRebuild(
        warningAbout(server, u"unfinished-rebuild", {skippedText(server)}, {u"check-rebuild", {untagLine(server)}}),
        u"deletes-data-again");
}

/// A replica's start can delete its relay log. Baton cannot rule that out, because it does not know the settings of the next start.
Phrase actionForDownReplica(const Cluster &cluster, const Server &replica, const ServerPtr &source)
{
    if (!source || source->observation.valid() || replica.observation.contact == Contact::Alive
        || !lastCommitOf(cluster, *source).unreachable.contains(replica.key()))
        return startAction(replica);
    return {u"keep-relay-log", {replica.key().toString(), source->key().toString()}};
}

/// Only where that is certain before the IO thread has tried.
bool needsPurgedLogs(const Server &replica, const Server &source)
{
    return replica.instance.usesGtid() && hasAppliedAll(replica.instance)
        && goneFrom(source.instance, replica.instance) > 0;
}

std::optional<ClusterProblem> replicationProblem(const Cluster &cluster, const Server &replica)
{
    const Replication &link = replica.instance.replication;
    const ServerPtr source = cluster.find(link.master);
    const bool isMaster = &replica == cluster.master().get();
    if (!replica.observation.valid() && !isMaster)
        return warningAbout(
            replica, replica.observation.contact == Contact::Alive ? QStringView(u"cannot-probe") : u"replica-down", {},
            actionForDownReplica(cluster, replica, source));
    const bool hasSqlError = link.sqlThread == ThreadState::Stopped && !link.lastSqlError.isEmpty();
    // The problem of a source that is down stands for its replicas, unless a downtime has taken that off the list.
    const bool isAtSource =
        source && !source->observation.valid() && (source == cluster.master() || !hasOwnDowntime(source->marks));
    const PendingRepair *repair = threadRepairOf(replica);
    const bool isRepaired =
        repair && (repair->startsIoThread || repair->startsSqlThread || repair->source != link.master);
    if (!replica.observation.valid() || isRepaired || (isAtSource && !hasSqlError))
        return std::nullopt;
    const Phrase trouble = replicationTrouble(replica);
    if (trouble.isEmpty())
        return replica.instance.isReplicating() ? std::nullopt : std::optional(warningAbout(replica, u"connecting"));
    ClusterProblem problem = warningAbout(replica, u"not-replicating", {trouble});
    if (source && !source->observation.valid()) // START REPLICA can delete a relay log that is the only copy now
        return warningAbout(replica, hasSqlError ? QStringView(u"sql-error") : u"not-replicating", {trouble},
                            startAction(*source));
    if (link.ioThread == ThreadState::Stopped && (lacksLogs(link) || (source && needsPurgedLogs(replica, *source)))) {
        problem.action = {u"find-binlogs"};
        return withRebuild(problem);
    }
    // From a master that was replaced, it would fetch transactions that the new one lacks.
    if (!link.master.isDetached() && !(source && isLostInRecovery(source->marks))
        && (link.ioThread == ThreadState::Stopped || link.sqlThread == ThreadState::Stopped)) {
        problem.action = {u"check-stop"};
        problem.commands = {{u"start-replica"_s, replica.key()}};
    }
    if (!hasSqlError)
        return problem;
    problem.what = {u"sql-error", problem.what.args()};
    problem.action = {u"fix-sql-error", {replica.key().toString()}};
    return withRebuild(problem);
}

void addErrant(const Server &replica, Found &found)
{
    const Instance &instance = replica.instance;
    const auto namesErrant = [&instance](const ClusterProblem &one) {
        return one.what.code() == u"old-master-written" && one.servers.contains(instance.key);
    };
    if (replica.observation.valid() && !instance.gtidErrant.isEmpty()
        && std::ranges::none_of(found.independent, namesErrant))
        found.independent << warningAbout(replica, u"errant", {instance.gtidErrant}, {u"ask-doctor"});
}

void addReplica(const Explanation &told, const Server &replica, Found &found)
{
    const Instance &instance = replica.instance;
    if (const std::optional<ClusterProblem> problem = replicationProblem(*told.cluster, replica))
        (replica.depth == 1 ? found.missingReplicas : found.independent) << *problem;
    addErrant(replica, found);
    if (replica.observation.past.startsWritable && told.protection && told.protection->isWanted())
        found.independent << warningAbout(replica, u"starts-writable", {}, {u"configure-read-only"});
    if (const qint64 lag = instance.lagSeconds.value_or(0);
        replica.observation.valid() && lag - instance.replication.sqlDelay > told.reasonableLagSeconds)
        found.independent << warningAbout(replica, u"lag", {QString::number(lag)}, {u"check-locks"});
}

/// Why Baton does not repair that server by itself.
Phrase obstacleAt(const Explanation &told, const Server &server)
{
    const auto found =
        std::ranges::find(told.repairs, server.key(), [](const Explanation::Repair &one) { return one.server->key(); });
    if (found == told.repairs.end())
        return {};
    return found->failure.isEmpty() ? remedyAction(found->obstacle) : Phrase{u"remove-this-cause", {found->failure}};
}

ClusterProblem refusedRejoinProblem(const Explanation::Stray &stray, QStringView code, const InstanceKey &master)
{
    const Error &refusal = stray.mayRejoin.error();
    if (refusal.reason.code() != u"needs-rebuild")
        return warningAbout(*stray.server, code, {refusal.message}, {u"fix-first"});
    const Phrases &args = refusal.reason.args();
    const Phrase why = errantTransactionsIn(refusal.reason).isEmpty()
        ? refusal.message
        : Phrase{u"needs-rebuild", {args[0], args[1], args[4], args[3]}};
    ClusterProblem problem = withRebuild(warningAbout(*stray.server, code, {why}, {u"fix-or-copy-rows"}));
    if (master.isValid() && isDetachedByHand(*stray.server)) // no record tells a rebuild its cluster
        problem.riskyCommand = AdvisedCommand{u"rebuild"_s, stray.server->key(), {}, {{u"from"_s, master.toString()}}};
    return problem;
}

/// Adds the command that rejoins the server, or says why it cannot. Baton knows the `master` of one that it has replaced.
ClusterProblem withRejoin(ClusterProblem problem, const Explanation::Stray &stray, QStringView refusedCode,
                          const InstanceKey &master = {})
{
    AdvisedCommand rejoin{u"rejoin"_s, stray.server->key()};
    if (master.isValid())
        rejoin.options.insert(u"to"_s, master.toString());
    if (hasUnknownGtids(*stray.server))
        problem.action = {u"preview-rejoin", {shellLine(rejoin)}};
    else if (stray.mayRejoin.ok())
        problem.commands = {rejoin};
    else
        return refusedRejoinProblem(stray, refusedCode, master);
    return problem;
}

ClusterProblem strangerProblem(const Server &server)
{
    return withRebuild(
        warningAbout(server, u"stranger", {}, {u"forget-if-reused", {shellLine({u"forget"_s, server.key()})}}));
}

ClusterProblem oldMasterProblem(const Explanation &told, const Explanation::Stray &old)
{
    const Server &server = *old.server;
    const InstanceKey &key = server.key();
    if (isPartlyRebuilt(server))
        return unfinishedRebuildProblem(server);
    if (isStranger(*told.cluster, server))
        return strangerProblem(server);
    if (!server.observation.valid())
        return warningAbout(server, u"old-master-down", {}, startAction(server));
    if (!server.instance.readOnly && server.instance.commits.waiting > 0)
        return {ClusterState::Failed, {u"old-master-commits-wait", {key.toString()}}, {key}, {u"kill-server"}};
    if (!server.instance.readOnly)
        return {
            ClusterState::Failed, {u"old-master-writable", {key.toString()}}, {key}, {}, {{u"set-read-only"_s, key}}};
    return withRejoin(warningAbout(server, u"old-master-detached", {}, obstacleAt(told, server)), old,
                      u"old-master-cannot-rejoin");
}

ClusterProblem resetReplicaProblem(const Explanation::Stray &reset, const InstanceKey &master)
{
    const Server &server = *reset.server;
    const QString forget = shellLine({u"forget"_s, server.key()});
    if (!server.observation.valid())
        return warningAbout(server, u"replica-down", {}, {u"start-or-forget", {forget}});
    return withRejoin(warningAbout(server, u"reset-replica", {}, {u"rejoin-or-forget", {forget}}), reset,
                      u"reset-replica-cannot-rejoin", master);
}

ClusterProblem lostReplicaProblem(const Explanation &told, const Explanation::Stray &lost)
{
    const Server &server = *lost.server;
    if (isPartlyRebuilt(server))
        return unfinishedRebuildProblem(server);
    if (isStranger(*told.cluster, server))
        return strangerProblem(server);
    if (isDetachedByHand(server) && server.instance.replication.master.host.isEmpty())
        return resetReplicaProblem(lost, told.cluster->master()->key());
    if (isDetachedByHand(server)) {
        ClusterProblem problem = warningAbout(server, u"detached-replica", {},
                                              server.observation.valid() ? Phrase{u"check-stop"} : startAction(server));
        const InstanceKey source = server.instance.replication.master.reattached();
        const bool isReplaced = told.cluster->formerNames.contains(source.toString()) && !told.cluster->find(source);
        if (server.observation.valid() && isReplaced)
            return withRejoin(problem, lost, u"lost-replica-cannot-rejoin", told.cluster->master()->key());
        if (server.observation.valid() && !lost.mayRejoin.ok()
            && lost.mayRejoin.error().reason.code() == u"needs-rebuild")
            problem.consequences << refusedRejoinProblem(lost, u"reset-replica-cannot-rejoin", {}).what;
        if (server.observation.valid())
            problem.commands = {{u"reattach-replica-master-host"_s, server.key()}};
        return problem;
    }
    if (!server.observation.valid())
        return warningAbout(server, u"lost-replica-down", {}, startAction(server));
    return withRejoin(warningAbout(server, u"lost-replica", {}, obstacleAt(told, server)), lost,
                      u"lost-replica-cannot-rejoin", told.cluster->master()->key());
}

} // namespace

bool isDetachedByHand(const Server &server)
{
    const InstanceKey &source = server.instance.replication.master;
    return (source.isDetached() || source.host.isEmpty()) && !isLostInRecovery(server.marks)
        && !server.marks.record->repair;
}

void addMembers(const Explanation &told, Found &found)
{
    for (const ServerPtr &server : told.ofCluster ? told.cluster->servers : QList{told.server}) {
        const Instance &instance = server->instance;
        if (instance.isReplica() && isPartlyRebuilt(*server) && !instance.replicaRunning()) {
            found.independent << unfinishedRebuildProblem(*server);
            continue;
        }
        const bool isFilteredOnPurpose = server->marks.tags.value(kSkippedTag.toString()) == kSkippedByFilters
            && lacksFilteredData(*told.cluster, *server);
        if (instance.isReplica() && hasSkipped(*server) && !isFilteredOnPurpose)
            found.independent << warningAbout(*server, u"skipped", {skippedText(*server)},
                                              {u"rebuild-or-compare", {untagLine(*server)}});
        if (instance.isReplica() && isExcusedByDrain(*server) && !server->marks.downtime)
            addErrant(*server, found);
        if (told.silenced.contains(server->key()))
            continue;
        if (instance.isReplica())
            addReplica(told, *server, found);
        else if (!server->observation.valid() && server != told.cluster->master())
            found.independent << warningAbout(*server, u"server-down", {}, startAction(*server));
        if (server->observation.valid() && instance.offlineMode)
            found.independent << warningAbout(*server, u"offline-mode");
        if (server->observation.valid() && instance.isAtConnectionLimit)
            found.independent << warningAbout(*server, u"connection-limit", {},
                                              {durabilityOf(*server) && instance.commits.waiting > 0
                                                       && server->observation.unacknowledgedSince != kNever
                                                   ? u"spare-waiting-commits"
                                                   : u"free-connections"});
        if (server->observation.valid() && !instance.group.name.isEmpty() && instance.group.memberState != u"ONLINE")
            found.independent << warningAbout(*server, u"member-not-online", {instance.group.memberState});
    }
}

void addStrays(const Explanation &told, Found &found)
{
    QSet<InstanceKey> lost;
    for (const Explanation::Stray &old : told.oldMasters)
        found.missingReplicas << oldMasterProblem(told, old);
    for (const Explanation::Stray &one : told.lostReplicas) {
        if (one.server->marks.record->repair && one.server->observation.valid() && !isLostInRecovery(one.server->marks))
            continue; // its repair brings it back
        const InstanceKey &source = one.server->instance.replication.master;
        const auto isSource = [&source](const Explanation::Stray &other) { return other.server->key() == source; };
        if (std::ranges::any_of(told.lostReplicas, isSource)
            || (isExcusedByDrain(*one.server) && !one.server->observation.valid())
            || (isDetachedByHand(*one.server) && told.silenced.contains(one.server->key())))
            continue;
        found.missingReplicas << lostReplicaProblem(told, one);
        lost << one.server->key();
    }
    for (const auto &[server, problem, obstacle, failure] : told.repairs) {
        QList<ClusterProblem> &problems = server == told.cluster->master() ? found.independent : found.missingReplicas;
        if (lost.contains(server->key()) || isFormerMasterAlone(*server))
            continue;
        if (!failure.isEmpty())
            problems << warningAbout(*server, u"repair-failing", {failure}, {u"remove-cause"});
        else if (!problem.isEmpty())
            problems << warningAbout(*server, u"repair-pending", {problem},
                                     obstacle.isEmpty() ? Phrase{u"wait"} : remedyAction(obstacle));
    }
}

std::optional<ClusterProblem> loneServerProblem(const Explanation &told)
{
    const Server &server = *told.server;
    if (told.oldMasters.value(0).server == told.server)
        return oldMasterProblem(told, told.oldMasters.first());
    if (told.server == told.cluster->master() && isStranger(*told.cluster, server))
        return strangerProblem(server);
    if (const InstanceKey master = masterLeftBy(*told.cluster);
        master.isValid() && told.server == told.cluster->master() && !isPartlyRebuilt(server)) {
        const Status mayRejoin = told.wouldAccept({u"rejoin"_s, server.key(), master});
        if (mayRejoin.ok() || mayRejoin.error().code != ErrorCode::NotFound) // else that cluster was forgotten
            return resetReplicaProblem({told.server, mayRejoin}, master);
    }
    if (told.cluster->servers.size() != 1 || !server.instance.readOnly)
        return std::nullopt;
    if (isPartlyRebuilt(server))
        return unfinishedRebuildProblem(server);
    if (server.instance.replication.master.isDetached() && isDetachedByHand(server)
        && told.cluster->formerNames.isEmpty() && told.cluster->alias == told.cluster->name)
        return lostReplicaProblem(told, {told.server});
    if (!server.observation.valid() || server.instance.isReplica() || !told.oldMasters.isEmpty()
        || !told.lostReplicas.isEmpty())
        return std::nullopt;
    ClusterProblem problem =
        warningAbout(server, u"alone-read-only", {}, {u"rejoin-somewhere", {shellWord(server.key().toString())}});
    problem.severity = ClusterState::Failed;
    problem.riskyCommand = AdvisedCommand{u"set-writeable"_s, server.key()};
    problem.price = {u"may-add-master"};
    return problem;
}

} // namespace baton::rules
