// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// MemoryLife under a durability policy. No acknowledged write may be lost then, unless a person has accepted that.
#include "model/durability/serverrecord.h"
#include "tests/unit/simulation/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

/// With the option files that `doctor` advises, or those that it used to.
void MemoryLife::beginPolicy(DurabilityPolicy policy)
{
    m_policy.durability.byFilter = {{u"*"_s, policy}};
    m_policy.recoverNonWriteableMaster = false;
    m_settings.postMasterFailoverProcesses = {u"announce"_s};
    m_rules.isProtected = [this](const InstanceKey &key) {
        // It is asked with the fleet locked, so it must not wait for the backend.
        const bool canRead = m_service && !m_isBackendHanging;
        const auto record = canRead ? m_service->plans.recordOf(key).valueOr({}).record.durability : std::nullopt;
        return record && record->phase == DurabilityPhase::Protected;
    };
    for (const QString &host : m_world.hosts) {
        m_world.servers.with(host, [this](MemoryServer &server) {
            server.configured[u"read_only"_s] = u"ON"_s;
            server.acknowledge();
            for (auto &[name, value] : server.configured) {
                if (!m_setup.startsWithReplicaSide && name.contains(QRegularExpression(u"_(slave|replica)_enabled$"_s)))
                    value = u"OFF"_s;
            }
        });
    }
}

/// Whether the servers show a reason for which the guarantee may refuse to replace this master. Baton is not asked.
bool MemoryLife::mayRefuseFailover(const QString &master)
{
    // A second fault can come before Baton has confirmed its record after the first one.
    if (!m_isAlone || m_hasLastingFault || master != m_lastMaster || !m_world.servers.state(master).awaitsReplicas())
        return true;
    const Seen seen = look();
    const auto isReplica = [&](const QString &host) { return m_world.servers.state(host).link.source.host == master; };
    const auto canTakeOver = [&](const auto &one) {
        return isReplica(one.first) && one.second.link.acknowledges && !m_stopped.contains(one.first);
    };
    const auto hasJustStarted = [&](const auto &one) {
        const Duration untilConfirmed = 3s + m_policy.instancePoll; // as the manual says
        return isReplica(one.first) && one.second.started + untilConfirmed > m_stepBegan;
    };
    return std::ranges::any_of(seen.away + seen.hanging, isReplica) || std::ranges::any_of(seen.servers, hasJustStarted)
        || std::ranges::none_of(seen.servers, canTakeOver);
}

/// The guarantee leaves it to the operator to start a master that Baton may not replace. Without a policy, one that has restarted may also
/// stay read-only.
void MemoryLife::bringMasterBack()
{
    const Seen seen = look();
    for (const QString &host : seen.writers.isEmpty() ? m_world.hosts : QStringList()) {
        const MemoryServer server = m_world.servers.state(host);
        const auto isItsReplica = [&host](const auto &one) { return one.second.link.source.host.endsWith(host); };
        const bool wasLastMaster = host == m_rules.lastPromoted;
        const bool isMaster = wasLastMaster
            || (!server.link.source.isValid()
                && (host == m_lastMaster || std::ranges::any_of(seen.servers, isItsReplica)));
        if (!isMaster || !mayRefuseFailover(host) || m_rules.strangers.contains(host))
            continue;
        m_world.servers.with(host, [](MemoryServer &one) { one.dnsRecord = one.ip; }); // Baton has to find it
        if (!server.runs)
            (void)boot(host, {});
        else if (server.hangs)
            (void)goOn(host, {});
        else if (!hasPolicy() && wasLastMaster && server.started >= m_stepBegan)
            (void)change(u"set-writeable"_s, host);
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
        if (const QString now = look().master; !now.isEmpty() && now != master) // by a scheduled switchover
            return;
        completes = m_world.servers.state(master).waiting.isEmpty() && m_world.servers.write(master) == 1;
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

QStringList MemoryLife::mastersOfWholeCluster(const MemoryLife &life, const Seen &seen)
{
    const bool isQuiet =
        !life.hasBlockers() && life.jobsIn(JobState::Scheduled).isEmpty() && life.jobsIn(JobState::Paused).isEmpty();
    const bool isWhole = seen.followers().size() + 1 == life.m_world.hosts.size();
    return isQuiet && isWhole ? mastersUnderPolicy(life, seen) : QStringList();
}

/// As the API does it. Then the operator discovers the cluster again.
QString MemoryLife::forgetCluster(const QString &master, const QString & /*other*/)
{
    const InstanceKey key{master, 3306};
    (void)m_service->real.durability.endPolicy(key);
    if (const auto forgotten = marking().forgetCluster(u"dba"_s, key.toString()); !forgotten.ok())
        return forgotten.error().message;
    VirtualTime::pass(5s);
    const MemoryServer left = m_world.servers.state(master);
    const auto isPolicyTimeout = [](const auto &one) {
        return one.second == QString::number(kPolicySemiSync.timeoutMs);
    };
    if (left.awaitsReplicas() && std::ranges::any_of(left.variables, isPolicyTimeout))
        m_rules.violations << u"%1 was forgotten, and its commits would wait for a replica forever"_s.arg(master);
    for (const QString &host : m_world.hosts)
        m_service->discover(host);
    m_service->probeAll();
    const Status named = marking().setClusterAlias(u"dba"_s, key.toString(), m_alias);
    return named.ok() ? QString() : QString(named.error().message);
}

/// The master dies when its last commit is only in the relay log of a replica whose SQL thread is stopped. Baton is killed while its
/// failover has that replica apply it. In every other step, the master then returns.
QString MemoryLife::killWhileApplying(const QString &master, const QString & /*other*/)
{
    awaitReadiness();
    const Seen seen = look();
    const auto holder = std::ranges::find_if(seen.servers, [&master](const auto &one) {
        return one.second.link.source.host == master && one.second.link.acknowledges;
    });
    if (holder == seen.servers.end())
        return {};
    const QString host = holder->first;
    m_world.servers.with(host, [](MemoryServer &one) {
        one.stopReplication(false, true);
        one.lag = 8s;
    });
    (void)last(host, {});
    const auto applies = [&] { return m_world.servers.state(host).link.applier == MemoryServer::Thread::Running; };
    for (int looks = 0; looks < 200 && !applies(); ++looks)
        VirtualTime::pass(100ms);
    m_world.servers.with(host, [&holder](MemoryServer &one) { one.lag = holder->second.lag; });
    m_stopped << host; // a rollback stops its SQL thread again
    (void)killBaton({}, {});
    return m_steps % 2 == 0 ? boot(master, {}) : QString();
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
    const auto isConfirmed = [&](const QString &host) {
        const qint64 recorded = record->replicas.value({host, 3306}).startedAt;
        return std::abs(recorded - unixTimeAt(seen.servers.at(host).started)) <= 2;
    };
    if (!std::ranges::all_of(acknowledging, isConfirmed))
        return {u"%1 acknowledge, and not all are confirmed in the record of %2"_s.arg(acknowledging.join(u", "),
                                                                                       seen.master)};
    return {};
}

} // namespace baton::test
