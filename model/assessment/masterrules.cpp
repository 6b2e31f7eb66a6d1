// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The problem of a cluster whose master somebody has changed.
#include "model/assessment/problemrules.h"
#include "model/membership/currentmaster.h"

namespace baton::rules {

using namespace Qt::StringLiterals;

static Phrase reasonFor(const CurrentMaster &current)
{
    const QStringList names{current.promoted.value(0).toString(), current.cause.toString()};
    switch (current.doubt) {
    case MasterDoubt::Unreachable: return {u"server-down", names.first(1)};
    case MasterDoubt::SecondCandidate: return {u"also-promoted", names.last(1)};
    case MasterDoubt::MasterMayWrite: return {u"master-may-write", names};
    case MasterDoubt::ReplicaRemains: return {u"replica-remains", {names.last(), current.master.toString()}};
    case MasterDoubt::LacksTransactions: return {u"promoted-lacks", names};
    case MasterDoubt::Unfinished: return {u"promotion-in-part", names.first(1)};
    case MasterDoubt::Stranger:
    case MasterDoubt::None: break;
    }
    return {};
}

std::optional<ClusterProblem> masterInDoubt(const Cluster &cluster)
{
    const CurrentMaster current = currentMaster(cluster);
    if (current.isSettled())
        return std::nullopt;
    const QString master = current.master.toString();
    if (current.doubt == MasterDoubt::Stranger)
        return ClusterProblem{.severity = ClusterState::Failed,
                              .what = {u"stranger", {master}},
                              .servers = {current.master},
                              .action = {u"stop-stranger", {master}},
                              .riskyCommand = AdvisedCommand{u"set-writeable"_s, current.master},
                              .price = {u"accepts-other-data"}};
    const InstanceKey &promoted = current.promoted.first();
    const QString name = promoted.toString();
    ClusterProblem problem{ClusterState::Failed, {u"replaced-by-hand", {master, name}}, {current.master, promoted}};
    if (current.state == MasterState::Changed)
        return ClusterProblem{ClusterState::Warning, problem.what, problem.servers, {u"wait"}};
    problem.consequences << reasonFor(current);
    if (current.doubt == MasterDoubt::Unreachable) {
        problem.action = {u"start-or-forget", {shellLine({u"forget"_s, promoted})}};
        return problem;
    }
    const QList<ServerPtr> servers = cluster.servers + cluster.relatives;
    const auto found = std::ranges::find(servers, promoted, &Server::key);
    const bool isReadOnly = found != servers.cend() && (*found)->instance.readOnly;
    problem.action = isReadOnly ? Phrase{u"confirm-master", {name, master}}
                                : Phrase{u"name-master", {name, shellLine({u"set-read-only"_s, promoted})}};
    if (found != servers.cend() && (*found)->instance.replication.master.isValid())
        problem.commands << AdvisedCommand{u"reset-replica"_s, promoted};
    if (current.doubt != MasterDoubt::LacksTransactions) {
        problem.commands << AdvisedCommand{u"set-writeable"_s, promoted};
        return problem;
    }
    problem.riskyCommand = std::exchange(problem.commands, {}).value(0, {u"set-writeable"_s, promoted});
    problem.price = {u"gives-up-transactions", {current.cause.toString()}};
    return problem;
}

} // namespace baton::rules
