// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/demotedmasters.h"

#include "model/membership/memberidentity.h"
#include "model/planning/repair/repairneeds.h"
#include "model/topology/fleetquestions.h"
#include "server/core/log.h"

namespace baton {

DemotedMasters::DemotedMasters(const Clock &clock, DemotedMasterWork &work, Post post)
    : m_clock(clock)
    , m_work(work)
    , m_post(post ? std::move(post) : [this](std::function<void()> job) { m_pool.post(std::move(job)); })
{
}

void DemotedMasters::replaced(const ServerPtr &master, bool is)
{
    if (master->instance.group.isMember())
        return;
    const InstanceKey &key = master->key();
    {
        const std::lock_guard lock(m_mutex);
        if (is)
            m_replaced.insert(key);
        else
            m_replaced.remove(key);
    }
    if (is)
        return startGuard(master);
    const std::shared_ptr<MasterGuard> guard = takeGuard(key);
    if (guard && guard->finish())
        m_work.reopen(key);
}

void DemotedMasters::look(const Cluster &cluster, bool isOurs, Mono now)
{
    for (const ServerPtr &server : cluster.servers) {
        examine(*server, isOurs);
        switch (wishFor(cluster, *server, isOurs, now)) {
        case Wish::Nothing: break;
        case Wish::Guard: begin(server); break;
        case Wish::Record: m_post([this, server] { m_work.recordFound(*server); }); break;
        case Wish::Release: release(server->key()); break;
        }
    }
}

/// Asks the backend once for each server that a recovery has lost. A former leader may have tried to promote it.
void DemotedMasters::examine(const Server &server, bool isOurs)
{
    const InstanceKey &key = server.key();
    {
        const std::lock_guard lock(m_mutex);
        if (!isOurs || !isLostInRecovery(server.marks)) {
            m_isInDoubt.remove(key);
            return;
        }
        if (m_isInDoubt.contains(key))
            return;
        m_isInDoubt.insert(key, false);
    }
    m_post([this, key] {
        const bool isInDoubt = m_work.isPromotionInDoubt(key);
        const std::lock_guard lock(m_mutex);
        if (m_isInDoubt.contains(key))
            m_isInDoubt[key] = isInDoubt;
    });
}

/// Whether a server has to be made read-only; filters for recoveries do not matter. A server that was seen read-only
/// or as a replica is left alone until it is away again or has been restarted: if it becomes writeable before that, an operator wants it so.
DemotedMasters::Wish DemotedMasters::wishFor(const Cluster &cluster, const Server &server, bool isOurs, Mono now)
{
    const InstanceKey &key = server.key();
    const bool answers = server.observation.contact == Contact::Answered;
    // When it starts again, its own configuration may make it writeable.
    const bool handedOver = hasHandedOver(cluster, server);
    const bool mayRestart = handedOver && !answers && server.observation.contact != Contact::Alive;
    const std::lock_guard lock(m_mutex);
    // A node that does not lead forgets which servers it demoted. Once it leads, it goes by
    // their marks, because its own memory may be long out of date.
    if (!isOurs)
        m_replaced.remove(key);
    const bool demoted = isOurs && !server.instance.group.isMember()
        && (handedOver || m_replaced.contains(key) || isLostInRecovery(server.marks) || isFenced(server.marks))
        && !(answers && isStranger(cluster, server));
    const auto harmless = m_harmless.constFind(key);
    if (!demoted) {
        // The mark of its recovery may be read later than the answer that showed it to be harmless, so that is remembered for a while.
        constexpr Duration kMarked = 60s;
        if (harmless != m_harmless.cend() && (!isOurs || now - *harmless > kMarked))
            m_harmless.erase(harmless);
        return m_closing.remove(key) ? Wish::Release : Wish::Nothing;
    }
    if (m_isInDoubt.value(key)) {
        if (m_closing.contains(key))
            return Wish::Nothing;
        m_closing.insert(key, {});
        return Wish::Guard;
    }
    const bool follows = server.instance.isReplica() && server.instance.readOnly;
    if (answers && follows && !isFormerMasterAlone(server)) { // which can have a detached source
        m_replaced.remove(key);
        m_harmless.insert(key, server.observation.lastSent);
        return m_closing.remove(key) ? Wish::Release : Wish::Nothing;
    }
    const bool isOldNews = harmless != m_harmless.cend() && server.observation.lastSent <= *harmless;
    // A server that was never asked may be up and harmless; one that was just demoted is known to be away.
    const bool isUnknown = server.observation.contact == Contact::Never && !m_replaced.contains(key);
    if (m_closing.contains(key) || isOldNews || isUnknown)
        return Wish::Nothing;
    if (answers && server.instance.readOnly) {
        // A guard of this process records by itself what it finds.
        const bool isNews = harmless == m_harmless.cend() && !m_guards.contains(key) && isLostInRecovery(server.marks);
        m_replaced.remove(key);
        m_harmless.insert(key, server.observation.lastSent);
        return isNews ? Wish::Record : Wish::Nothing;
    }
    const bool isMeantSo =
        harmless != m_harmless.cend() && !hasStartedSince(server, *harmless) && !isFenced(server.marks);
    if ((answers && isMeantSo) || (follows && !mayRestart))
        return Wish::Nothing;
    m_harmless.remove(key);
    m_closing.insert(key, {});
    return Wish::Guard;
}

void DemotedMasters::forgetOthersThan(const FleetSnapshot &fleet)
{
    QList<InstanceKey> forgotten;
    {
        const std::lock_guard lock(m_mutex);
        for (auto it = m_closing.cbegin(); it != m_closing.cend(); ++it) {
            if (!fleet.find(it.key()))
                forgotten.append(it.key());
        }
        for (const InstanceKey &key : std::as_const(forgotten)) {
            m_closing.remove(key);
            m_replaced.remove(key);
            m_harmless.remove(key);
        }
        m_isInDoubt.removeIf([&fleet](const auto &one) { return !fleet.find(one.key()); });
    }
    for (const InstanceKey &key : std::as_const(forgotten))
        release(key);
}

void DemotedMasters::begin(const ServerPtr &demoted)
{
    m_post([this, demoted] {
        const InstanceKey &key = demoted->key();
        if (m_work.isHarmless(*demoted))
            return closed(key);
        bool isWanted = false;
        {
            const std::lock_guard lock(m_mutex);
            isWanted = m_closing.contains(key);
        }
        if (isWanted)
            startGuard(demoted);
    });
}

void DemotedMasters::startGuard(const ServerPtr &demoted)
{
    const std::lock_guard lock(m_mutex);
    std::shared_ptr<MasterGuard> &guard = m_guards[demoted->key()];
    if (m_stopped || (guard && !guard->isOver()))
        return;
    // On the guard's thread, which must not wait here: replaced() may be waiting for it.
    const auto isClosed = [this](const InstanceKey &key, const WritingEnded &ended) {
        closed(key);
        m_post([this, key, ended] { m_work.recordClosed(key, ended); });
    };
    guard = m_work.guard(demoted, m_replaced.contains(demoted->key()) ? FenceReason::Replacement : FenceReason::Records,
                         {isClosed, [this](const InstanceKey &key, const QString &why) { hindered(key, why); }});
}

std::shared_ptr<MasterGuard> DemotedMasters::takeGuard(const InstanceKey &key)
{
    const std::lock_guard lock(m_mutex);
    return m_guards.take(key);
}

/// Elsewhere, because an attempt in progress may take a moment to end.
void DemotedMasters::release(const InstanceKey &key)
{
    m_post([guard = takeGuard(key)] {
        if (guard)
            guard->finish();
    });
}

void DemotedMasters::closed(const InstanceKey &key)
{
    const Mono now = m_clock.now();
    const std::lock_guard lock(m_mutex);
    m_replaced.remove(key);
    m_closing.remove(key);
    m_harmless.insert(key, now);
    if (m_isInDoubt.contains(key))
        m_isInDoubt[key] = false;
}

/// The finding always gives the reason; the log does so every ten minutes at most.
void DemotedMasters::hindered(const InstanceKey &key, const QString &why)
{
    const InstanceKey successor = m_work.successorOf(key);
    const Mono now = m_clock.now();
    {
        const std::lock_guard lock(m_mutex);
        if (const auto it = m_closing.find(key); it != m_closing.end())
            *it = {why, successor};
        Mono &last = m_complaints[key];
        if (last != kNever && now - last < 10min)
            return;
        last = now;
    }
    logError(QStringLiteral("Two servers may accept writes: the demoted master %1 is not read-only yet; in the way: %2")
                 .arg(key.toString(), why));
}

DemotedMasters::State DemotedMasters::stateOf(const InstanceKey &key) const
{
    const std::lock_guard lock(m_mutex);
    return {m_replaced.contains(key), m_harmless.contains(key), m_closing.value(key).why};
}

QList<InstanceKey> DemotedMasters::writersBeside(const QString &successor) const
{
    QList<InstanceKey> writers;
    const std::lock_guard lock(m_mutex);
    for (auto it = m_closing.cbegin(); it != m_closing.cend(); ++it) {
        if (it->successor.toString() == successor)
            writers << it.key();
    }
    return writers;
}

void DemotedMasters::stop()
{
    QHash<InstanceKey, std::shared_ptr<MasterGuard>> guards;
    {
        const std::lock_guard lock(m_mutex);
        m_stopped = true;
        guards.swap(m_guards);
    }
    for (const std::shared_ptr<MasterGuard> &guard : std::as_const(guards))
        guard->finish();
    m_pool.stop();
}

} // namespace baton
