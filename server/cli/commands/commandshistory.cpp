// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/commands/command.h"
#include "server/cli/output/jsonoutput.h"
#include "server/store/tables/topologyhistory.h"
#include "server/usecases/history/happenings.h"
#include "server/usecases/json/recordjson.h"

namespace baton {

namespace {

/// Of one server, or of the cluster with the given alias.
Result<QList<Happening>> happeningsAskedFor(const CommandContext &context)
{
    PlannedActs planned(context.database);
    if (context.arguments.alias.isEmpty()) {
        BATON_TRY(server, knownInstance(context));
        return happeningsOf(context.database, planned, server->key());
    }
    BATON_TRY(cluster, neededCluster(context));
    return happeningsOf(context.database, planned, *cluster);
}

Status history(const CommandContext &context)
{
    BATON_TRY(found, happeningsAskedFor(context));
    if (context.json)
        return printJson(context, jsonList(found, writeHappening));
    for (const Happening &one : std::as_const(found))
        context.out << toSqlText(one.at) << u'\t' << one.server << u'\t' << one.what << u'\t' << one.text << u'\n';
    return Done{};
}

Status snapshotTopologies(const CommandContext &context)
{
    BATON_CHECK(TopologyHistory(context.database).snapshot(context.stored.wallNow));
    return Done{};
}

} // namespace

QList<CommandFunction> historyCommands()
{
    return {{"history", history}, {"snapshot-topologies", snapshotTopologies}};
}

} // namespace baton
