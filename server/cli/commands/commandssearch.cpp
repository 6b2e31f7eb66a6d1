// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/fleetquestions.h"
#include "server/cli/commands/command.h"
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

QList<CommandFunction> searchCommands()
{
    return {
        {"find", find},
        {"search", search},
        {"all-instances", allInstances},
        {"which-downtimed-instances", whichDowntimed},
        {"which-lost-in-recovery", whichLost},
    };
}

} // namespace baton
