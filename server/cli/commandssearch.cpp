// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/fleetquestions.h"
#include "server/cli/command.h"
#include "server/core/log.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Status needPattern(const CommandContext &context)
{
    if (!context.arguments.pattern.isEmpty())
        return Done{};
    return Error{ErrorCode::InvalidArgument, u"No pattern given"_s};
}

Status search(const CommandContext &context)
{
    BATON_CHECK(needPattern(context));
    print(context, searchServers(context.fleet(), context.arguments.pattern));
    return Done{};
}

Status find(const CommandContext &context)
{
    BATON_CHECK(needPattern(context));
    BATON_TRY(found, findServers(context.fleet(), context.arguments.pattern));
    print(context, found);
    return Done{};
}

Status allInstances(const CommandContext &context)
{
    print(context, allServers(context.fleet()));
    return Done{};
}

Status whichDowntimed(const CommandContext &context)
{
    BATON_TRY(cluster, clusterIfAny(context));
    print(context, downtimedServers(context.fleet(), cluster ? cluster->name : QString()));
    return Done{};
}

Status whichLost(const CommandContext &context)
{
    print(context, lostServers(context.fleet()));
    return Done{};
}

} // namespace

QList<CommandSpec> searchCommands()
{
    constexpr const char *kInfo = "Information";
    return {
        {"find", "", kInfo, "-pattern", "Servers whose host:port matches a regular expression", Runs::Once, find,
         "Sorted by depth, replica count, cluster, name."},
        {"search", "", kInfo, "-pattern", "Search servers by text", Runs::Once, search,
         "Matches host:port, cluster name, version, version comment, suggested alias, or a whole port or server id."},
        {"all-instances", "", kInfo, "", "All known servers", Runs::Once, allInstances},
        {"which-downtimed-instances", "", kInfo, "-i -alias", "Servers in downtime, of a cluster or of all",
         Runs::PerInstance, whichDowntimed},
        {"which-lost-in-recovery", "", kInfo, "", "Servers in downtime because a recovery lost them", Runs::Once,
         whichLost},
    };
}

} // namespace baton
