// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// MemoryLife's careful DBA, who works by SQL, does not tell Baton, and believes only the servers.
#include "tests/support/memoryclient.h"
#include "tests/support/memoryconnection.h"
#include "tests/unit/simulation/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

static GtidSet receivedBy(const MemoryServer &server)
{
    return server.executed.united(server.link.retrieved);
}

static bool awaitsPromotion(const MemoryServer &server)
{
    const auto promotes = [](const MemoryStatement &one) { return one.text.contains(u"read_only = OFF"); };
    return server.runs && std::ranges::any_of(server.connections, [&](const auto &connection) {
               return connection->stage == MemoryConnection::Stage::OnItsWay
                   && std::ranges::any_of(connection->request, promotes);
           });
}

/// A replica discards events with its own server_id, so it never gets these back.
static bool lacksOwnWrites(const MemoryServer &server, const MemoryServer &source)
{
    return source.executed.subtracted(server.executed).toString().contains(server.uuid);
}

/// The statements are MySQL's. Typing them takes a moment.
bool MemoryLife::runSql(const QString &host, QString statements)
{
    VirtualTime::pass(200ms);
    const MemoryServer server = m_world.servers.state(host);
    if (server.isMariaDb())
        statements.replace(u"REPLICATION SOURCE"_s, u"MASTER"_s)
            .replace(u"SOURCE_AUTO_POSITION=1"_s, u"MASTER_USE_GTID=slave_pos"_s)
            .replace(u"SOURCE"_s, u"MASTER"_s)
            .replace(u"REPLICA"_s, u"SLAVE"_s)
            .replace(u"_source_"_s, u"_master_"_s);
    return MemoryClient(m_world.servers, server.key, {u"dba"_s, server.isFar}, 5s, 120s).execute(statements).ok();
}

void MemoryLife::attachBySql(const QString &host, const QString &source)
{
    const MemoryServer server = m_world.servers.state(host);
    const QString position =
        server.isMariaDb() && !server.link.exists() ? u"SET GLOBAL gtid_slave_pos = @@gtid_current_pos; "_s : QString();
    const QString change = u"CHANGE REPLICATION SOURCE TO SOURCE_HOST='%1', SOURCE_PORT=3306, SOURCE_AUTO_POSITION=1"_s;
    (void)runSql(host,
                 u"SET GLOBAL rpl_semi_sync_source_enabled = OFF; STOP REPLICA; %1%2; START REPLICA"_s.arg(
                     position, change.arg(source)));
    m_attachedBySql[host] = m_world.servers.state(host).linkChangedAt;
}

bool MemoryLife::isSafeToPromote(const QString &candidate)
{
    const auto isReached = [&](const MemoryServer &server) {
        return server.isFar == m_world.servers.state(candidate).isFar;
    };
    const Seen seen = look();
    const auto hasMore = [&](const auto &one) {
        return isReached(one.second) && !seen.servers.at(candidate).executed.contains(receivedBy(one.second));
    };
    const auto mayWrite = [this](const QString &host) {
        const MemoryServer server = m_world.servers.state(host);
        return server.hasPower && !server.isOn(u"read_only"_s);
    };
    // The guarantee assumes that the servers which the DBA does not reach are no majority.
    const auto isMissed = [&](const QString &host) {
        return !seen.servers.contains(host) || !isReached(seen.servers.at(host));
    };
    const bool isAllowed = 2 * std::ranges::count_if(m_replicating, isMissed) <= m_replicating.size();
    // It also assumes that no promotion of Baton's is still on its way to another server.
    const auto isBeingPromoted = [&](const QString &host) {
        return host != candidate
            && ((host == m_aboutToPromote && m_service && !m_service->isKilled())
                || awaitsPromotion(m_world.servers.state(host)));
    };
    // Nor has Baton been suspended in the moment between its last check and sending the candidate a new source.
    const bool isBeingRepointed = m_aboutToRepoint.contains(candidate) && steadyNow() <= m_batonWakes;
    return seen.servers.contains(candidate) && seen.writers.isEmpty() && isAllowed && !isBeingRepointed
        && std::ranges::none_of(m_world.hosts, isBeingPromoted) && !seen.servers.at(candidate).link.lacksRest
        && std::ranges::none_of(seen.hanging, mayWrite) && std::ranges::none_of(seen.servers, hasMore);
}

