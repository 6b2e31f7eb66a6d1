// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/draintags.h"

#include "model/topology/drainedservers.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView kDrainHolder = u"drain";

/// What the drains say of one server.
struct WantedTags {
    bool isDrained = false, isUndrained = false;
    bool isReady = false;
    bool wasCalledSafe = false;
    bool isMaster = false;
    bool waitsForJob = false; ///< the job needs the server as it is
    bool isUnprotected = false;
    QString leavesSite{};
};

QHash<InstanceKey, WantedTags> wantedTags(const QList<DrainStatus> &drains, const FleetSnapshot &fleet)
{
    QHash<InstanceKey, WantedTags> wanted;
    for (const DrainStatus &status : drains) {
        const Drain &drain = status.drain;
        for (const InstanceKey &key :
             drain.ended == Wall{} ? selectedServers(drain.selection, fleet) : QSet<InstanceKey>()) {
            (drain.isInForce() ? wanted[key].isDrained : wanted[key].isUndrained) = true;
            wanted[key].wasCalledSafe |= drain.wasSafe;
        }
        for (const DrainedCluster &cluster : drain.isInForce() ? status.clusters : QList<DrainedCluster>()) {
            const ClusterPtr tree = fleet.clusters.value(cluster.name);
            for (const InstanceKey &key : cluster.servers) {
                WantedTags &tags = wanted[key];
                tags.isReady = tags.isReady || status.isReady;
                tags.waitsForJob = cluster.why.code() == u"drain-job";
                tags.isMaster = tree && tree->master()->key() == key;
                tags.isUnprotected = tags.isUnprotected || (cluster.isGivingUpProtection && !tags.isMaster);
                if (drain.selection.kind == DrainSelection::Kind::DataCenter && drain.servers.value(key).mayMove)
                    tags.leavesSite = drain.selection.name;
            }
        }
    }
    return wanted;
}

DrainPhase nextPhase(const Server &server, const WantedTags &wanted)
{
    if (!wanted.isDrained)
        return wanted.isUndrained && isExcusedByDrain(server)
                && (server.instance.isReplica() || server.instance.readOnly)
            ? DrainPhase::Returning
            : DrainPhase::None;
    if (wanted.waitsForJob && !isInDrain(server))
        return drainPhaseOf(server);
    // The tag is set one round before anybody is told. If that round fails, the server may be needed again.
    const bool mayBeOff = wanted.isReady || (wanted.wasCalledSafe && mayBeSwitchedOff(server));
    return !wanted.isMaster && mayBeOff ? DrainPhase::Safe : DrainPhase::Draining;
}

/// It stays until the cluster's master is in that data centre again.
QString nextSite(const Server &server, const WantedTags &wanted, const FleetSnapshot &fleet, const Policy &policy)
{
    if (!wanted.leavesSite.isEmpty() && (policy.preventCrossDataCenter || policy.preventCrossRegion))
        return wanted.leavesSite;
    const QString site = tagValueOf(server, kDrainedFromTag);
    const ClusterPtr cluster = site.isEmpty() ? nullptr : fleet.clusterOf(server.key());
    const ServerPtr master = cluster ? cluster->master() : nullptr;
    const bool isBack = master && !master->instance.readOnly && master->instance.dataCenter == site;
    return isBack ? QString() : site;
}

} // namespace

QList<TagChange> drainTagChanges(const QList<DrainStatus> &drains, const FleetSnapshot &fleet, const Policy &policy)
{
    const QHash<InstanceKey, WantedTags> all = wantedTags(drains, fleet);
    QList<TagChange> changes;
    for (const ServerPtr &server : fleet.servers) {
        if (!all.contains(server->key()) && !hasDrainTags(*server))
            continue;
        const auto set = [&](QStringView tag, const QString &value) {
            if (tagValueOf(*server, tag) != value)
                changes.append({server->key(), tag, value});
        };
        const WantedTags wanted = all.value(server->key());
        const DrainPhase phase = nextPhase(*server, wanted);
        set(kDrainedFromTag, nextSite(*server, wanted, fleet, policy));
        set(kDrainTag, toString(phase));
        if (server->observation.valid() && !masterAfterMissedSwitchover(fleet, *server))
            set(kMissedSwitchoverTag, {});
        if (wanted.isUnprotected && !allowsUnprotected(*server))
            set(kUnprotectedTag, kDrainHolder.toString());
        else if ((phase == DrainPhase::None || wanted.isMaster) && tagValueOf(*server, kUnprotectedTag) == kDrainHolder)
            set(kUnprotectedTag, {});
    }
    return changes;
}

bool hasDrainTags(const Server &server)
{
    return !server.marks.tags.isEmpty()
        && std::ranges::any_of(
            std::array{kDrainTag, kUnprotectedTag, kDrainedFromTag, kMissedSwitchoverTag, kWasAcknowledgingTag},
            [&server](QStringView tag) { return server.marks.tags.contains(tag.toString()); });
}

} // namespace baton
