// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/unrecordedalerts.h"

#include "server/publishing/eventtext.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Longer than an election, or the restart of a backend, takes.
constexpr Duration kNodeTroubleStands = 5s;

Notice nodeAlert(const QString &type, const QString &title, const QString &summary, bool isFiring, Wall now)
{
    QJsonObject data = alertData({}, true, title, summary, u"baton status"_s);
    data.insert(u"status", isFiring ? u"firing"_s : u"resolved"_s);
    data.insert(u"since", toIsoText(now));
    data.insert(u"runbook", runbookOf(type, data));
    return {type, now, data};
}

/// Resolved when `why` is empty, as is the next.
Notice quorumAlert(const QString &why, Wall now)
{
    const QString summary = eventText(why.isEmpty() ? u"quorum.regained"_s : u"quorum.lost"_s, {{u"reason"_s, why}});
    return nodeAlert(u"alert.quorum"_s, u"no raft quorum"_s, summary, !why.isEmpty(), now);
}

Notice backendAlert(const QString &why, Wall now)
{
    const QString summary = why.isEmpty()
        ? u"This node can use its backend again."_s
        : u"This node cannot use its backend, and runs no failover. Restore the backend database: %1."_s.arg(why);
    return nodeAlert(u"alert.backend"_s, u"backend unavailable"_s, summary, !why.isEmpty(), now);
}

} // namespace

QList<Notice> resolvedNodeAlerts(Wall wall)
{
    return {quorumAlert({}, wall), backendAlert({}, wall)};
}

bool UnrecordedAlerts::NodeAlert::isDue(bool hasCause, Mono now)
{
    const bool differs = hasCause != firing.has_value();
    if (!differs || differsSince == kNever)
        differsSince = differs ? now : kNever;
    if (!differs || now - differsSince < kNodeTroubleStands)
        return false;
    differsSince = kNever;
    mayBeLeftOpen = false;
    return true;
}

QList<Notice> UnrecordedAlerts::update(const NodeState &node, const Problems &problems, Mono now, Wall wall)
{
    const std::lock_guard lock(m_mutex);
    QList<Notice> notices;
    if (const bool isLost = !node.noQuorum.isEmpty(); m_quorum.isDue(isLost, now)) {
        notices << (isLost ? Notice{u"quorum.lost"_s, wall, {{u"reason"_s, node.noQuorum}}}
                           : Notice{u"quorum.regained"_s, wall, {}})
                << quorumAlert(node.noQuorum, wall);
        m_quorum.firing = isLost ? std::optional(notices.last()) : std::nullopt;
    }
    const bool lacksBackend = !node.noBackend.isEmpty();
    if (m_backend.isDue(lacksBackend, now)) {
        notices << backendAlert(node.noBackend, wall);
        m_backend.firing = lacksBackend ? std::optional(notices.last()) : std::nullopt;
    }
    if (lacksBackend && node.isLedByOther)
        m_recorded.reset();
    // A node whose lease has only lapsed must still record what it has resolved: the record would hide the next alert of that server.
    if (node.isLedByOther)
        m_unrecorded.removeIf([](const auto &alert) { return alert.value().isEmpty(); });
    m_standsIn = lacksBackend && m_recorded.has_value();
    if (m_standsIn || !m_unrecorded.isEmpty())
        return notices << updateProblems(problems, now, wall);
    m_tracker = {};
    return notices;
}

/// Once the backend is back, only the alerts that were sent from memory are still followed, until a record has them or they end.
QList<Notice> UnrecordedAlerts::updateProblems(const Problems &problems, Mono now, Wall wall)
{
    const auto isLeftOut = [this](const auto &alert) {
        return alertType(alert.key()) != u"alert.problem" || !(m_standsIn || m_unrecorded.contains(alert.key()));
    };
    Alerts open = openAboutServers();
    WantedAlerts wanted = problems(open);
    open.removeIf(isLeftOut);
    wanted.removeIf(isLeftOut);
    const Alerts before = open;
    QList<Notice> notices = m_tracker.update(wanted, now, wall, open);
    for (const QString &key : before.keys() + open.keys()) {
        if (open.value(key) != before.value(key))
            m_unrecorded.insert(key, open.value(key));
    }
    return notices;
}

QList<Notice> UnrecordedAlerts::resolveLeftovers(const NodeState &node, bool isRaft, Wall wall)
{
    const std::lock_guard lock(m_mutex);
    QList<Notice> notices;
    if (isRaft && node.noQuorum.isEmpty() && std::exchange(m_quorum.mayBeLeftOpen, false))
        notices << quorumAlert({}, wall);
    if (node.noBackend.isEmpty() && std::exchange(m_backend.mayBeLeftOpen, false))
        notices << backendAlert({}, wall);
    return notices;
}

Alerts UnrecordedAlerts::openAboutServers() const
{
    Alerts alerts = m_recorded.value_or(Alerts());
    alerts.insert(m_unrecorded);
    alerts.removeIf([](const auto &alert) { return alert.value().isEmpty(); });
    return alerts;
}

QList<Notice> UnrecordedAlerts::open(Wall wall) const
{
    const std::lock_guard lock(m_mutex);
    QList<Notice> notices;
    for (const NodeAlert *alert : {&m_quorum, &m_backend}) {
        if (alert->firing)
            notices << *alert->firing;
    }
    const Alerts alerts = openAboutServers();
    for (const auto &[key, data] : alerts.asKeyValueRange())
        notices << Notice{alertType(key), wall, data};
    return notices;
}

bool UnrecordedAlerts::standsIn() const
{
    const std::lock_guard lock(m_mutex);
    return m_standsIn;
}

Alerts UnrecordedAlerts::unrecorded() const
{
    const std::lock_guard lock(m_mutex);
    return m_unrecorded;
}

void UnrecordedAlerts::noteRecorded(const Alerts &recorded, const Alerts &adopted)
{
    const std::lock_guard lock(m_mutex);
    m_recorded = recorded;
    for (const auto &[key, data] : adopted.asKeyValueRange()) {
        if (m_unrecorded.value(key) == data)
            m_unrecorded.remove(key);
    }
}

void UnrecordedAlerts::noteFollowing()
{
    const std::lock_guard lock(m_mutex);
    m_recorded.reset();
}

} // namespace baton
