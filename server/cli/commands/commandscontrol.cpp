// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/fleetquestions.h"
#include "server/cli/commands/command.h"
#include "server/cli/output/jsonoutput.h"
#include "server/config/settings.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Status oscReplicasOf(const CommandContext &context)
{
    BATON_TRY(cluster, chosenCluster(context));
    print(context, cluster ? oscReplicas(*cluster, context.settings.policy) : QList<ServerPtr>());
    return Done{};
}

Status ghostReplicasOf(const CommandContext &context)
{
    BATON_TRY(cluster, chosenCluster(context));
    print(context, cluster ? ghostReplicas(*cluster) : QList<ServerPtr>());
    return Done{};
}

Status heuristicLag(const CommandContext &context)
{
    BATON_TRY(cluster, neededCluster(context));
    const std::optional<qint64> lag = greatestLag(oscReplicas(*cluster, context.settings.policy));
    if (!lag) {
        return Error{ErrorCode::NotFound,
                     u"Cluster %1 has no replica whose lag could stand for the others'"_s.arg(cluster->name)};
    }
    if (context.json)
        return printJson(context, QByteArray::number(*lag));
    context.out << *lag << u'\n';
    return Done{};
}

} // namespace

QList<CommandFunction> controlCommands()
{
    return {{"which-cluster-osc-replicas", oscReplicasOf},
            {"which-cluster-gh-ost-replicas", ghostReplicasOf},
            {"get-cluster-heuristic-lag", heuristicLag}};
}

} // namespace baton
