// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// MemoryLife under a durability policy. No acknowledged write may be lost then, unless a person has accepted that.
#include "model/durability/lastcommit.h"
#include "model/durability/serverrecord.h"
#include "tests/unit/service/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

/// With the option files that `doctor` advises.
void MemoryLife::beginPolicy(DurabilityPolicy policy)
{
    m_policy.durability.byFilter = {{u"*"_s, policy}};
    m_policy.recoverNonWriteableMaster = false;
    for (const QString &host : m_world.hosts) {
        m_world.servers.with(host, [](MemoryServer &server) {
            server.configured[u"read_only"_s] = u"ON"_s;
            server.acknowledge();
        });
    }
}

/// If Baton has no proof for a failover, the operator starts the master again.
void MemoryLife::bringNamedServersBack()
{
    const FleetPtr fleet = m_service->watch.fleet();
    for (const QString &host : m_world.hosts) {
        const ClusterPtr cluster = fleet->clusterOf({host, 3306});
        const ServerPtr master = cluster ? cluster->find({host, 3306}) : nullptr;
        const DurabilityRecord *record = master ? durabilityOf(*master) : nullptr;
        if (!record || record->successor.isValid() || lastCommitOf(*cluster, *master).doubt.isEmpty())
            continue;
        m_world.servers.with(host, [](MemoryServer &one) { one.dnsRecord = one.ip; }); // Baton has to find it
        if (const MemoryServer server = m_world.servers.state(host); !server.runs)
            (void)boot(host, {});
        else if (server.hangs)
            (void)goOn(host, {});
    }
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
