// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/command.h"
#include "server/store/tables/topologyhistory.h"
#include "server/usecases/happenings.h"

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

QList<CommandSpec> historyCommands()
{
    return {
        {"history", "", "Information", "-i -alias", "What was done to a server (-i) or in a cluster (-alias)",
         Runs::PerInstance, history,
         "Changes, audited operations and recoveries, newest first: time (UTC), server, what, and its text, separated by tabs. The "
         "newest 100 of each."},
        {"snapshot-topologies", "", "Meta", "", "Record all topologies as they are now", Runs::Once, snapshotTopologies,
         "topology -pattern draws what was recorded.", Effect::Writes},
    };
}

} // namespace baton
