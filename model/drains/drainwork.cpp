// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainwork.h"

#include "model/planning/changes/rebuilding.h"

#include <algorithm>

namespace baton {

/// Invalid if the plan needs none of them.
static InstanceKey firstNeededBy(const Plan &plan, const QList<InstanceKey> &servers)
{
    const QList<InstanceKey> needed = serversOf(plan) + plan.stays;
    const auto found = std::ranges::find_first_of(servers, needed);
    return found == servers.cend() ? InstanceKey() : *found;
}

Phrase rebuildWith(const QList<InstanceKey> &servers, const QList<Plan> &plans)
{
    for (const Plan &plan : plans) {
        const InstanceKey needed = plan.order.command == kRebuildCommand ? firstNeededBy(plan, servers) : InstanceKey();
        if (needed.isValid() && needed == plan.order.server)
            return {u"rebuild-running", {needed.toString()}};
        if (needed.isValid())
            return {u"drain-rebuild", {plan.order.server.toString(), needed.toString()}};
    }
    return {};
}

Phrase rebuildInTheWay(const DrainedCluster &part, const Cluster &cluster, const QList<Plan> &plans)
{
    QList<InstanceKey> servers = part.servers;
    for (const ServerPtr &server : part.changes.isEmpty() ? QList<ServerPtr>() : cluster.servers)
        servers << server->key();
    return rebuildWith(servers, plans);
}

bool namesRebuild(const Phrase &why)
{
    return why.code() == u"rebuild-running" || why.code() == u"drain-rebuild";
}

bool isInShortPlan(const QList<InstanceKey> &servers, const QList<Plan> &plans)
{
    return std::ranges::any_of(plans, [&servers](const Plan &plan) {
        return plan.order.command != kRebuildCommand && firstNeededBy(plan, servers).isValid();
    });
}

} // namespace baton
