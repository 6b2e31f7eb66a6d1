// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// MemoryLife's laws of the pager.
#include "model/topology/drainedservers.h"
#include "tests/unit/simulation/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

/// Whether the step only asks Baton for work that a healthy cluster can do.
bool MemoryLife::isPlannedWork(const QString &step)
{
    static const QStringList kPlanned{u"switch"_s,      u"relocate"_s, u"schedule"_s, u"restart"_s,
                                      u"drain"_s,       u"pause"_s,    u"disable"_s,  u"downtime"_s,
                                      u"maintenance"_s, u"lift"_s,     u"rename"_s,   u"review"_s};
    return !step.contains(u'&') && (kPlanned.contains(step.section(u' ', 0, 0)) || step == u"roll ok");
}

/// Whether the server is down, does not replicate, or is one of several writers. A master is broken while nobody can write.
bool MemoryLife::isBroken(const QString &host, const Seen &seen) const
{
    const auto server = seen.servers.find(host);
    if (server == seen.servers.end())
        return true;
    return seen.writers.contains(host) ? seen.writers.size() > 1 : !Seen::hears(server->second);
}

/// Whether the operator has told Baton not to page for the server, or has given it another job.
bool MemoryLife::isSilenced(const QString &host) const
{
    const ServerPtr known = m_service->watch.fleet()->find({host, 3306});
    return !known || hasOwnDowntime(known->marks) || host == m_drained || isExcusedByDrain(*known)
        || m_rules.strangers.contains(host);
}

/// An alert about a server that is down or unreachable stands for the replicas that wait for it.
bool MemoryLife::hasOpenAlert(const QString &host, const Seen &seen) const
{
    const QStringList open = m_site.openAlerts();
    const auto isPaged = [&open](const QString &one) {
        return open.contains(u"alert.problem "_s + one) || open.contains(u"alert.replica "_s + one);
    };
    const QString source = seen.servers.contains(host) ? seen.servers.at(host).link.source.host : QString();
    const bool waitsForSource =
        m_world.hosts.contains(source) && (isBroken(source, seen) || seen.servers.at(source).isCutFromBaton);
    const bool isOneOfWriters = seen.writers.contains(host) && std::ranges::any_of(seen.writers, isPaged);
    return isPaged(host) || isOneOfWriters || (waitsForSource && (isPaged(source) || isSilenced(source)));
}

static QString alertsAbout(const QString &host, const QList<QJsonObject> &events)
{
    QString lines;
    for (const QJsonObject &event : events) {
        const QJsonValue data = event[u"data"];
        if (data.toObject().contains(u"status") && data[u"server"].toString().section(u':', 0, 0) == host)
            lines += u"\n  event %1 of %2: %3 %4, %5"_s.arg(event[u"sequence"].toVariant().toString(),
                                                            event[u"timestamp"].toString(), event[u"type"].toString(),
                                                            data[u"status"].toString(), data[u"title"].toString());
    }
    return lines;
}

bool MemoryLife::hasFailedJob() const
{
    return std::ranges::any_of(m_service->real.jobBook.list().valueOr({}), &Job::hasFailed)
        || std::ranges::any_of(jobsIn(JobState::Paused), &Job::isPausedByFault);
}

void MemoryLife::checkPage(const QJsonObject &event, const Seen &seen)
{
    constexpr Duration kNoticed = 20s;
    const QJsonObject data = event[u"data"].toObject();
    const QString summary = data[u"summary"].toString(), host = data[u"server"].toString().section(u':', 0, 0);
    const bool isFiring = data[u"status"] == u"firing"_s;
    if (isFiring && !summary.endsWith(u" Run: "_s + data[u"command"].toString(u"?"_s)))
        m_rules.violations << u"an alert does not end with a command: "_s + summary;
    const bool isRefusedJob = event[u"type"] == u"alert.operation"_s && hasFailedJob(); // as during a pause
    if (isFiring && m_hasOnlyPlannedWork && !isRefusedJob && data[u"reason"] != u"overdue"_s)
        m_rules.violations << u"planned work has paged: "_s + summary;
    // An alert from its time as the master may end before that about its dead source is due.
    const bool isMoot = event[u"type"] == u"alert.problem"_s && seen.servers.contains(host)
        && seen.away.contains(seen.servers.at(host).link.source.host);
    if (data[u"status"] == u"resolved"_s && event[u"type"] != u"alert.recovery"_s && m_brokenFor.value(host) > kNoticed
        && isBroken(host, seen) && !hasOpenAlert(host, seen) && !isMoot)
        m_rules.violations << u"%1 is still broken, and its last alert was resolved:%2"_s.arg(
            host, alertsAbout(host, m_site.pager.events()));
}

