// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/simulation/rulemonitor.h"

#include "model/planning/changes/changes.h"
#include "model/planning/changes/rejoining.h"

namespace baton::test {

using namespace Qt::StringLiterals;

/// An action that was admitted just before a switch may still begin, and another node reads the switch only with its next tick.
constexpr Duration kSwitchTakes = 1500ms;

RuleMonitor::RuleMonitor(MemoryWorld &world, MemorySite &site) : m_world(world), m_site(site)
{
    m_world.servers.observe(this, [this](const MemoryServer &server) { seeServer(server); });
}

void RuleMonitor::seeServer(const MemoryServer &server)
{
    const QString &host = server.key.host;
    if (!m_world.hosts.contains(host))
        return;
    const bool hasRestarted = std::exchange(m_counts.restarts[host], server.restarts) != server.restarts;
    const bool isWritable = server.runs && !server.isOn(u"read_only"_s) && !strangers.contains(host);
    if (strangers.contains(host) && server.runs && !server.executed.isEmpty() && server.isOn(u"read_only"_s)
        && server.configured.at(u"read_only"_s) == u"OFF")
        violations << u"Baton made %1 read-only, which is not of the cluster"_s.arg(host);
    seeSource(server);
    if (isWritable && !server.hangs)
        m_responding << host;
    else
        m_responding.remove(host);
    // Baton cannot stop a request that runs before it reaches the server again. It has to fence that one like an old master.
    const bool isUnseen = server.ranUnseenAt == m_world.clock.now();
    // Without a policy, a failover goes on if Baton cannot reach the candidate that it has made writable.
    const bool isOutOfReach = (server.isFar && !isFarSideFenced) || (server.isCutFromBaton && !isProtected);
    if (hasRestarted || !isWritable || server.hangs || isOutOfReach)
        m_masters.remove(host);
    if (server.isCutFromBaton)
        m_cutOff << host;
    else
        m_cutOff.remove(host);
    if (m_cutOff.contains(forcedOut)) // its commits wait, which the law about acknowledged rows checks
        m_masters.remove(forcedOut);
    if (isWritable && !hasRestarted && !isUnseen && !m_writable.contains(host)) {
        ++m_counts.promotions[host];
        if (host == markedServer) // a promotion ends the downtime
            markedServer.clear();
        if (!m_masters.isEmpty())
            violations << u"Baton made %1 writable beside the master %2"_s.arg(host, *m_masters.cbegin());
        m_masters << host;
        lastPromoted = host;
    }
    if (isWritable)
        m_writable << host;
    else
        m_writable.remove(host);
}

void RuleMonitor::seeCommit(const MemoryServer &server)
{
    if (server.awaitedReplicas() == 0 && server.key.host != promotedBySql && isProtected && isProtected(server.key))
        violations << u"a client of %1 got OK without semi-sync, although the record says that it is protected"_s.arg(
            server.key.host);
}

void RuleMonitor::seeSource(const MemoryServer &server)
{
    const QString &source = server.link.source.host;
    const QString before = std::exchange(m_sources[server.key.host], source);
    if (!before.isEmpty() && source.isEmpty()
        && m_writable.contains(server.key.host)) // it may have been a writable replica
        ++m_counts.promotions[server.key.host];
    if (before != source && before == promotedBySql && m_masters.contains(before) && m_sources.contains(source)
        && m_sources.value(source).isEmpty())
        violations << u"Baton moved %1 from the master %2 to %3"_s.arg(server.key.host, before, source);
}

void RuleMonitor::set(Switch which, bool isOn)
{
    if (!isOn)
        m_switchedOn.remove(which);
    else if (!m_switchedOn.contains(which))
        m_switchedOn.insert(which, m_world.clock.wall());
}

void RuleMonitor::forbid(const QString &action, Wall began, std::initializer_list<Switch> switches)
{
    static const QStringList kStates{u"recoveries are disabled"_s, u"the cluster is paused"_s,
                                     u"the brake is engaged"_s};
    for (const Switch which : switches) {
        if (isOn(which) && began > m_switchedOn.value(which) + kSwitchTakes)
            violations << u"%1 began although %2"_s.arg(action, kStates.at(qsizetype(which)));
    }
}

void RuleMonitor::see(const Event &event)
{
    if (const auto *audit = std::get_if<event::AuditAdded>(&event);
        audit && audit->line.type == u"engage-failover-brake")
        set(Switch::Braked, true);
    if (const auto *change = std::get_if<event::ChangeBegun>(&event))
        seeChange(change->plan);
    const auto *begun = std::get_if<event::RecoveryBegun>(&event);
    if (!begun || begun->plan.isByHand() || recoversByHand)
        return;
    const QString &failed = begun->recovery.oldMaster.host;
    forbid(u"a recovery of "_s + failed, begun->recovery.start, {Switch::Disabled, Switch::Paused, Switch::Braked});
    if (failed == markedServer)
        violations << u"a recovery of %1 began although it is in downtime or maintenance"_s.arg(failed);
}

void RuleMonitor::seeChange(const Plan &plan)
{
    const ChangeOrder &order = plan.order;
    if (order.orderer == Orderer::RejoinOldMaster)
        forbid(order.toString(), m_world.clock.wall(), {Switch::Disabled, Switch::Paused});
    for (const QString &host : std::as_const(m_site.runningHooks)) {
        const InstanceKey key{host, 3306};
        // A forced takeover is a failover, which takes the servers that it needs.
        if (!order.command.startsWith(u"force-") && (order.server == key || plan.successor == key))
            violations << u"%1 began while a hook works on %2"_s.arg(order.toString(), host);
    }
    for (const Ordered &one : std::as_const(m_jobs)) {
        const bool isOfJob =
            one.job.order.kind == JobKind::Switchover && order.by.endsWith(u"(job %1)"_s.arg(one.job.id));
        if (isOfJob && plan.oldMaster != one.job.plan.master)
            violations << u"a switchover that was scheduled from %1 replaces %2"_s.arg(one.job.plan.master.host,
                                                                                       plan.oldMaster.host);
    }
}

void RuleMonitor::seeHookStart(const MemorySite::HookRun &run)
{
    if (m_site.runningHooks.contains(run.host))
        violations << u"two hooks work on %1"_s.arg(run.host);
    if (run.isRebuild && strangers.contains(run.host) && !m_world.servers.state(run.host).executed.isEmpty())
        violations << u"a rebuild deletes the data of %1, which is not of the cluster"_s.arg(run.host);
    if (m_masters.contains(run.host))
        violations << u"a hook works on the master %1"_s.arg(run.host);
    if (!run.isRebuild && hasHookFailed)
        violations << u"%1 is restarted although the last restart hook has failed"_s.arg(run.host);
}

void RuleMonitor::noteJob(const Job &job)
{
    m_jobs.insert(job.id, {job, m_counts});
}

QString RuleMonitor::untruthOf(const Job &job) const
{
    const Counts before = m_jobs.value(job.id).before;
    for (const JobTask &task : job.plan.tasks) {
        const QString &host = task.isSwitchover() ? task.newMaster.host : task.server.host;
        const auto counts = task.isSwitchover() ? &Counts::promotions : &Counts::restarts;
        if ((m_counts.*counts).value(host) == (before.*counts).value(host))
            return u"job %1 is done, but %2 was not %3"_s.arg(QString::number(job.id), host,
                                                              task.isSwitchover() ? u"promoted"_s : u"restarted"_s);
    }
    return {};
}

} // namespace baton::test
