// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/doctor.h"

#include "model/doctor/subject.h"
#include "model/readiness.h"
#include "model/text/nearestword.h"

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
    ConfigPart needs; ///< besides the variables
    Verdict (*verdict)(const Subject &);
    QStringView finds;
    QStringView inReadiness{}; ///< the words with which readiness reports the same; `%1` is the server
};

using To = AppliesTo;
using Part = ConfigPart;
constexpr QStringView kUnreachableRule = u"unreachable";

// Within one severity, results have this order.
// clang-format off
const auto kDoctorRules = std::to_array<DoctorRule>({
    {u"no-candidate", To::AsyncWriters, Part::Neighbours, noCandidate, u"no replica can be promoted", u"no replica would take over from %1:"},
    {u"errant-transactions", To::Replicas, Part::Variables, errant, u"a replica has transactions that its master lacks"},
    {u"missing-transactions", To::All, Part::Variables, missingTransactions, u"a server has lost transactions that it once wrote or sent"},
    {u"replication-account", To::Candidates, Part::Accounts, replicationAccount, u"a candidate lacks the replication user", u"could not log in to %1:"},
    {u"stored-account", To::Replicas, Part::Variables, storedAccount, u"the replication account was given with START REPLICA"},
    {u"replication-stopped", To::All, Part::Variables, replicationStopped, u"a replication thread is not running, or a group member is not online"},
    {u"replication-stalled", To::Replicas, Part::Variables, replicationStalled, u"the threads run, but no transactions arrive"},
    {u"semi-sync-replicas", To::AsyncWriters, Part::Variables, semiSyncReplicas, u"too few replicas acknowledge, or none is spare"},
    {u"semi-sync", To::AsyncWriters, Part::Variables, semiSync, u"semi-sync is off or has fallen back", u"(no semi-sync)"},
    {u"semi-sync-wait-point", To::AsyncWriters, Part::Variables, semiSyncWaitPoint, u"not AFTER_SYNC, or wait_no_slave=OFF", u"%1: semi-sync needs wait_point"},
    {u"semi-sync-timeout", To::AsyncWriters, Part::Variables, semiSyncTimeout, u"the timeout is under an hour", u"%1: the semi-sync timeout"},
    {u"semi-sync-plugin", To::AsyncWriters, Part::Variables, semiSyncPlugin, u"one of the two plugins is missing"},
    {u"semi-sync-stall", To::Replicas, Part::Variables, semiSyncStall, u"a replica without replicas waits for acknowledgements"},
    {u"semi-sync-restart", To::AsyncWriters, Part::Startup, semiSyncRestart, u"a restart weakens semi-sync"},
    {u"writable-replica", To::Replicas, Part::Variables, writableReplica, u"a replica has read_only=OFF"},
    {u"read-only-restart", To::All, Part::Startup, readOnlyRestart, u"a server starts writable", u" %1 starts writable"},
    {u"sync-binlog", To::Writers, Part::Variables, syncBinlog, u"sync_binlog is not 1"},
    {u"flush-log", To::Writers, Part::Variables, flushLog, u"innodb_flush_log_at_trx_commit is 0 or 2"},
    {u"binlog-program", To::AsyncWriters, Part::Variables, binlogProgram, u"a rebuild cannot save the transactions that it deletes"},
    {u"unsaved-rebuild", To::AsyncWriters, Part::Variables, unsavedRebuild, u"an automatic rebuild goes on if saving fails"},
    {u"gtid", To::Replicas, Part::Variables, gtid, u"a replica does not use GTID"},
    {u"binlog", To::AsyncWriters, Part::Variables, binlog, u"a candidate lacks log_bin or log_slave_updates"},
    {u"binlog-retention", To::All, Part::Variables, binlogRetention, u"binlogs expire within an hour, or within twice a replica's lag or delay"},
    {u"binlog-readers", To::All, Part::Neighbours, binlogReaders, u"a binlog reader was not found as a replica"},
    {u"commit-order", To::Replicas, Part::Variables, commitOrder, u"parallel workers commit out of order", u" %1 has %2: Pseudo-GTID cannot"},
    {u"relay-log-recovery", To::Replicas, Part::Variables, relayLogRecovery, u"relay_log_recovery is off"},
    {u"heartbeat", To::Replicas, Part::Heartbeat, heartbeat, u"heartbeats are off, or too rare for slave_net_timeout"},
    {u"net-timeout", To::Replicas, Part::Variables, netTimeout, u"slave_net_timeout is above 60"},
    {u"filters", To::AsyncWriters, Part::BinlogFilters, filters, u"replication or binlog filters leave out data"},
    {u"accounts", To::Candidates, Part::Accounts, accounts, u"a candidate lacks accounts of the master"},
    {u"version", To::Candidates, Part::Variables, version, u"a candidate has another version", u" %1 runs a newer version"},
    {u"sql-mode", To::Candidates, Part::Variables, sqlMode, u"a candidate has another sql_mode"},
    {u"time-zone", To::Candidates, Part::Variables, timeZone, u"a candidate has another time zone"},
    {u"character-set", To::Candidates, Part::Variables, characterSet, u"a candidate has another character set or collation"},
    {u"max-connections", To::Candidates, Part::Variables, maxConnections, u"a candidate has a lower max_connections"},
    {u"packet-size", To::Candidates, Part::Variables, packetSize, u"a candidate has a lower max_allowed_packet"},
    {u"buffer-pool", To::Candidates, Part::Variables, bufferPool, u"a candidate has under 90% of the master's buffer pool"},
    {u"held-traffic", To::AsyncWriters, Part::Variables, heldTraffic, u"a proxy does not hold traffic during a switchover"},
    {u"failover-brake", To::Writers, Part::Variables, failoverBrake, u"20 or more clusters have no failover brake"},
});
// clang-format on