/// Time counts only while a node leads, has its backend, and runs no plan. `interval` has passed since the last call.
void MemoryLife::watchPager(Duration interval)
{
    const NodeFacts node = m_service && !m_service->isKilled() ? m_service->real.backendSync.node() : NodeFacts();
    if (!node.isLeader || !node.healthy || m_service->isBackendAway() || m_isBackendHanging
        || steadyNow() < m_batonReturns) {
        m_brokenFor.clear();
        return;
    }
    const Seen seen = look();
    const QList<QJsonObject> events = m_site.pager.events();
    for (const QJsonObject &event : events.mid(std::exchange(m_checkedEvents, events.size())))
        checkPage(event, seen);
    const QList<Assessment> assessments = m_service->real.assessments.all();
    for (const QString &host : m_world.hosts) {
        const auto changesIt = [&host](const Assessment &one) { return one.inPlans.contains({host, 3306}); };
        Duration &time = m_brokenFor[host];
        if (!isBroken(host, seen) || isSilenced(host) || std::ranges::any_of(assessments, changesIt)) {
            time = {};
            continue;
        }
        time += interval;
        if (steadyNow() < m_batonWakes) // it cannot page, but must not resolve anything when it wakes
            time = std::min<Duration>(time, 25s);
        if (time > 1min && time <= 1min + interval && !hasOpenAlert(host, seen))
            m_rules.violations << u"%1 has been broken for a minute, and nobody is paged;%2"_s.arg(
                host, problemsAbout(host) + alertsAbout(host, events));
    }
}

QStringList MemoryLife::staleAlerts(const Seen &seen) const
{
    const QStringList followers = seen.followers();
    QStringList wrong;
    for (const QString &alert : m_site.openAlerts()) {
        const QString type = alert.section(u' ', 0, 0);
        const QString host = alert.section(u' ', 1);
        const bool isWell = host == seen.master || followers.contains(host);
        const bool hasCause = (type == u"alert.replica" && (!isWell || !seen.alone(host).isEmpty()))
            || (type == u"alert.problem" && (!isWell || followers.size() + 1 < m_world.hosts.size()))
            || (type == u"alert.durability"
                && (!isWell || !policyComplaints(seen).isEmpty() || followers.size() + 1 < m_world.hosts.size()))
            || (type == u"alert.drain" && followers.size() + 1 < m_world.hosts.size())
            || (type == u"alert.operation" && hasFailedJob())
            || (type == u"alert.brake" && m_service->real.backendSync.node().brake.isEngaged());
        if (!hasCause)
            wrong << u"the cause of %1 has ended, and the alert is still open"_s.arg(alert);
    }
    return wrong;
}

/// After an undisturbed failover that began with the state OK: an alert about a server that has no problem now, so that the plan caused it.
QString MemoryLife::needlessAlert(const QString &act, qsizetype firstEvent) const
{
    static const QStringList kWithPlan{u"force"_s, u"kill"_s, u"tear"_s, u"last"_s};
    if (!kWithPlan.contains(act.section(u' ', 0, 0)))
        return {};
    QSet<QString> troubled;
    for (const ClusterProblem &problem : problemsOfCluster()) {
        if (!problem.consequences.isEmpty()) // those concern the master
            return {};
        troubled << problem.servers.value(0).toString();
    }
    for (const QJsonObject &event : m_site.pager.events().mid(firstEvent)) {
        const QJsonValue data = event[u"data"];
        const QString server = data[u"server"].toString();
        if (data[u"status"] == u"firing"_s && event[u"type"] != u"alert.recovery"_s
            && m_world.hosts.contains(server.section(u':', 0, 0)) && !troubled.contains(server))
            return u"an alert has fired for a state that a plan passes through: "_s + data[u"summary"].toString();
    }
    return {};
}

} // namespace baton::test
