// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/doctor.h"

#include "model/doctor/subject.h"
#include "model/durability/eligibility.h"
#include "model/durability/serverrecord.h"
#include "model/readiness/readiness.h"
#include "model/text/nearestword.h"
#include "model/topology/drainedservers.h"
#include "model/topology/semisyncdefects.h"

#include <algorithm>
#include <array>

namespace baton {

using namespace Qt::StringLiterals;

namespace doctor {
namespace {

enum class AppliesTo {
    All,
    Replicas,     ///< asynchronous ones, at any depth
    Writers,      ///< the master and its candidates
    AsyncWriters, ///< the same, unless they are a group
    Candidates,   ///< which are compared with the master
};

struct DoctorRule {
    QStringView name;
    AppliesTo scope;
    ConfigPart needs;                    ///< besides the variables
    Verdict (*verdict)(const Subject &); ///< null for a rule that only reports a ServerProblem
    QStringView finds;
    Remedy (*onEveryServer)(const Subject &) = nullptr; ///< the part of its cure that needs the whole cluster
};

using To = AppliesTo;
using Part = ConfigPart;
constexpr QStringView kUnreachableRule = u"unreachable";
constexpr QStringView kEngineRule = u"binlog-engine";
constexpr QStringView kLossLimitRule = u"loss-limit";
constexpr QStringView kDurabilityRule = u"durability";
/// What these report, Baton sets itself under a durability policy.
constexpr auto kManagedRules = std::to_array<QStringView>(
    {u"semi-sync", u"semi-sync-replicas", u"semi-sync-wait-point", u"semi-sync-timeout", u"semi-sync-delayed"});
constexpr QStringView kSplitBrainRule = u"split-brain";
constexpr QStringView kDetachedRule = u"detached";
constexpr QStringView kRebuildRule = u"unfinished-rebuild";

// Within one severity, results have this order.
// clang-format off
const auto kDoctorRules = std::to_array<DoctorRule>({
    {kSplitBrainRule, To::Writers, Part::Variables, splitBrain, u"two servers of the cluster are writable masters"},
    {u"no-candidate", To::AsyncWriters, Part::Neighbours, noCandidate, u"no replica can be promoted"},
    {kEngineRule, To::All, Part::Variables, binlogEngine, u"the binlog is in InnoDB"},
    {u"no-writer", To::AsyncWriters, Part::Variables, noWriter, u"the master is read-only"},
    {kDetachedRule, To::All, Part::Variables, detached, u"a read-only server has neither a source nor replicas"},
    {kRebuildRule, To::All, Part::Variables, unfinishedRebuild, u"a clone is running, or a rebuild has not finished"},
    {u"privileges", To::All, Part::Variables, nullptr, u"Baton's account may not promote the best candidate"},
    {u"login", To::All, Part::Variables, nullptr, u"a replica refuses Baton's new connections"},
    {u"clear-text-password", To::All, Part::Variables, clearTextPassword, u"Baton's password is sent in clear text"},
    {u"errant-transactions", To::Replicas, Part::Variables, errant, u"a replica has transactions that its master lacks"},
    {u"missing-transactions", To::All, Part::Variables, missingTransactions, u"a server has lost transactions that it once wrote or sent"},
    {u"server-uuid", To::All, Part::Variables, sameUuid, u"two servers have the same server_uuid"},
    {u"replication-account", To::Candidates, Part::Accounts, replicationAccount, u"a candidate lacks the replication user"},
    {u"old-master-account", To::AsyncWriters, Part::CredentialsQuery, oldMasterAccount, u"the master has no account with which to become a replica"},
    {u"stored-account", To::Replicas, Part::Variables, storedAccount, u"the replication account was given with START REPLICA"},
    {u"replication-stopped", To::All, Part::Variables, replicationStopped, u"a replication thread is not running, or a group member is not online"},
    {u"replication-stalled", To::Replicas, Part::Variables, replicationStalled, u"the threads run, but no transactions arrive"},
    {kDurabilityRule, To::Writers, Part::Variables, durability, u"the cluster has no durability policy, or is not protected"},
    {u"data-centers", To::AsyncWriters, Part::Variables, dataCenters, u"writes stop when the master's data centre is lost"},
    {u"failure-domain", To::AsyncWriters, Part::Variables, failureDomain, u"the master can fail together with a replica that acknowledges"},
    {u"single-acknowledger", To::AsyncWriters, Part::Variables, singleAcknowledger, u"only one replica acknowledges under the policy"},
    {u"wait-count", To::AsyncWriters, Part::Variables, waitCount, u"the policy lowers the number of replicas that a commit waits for"},
    {u"thread-pool", To::AsyncWriters, Part::Variables, threadPool, u"waiting commits can block MariaDB's thread pool"},
    {u"semi-sync-replicas", To::AsyncWriters, Part::Variables, semiSyncReplicas, u"too few replicas acknowledge, or none is spare"},
    {u"semi-sync", To::AsyncWriters, Part::Variables, semiSync, u"semi-sync is off or has fallen back", losslessSemiSync},
    {u"semi-sync-wait-point", To::AsyncWriters, Part::Variables, semiSyncWaitPoint, u"not AFTER_SYNC, or wait_no_slave=OFF"},
    {u"semi-sync-timeout", To::AsyncWriters, Part::Variables, semiSyncTimeout, u"the timeout is under an hour"},
    {u"semi-sync-plugin", To::AsyncWriters, Part::Variables, semiSyncPlugin, u"one of the two plugins is missing"},
    {u"semi-sync-recovery", To::AsyncWriters, Part::Variables, semiSyncRecovery, u"MariaDB truncates its binlog after a crash"},
    {kBinlogNumberRule, To::AsyncWriters, Part::Variables, binlogNumber, u"the binlog's number nears 999999, after which semi-sync does not wait"},
    {u"semi-sync-delayed", To::Replicas, Part::Variables, semiSyncDelayed, u"a delayed replica acknowledges"},
    {u"semi-sync-stall", To::All, Part::Variables, semiSyncStall, u"a replica without replicas waits for acknowledgements"},
    {u"semi-sync-restart", To::AsyncWriters, Part::Startup, semiSyncRestart, u"a restart weakens semi-sync"},
    {kLossLimitRule, To::AsyncWriters, Part::Variables, lossLimit, u"no durability policy is possible, and MaxLostTransactions is not 0"},
    {u"writable-replica", To::Replicas, Part::Variables, writableReplica, u"a replica has read_only=OFF"},
    {u"read-only-restart", To::All, Part::Startup, readOnlyRestart, u"a server starts writable"},
    {u"master-restart", To::AsyncWriters, Part::Startup, masterRestart, u"a restarted master stays read-only"},
    {u"bypass-read-only", To::All, Part::Variables, nullptr, u"an account that ignores read_only is connected to the master"},
    {u"sync-binlog", To::Writers, Part::Variables, syncBinlog, u"sync_binlog is not 1"},
    {u"flush-log", To::Writers, Part::Variables, flushLog, u"innodb_flush_log_at_trx_commit is 0 or 2"},
    {u"binlog-program", To::AsyncWriters, Part::Variables, binlogProgram, u"a rebuild cannot save the transactions that it deletes"},
    {u"unsaved-rebuild", To::AsyncWriters, Part::Variables, unsavedRebuild, u"an automatic rebuild goes on if saving fails"},
    {kRebuildHookRule, To::All, Part::Variables, rebuildHook, u"the trial of the rebuild hook fails on this node, or the hook has none"},
    {u"gtid", To::Replicas, Part::Variables, gtid, u"a replica does not use GTID", gtidMode},
    {u"binlog", To::AsyncWriters, Part::Variables, binlog, u"a candidate lacks log_bin or log_slave_updates"},
    {u"binlog-retention", To::All, Part::Variables, binlogRetention, u"binlogs expire within an hour, or within twice a replica's lag or delay"},
    {u"server-name", To::All, Part::Neighbours, serverName, u"a server that may change its IP address is known by it"},
    {u"binlog-readers", To::All, Part::Neighbours, binlogReaders, u"a binlog reader was not found as a replica"},
    {u"commit-order", To::Replicas, Part::Variables, commitOrder, u"parallel workers commit out of order"},
    {u"relay-log-recovery", To::Replicas, Part::Variables, relayLogRecovery, u"relay_log_recovery is off"},
    {u"relay-log-info", To::AsyncWriters, Part::Variables, relayLogInfo, u"the replication position is kept in a file"},
    {u"skip-replica-start", To::All, Part::Variables, skipReplicaStart, u"skip_replica_start=ON is persisted"},
    {u"retry-count", To::Replicas, Part::Variables, retryCount, u"the IO thread gives up within an hour"},
    {u"source-list", To::Replicas, Part::Variables, nullptr, u"a replica chooses another source by itself"},
    {u"heartbeat", To::Replicas, Part::Heartbeat, heartbeat, u"heartbeats are off, or too rare for slave_net_timeout"},
    {u"net-timeout", To::Replicas, Part::Variables, netTimeout, u"slave_net_timeout is above 60"},
    {u"filters", To::AsyncWriters, Part::BinlogFilters, filters, u"replication or binlog filters leave out data"},
    {u"accounts", To::Candidates, Part::Accounts, accounts, u"a candidate lacks accounts of the master"},
    {u"version", To::Candidates, Part::Variables, version, u"a candidate has another version"},
    {u"untested-version", To::All, Part::Variables, untestedVersion, u"the server is newer than any that Baton was tested with"},
    {u"sql-mode", To::Candidates, Part::Variables, sqlMode, u"a candidate has another sql_mode"},
    {u"time-zone", To::Candidates, Part::Variables, timeZone, u"a candidate has another time zone"},
    {u"character-set", To::Candidates, Part::Variables, characterSet, u"a candidate has another character set or collation"},
    {u"max-connections", To::Candidates, Part::Variables, maxConnections, u"a candidate has a lower max_connections"},
    {u"packet-size", To::Candidates, Part::Variables, packetSize, u"a candidate has a lower max_allowed_packet"},
    {u"buffer-pool", To::Candidates, Part::Variables, bufferPool, u"a candidate has under 90% of the master's buffer pool"},
    {u"event-scheduler", To::Candidates, Part::Variables, eventScheduler, u"a candidate's event scheduler is off"},
    {u"memory-tables", To::All, Part::Variables, memoryTables, u"a restart empties MEMORY tables"},
    {u"native-password", To::Writers, Part::Variables, nativePassword, u"accounts on MySQL 8.0 use mysql_native_password"},
    {kRouteRule, To::All, Part::Variables, nullptr, u"a proxy or store is down, refuses Baton, or leads to another server"},
    {u"proxy-restart", To::Writers, Part::Variables, proxyRestart, u"HAProxy forgets the master when it is reloaded"},
    {u"proxy-socket", To::Writers, Part::Variables, proxySocket, u"Baton cannot end the sessions from before a reload of HAProxy"},
    {u"proxy-retries", To::Writers, Part::Variables, proxyRetries, u"ProxySQL can run a write twice"},
    {u"proxy-cluster", To::AsyncWriters, Part::Variables, proxyCluster, u"a ProxySQL Cluster can bring a replaced master back"},
    {u"proxy-kills", To::AsyncWriters, Part::Variables, proxyKills, u"ProxySQL's KILL can release commits that no replica has"},
    {u"proxy-drain", To::AsyncWriters, Part::Variables, proxyDrain, u"sessions in a proxy will keep their connection in a switchover"},
    {u"held-traffic", To::AsyncWriters, Part::Variables, heldTraffic, u"a proxy does not hold traffic during a switchover"},
    {u"failover-brake", To::Writers, Part::Variables, failoverBrake, u"20 or more clusters have no failover brake"},
});
// clang-format on

Overview overviewOf(const Examination &examination, const Server &master)
{
    const auto &[cluster, configs, policy, silenced, fleet, problems, proxies, protection, sites, record] = examination;
    Overview all{cluster, policy, master.instance,
                 master.observation.valid() ? configs.value(master.key()) : ServerConfig()};
    all.fleet = fleet;
    all.problems = problems;
    all.proxies = proxies;
    all.configs = configs;
    all.protection = protection ? *protection : protectionOf(cluster, master, policy);
    all.sites = sites;
    all.record = record ? record : durabilityOf(master);
    all.isManaged = all.protection.policy != DurabilityPolicy::Unmanaged
        || (all.protection.isWanted() && obstacleToPolicy(cluster, master, policy).isEmpty());
    for (const ServerPtr &server : cluster.servers) {
        const Instance &is = server->instance;
        if (!server->observation.valid() || is.key == master.key() || is.isBinlogServer())
            continue;
        const bool isDirect = is.isReplica() && is.replication.master == master.key();
        if (isDirect)
            all.replicas << server;
        if (is.isReplica()) {
            qint64 &behind = all.behind[is.replication.master];
            behind = std::max({behind, is.replication.sqlDelay,
                               is.lagSeconds.value_or(is.replication.secondsBehindMaster.value_or(0))});
        }
        const bool isBanned = server->marks.promotionRule == PromotionRule::MustNot || is.belongsToGroup()
            || hostMatches(policy.promotionIgnoreHosts, is.key);
        const ServerPtr source = isDirect ? nullptr : cluster.find(is.replication.master);
        const bool isNext = isDirect || (source && source->instance.isBinlogServer());
        if (master.instance.belongsToGroup() ? is.group.id() == master.instance.group.id() : isNext && !isBanned)
            all.candidates << server;
    }
    return all;
}

bool applies(AppliesTo scope, const Subject &s)
{
    const bool knowsMaster = !s.all.masterConfig.variables.isEmpty();
    switch (scope) {
    case To::Replicas: return s.instance.isReplica() && !s.isMaster && !s.instance.belongsToGroup();
    case To::Writers: return s.isMaster || s.isCandidate;
    case To::AsyncWriters: return (s.isMaster || s.isCandidate) && knowsMaster && !s.instance.belongsToGroup();
    case To::Candidates: return s.isCandidate && knowsMaster;
    case To::All: break;
    }
    return true;
}

void addResult(QList<Check> &checks, QStringView rule, const InstanceKey &server, const Advice &advice)
{
    const auto same = std::find_if(checks.begin(), checks.end(), [&](const Check &one) {
        return one.rule == rule && one.severity == advice.severity && one.consequence == advice.consequence
            && one.remedy == advice.remedy.text;
    });
    if (same == checks.end())
        checks << Check{rule.toString(), advice.severity, {server}, advice.consequence, advice.remedy.text};
    else if (!same->servers.contains(server))
        same->servers << server;
}

/// On a replica, a GRANT would be an errant transaction.
Phrase remedyOf(const ServerConfig::Failure &failure)
{
    return failure.grant.isEmpty() ? Phrase(u"Fix this error: %1").arg(failure.error)
                                   : Phrase(u"Run on the master: %1").arg(failure.grant + u';');
}

/// Whether the rule has what it needs of that server. If not, adds an unknown result.
bool isReadable(const DoctorRule &rule, const InstanceKey &server, const ServerConfig &config, QList<Check> &checks)
{
    const auto failure = config.failures.constFind(rule.needs);
    if (failure == config.failures.cend())
        return true;
    addResult(checks, kUnknownRule, server,
              {Phrase(u"The rule %1 could not be checked.").arg(rule.name), remedyOf(*failure), CheckSeverity::Info});
    return false;
}

/// The servers that rules can be applied to. Adds a result for each of the others.
std::vector<Subject> subjectsOf(const Overview &all, const ServerConfigs &configs, QList<Check> &checks)
{
    std::vector<Subject> subjects;
    for (const ServerPtr &server : all.cluster.servers) {
        const InstanceKey &key = server->key();
        const auto config = configs.constFind(key);
        if (!server->observation.valid()) {
            const QString &error = server->observation.errorText;
            addResult(
                checks, kUnreachableRule, key,
                {QStringLiteral("Baton cannot query it, so it is not checked and cannot take part in a failover."),
                 error.isEmpty() ? Phrase(u"Check that it is running and reachable.") : remedyOf({error}),
                 server->marks.downtime || isExcusedByDrain(*server) ? CheckSeverity::Info : CheckSeverity::Critical});
        } else if (server->instance.isBinlogServer()) {
            continue;
        } else if (config == configs.cend() || config->variables.isEmpty()) {
            addResult(checks, kUnknownRule, key,
                      {QStringLiteral("Its settings have not been read, so no rule was checked."),
                       config == configs.cend() ? Phrase(command(u"doctor -i"_s, key))
                                                : remedyOf(config->failures.value(Part::Variables)),
                       CheckSeverity::Info});
        } else {
            subjects.push_back(
                {all, *server, server->instance, *config, key == all.master.key, all.candidates.contains(server)});
        }
    }
    return subjects;
}

/// The rule's own advice, or else the problem that readiness reports under its name. Whatever blocks a failover is critical.
Verdict adviceOf(const DoctorRule &rule, const Subject &s)
{
    Verdict advice = rule.verdict ? rule.verdict(s) : Verdict();
    for (const ServerProblem &problem : s.all.problems) {
        if (problem.rule != rule.name || problem.server != s.instance.key)
            continue;
        // An administrator's own session is such an account.
        const auto severity = rule.name == u"bypass-read-only" ? CheckSeverity::Info : CheckSeverity::Warning;
        const GateVerdict &said = problem.verdict;
        if (!advice)
            advice = Advice{Phrase(u"In a failover: %1.").arg(said.why),
                            said.remedy.isEmpty() ? Phrase(u"Correct this on the server.")
                                                  : Phrase(u"Run on the master: %1").arg(said.remedy + u';'),
                            severity};
        if (problem.isBlocker())
            advice->severity = CheckSeverity::Critical;
    }
    return advice;
}

using Advised = std::function<void(const DoctorRule &, const Subject &, const Advice &)>;

/// Applies the rules. What could not be checked is added to `checks`.
void examine(const Overview &all, const std::vector<Subject> &subjects, const QStringList &silenced,
             QList<Check> &checks, const Advised &advised)
{
    const bool isDetached = subjects.size() == 1 && detached(subjects.front());
    const bool hasInnoDbBinlog = !silenced.contains(kEngineRule)
        && std::ranges::any_of(subjects, [](const Subject &s) { return s.instance.hasInnoDbBinlog; });
    for (const ProxyFacts &proxy : all.proxies) { // also while the master is down
        if (!proxy.error.isEmpty() && !isDetached && !silenced.contains(kRouteRule))
            addResult(checks, kRouteRule, all.master.key, wrongRoute(proxy));
    }
    for (const DoctorRule &rule : kDoctorRules) {
        if (silenced.contains(rule.name) || (isDetached && rule.name != kDetachedRule && rule.name != kRebuildRule))
            continue;
        if (all.isManaged && std::ranges::contains(kManagedRules, rule.name))
            continue;
        if (hasInnoDbBinlog && (rule.name == u"sync-binlog" || rule.name.startsWith(u"semi-sync")))
            continue;
        for (const Subject &s : subjects) {
            // The other remedies would put a server with half of its data into service.
            if (!applies(rule.scope, s) || (rule.name != kRebuildRule && unfinishedRebuild(s)))
                continue;
            const bool hasMaster =
                rule.scope != To::Candidates || isReadable(rule, all.master.key, all.masterConfig, checks);
            if (!isReadable(rule, s.instance.key, s.config, checks) || !hasMaster)
                continue;
            if (const Verdict advice = adviceOf(rule, s))
                advised(rule, s, *advice);
        }
    }
}

/// Semi-sync is then left to Baton, because commits could hang if it were enabled before the service runs.
bool advisesPolicy(const std::vector<Subject> &subjects, const QStringList &silenced)
{
    return !silenced.contains(kDurabilityRule) && std::ranges::any_of(subjects, [](const Subject &s) {
        return !durability(s).value_or(Advice()).remedy.keys.isEmpty();
    });
}

} // namespace
} // namespace doctor

FleetSize fleetSizeOf(const QList<ClusterPtr> &clusters)
{
    FleetSize size;
    for (const ClusterPtr &cluster : clusters) {
        if (cluster->servers.size() < 2)
            continue;
        size.firstCluster = size.clusters == 0 ? cluster->name : std::min(size.firstCluster, cluster->name);
        ++size.clusters;
    }
    return size;
}

QList<Check> checkCluster(const Examination &examination)
{
    const ServerPtr master = examination.cluster.master();
    if (!master)
        return {};
    QList<Check> checks;
    const doctor::Overview all = doctor::overviewOf(examination, *master);
    const std::vector<doctor::Subject> subjects = doctor::subjectsOf(all, examination.configs, checks);
    doctor::examine(all, subjects, examination.silenced, checks,
                    [&checks](const auto &rule, const auto &s, const auto &advice) {
                        doctor::addResult(checks, rule.name, s.instance.key, advice);
                    });
    std::stable_sort(checks.begin(), checks.end(), [](const Check &a, const Check &b) {
        return std::pair(a.severity, a.rule != kUnknownRule) < std::pair(b.severity, b.rule != kUnknownRule);
    });
    return checks;
}

Cure cureOf(const Examination &examination)
{
    const ServerPtr master = examination.cluster.master();
    if (!master)
        return {};
    QList<Check> unchecked;
    doctor::Overview all = doctor::overviewOf(examination, *master);
    const std::vector<doctor::Subject> subjects = doctor::subjectsOf(all, examination.configs, unchecked);
    all.isManaged = all.isManaged || doctor::advisesPolicy(subjects, examination.silenced);
    QHash<InstanceKey, doctor::Remedy> remedies;
    const auto collect = [&](const doctor::DoctorRule &rule, const doctor::Subject &s, const doctor::Advice &advice) {
        const bool isOptional = advice.severity == CheckSeverity::Info && rule.name != doctor::kDurabilityRule;
        // Other rules have the remedies for a cluster with replicas, but without a candidate.
        if (isOptional || (rule.name == u"no-candidate" && !all.candidates.isEmpty()))
            return;
        remedies[s.instance.key] += advice.remedy;
        // Each result about semi-sync gets the whole of it, or the next one would show only afterwards.
        const bool isSemiSync =
            rule.name.startsWith(u"semi-sync") && !examination.silenced.join(u' ').contains(u"semi-sync");
        const auto common = isSemiSync ? doctor::losslessSemiSync : rule.onEveryServer;
        if (!common || !(s.isMaster || s.isCandidate || rule.onEveryServer))
            return;
        for (const doctor::Subject &other : subjects)
            remedies[other.instance.key] += common(other);
    };
    doctor::examine(all, subjects, examination.silenced, unchecked, collect);
    Cure cure = doctor::orderRemedies(subjects, remedies);
    for (const Check &check : std::as_const(unchecked)) {
        for (const InstanceKey &server : check.servers)
            cure.add(CureStage::ByHand, server, {check.remedy});
    }
    return cure;
}

Phrase obstacleToPolicy(const Cluster &cluster, const Server &master, const Policy &policy)
{
    Server cured = master;
    cured.instance.semiSync.available = cured.instance.logBin = true;
    if (!policy.pseudoGtid)
        cured.instance.gtidMode = u"ON"_s;
    return whyNoPolicy(cluster, cured, policy);
}

QList<Check> withoutRepeats(QList<Check> checks, const Readiness &readiness)
{
    for (Check &check : checks) {
        for (const ServerProblem &problem : readiness.problems) {
            if (problem.rule == check.rule && (problem.isBlocker() || !readiness.warnings.isEmpty()))
                check.servers.removeAll(problem.server);
        }
        // Only the text of a ready cluster says what may be lost. Semi-sync is off for the whole cluster or not at all.
        const bool isLoss = readiness.ready() && check.rule == readiness.lossRule;
        if (isLoss || (readiness.nobodyWrites && !readiness.lacksTransactions && check.rule == u"no-writer"))
            check.servers.removeIf(
                [&](const InstanceKey &key) { return key == readiness.master || check.rule == u"semi-sync"; });
    }
    // The limit is one setting for all clusters, and would stand below each that is ready. Readiness has the protection and a split
    // brain itself.
    checks.removeIf([](const Check &check) {
        return check.servers.isEmpty() || check.rule == doctor::kLossLimitRule || check.rule == doctor::kDurabilityRule
            || check.rule == doctor::kSplitBrainRule;
    });
    return checks;
}

QStringList doctorRuleNames()
{
    QStringList names;
    for (const doctor::DoctorRule &rule : doctor::kDoctorRules)
        names << rule.name.toString();
    return names;
}

QString doctorRulesText()
{
    QString text;
    for (const doctor::DoctorRule &rule : doctor::kDoctorRules)
        text += rule.name.toString().leftJustified(22) + rule.finds.toString() + u'\n';
    return text;
}

QString silencingProblem(const QString &name)
{
    const QStringList names = doctorRuleNames();
    if (names.contains(name))
        return {};
    if (name == kUnknownRule || name == doctor::kUnreachableRule)
        return u"'%1' cannot be silenced: silence the rule that cannot be checked, or list the server in "
               "DiscoveryIgnoreHostnameFilters"_s.arg(name);
    return u"there is no rule '%1'%2 (`baton doctor rules` lists all)"_s.arg(name, didYouMean(name, names));
}

} // namespace baton
