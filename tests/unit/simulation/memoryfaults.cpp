// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// MemoryLife's faults that end by themselves. Each takes its duration in seconds, returns at once, and can begin at any moment of a plan.
#include "tests/unit/simulation/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

static Duration durationOf(const QString &seconds)
{
    return std::chrono::seconds(seconds.toInt());
}

/// The cluster need not be well before that has been done.
void MemoryLife::after(Duration time, const std::function<void()> &end)
{
    const VirtualTime::InProcess outsideOfBaton(nullptr);
    ++m_lastingFaults;
    m_hasLastingFault = true;
    m_faultThreads.emplace_back([this, time, end] {
        VirtualTime::pass(time);
        end();
        --m_lastingFaults;
    });
}

/// Baton is about to send a request that changes that server, or to read its response.
void MemoryLife::reachMoment(const QString &host, const QString &request, bool isSent)
{
    const bool promotes = request.contains(u"read_only = OFF");
    if (promotes)
        m_aboutToPromote = isSent ? QString() : host;
    if (request.contains(u"CHANGE ") && !isSent)
        m_aboutToRepoint << host;
    else
        m_aboutToRepoint.remove(host);
    if (promotes || request.contains(u"'//"))
        m_candidates << host;
    if (m_atEachChange && m_world.hosts.contains(host))
        m_atEachChange();
    for (const Moment &kind : m_atMoments.isEmpty() || !m_world.hosts.contains(host) ? QList<Moment>() : moments()) {
        if (!request.contains(kind.statement))
            continue;
        const QString moment = (isSent ? u"after "_s : u"before "_s) + kind.name;
        for (QStringList words : m_atMoments.values(u"%1 %2"_s.arg(moment).arg(++m_moments[moment]))) {
            std::ranges::replace(words, u"target"_s, host);
            if (m_service)
                (void)carryOut(words);
        }
    }
}

/// The server is killed, and started again.
QString MemoryLife::reboot(const QString &server, const QString &seconds)
{
    if (!look().servers.contains(server))
        return {};
    (void)kill(server, {});
    after(durationOf(seconds), [this, server] {
        if (look().away.contains(server))
            (void)boot(server, {});
    });
    return {};
}

/// The duration also chooses what is damaged.
QString MemoryLife::cutPower(const QString &server, const QString &seconds)
{
    if (server == u"baton") {
        m_batonReturns = steadyNow() + durationOf(seconds);
        m_service->cutPower();
        return {};
    }
    if (!look().servers.contains(server))
        return {};
    m_outside << server;
    const MemoryServer before = m_world.servers.state(server);
    m_world.servers.cutPower(server, MemoryFleet::Damage(seconds.toInt() % 3));
    // Baton cannot tell that from a change that the DBA has taken back.
    if (m_attachedBySql.value(server, Mono::max()) == before.linkChangedAt
        && m_world.servers.state(server).link.source != before.link.source)
        m_stopped << server;
    if (!hasPolicy() && m_world.servers.state(server).link.isDamaged) // only a person resets its relay log
        m_stopped << server;
    countLosses();
    after(durationOf(seconds), [this, server] {
        if (!m_world.servers.state(server).hasPower)
            (void)boot(server, {});
    });
    return {};
}

/// Baton's site loses power, with that server. After an even number of seconds, the link to the other servers returns 20 s later.
QString MemoryLife::cutPowerOfSite(const QString &server, const QString &seconds)
{
    (void)cutPower(server, seconds);
    (void)cutPower(u"baton"_s, seconds);
    // Baton may not know that this one was replicating again: it does not sync what it has observed, and a second node sees it a poll later.
    const MemoryServer one = m_world.servers.state(server);
    const Mono now = m_world.clock.now();
    const auto connected = std::chrono::ceil<Duration>(steadyNow() - one.link.connectedAt);
    const bool hasJustResumed = m_peer && connected < m_policy.instancePoll && one.linkChangedAt + 1s < now - connected;
    if (one.link.isDamaged && (hasJustResumed || (one.restarts > 0 && now < one.started + 30s)))
        m_stopped << server;
    const auto separate = [this, server](bool is) {
        for (const QString &host : m_world.hosts)
            m_world.servers.with(host, [&](MemoryServer &each) { each.isFar = is && host != server; });
    };
    if (seconds.toInt() % 2 == 0) {
        separate(true);
        m_outside += QSet(m_world.hosts.cbegin(), m_world.hosts.cend());
        after(durationOf(seconds) + 20s, [separate] { separate(false); });
    }
    return {};
}

QString MemoryLife::crash(const QString & /*baton*/, const QString &seconds)
{
    m_batonReturns = steadyNow() + durationOf(seconds);
    m_service->kill();
    return {};
}

QString MemoryLife::suspend(const QString & /*baton*/, const QString &seconds)
{
    m_service->suspend(durationOf(seconds));
    m_batonWakes = steadyNow() + durationOf(seconds);
    after(durationOf(seconds), [] {});
    return {};
}

/// The link from Baton to that server, or to `all`. A request that Baton has given up arrives when the link is back, or 10 s later if the
/// duration is even.
QString MemoryLife::cutLink(const QString &server, const QString &seconds)
{
    const Duration lateBy = seconds.toInt() % 2 == 0 ? 10s : 0s;
    const auto cut = [this, hosts = server == u"all" ? m_world.hosts : QStringList{server}](bool is) {
        for (const QString &host : hosts)
            m_world.servers.with(host, [is](MemoryServer &one) { one.isCutFromBaton = is; });
    };
    m_world.servers.deliverLate(lateBy);
    m_outside << server;
    cut(true);
    after(durationOf(seconds), [cut] { cut(false); });
    after(durationOf(seconds) + lateBy, [] {});
    return {};
}

/// The replica begins to apply a statement that takes that long, and cannot be interrupted.
QString MemoryLife::longStatement(const QString &server, const QString &seconds)
{
    if (!look().followers().contains(server))
        return {};
    const Duration lag = m_world.servers.state(server).lag;
    m_world.servers.with(server, [&seconds](MemoryServer &one) { one.lag = durationOf(seconds); });
    write();
    m_world.servers.with(server, [&, now = m_world.clock.now()](MemoryServer &one) {
        one.lag = lag;
        one.isInLongStatement = !one.link.relayLog.isEmpty();
        one.appliesAt = one.isInLongStatement ? now + durationOf(seconds) : one.appliesAt;
    });
    after(durationOf(seconds), [] {});
    return {};
}

/// Applications take all connections that the server has left. Only the one for an administrator remains.
QString MemoryLife::useUpConnections(const QString &server, const QString &seconds)
{
    m_world.servers.with(server, [](MemoryServer &one) {
        one.variables[u"max_connections"_s] = QString::number(one.connections.size());
    });
    after(durationOf(seconds), [this, server] {
        m_world.servers.with(server, [](MemoryServer &one) { one.variables.erase(u"max_connections"_s); });
    });
    return {};
}

} // namespace baton::test
