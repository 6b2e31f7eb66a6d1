// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/changecommands.h"
#include "model/assessment/problemrules.h"
#include "model/gtid/transactions.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

QString rules::titleOf(const Cluster &cluster)
{
    return cluster.alias.isEmpty() ? cluster.name : cluster.alias;
}

Phrase rules::startAction(const Server &server)
{
    return server.observation.contact == Contact::Unreachable || server.observation.errorText.isEmpty()
        ? Phrase{u"start-server", {server.key().toString()}}
        : Phrase{u"fix-error", {server.observation.errorText}};
}

Phrase rules::remedyAction(const Phrase &remedy)
{
    return remedy.isEmpty() ? Phrase() : Phrase{u"remedy", {remedy}};
}

bool rules::mayLoseRows(const Plan &failover)
{
    return failover.knownLoss > 0 || !failover.unknownLoss.value_or(QString()).isEmpty();
}

AdvisedCommand rules::acknowledgeCommand(const Cluster &cluster)
{
    return {u"ack-cluster-recoveries"_s, {}, titleOf(cluster), {{u"reason"_s, u"checked"_s}}};
}

static bool isMasterWithoutWorkingReplica(const Cluster &cluster)
{
    const ServerPtr master = cluster.master();
    const auto works = [](const ServerPtr &one) { return one->observation.valid() && one->instance.isReplicating(); };
    return master && master->observation.valid() && std::ranges::none_of(cluster.replicasOf(master->key()), works);
}

/// Any one of the missing replicas would end the consequences. They are listed once, at the first.
static QList<ClusterProblem> withCausesLinked(const Cluster &cluster, rules::Found &found)
{
    if (!found.missingReplicas.isEmpty() && isMasterWithoutWorkingReplica(cluster)) {
        for (const ClusterProblem &effect : std::exchange(found.withoutReplicas, {})) {
            found.effects << effect;
            found.missingReplicas.first().consequences << effect.what << effect.consequences;
            for (ClusterProblem &cause : found.missingReplicas)
                cause.severity = std::min(cause.severity, effect.severity);
        }
    }
    // A finding that blocks failover is listed once, as the blocker.
    found.independent.removeIf([all = found.independent + found.withoutReplicas](const ClusterProblem &one) {
        return one.what.code() == u"analysis" && !one.commands.isEmpty()
            && std::ranges::any_of(all, [&one](const ClusterProblem &other) {
                   return other.severity < one.severity && other.commands == one.commands;
               });
    });
    // At the same severity, a failure comes before a missing replica, and a missing replica before a warning.
    QList<ClusterProblem> failures, others;
    for (const ClusterProblem &problem : found.independent + found.withoutReplicas)
        (problem.severity == ClusterState::Failed ? failures : others) << problem;
    const auto isSplitBrain = [](const ClusterProblem &one) { return one.what.code() == u"split-brain"; };
    if (std::ranges::any_of(failures, isSplitBrain)) {
        for (ClusterProblem &one : std::ranges::stable_partition(failures, isSplitBrain))
            one.action = {u"end-split-brain"}; // its own remedy could help the wrong master
    }
    return failures + found.missingReplicas + others;
}

static QList<ClusterProblem> recordedProblems(const Cluster &cluster, const OpenItems &history)
{
    QList<ClusterProblem> problems;
    for (const UnacknowledgedRecovery &recovery : history.unacknowledged) {
        const InstanceKey &failed = recovery.failed;
        AdvisedCommand acknowledge = rules::acknowledgeCommand(cluster);
        if (recovery.clusterAlias != acknowledge.cluster) // that command would not find it
            acknowledge = {u"ack-instance-recoveries"_s, failed, {}, acknowledge.options};
        const auto add = [&](QStringView code, const Phrase &detail, const Phrase &action) {
            problems.append(
                {ClusterState::Warning, {code, {failed.toString(), detail}}, {failed}, action, {acknowledge}});
        };
        if (recovery.lostTransactions != 0)
            add(u"lost-transactions", transactionsText(recovery.lostTransactions),
                recovery.savedIn.isEmpty() ? Phrase{u"recover-rows"}
                                           : Phrase{u"recover-saved-rows", {recovery.savedIn}});
        for (const QString &hook : recovery.failedHooks)
            add(u"hook-failed", hook, {u"replace-hook"});
        if (!recovery.hooksNotUndone.isEmpty())
            add(u"hooks-not-undone", recovery.hooksNotUndone.join(u", "), {u"undo-hooks"});
    }
    for (const auto &[id, line] : history.pausedJobs.asKeyValueRange()) {
        const AdvisedCommand resume{u"resume-job"_s, {}, {}, {{u"job"_s, QString::number(id)}}};
        problems.append({ClusterState::Warning, {u"job-paused", {line}}, {}, {u"check-pause"}, {resume}});
        problems.last().isTolerated = history.pausedOnRequest.contains(id);
    }
    for (const auto &[id, line] : history.failedJobs.asKeyValueRange()) {
        const AdvisedCommand dismiss{u"abort-job"_s, {}, {}, {{u"job"_s, QString::number(id)}}};
        problems.append({ClusterState::Warning, {u"job-failed", {line}}, {}, {u"order-again"}, {dismiss}});
    }
    return problems;
}