Overview overviewOf(const Cluster &cluster, const Server &master, const ServerConfigs &configs, const Policy &policy)
{
    Overview all{cluster, policy, master.instance,
                 master.observation.valid() ? configs.value(master.key()) : ServerConfig()};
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
            && one.remedy == advice.remedy;
    });
    if (same == checks.end())
        checks << Check{rule.toString(), advice.severity, {server}, advice.consequence, advice.remedy};
    else if (!same->servers.contains(server))
        same->servers << server;
}

/// On a replica, a GRANT would be an errant transaction.
QString remedyOf(const ServerConfig::Failure &failure)
{
    return failure.grant.isEmpty() ? QStringLiteral("Fix this error: %1").arg(failure.error)
                                   : QStringLiteral("Run on the master: %1").arg(failure.grant + u';');
}

/// Whether the rule has what it needs of that server. If not, adds an unknown result.
bool isReadable(const DoctorRule &rule, const InstanceKey &server, const ServerConfig &config, QList<Check> &checks)
{
    const auto failure = config.failures.constFind(rule.needs);
    if (failure == config.failures.cend())
        return true;
    addResult(
        checks, kUnknownRule, server,
        {QStringLiteral("The rule %1 could not be checked.").arg(rule.name), remedyOf(*failure), CheckSeverity::Info});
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
                 error.isEmpty() ? QStringLiteral("Check that it is running and reachable.") : remedyOf({error}),
                 server->marks.downtime ? CheckSeverity::Info : CheckSeverity::Critical});
        } else if (server->instance.isBinlogServer()) {
            continue;
        } else if (config == configs.cend() || config->variables.isEmpty()) {
            addResult(checks, kUnknownRule, key,
                      {QStringLiteral("Its settings have not been read, so no rule was checked."),
                       config == configs.cend() ? command(u"doctor"_s, key)
                                                : remedyOf(config->failures.value(Part::Variables)),
                       CheckSeverity::Info});
        } else {
            subjects.push_back(
                {all, *server, server->instance, *config, key == all.master.key, all.candidates.contains(server)});
        }
    }
    return subjects;
}

/// In `words`, `%2` stands for anything.
bool isSaid(const QStringList &statements, QStringView words, const InstanceKey &server)
{
    const QStringList parts = words.toString().split(u"%2"_s).replaceInStrings(u"%1"_s, server.toString());
    return std::ranges::any_of(statements, [&parts](const QString &said) {
        return said.contains(parts.first()) && said.contains(parts.last());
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

QList<Check> checkCluster(const Cluster &cluster, const ServerConfigs &configs, const Policy &policy,
                          const QStringList &silenced, const FleetSize &fleet)
{
    const ServerPtr master = cluster.master();
    if (!master)
        return {};
    QList<Check> checks;
    doctor::Overview all = doctor::overviewOf(cluster, *master, configs, policy);
    all.fleet = fleet;
    const std::vector<doctor::Subject> subjects = doctor::subjectsOf(all, configs, checks);
    for (const doctor::DoctorRule &rule : doctor::kDoctorRules) {
        if (silenced.contains(rule.name))
            continue;
        for (const doctor::Subject &s : subjects) {
            if (!applies(rule.scope, s))
                continue;
            const bool hasMaster = rule.scope != doctor::AppliesTo::Candidates
                || isReadable(rule, master->key(), all.masterConfig, checks);
            if (!isReadable(rule, s.instance.key, s.config, checks) || !hasMaster)
                continue;
            if (const doctor::Verdict advice = rule.verdict(s))
                doctor::addResult(checks, rule.name, s.instance.key, *advice);
        }
    }
    std::stable_sort(checks.begin(), checks.end(), [](const Check &a, const Check &b) {
        return std::pair(a.severity, a.rule != kUnknownRule) < std::pair(b.severity, b.rule != kUnknownRule);
    });
    return checks;
}

QList<Check> withoutRepeats(QList<Check> checks, const Readiness &readiness)
{
    // Of a cluster that is not ready, the text has the blockers only.
    QStringList said;
    if (readiness.ready()) {
        said << u"%1: %2 (%2)"_s.arg(readiness.master.toString(), readiness.whyMayLose);
    } else if (!readiness.successor.isValid()) {
        said << toText(readiness);
    }
    for (const QString &warning : readiness.warnings)
        said << u' ' + warning;
    for (Check &check : checks) {
        for (const doctor::DoctorRule &rule : doctor::kDoctorRules) {
            if (rule.name == check.rule && !rule.inReadiness.isEmpty())
                check.servers.removeIf(
                    [&](const InstanceKey &key) { return doctor::isSaid(said, rule.inReadiness, key); });
        }
    }
    checks.removeIf([](const Check &check) { return check.servers.isEmpty(); });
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
