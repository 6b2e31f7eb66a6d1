// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/restoredservers.h"
#include "model/topology/serverstatus.h"
#include "server/usecases/clusters.h"
#include "tests/unit/simulation/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

void MemoryLife::write()
{
    m_world.servers.writeEverywhere();
    countLosses();
}

/// An application was told OK. Without a policy, what it gives to one of several writers, or to one that has just come back, may be lost,
/// unless that one stays the master.
void MemoryLife::noteCommit(const MemoryServer &server, const QString &gtid)
{
    const QString &host = server.key.host;
    const bool mustKeep =
        (hasPolicy() && !m_mayAcceptLoss) || (m_rules.isOnlyWriter(host) && !m_outside.contains(host));
    GtidSet &written = mustKeep ? m_acknowledged : m_lost;
    if (!server.hasApplications)
        return;
    written = written.united(setOf(gtid));
    m_rules.seeCommit(server);
}

/// Without semi-sync a master takes with it what no other server has received.
void MemoryLife::countLosses()
{
    if (hasPolicy() && !m_mayAcceptLoss)
        return;
    GtidSet there;
    const Seen seen = look();
    const auto isReachable = [&seen](const QString &host) {
        return seen.servers.contains(host) && !seen.servers.at(host).isFar && !seen.servers.at(host).isCutFromBaton;
    };
    for (const auto &[host, server] : seen.servers) {
        const QString &source = server.link.source.host;
        const bool isBelowLostReplica = m_world.hosts.contains(source) && !isReachable(source)
            && m_world.servers.state(source).link.source.isValid();
        if (isReachable(host) && !isBelowLostReplica)
            there = there.united(server.executed).united(server.link.retrieved);
    }
    m_lost = m_lost.united(m_acknowledged.subtracted(there));
    m_acknowledged = m_acknowledged.intersected(there);
}

/// Until all is well for a second, or is not within 90, of the service's time.
QString MemoryLife::rest()
{
    constexpr Duration kRest = 1s, kSilence = 60s, kLongest = 90s;
    QStringList wrong;
    Mono since = kNever, mayPass = kNever, end = m_world.clock.now() + kLongest;
    m_applied = m_acknowledged;
    const Mono longestJob = m_world.clock.now() + 5min;
    const auto isWell = [&] {
        if (m_peer && m_peer->real.backendSync.node().isLeader && !m_service->isKilled()) {
            std::swap(m_service, m_peer);
            m_rules.hasHookFailed = false;
        }
        if (m_world.clock.now() < longestJob && !jobsIn(JobState::Running).isEmpty() && !look().master.isEmpty())
            end = m_world.clock.now() + kLongest;
        if (end - m_world.clock.now() < kLongest - kSilence)
            m_world.servers.endSilence();
        const bool hasFault = m_lastingFaults > 0 || m_world.servers.isBatonCutOff();
        if (hasFault)
            end = m_world.clock.now() + kLongest;
        wrong = hasFault ? QStringList{u"a fault lasts"_s} : complaints();
        const size_t faults = m_faultThreads.size();
        if (!wrong.isEmpty() && !m_service->isKilled())
            helpAfter(m_world.clock.now() - (end - kLongest));
        if (m_faultThreads.size() > faults) // one has begun at the operator's command, and may have ended with it
            end = m_world.clock.now() + kLongest;
        if (!wrong.isEmpty() || m_service->isBackendAway())
            since = kNever;
        else if (since == kNever)
            since = m_world.clock.now();
        if (m_world.clock.now() >= mayPass && isBlocked()) {
            m_world.clock.pass(2h);
            end = m_world.clock.now() + kLongest;
            mayPass = m_world.clock.now() + 30s; // the service has to see that
        }
        const Mono now = m_world.clock.now();
        return m_service->isKilled() || !m_rules.violations.isEmpty() || now > end
            || (since != kNever && now - since >= kRest);
    };
    for (bool ended = false; !ended;) {
        ended = m_service->until(isWell) && !m_service->isKilled();
        if (m_service->isKilled()) {
            VirtualTime::pass(std::chrono::ceil<Duration>(std::max(m_batonReturns, steadyNow()) - steadyNow()));
            startBaton();
            end = m_world.clock.now() + kLongest;
        }
    }
    if (m_peer && m_peer->isKilled()) { // it lost the lead with its backend, before it was killed
        const QString host = std::exchange(m_peer, nullptr)->self.host;
        m_peer = startNode(nullptr, host);
    }
    m_world.servers.interrupt(0, {});
    m_atMoments.clear();
    if (!m_rules.violations.isEmpty())
        return m_rules.violations.join(u'\n');
    for (; !m_faultThreads.empty(); m_faultThreads.pop_front())
        m_faultThreads.front().join();
    if (m_service->raft) {
        m_service->raft->loseQuorumAt(0, false);
        constexpr int kStepsPerComparison = 5; // it reads all rows of three stores
        if (wrong.isEmpty() && m_steps % kStepsPerComparison == 0)
            wrong = storeDifferences();
    }
    if (wrong.isEmpty())
        settle();
    return wrong.join(u'\n');
}