static QList<ClusterProblem> routeProblems(const Explanation &told)
{
    QList<ClusterProblem> problems;
    for (const Phrase &route : told.wrongRoutes)
        problems.append({ClusterState::Warning, {u"wrong-route", {route}}, {}, {u"fix-and-wait"}});
    return problems;
}

static void addOrdinaryProblems(const Explanation &told, const Result<OpenItems> &history, Assessment &assessment)
{
    const OpenItems known = history.valueOr({});
    rules::Found found;
    rules::addFindings(told, found);
    rules::addBlockers(told, known, found);
    rules::addMembers(told, found);
    rules::addStrays(told, found);
    assessment.problems << recordedProblems(*told.cluster, known) << routeProblems(told)
                        << withCausesLinked(*told.cluster, found) << told.drainProblems;
    assessment.effects << found.effects;
    if (!history.ok() && !found.namesBackend)
        assessment.problems.append({ClusterState::Warning, {u"record-unreadable", {history.error().message}}});
}

/// While the master is in doubt, the other problems still need alerts, but their advice is not safe.
static QList<ClusterProblem> problemsBehindDoubt(const Explanation &told, const Result<OpenItems> &history)
{
    Assessment ordinary;
    addOrdinaryProblems(told, history, ordinary);
    QList<ClusterProblem> problems = ordinary.problems + ordinary.effects;
    for (ClusterProblem &one : problems)
        one = {.severity = one.severity, .what = one.what, .servers = one.servers, .isTolerated = one.isTolerated};
    return problems;
}

static void addUnsortedProblems(const Explanation &told, const Result<OpenItems> &history, Assessment &assessment)
{
    if (!told.server) {
        assessment.problems = {{ClusterState::Failed, {u"no-master"}}};
    } else if (const std::optional<ClusterProblem> doubt = rules::masterInDoubt(*told.cluster)) {
        assessment.problems << *doubt << recordedProblems(*told.cluster, history.valueOr({}));
        assessment.effects = problemsBehindDoubt(told, history);
    } else if (const std::optional<ClusterProblem> unfinished = rules::unfinishedPromotion(told)) {
        assessment.problems << *unfinished << recordedProblems(*told.cluster, history.valueOr({}));
        assessment.effects = routeProblems(told) + told.drainProblems;
        for (const ServerPtr &server : told.cluster->servers)
            assessment.hidden << server->key();
    } else if (const std::optional<ClusterProblem> lone = rules::loneServerProblem(told)) {
        assessment.problems << *lone;
        assessment.effects = routeProblems(told) + told.drainProblems;
    } else {
        addOrdinaryProblems(told, history, assessment);
    }
}

/// A server that does not work can be without a problem of its own, as while its source is down. And the protection of a master that is
/// down is not judged.
static QSet<InstanceKey> serversThatDoNotWork(const Explanation &told)
{
    QSet<InstanceKey> keys;
    for (const ServerPtr &server : told.cluster->servers) {
        const bool mustReplicate = server != told.cluster->master() && server->instance.isReplica();
        if (!server->observation.valid() || (mustReplicate && !server->instance.isReplicating()))
            keys << server->key();
    }
    for (const Explanation::Stray &stray : told.oldMasters + told.lostReplicas)
        keys << stray.server->key();
    return keys;
}

