// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/timetravel.h"

#include "app/models/factroles.h"
#include "app/state/reading.h"

#include <QJsonArray>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Wall wallAt(double timeMs)
{
    return Wall(std::chrono::milliseconds(qint64(timeMs)));
}

/// With its present name, if it is still watched.
KnownServer pastServer(const TopologyChange &change, const FleetState &present)
{
    KnownServer known;
    Instance &instance = known.server.instance;
    instance.key = change.key;
    instance.readOnly = change.readOnly;
    if (const KnownServerPtr now = present.find(change.key)) {
        instance.alias = now->server.instance.alias;
        instance.dataCenter = now->server.instance.dataCenter;
        instance.group.name = change.master.isValid() ? QString() : now->server.instance.group.name;
        instance.group.memberRole = change.readOnly ? u"SECONDARY"_s : u"PRIMARY"_s;
    }
    known.contact = change.state == PastState::Silent ? Contact::Unreachable : Contact::Answered;
    if (!change.master.isValid())
        return known;
    Replication &link = instance.replication;
    link.master = change.master;
    link.read = {u"past"_s, 4}; // without a place in its master's log it would be no replica
    link.sqlThread = change.state == PastState::Stopped ? ThreadState::Stopped : ThreadState::Running;
    link.ioThread = change.state == PastState::Connecting ? ThreadState::Other : link.sqlThread;
    return known;
}

/// All servers are in one cluster, so that those that were apart are drawn too.
FleetState pastState(const PastTopology &topology, const QString &cluster, const FleetState &present)
{
    FleetState state;
    const auto takesWrites = [](const TopologyChange &one) { return one.state != PastState::Silent && !one.readOnly; };
    const bool hasMaster = std::any_of(topology.cbegin(), topology.cend(), [&](const TopologyChange &one) {
        return one.master.isValid() || takesWrites(one);
    });
    for (const TopologyChange &change : topology) {
        KnownServer known = pastServer(change, present);
        known.server.clusterName = cluster;
        known.isFormerMaster = hasMaster && !takesWrites(change);
        known.server.isCoMaster = change.master.isValid() && topology.value(change.master).master == change.key;
        state.servers.insert(change.key, std::make_shared<const KnownServer>(std::move(known)));
        state.members[cluster] << change.key;
    }
    return state;
}

/// Null for a server that was not watched then.
QVariant standingIn(const FleetState &state, const InstanceKey &key)
{
    const KnownServerPtr known = state.find(key);
    if (!known)
        return QVariant::fromValue(nullptr);
    const ServerFacts facts = factsOf(state, *known, 0);
    return QVariantMap{{u"master"_s, titleOf(state, known->server.instance.replication.master)},
                       {u"state"_s, int(facts.state)},
                       {u"readOnly"_s, facts.readOnly}};
}

} // namespace

PolledModel::Question TimeTravel::question() const
{
    return {subject().isEmpty() ? QStringList() : QStringList{u"v2"_s, u"timeline"_s, subject()}};
}

PolledModel::Rows TimeTravel::read(const QJsonValue &told)
{
    m_changes.clear();
    m_moments.clear();
    m_severities.clear();
    for (const QJsonValue &json : told.toArray()) {
        TopologyChange change = topologyChangeFrom(json.toObject());
        if (!change.key.isValid())
            continue;
        change.since += std::chrono::milliseconds(fleet().clockAhead);
        m_changes << change;
        m_severities[change.key].insert(change.since, readSeverity(json[u"severity"]));
        if (const auto at = double(change.since.time_since_epoch() / 1ms); !m_moments.endsWith(at))
            m_moments << at;
    }
    return travel();
}

qsizetype TimeTravel::changeAt(double timeMs) const
{
    return std::upper_bound(m_moments.cbegin(), m_moments.cend(), timeMs) - m_moments.cbegin() - 1;
}

double TimeTravel::otherMs() const
{
    return m_pinned.value_or(m_moments.value(std::max<qsizetype>(0, changeAt(atMs()) - 1)));
}

void TimeTravel::setPinned(bool pinned)
{
    m_pinned = pinned ? std::optional(atMs()) : std::nullopt;
    show(travel());
}

void TimeTravel::goTo(double timeMs)
{
    m_at = std::max(timeMs, m_moments.value(0));
    show(travel());
}

void TimeTravel::step(int direction)
{
    const qsizetype shown = changeAt(atMs());
    const bool isPastIt = direction < 0 && m_moments.value(shown) < atMs();
    if (const qsizetype next = isPastIt ? shown : shown + direction; next >= 0 && next < m_moments.size())
        goTo(m_moments[next]);
}

PolledModel::Rows TimeTravel::travel()
{
    const auto stateAt = [this](double timeMs) {
        const PastTopology topology = topologyAt(m_changes, wallAt(timeMs));
        FleetState state = pastState(topology, subject(), fleet());
        for (const TopologyChange &change : topology)
            state.verdicts[change.key].insert(subject(), {m_severities.value(change.key).value(change.since)});
        return state;
    };
    const FleetState shown = stateAt(atMs()), other = stateAt(otherMs());
    const FleetState &earlier = otherMs() <= atMs() ? other : shown, &later = otherMs() <= atMs() ? shown : other;
    QList<InstanceKey> keys = (shown.members.value(subject()) + other.members.value(subject())).values();
    std::sort(keys.begin(), keys.end());
    Rows rows;
    for (const InstanceKey &key : std::as_const(keys)) {
        const QVariant before = standingIn(earlier, key), after = standingIn(later, key);
        if (before != after)
            rows << QVariantMap{{u"id"_s, key.toString()},
                                {u"title"_s, titleOf(later.find(key) ? later : earlier, key)},
                                {u"before"_s, before},
                                {u"after"_s, after}};
    }
    m_past.replace(shown);
    Q_EMIT moved();
    return rows;
}

} // namespace baton