QStringList MemoryLife::storeDifferences()
{
    QStringList tables = m_service->raft ? m_service->raft->differences() : QStringList();
    for (QString &table : tables)
        table.prepend(u"the stores of the raft nodes differ in ");
    return tables;
}

/// With two nodes the other one takes over.
void MemoryLife::startBaton()
{
    std::unique_ptr<MemoryRemains> left = m_service->takeRemains();
    const QString host = m_world.group ? u"node"_s : m_service->self.host;
    m_service.reset();
    m_rules.hasHookFailed = false; // the process may have died before it could record that
    if (m_world.group)
        left = m_world.group->elect(*left);
    m_service = startNode(left.get(), host);
}

std::unique_ptr<MemoryService> MemoryLife::startNode(const MemoryRemains *left, const QString &host)
{
    auto service = std::make_unique<MemoryService>(m_world, m_settings, left, host);
    service->events.onEvent = [this, node = service.get()](const Event &event) {
        if (!node->isKilled())
            m_rules.see(event);
    };
    return service;
}

/// All is well.
void MemoryLife::settle()
{
    const Seen seen = look();
    m_outside << m_lastMaster;
    m_outside.remove(seen.master);
    m_candidates.remove(seen.master);
    m_aboutToPromote.clear();
    m_lastMaster = m_rules.lastPromoted = seen.master;
    m_replicating = seen.followers();
    m_replicating.removeOne(m_drained);
    m_replicating << seen.master;
    m_mayAcceptLoss = false;
    m_rules.forcedOut.clear();
    if (m_marked != seen.master) // a recovery may replace its downtime
        m_rules.markedServer.clear();
    const MemoryServer &master = seen.servers.at(seen.master);
    // What a MySQL master has again, all others get. A MariaDB gets nothing that is older than its position.
    if (!master.isMariaDb())
        m_acknowledged = m_acknowledged.united(m_lost.intersected(master.executed));
    m_lost = m_lost.subtracted(m_acknowledged);
    for (const auto &[host, server] : seen.servers) {
        if (seen.follows(host)) {
            m_outside.remove(host);
            m_leftBehind.remove(host);
            m_stopped.remove(host);
            m_candidates.remove(host);
        }
        // Its position no longer tells of them once it has written as a master.
        if (server.isMariaDb())
            m_told = m_told.united(seen.alone(host));
    }
}

/// Whether a recovery waits for the end of RecoveryPeriodBlockSeconds.
bool MemoryLife::isBlocked()
{
    const QList<FindingView> views = m_service->monitor.findings({});
    return std::any_of(views.cbegin(), views.cend(), [](const FindingView &view) {
        return view.gate.gate == Gate::AntiFlapping && view.gate.retryIn > 5min;
    });
}

/// MariaDB's positions cannot show a write that bypasses read_only on a server during its own promotion.
void MemoryLife::excuseWritesInPromotions()
{
    for (const auto &[host, gtid] : m_errantWrites.asKeyValueRange()) {
        if (m_rules.promotionsOf(host) > m_promotions.value(host) || (host != m_lastMaster && host == look().master))
            m_told = m_told.united(setOf(gtid));
    }
}