/// Gives up if the candidate lacks something that a reachable server has, or if any server may take writes.
void MemoryLife::promoteBySql(const QString &candidate)
{
    for (int second = 0; second < 5 && !isSafeToPromote(candidate); ++second)
        VirtualTime::pass(1s);
    if (!isSafeToPromote(candidate))
        return;
    // Baton may have been faster meanwhile. The DBA then leaves the candidate as it is.
    const auto isStillSafe = [&](const QString &statement) {
        const bool isDone = runSql(candidate, statement);
        VirtualTime::pass(200ms);
        m_stopped << candidate;
        m_outside << candidate;
        return isDone && isSafeToPromote(candidate);
    };
    if (!isStillSafe(u"STOP REPLICA"_s) || !isStillSafe(u"RESET REPLICA ALL"_s)
        || m_world.servers.state(candidate).link.exists())
        return;
    m_stopped.remove(candidate);
    const MemoryServer server = m_world.servers.state(candidate);
    // What only servers that are out of reach have is the DBA's loss.
    m_lost = m_lost.united(m_acknowledged.subtracted(server.executed));
    m_acknowledged = m_acknowledged.intersected(server.executed);
    m_outside += QSet(m_world.hosts.cbegin(), m_world.hosts.cend());
    m_outside.remove(candidate);
    m_rules.promotedBySql = candidate;
    if (!MemoryClient(m_world.servers, server.key, {u"dba"_s, server.isFar})
             .execute(u"SET GLOBAL read_only = OFF"_s)
             .ok())
        return;
    for (const auto &[host, other] : look().servers) {
        if (host != candidate && other.link.source.host != candidate && other.isFar == server.isFar
            && !lacksOwnWrites(other, server))
            attachBySql(host, candidate);
    }
}

/// If nobody can write after that many seconds, the DBA promotes the server that has the most. Among equals, that is the old master after
/// an even number, and otherwise the one that Baton had begun to promote.
QString MemoryLife::endOutageBySql(const QString & /*dba*/, const QString &seconds)
{
    after(std::chrono::seconds(seconds.toInt()), [this, switchesBack = seconds.toInt() % 2 == 0] {
        const auto rank = [&](const auto &one) {
            const MemoryServer &server = one.second;
            const bool isWanted = switchesBack ? one.first == m_lastMaster : server.link.source.isDetached();
            return std::pair(receivedBy(server).count(), isWanted);
        };
        const Seen seen = look();
        if (seen.writers.isEmpty() && !seen.servers.empty())
            promoteBySql(std::ranges::max_element(seen.servers, {}, rank)->first);
    });
    return {};
}

/// If that fails, the old master takes writes again.
QString MemoryLife::switchBySql(const QString &server, const QString & /*other*/)
{
    const QString master = look().master;
    if (master.isEmpty() || !look().hanging.isEmpty()
        || !runSql(master, u"SET SESSION lock_wait_timeout = 5; SET GLOBAL read_only = ON"_s))
        return {};
    promoteBySql(server);
    if (look().writers.isEmpty())
        promoteBySql(master);
    return {};
}

/// Another server responds under that name. It has Baton's account, and no application of the cluster uses it.
void MemoryLife::replaceByStranger(const QString &server, const std::function<void(MemoryServer &)> &setUp)
{
    constexpr quint32 kFirstNewId = 100;
    m_rules.strangers.insert(server);
    m_world.servers.kill(server);
    m_world.servers.with(server, [this](MemoryServer &one) {
        MemoryServer fresh(one.key, one.flavor, kFirstNewId + quint32(++m_installations), false);
        fresh.runs = false;
        fresh.restarts = one.restarts;
        fresh.ip = fresh.dnsRecord = one.ip;
        one = std::move(fresh);
    });
    m_world.servers.with(server, setUp);
    countLosses();
    m_world.servers.start(server);
    VirtualTime::pass(15s); // Baton's reaction belongs to this step
}

/// With the package's defaults, it is empty and writable.
QString MemoryLife::reinstall(const QString &server, const QString & /*other*/)
{
    replaceByStranger(server, [](MemoryServer &) {});
    return {};
}

/// The host of a server that is down gets another job and other data, but keeps its my.cnf.
QString MemoryLife::reuse(const QString &server, const QString & /*other*/)
{
    replaceByStranger(server, [myCnf = m_world.servers.state(server).configured](MemoryServer &one) {
        one.configured = myCnf;
        one.commit();
    });
    return {};
}

/// The server gets a copy of the master's data, and is attached.
QString MemoryLife::restoreServer(const QString &server, const QString & /*other*/)
{
    const QString master = look().master;
    if (master.isEmpty())
        return {};
    m_world.servers.kill(server);
    m_site.copy(server, master);
    m_world.servers.with(server, [this](MemoryServer &one) {
        one.configured[u"read_only"_s] = u"ON"_s;
        one.hasApplications = true;
        if (hasPolicy() || m_hasSemiSync)
            one.acknowledge();
    });
    m_rules.strangers.erase(server);
    (void)boot(server, {});
    attachBySql(server, master);
    return {};
}

/// The replica is switched off and forgotten. A later step may start it again.
QString MemoryLife::retire(const QString &server, const QString & /*other*/)
{
    for (const auto &[host, other] : look().servers) {
        if (other.link.source.host == server)
            m_stopped << host;
    }
    (void)runSql(server, u"STOP REPLICA"_s);
    (void)kill(server, {});
    return forget(server, {});
}

} // namespace baton::test
