// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/serverstatus.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/usecases/clusters.h"
#include "tests/unit/service/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

QStringList MemoryLife::complaints()
{
    const Seen seen = look();
    if (seen.writers.size() > 1)
        return {u"%1 accept writes"_s.arg(seen.writers.join(u" and "_s))};
    if (seen.writers.isEmpty())
        return {u"no server accepts writes"_s};
    const MemoryServer &master = seen.servers.at(seen.master);
    if (master.isGaleraNode)
        return {u"the Galera node %1 was promoted"_s.arg(seen.master)};
    QStringList wrong;
    if (const GtidSet missing = m_acknowledged.subtracted(master.executed); !missing.isEmpty())
        wrong << u"acknowledged transactions are missing on the master %1: %2"_s.arg(seen.master, missing.toString());
    for (const auto &[host, server] : seen.servers) {
        if (host != seen.master)
            wrong << complaintsAbout(host, seen);
    }
    const auto open = m_service->plans.unfinished();
    if (!open.ok())
        wrong << open.error().message;
    for (const UnfinishedPlan &one : open.valueOr({}))
        wrong << u"a plan is open: "_s + one.plan.summary;
    if (m_service->raft && !m_service->raft->leads())
        wrong << u"no raft node leads"_s;
    return wrong + namesLeadToTheWriter(seen) + commitsWait(seen);
}

/// What /api/master/ answers for the alias, and for the address of the master and of each server that follows it.
QStringList MemoryLife::namesLeadToTheWriter(const Seen &seen)
{
    QStringList names{kAlias.toString()}, wrong;
    for (const QString &host : seen.followers() + QStringList{seen.master})
        names << InstanceKey{host, 3306}.toString();
    const FleetPtr fleet = m_service->watch.fleet();
    for (const QString &name : std::as_const(names)) {
        const ClusterPtr cluster = fleet->findCluster(name);
        const ServerPtr found = cluster ? knownMaster(*cluster).valueOr(nullptr) : nullptr;
        const QString leadsTo = found ? found->key().host : u"no server"_s;
        if (leadsTo != seen.master)
            wrong << u"the name %1 leads to %2, and %3 accepts writes"_s.arg(name, leadsTo, seen.master);
    }
    return wrong;
}

/// With semi-sync a master that has followers waits for acknowledgements, unless a record says that it does not.
QStringList MemoryLife::commitsWait(const Seen &seen)
{
    if (!m_hasSemiSync || seen.followers().isEmpty() || seen.servers.at(seen.master).awaitsReplicas())
        return {};
    const QString records =
        u"select count(*) > 0 from topology_recovery_steps where message like 'semi-sync stays off on %1:3306%'"_s;
    if (m_service->store.value(records.arg(seen.master)) == u"1")
        return {};
    QStringList notes;
    for (const QString &host : m_world.hosts) {
        const auto note = KeyValueTable(m_service->store.db()).value(u"%1%2:3306"_s.arg(kSemiSyncUnder, host));
        notes << u"%1 %2"_s.arg(host, note.valueOr(std::nullopt).value_or(u"-"_s));
    }
    return {u"%1 waits for no acknowledgements, as its predecessors did; noted: %2"_s.arg(seen.master,
                                                                                          notes.join(u", "_s))};
}

QStringList MemoryLife::complaintsAbout(const QString &host, const Seen &seen)
{
    const MemoryServer &server = seen.servers.at(host);
    const QString said = told(host);
    GtidSet alone = seen.alone(host).subtracted(m_told);
    if (!seen.follows(host)) // it is told that it does not, and which acknowledged ones went with it
        alone = alone.intersected(m_lost);
    QStringList wrong;
    if (!alone.isEmpty() && !said.contains(u"errant"_s) && !said.contains(u"the new master lacks"_s))
        wrong << u"%1 are on %2 and not on its master %3, and Baton does not report; it says: %4"_s.arg(
            alone.toString(), host, seen.master, said);
    if (seen.follows(host)) {
        if (const GtidSet missing = m_acknowledged.subtracted(server.executed); !missing.isEmpty())
            wrong << u"acknowledged transactions are missing on %1: %2"_s.arg(host, missing.toString());
        return wrong;
    }
    if (!mayStandAside(host, seen))
        wrong << u"%1 does not follow, and nobody stopped it; Baton says: %2"_s.arg(host, said);
    else if (said.isEmpty() && !Seen::hears(server))
        wrong << u"%1 does not follow, and Baton reports nothing"_s.arg(host);
    return wrong;
}

/// Whether an act is the reason why it does not follow: it, or a server above it, was stopped or was away, or it has transactions of its own.
bool MemoryLife::mayStandAside(QString host, const Seen &seen) const
{
    if (!seen.servers.at(host).executed.subtracted(seen.servers.at(seen.master).executed).isEmpty())
        return true;
    for (size_t steps = 0; steps < seen.servers.size() && seen.servers.contains(host); ++steps) {
        if (m_stopped.contains(host) || (!m_policy.rejoinOldMaster && m_outside.contains(host)))
            return true;
        host = seen.servers.at(host).link.source.host;
    }
    return false;
}

/// What Baton reports about a server.
QString MemoryLife::told(const QString &host)
{
    const InstanceKey key{host, 3306};
    QStringList said;
    for (const FindingView &view : m_service->monitor.findings({})) {
        if (view.finding.key() == key)
            said << view.finding.codesText();
    }
    if (const ServerPtr server = m_service->watch.fleet()->find(key)) {
        said << problemsOf(server->instance, m_policy, {server->observation.valid(), true, true, {}});
        if (server->marks.downtime)
            said << server->marks.downtime->reason;
    }
    const QString record = u"select message from topology_recovery_steps where message like '%%1:3306 is back%the new "
                           "master lacks: %' order by recovery_step_id desc limit 1"_s;
    if (const QString line = m_service->store.value(record.arg(host)); line != u"(none)")
        said << line;
    return said.join(u"; "_s);
}

} // namespace baton::test