QStringList MemoryLife::complaints()
{
    excuseWritesInPromotions();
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
    const bool wasDetachedLate = master.link.source.isDetached() && seen.master == m_rules.promotedBySql;
    if (master.link.exists() && !hasBlockers() && !wasDetachedLate)
        wrong << u"the master %1 still has the source %2"_s.arg(seen.master, master.link.source.host);
    for (const auto &[host, server] : seen.servers) {
        if (host != seen.master)
            wrong << complaintsAbout(host, seen);
    }
    for (const QString &host : unfinishedRebuilds())
        wrong << u"the rebuild of %1 has not finished"_s.arg(host);
    const auto open = m_service->plans.unfinished();
    if (!open.ok())
        wrong << open.error().message;
    for (const UnfinishedPlan &one : open.valueOr({}))
        wrong << u"a plan is open: "_s + one.plan.summary;
    if (!m_service->real.backendSync.node().isLeader)
        wrong << u"no node leads"_s;
    const auto isDoubt = [](const ClusterProblem &one) { return one.what.code() == u"replaced-by-hand"; };
    if (!m_rules.promotedBySql.isEmpty() && wrong.isEmpty() && std::ranges::any_of(problemsOfCluster(), isDoubt))
        wrong << u"Baton is in doubt about the master"_s;
    return wrong + namesLeadToTheWriter(seen) + (hasPolicy() ? policyComplaints(seen) : commitsWait(seen))
        + proxyAndJobs(seen) + wrongDrains(seen) + wrongVerdicts(seen) + otherClusterIsLeftAlone();
}

QStringList MemoryLife::otherClusterIsLeftAlone()
{
    if (m_policy.brakeMasters == 0)
        return {};
    const MemoryServer replica = m_world.servers.state(u"y"_s);
    const bool isAsBefore = replica.link.source.host == kOtherMaster && replica.isOn(u"read_only"_s)
        && !m_world.servers.state(kOtherMaster.toString()).link.exists();
    return isAsBefore ? QStringList() : QStringList{u"the other cluster was changed"_s};
}

/// What /api/master/ answers for the alias, and for the address of the master and of each server that follows it.
QStringList MemoryLife::namesLeadToTheWriter(const Seen &seen)
{
    QStringList names{m_alias}, wrong;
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
    return {u"%1 waits for no acknowledgements, as its predecessors did"_s.arg(seen.master)};
}

QStringList MemoryLife::complaintsAbout(const QString &host, const Seen &seen)
{
    const MemoryServer &server = seen.servers.at(host);
    if (m_forgotten.contains(host) && !seen.follows(host) && !m_service->watch.fleet()->find(server.key))
        return {};
    const QString said = told(host);
    GtidSet alone = seen.alone(host).subtracted(m_told);
    if (!seen.follows(host)) // it is told that it does not, and which acknowledged ones went with it
        alone = alone.intersected(m_lost).subtracted(seen.servers.at(seen.master).executed);
    QStringList wrong;
    // Baton compares a replica with its source, so it cannot tell while that is away.
    const bool canTell = !(seen.away + seen.hanging).contains(server.link.source.host)
        || !(said.contains(u"FailingToConnect"_s) || said.contains(u"lost-in-recovery"_s));
    // A MariaDB source refuses such a replica, and that error is all that Baton reports.
    const bool isRefused =
        server.isMariaDb() && problemsAbout(host).contains(u"error 1236"_s) && !m_rules.promotedBySql.isEmpty();
    if (!alone.isEmpty() && canTell && !isRefused && !isReported(host, alone))
        wrong << u"%1 are on %2 and not on its master %3, and Baton does not report; it says: %4"_s.arg(
            alone.toString(), host, seen.master, said + problemsAbout(host));
    if (seen.follows(host)) {
        if (const GtidSet missing = m_acknowledged.intersected(m_applied).subtracted(server.executed);
            !missing.isEmpty())
            wrong << u"acknowledged transactions are missing on %1: %2"_s.arg(host, missing.toString());
        if (!server.link.usesGtid && !hasBlockers())
            wrong << u"%1 was left without GTID"_s.arg(host);
        return wrong;
    }
    if (!mayStandAside(host, seen))
        wrong << u"%1 does not follow, and nobody stopped it; Baton says: %2"_s.arg(host, said);
    else if (said.isEmpty() && problemsAbout(host).isEmpty() && !Seen::hears(server))
        wrong << u"%1 does not follow, and Baton reports nothing"_s.arg(host);
    return wrong;
}

