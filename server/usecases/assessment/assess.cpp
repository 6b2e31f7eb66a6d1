// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/transactions.h"
#include "server/usecases/assessment/problemrules.h"

#include <QRegularExpression>
#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

QString rules::titleOf(const Cluster &cluster)
{
    return cluster.alias.isEmpty() ? cluster.name : cluster.alias;
}

Wording rules::startAction(const Server &server)
{
    return server.observation.contact == Contact::Unreachable || server.observation.errorText.isEmpty()
        ? Wording{u"start-server", {server.key().toString()}}
        : Wording{u"fix-error", {server.observation.errorText}};
}

Wording rules::remedyAction(QString remedy)
{
    static const QRegularExpression command(uR"((?<![\w-])([a-z-]+ -(i|alias) [\w.:-]*\w( -d [\w.:-]*\w)?))"_s);
    return remedy.isEmpty() ? Wording()
                            : Wording{u"remedy", {remedy.replace(command, uR"(`orchestrator-client -c \1`)"_s)}};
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
static QList<ClusterProblem> withCausesLinked(const Cluster &cluster, rules::Found found)
{
    if (!found.missingReplicas.isEmpty() && isMasterWithoutWorkingReplica(cluster)) {
        for (const ClusterProblem &effect : std::exchange(found.withoutReplicas, {})) {
            found.missingReplicas.first().consequences << effect.what << effect.consequences;
            for (ClusterProblem &cause : found.missingReplicas)
                cause.severity = std::min(cause.severity, effect.severity);
        }
    }
    // At the same severity, a failure comes before a missing replica, and a missing replica before a warning.
    QList<ClusterProblem> failures, others;
    for (const ClusterProblem &problem : found.independent + found.withoutReplicas)
        (problem.severity == ClusterState::Failed ? failures : others) << problem;
    return failures + found.missingReplicas + others;
}

QList<ClusterProblem> recordedProblems(const Cluster &cluster, const StandingHistory &history)
{
    QList<ClusterProblem> problems;
    for (const UnacknowledgedRecovery &recovery : history.unacknowledged) {
        const InstanceKey &failed = recovery.failed;
        AdvisedCommand acknowledge = rules::acknowledgeCommand(cluster);
        if (recovery.clusterAlias != acknowledge.cluster) // that command would not find it
            acknowledge = {u"ack-instance-recoveries"_s, failed, {}, acknowledge.options};
        const auto add = [&](QStringView code, const QString &detail, QStringView action) {
            problems.append(
                {ClusterState::Warning, {code, {failed.toString(), detail}}, {failed}, {action}, {acknowledge}});
        };
        if (recovery.lostTransactions != 0)
            add(u"lost-transactions", transactionsText(recovery.lostTransactions), u"recover-rows");
        for (const QString &hook : recovery.failedHooks)
            add(u"hook-failed", hook, u"replace-hook");
    }
    for (const auto &[id, line] : history.pausedJobs.asKeyValueRange()) {
        const AdvisedCommand resume{u"resume-job"_s, {}, {}, {{u"job"_s, QString::number(id)}}};
        problems.append({ClusterState::Warning, {u"job-paused", {line}}, {}, {u"check-pause"}, {resume}});
    }
    return problems;
}

static QList<ClusterProblem> unsortedProblems(const Explanation &told, const Result<StandingHistory> &history)
{
    if (!told.server)
        return {{ClusterState::Failed, {u"no-master"}}};
    if (const std::optional<ClusterProblem> lone = rules::loneServerProblem(told))
        return {*lone};
    const StandingHistory known = history.valueOr({});
    rules::Found found;
    rules::addFindings(told, found);
    rules::addBlockers(told, known, found);
    rules::addMembers(told, found);
    rules::addStrays(told, found);
    QList<ClusterProblem> problems = recordedProblems(*told.cluster, known);
    for (const QString &route : told.wrongRoutes)
        problems.append({ClusterState::Warning, {u"wrong-route", {route}}, {}, {u"fix-and-wait"}});
    problems << withCausesLinked(*told.cluster, found);
    if (!history.ok() && !found.namesBackend)
        problems.append({ClusterState::Warning, {u"record-unreadable", {history.error().message}}});
    return problems;
}

Assessment assess(const Explanation &told, const Result<StandingHistory> &history)
{
    Assessment assessment{unsortedProblems(told, history)};
    std::ranges::stable_sort(assessment.problems, {}, &ClusterProblem::severity);
    // To a node without a quorum, a cut link looks like the loss of the other nodes.
    if (told.lacksQuorum && !assessment.problems.isEmpty() && told.server && !told.server->instance.belongsToGroup())
        assessment.problems.prepend({assessment.state(), {u"no-quorum"}, {}, {u"check-other-nodes"}});
    return assessment;
}

} // namespace baton