/// For a master whose failure no replica can confirm. A manual failover applies the relay logs, which the start of a replica can delete.
static void adviseOnUnprovenFailure(const Explanation &told, ClusterProblem &problem)
{
    const QString remedy = problem.action.args().value(0).namedClauses().value(0).code();
    const bool isStopped = remedy == u"start-replication";
    if (!told.failover || (!isStopped && remedy != u"end-a-downtime" && remedy != u"make-sure"))
        return;
    const InstanceKey &master = told.server->key();
    const bool losesNothing = told.failover->ok() && !rules::mayLoseRows(**told.failover);
    const auto isConnected = [](const ServerPtr &replica) {
        return replica->observation.valid() && replica->instance.replication.ioThread == ThreadState::Running;
    };
    if (losesNothing && std::ranges::none_of(told.cluster->replicasOf(master), isConnected)) {
        problem.action = {u"confirm-failure", {master.toString()}};
        problem.commands = {AdvisedCommand{u"failover"_s, {}, rules::titleOf(*told.cluster)}};
    } else if (!isStopped) {
        problem.riskyCommand = AdvisedCommand{u"force-master-failover"_s, master};
        problem.price = {u"may-lose-rows", {master.toString()}};
    } else if (!losesNothing) {
        problem.action = rules::startAction(*told.server);
        problem.price = {u"failover-needs-io-thread"};
    }
}

/// Puts the planner's reason in the place of a command that it would refuse. Later commands may depend on the first.
static void dropRefusedCommands(const Explanation &told, ClusterProblem &problem)
{
    const auto check = [&told](const AdvisedCommand &command) -> Status {
        if (!command.server.isValid() || !changeCommand(command.name))
            return Done{};
        const QString other = command.options.value(u"to"_s, command.options.value(u"from"_s));
        return told.wouldAccept({command.name, command.server, InstanceKey::fromString(other).valueOr({})});
    };
    if (const Status may = problem.commands.isEmpty() ? Done{} : check(problem.commands.first()); !may) {
        problem.commands.clear();
        problem.action = rules::remedyAction(may.error().message);
    }
    if (const Status may = problem.riskyCommand ? check(*problem.riskyCommand) : Done{}; !may) {
        problem.price = {u"not-possible-yet", {shellLine(*problem.riskyCommand), may.error().message}};
        problem.riskyCommand.reset();
    }
}

Assessment assess(const Explanation &told, const Result<OpenItems> &history)
{
    Assessment assessment{{}, told.cluster->name, told.cluster->alias};
    if (const ServerPtr master = told.cluster->master())
        assessment.master = master->key();
    assessment.hidden = serversThatDoNotWork(told);
    addUnsortedProblems(told, history, assessment);
    for (const Explanation::Stray &old : told.oldMasters)
        assessment.detached.append({old.server->key(), u"old-master"});
    for (const Explanation::Stray &one : told.lostReplicas)
        assessment.detached.append(
            {one.server->key(),
             rules::isDetachedByHand(*one.server) ? QStringView(u"detached-replica") : u"lost-replica"});
    for (const PlanInProgress &running : history ? history->plans : QList<PlanInProgress>())
        rules::addPlan(told, running, assessment);
    for (ClusterProblem &problem : assessment.problems) {
        adviseOnUnprovenFailure(told, problem);
        dropRefusedCommands(told, problem);
        if (told.lacksQuorum && problem.action.code() == u"wait") // nothing goes on by itself
            problem.action = {};
    }
    for (ClusterProblem &effect : assessment.effects)
        dropRefusedCommands(told, effect);
    std::ranges::stable_sort(assessment.problems, {}, &ClusterProblem::severity);
    // To a node without a quorum, a cut link looks like the loss of the other nodes.
    if (told.lacksQuorum && !assessment.problems.isEmpty() && told.server && !told.server->instance.belongsToGroup())
        assessment.problems.prepend({assessment.state(), {u"no-quorum"}, {}, {u"check-other-nodes"}});
    if (told.ofCluster) {
        assessment.servers = rules::serverVerdicts(told, assessment);
        assessment.figures = rules::figuresOf(told, assessment);
    }
    return assessment;
}

QList<Assessment> assessAll(const QList<Explanation> &all, const Result<QList<OpenItems>> &items)
{
    QList<Assessment> assessments;
    for (qsizetype i = 0; i < all.size(); ++i)
        assessments << (items ? assess(all.at(i), items->value(i)) : assess(all.at(i), items.error()));
    return assessments;
}

} // namespace baton