/// Whether an act is the reason why it does not follow: it, or a server above it, was stopped or was away, or it has transactions of its own.
bool MemoryLife::mayStandAside(QString host, const Seen &seen) const
{
    if (!seen.servers.at(host).executed.subtracted(seen.servers.at(seen.master).executed).isEmpty())
        return true;
    // It would discard transactions of its own that it has lost.
    const MemoryServer &server = seen.servers.at(host);
    const QString ofItsServerId = server.uuid.left(8); // a copy keeps that part
    if (seen.servers.at(seen.master).executed.subtracted(server.executed).toString().contains(ofItsServerId + u'-'))
        return true;
    // A late request has stopped it after the DBA had repointed it.
    if (m_attachedBySql.contains(host) && server.ranUnseenAt > m_attachedBySql.value(host)
        && server.link.source.host == m_rules.promotedBySql)
        return true;
    // A person has to rejoin a candidate that the DBA has passed over, or without a policy one whose positions prove nothing.
    if (m_candidates.contains(host) && server.link.exists()
        && (server.link.source.isDetached() ? !m_rules.promotedBySql.isEmpty() : server.isMariaDb() && !hasPolicy()))
        return true;
    for (size_t steps = 0; steps <= seen.servers.size(); ++steps) {
        // A switchover cannot attach the old master to a new one that has just failed.
        const bool isOutside =
            m_outside.contains(host) || host == m_rules.promotedBySql || (host == m_lastMaster && m_hasLastingFault);
        if ((m_stopped.contains(host) && seen.servers.contains(host)) || m_rules.strangers.contains(host)
            || ((!m_policy.rejoinOldMaster || m_leftBehind.contains(host)) && isOutside))
            return true;
        if (!seen.servers.contains(host))
            break;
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
        if (isUnverified(server->marks))
            said << kUnverifiedTag.toString();
    }
    return said.join(u"; "_s);
}

QString MemoryLife::problemsAbout(const QString &host) const
{
    QString text;
    for (const ClusterProblem &problem : problemsOfCluster()) {
        if (problem.servers.contains(InstanceKey{host, 3306}))
            text += u" (%1) %2 %3 %4"_s.arg(problem.what.code(), toSentence(problem.what),
                                            toSentence(problem.consequences.value(0)), toSentence(problem.action));
    }
    return text;
}

/// Whether Baton names these GTIDs: as the server's errant ones, in a problem, or in the record of its return. After a restore it only says that the
/// server is unverified.
bool MemoryLife::isReported(const QString &host, const GtidSet &errant)
{
    const ServerPtr server = m_service->watch.fleet()->find({host, 3306});
    if (!server || isUnverified(server->marks))
        return server != nullptr;
    const QString returns =
        u"select group_concat(message, ' ') from topology_recovery_steps where message like '%%1:3306 is back%'"_s;
    const QString text =
        server->instance.gtidErrant + u' ' + m_service->store.value(returns.arg(host)) + problemsAbout(host);
    if (server->instance.version.isMariaDb()) // a position has only the newest one
        return text.contains(toMariaDb(newestOf(errant)))
            || problemsAbout(host).contains(toMariaDb(m_world.servers.state(host).lastLogged()));
    static const QRegularExpression kGtids(uR"([0-9a-f-]{36}(:\d+(-\d+)?)+)"_s);
    GtidSet named;
    for (const QRegularExpressionMatch &match : kGtids.globalMatch(text))
        named = named.united(*GtidSet::parse(match.captured()));
    return named.contains(errant);
}

} // namespace baton::test
