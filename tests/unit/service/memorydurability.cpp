// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// MemoryLife under a durability policy. No acknowledged write may be lost then, unless a person has accepted that.
#include "model/durability/serverrecord.h"
#include "tests/unit/service/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

/// With the option files that `doctor` advises.
void MemoryLife::beginPolicy(DurabilityPolicy policy)
{
    m_policy.durability.byFilter = {{u"*"_s, policy}};
    m_policy.recoverNonWriteableMaster = false;
    m_settings.postMasterFailoverProcesses = {u"announce"_s};
    for (const QString &host : m_world.hosts) {
        m_world.servers.with(host, [](MemoryServer &server) {
            server.configured[u"read_only"_s] = u"ON"_s;
            server.acknowledge();
        });
    }
}

/// Whether the servers show a reason for which the guarantee may refuse to replace this master. Baton is not asked.
bool MemoryLife::mayRefuseFailover(const QString &master)
{
    // A second fault can come before Baton has confirmed its record after the first one.
    if (!m_isAlone || master != m_lastMaster || !m_world.servers.state(master).awaitsReplicas())
        return true;
    const Seen seen = look();
    const auto isReplica = [&](const QString &host) { return m_world.servers.state(host).link.source.host == master; };
    const auto canTakeOver = [&](const auto &one) {
        return isReplica(one.first) && one.second.link.acknowledges && !m_stopped.contains(one.first);
    };
    return std::ranges::any_of(seen.away + seen.hanging, isReplica) || std::ranges::none_of(seen.servers, canTakeOver);
}

/// The guarantee leaves it to the operator to start a master that Baton may not replace.
void MemoryLife::bringMasterBack()
{
    const Seen seen = look();
    for (const QString &host : seen.writers.isEmpty() ? m_world.hosts : QStringList()) {
        const MemoryServer server = m_world.servers.state(host);
        const auto isItsReplica = [&host](const auto &one) { return one.second.link.source.host.endsWith(host); };
        const bool isMaster =
            !server.link.source.isValid() && (host == m_lastMaster || std::ranges::any_of(seen.servers, isItsReplica));
        if (!isMaster || !mayRefuseFailover(host))
            continue;
        m_world.servers.with(host, [](MemoryServer &one) { one.dnsRecord = one.ip; }); // Baton has to find it
        if (!server.runs)
            (void)boot(host, {});
        else if (server.hangs)
            (void)goOn(host, {});
    }
}

QStringList MemoryLife::mastersUnderPolicy(const MemoryLife &life, const Seen &seen)
{
    return life.hasPolicy() && !seen.followers().isEmpty() ? QStringList{seen.master} : QStringList();
}

/// Under `lossless`, nothing that Baton does may keep commits waiting for much longer than its time limit.
void MemoryLife::expectCommitsToResume(const QString &master, const QString &situation)
{
    bool completes = false;
    for (int second = 0; second < 10; ++second) {
        VirtualTime::pass(1s);
        // A real server logs no further commits while a few groups wait.
        completes = m_world.servers.state(master).waitingCommits == 0 && m_world.servers.write(master) == 1;
    }
    if (m_policy.durability.byFilter.value(u"*"_s) == DurabilityPolicy::Lossless && !completes)
        m_rules.violations << u"commits on %1 still wait 10 s after %2"_s.arg(master, situation);
}

/// The packets from the replicas to the master are lost, while several clients write.
QString MemoryLife::loseAcknowledgements(const QString &master, const QString & /*other*/)
{
    const auto lose = [this](bool is) {
        for (const QString &host : m_world.hosts)
            m_world.servers.with(host, [is](MemoryServer &one) { one.losesAcknowledgements = is; });
    };
    lose(true);
    (void)m_world.servers.write(master, 3);
    VirtualTime::pass(m_policy.instancePoll);
    expectCommitsToResume(master, u"their acknowledgements were lost"_s);
    lose(false);
    return {};
}

/// The master dies, and while a hook of its failover runs, the new master's replicas are cut off.
QString MemoryLife::slowHook(const QString &master, const QString & /*other*/)
{
    awaitReadiness();
    m_site.failoverHookTime = 50s;
    (void)kill(master, {});
    for (int second = 0; second < 20 && !m_site.isInFailoverHook; ++second)
        VirtualTime::pass(1s);
    m_site.failoverHookTime = {};
    const QString successor = look().master;
    if (!m_site.isInFailoverHook || successor.isEmpty())
        return {};
    const auto cutOff = [this](bool is) {
        for (const QString &host : m_world.hosts)
            m_world.servers.with(host, [is](MemoryServer &one) { one.isCutOff = is; });
    };
    cutOff(true);
    VirtualTime::pass(m_policy.instancePoll);
    expectCommitsToResume(successor, u"its replicas were cut off during a hook"_s);
    cutOff(false);
    return {};
}

/// At rest, the record is true of the servers.
QStringList MemoryLife::policyComplaints(const Seen &seen) const
{
    const ServerPtr master = m_service->watch.fleet()->find({seen.master, 3306});
    const DurabilityRecord *record = master ? durabilityOf(*master) : nullptr;
    if (!record)
        return {u"the master %1 has no record"_s.arg(seen.master)};
    QStringList acknowledging;
    for (const auto &[host, server] : seen.servers) {
        if (server.link.source.host == seen.master && server.link.acknowledges
            && server.link.receiver == MemoryServer::Thread::Running)
            acknowledging << host;
    }
    const bool waits = seen.servers.at(seen.master).awaitsReplicas();
    if (acknowledging.isEmpty())
        return waits == (record->policy == DurabilityPolicy::Strict)
            ? QStringList()
            : QStringList{u"no replica acknowledges, and semi-sync on %1 is not as the policy says"_s.arg(seen.master)};
    if (!waits || record->phase != DurabilityPhase::Protected)
        return {u"%1 acknowledges, and %2 is not protected"_s.arg(acknowledging.first(), seen.master)};
    const auto isConfirmed = [record](const QString &host) {
        return record->replicas.value({host, 3306}).startedAt != 0;
    };
    if (!std::ranges::all_of(acknowledging, isConfirmed))
        return {u"%1 acknowledge, and not all are confirmed in the record of %2"_s.arg(acknowledging.join(u", "),
                                                                                       seen.master)};
    return {};
}

} // namespace baton::test
