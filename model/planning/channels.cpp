// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/channels.h"

#include "model/gtid/gtidset.h"
#include "model/gtid/mariadbgtid.h"
#include "model/topology/multisource.h"

#include <algorithm>

namespace baton {

namespace {

bool leadsInto(const FleetSnapshot &fleet, const Replication &link, const QString &clusterName)
{
    const ServerPtr master = fleet.find(link.master);
    return master && master->clusterName == clusterName;
}

} // namespace

FleetSnapshot seenFrom(const FleetSnapshot &fleet, const QString &clusterName)
{
    FleetSnapshot seen = fleet;
    for (const ServerPtr &server : fleet.servers) {
        const Instance &instance = server->instance;
        if (!instance.isMultiSource() || leadsInto(fleet, instance.replication, clusterName))
            continue;
        const auto link = std::find_if(instance.otherChannels.cbegin(), instance.otherChannels.cend(),
                                       [&](const Replication &one) { return leadsInto(fleet, one, clusterName); });
        if (link == instance.otherChannels.cend())
            continue;
        Server turned = *server;
        turned.instance = seenThrough(instance, link->channel);
        turned.instance.replication.master = fleet.keyOf(link->master);
        seen.servers.insert(server->key(), std::make_shared<const Server>(std::move(turned)));
    }
    return seen;
}

Cluster withGuests(const FleetSnapshot &fleet, Cluster cluster)
{
    const auto mayBeGuest = [&cluster](const ServerPtr &server) {
        return server->instance.isMultiSource() && !cluster.find(server->key());
    };
    const FleetSnapshot seen =
        std::ranges::any_of(fleet.servers, mayBeGuest) ? seenFrom(fleet, cluster.name) : FleetSnapshot();
    QList<ServerPtr> guests;
    for (const ServerPtr &server : seen.servers) {
        if (mayBeGuest(server) && leadsInto(seen, server->instance.replication, cluster.name))
            guests << server;
    }
    cluster.servers << guests;
    std::sort(cluster.servers.begin(), cluster.servers.end(),
              [](const ServerPtr &one, const ServerPtr &other) { return one->key() < other->key(); });
    return cluster;
}

void nameChannels(Plan &plan, const std::function<ServerPtr(const InstanceKey &)> &find)
{
    for (Stage &stage : plan.stages) {
        for (Step &step : stage.steps) {
            const ServerPtr target = find(step.target);
            if (target && target->instance.isMultiSource())
                step.channel = target->instance.replication.channel;
        }
    }
}

Phrase sharedDomain(const Instance &replica, const QList<const Instance *> &tree)
{
    if (!replica.version.isMariaDb() || !replica.isMultiSource())
        return {};
    MariaDbBinlogState known;
    for (const Instance *instance : tree)
        known = known.merged(MariaDbBinlogState::parse(instance->gtidBinlogState).valueOr({}));
    const auto writers = known.last().keys();
    const auto position = MariaDbGtidPosition::parse(replica.gtidExecuted).valueOr({}).domains();
    for (auto it = position.cbegin(); it != position.cend(); ++it) {
        const bool isOfTree =
            std::any_of(writers.cbegin(), writers.cend(), [&](const auto &writer) { return writer.first == it.key(); });
        if (isOfTree && it->serverId != replica.serverId && !writers.contains(std::pair(it.key(), it->serverId)))
            return Phrase(u"another of its masters (server_id %1) writes in GTID domain %2 too, so its position there "
                          "is unknown; give each master its own gtid_domain_id")
                .arg(it->serverId)
                .arg(it.key());
    }
    return {};
}

/// How many transactions of `master` a replica that uses coordinates has left out: by GTID it would get all of them.
static qint64 countLeftOut(const Instance &replica, const Instance &master)
{
    const Replication &link = replica.replication;
    if (replica.version.isMariaDb() || link.gtidUse != GtidUse::None)
        return 0;
    const GtidSet has =
        GtidSet::parse(replica.gtidExecuted).valueOr({}).united(GtidSet::parse(link.retrievedGtid).valueOr({}));
    const GtidSet missing = GtidSet::parse(master.gtidExecuted).valueOr({}).subtracted(has);
    GtidSet newer;
    for (const GtidSet::Origin &origin : missing.origins()) {
        if (const qint64 known = has.newest(origin); known > 0 && known < missing.newest(origin))
            newer.add(origin, {known + 1, missing.newest(origin)});
    }
    return missing.subtracted(newer).count();
}

Phrase leftOutObstacle(const Instance &replica, const Instance &master)
{
    const qint64 left = countLeftOut(replica, master);
    return left == 0 ? Phrase()
                     : Phrase(u"%1 began in the middle of its master's log, so by GTID %2 would send it %3 older "
                              "transactions, too; point it there by hand")
                           .arg(describeChannel(replica.replication), master.key.toString())
                           .arg(left);
}

} // namespace baton
