// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/topologychange.h"

#include <QDateTime>
#include <array>

namespace baton {

constexpr std::array<QStringView, 5> kPastStates{u"ok", u"connecting", u"stopped", u"silent", u"gone"};

QString toString(PastState state)
{
    return kPastStates.at(size_t(state)).toString();
}

PastState pastStateOf(const QString &word)
{
    const auto found = std::find(kPastStates.cbegin(), kPastStates.cend(), word);
    return found == kPastStates.cend() ? PastState::Silent : PastState(found - kPastStates.cbegin());
}

bool TopologyChange::says(const TopologyChange &other) const
{
    return master == other.master && clusterName == other.clusterName && state == other.state
        && readOnly == other.readOnly;
}

static PastState presentState(const Server &server)
{
    const Replication &link = server.instance.replication;
    if (!server.observation.valid())
        return PastState::Silent;
    if (!server.instance.isReplica() || server.instance.replicaRunning())
        return PastState::Ok;
    const bool tries = link.ioThread == ThreadState::Other && link.sqlThread == ThreadState::Running;
    return tries ? PastState::Connecting : PastState::Stopped;
}

QList<TopologyChange> changesSince(const PastTopology &recorded, const FleetSnapshot &fleet, Wall now)
{
    QList<TopologyChange> changes;
    for (const ServerPtr &server : fleet.servers) {
        if (server->observation.contact == Contact::Never)
            continue;
        const Instance &instance = server->instance;
        const InstanceKey master = instance.isReplica() ? fleet.keyOf(instance.replication.master) : InstanceKey();
        const TopologyChange present{server->key(),    now, master, server->clusterName, presentState(*server),
                                     instance.readOnly};
        const auto last = recorded.constFind(present.key);
        if (last == recorded.cend() || !last->says(present))
            changes << present;
    }
    for (const TopologyChange &last : recorded) {
        if (last.state != PastState::Gone && !fleet.servers.contains(last.key))
            changes << TopologyChange{last.key, now, {}, last.clusterName, PastState::Gone};
    }
    return changes;
}

PastTopology topologyAt(const QList<TopologyChange> &changes, Wall moment)
{
    PastTopology topology;
    for (const TopologyChange &change : changes) {
        if (change.since > moment)
            break;
        if (change.state == PastState::Gone)
            topology.remove(change.key);
        else
            topology.insert(change.key, change);
    }
    return topology;
}

QList<TopologyChange> newestChanges(const QList<TopologyChange> &changes, qsizetype most)
{
    if (changes.size() <= most)
        return changes;
    // The older ones all get one time, so that no topology is shown that never was.
    const Wall cut = changes.at(changes.size() - most - 1).since;
    QList<TopologyChange> kept = topologyAt(changes, cut).values();
    for (TopologyChange &change : kept)
        change.since = cut;
    std::copy_if(changes.cbegin(), changes.cend(), std::back_inserter(kept),
                 [cut](const TopologyChange &change) { return change.since > cut; });
    return kept;
}

/// The history has no downtimes, so a server counts as it would without one.
static QString severityOf(const TopologyChange &change)
{
    if (change.state == PastState::Ok || change.state == PastState::Gone)
        return QStringLiteral("ok");
    const bool tookWrites = !change.master.isValid() && !change.readOnly;
    return tookWrites ? QStringLiteral("failed") : QStringLiteral("warning");
}

QJsonObject toJson(const TopologyChange &change)
{
    return {{QStringLiteral("severity"), severityOf(change)},
            {QStringLiteral("at"), toIsoText(change.since)},
            {QStringLiteral("server"), change.key.toString()},
            {QStringLiteral("master"), change.master.isValid() ? change.master.toString() : QString()},
            {QStringLiteral("state"), toString(change.state)},
            {QStringLiteral("readOnly"), change.readOnly}};
}

TopologyChange topologyChangeFrom(const QJsonObject &json)
{
    const QDateTime at = QDateTime::fromString(json[u"at"].toString(), Qt::ISODateWithMs);
    const auto keyAt = [&json](QStringView name) { return InstanceKey::fromString(json[name].toString()).valueOr({}); };
    return {at.isValid() ? keyAt(u"server") : InstanceKey(),
            Wall(std::chrono::milliseconds(at.isValid() ? at.toMSecsSinceEpoch() : 0)),
            keyAt(u"master"),
            {},
            pastStateOf(json[u"state"].toString()),
            json[u"readOnly"].toBool()};
}

} // namespace baton
