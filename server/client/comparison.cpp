// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/comparison.h"

#include <QDateTime>
#include <QSet>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr Duration kShadowIsSlowerBy = 30s;
constexpr Duration kShadowIsFasterBy = 10min;

InstanceKey reportedKey(const QJsonValue &key)
{
    return key[u"Hostname"].isString() ? InstanceKey{key[u"Hostname"].toString(), key[u"Port"].toInt()}
                                       : InstanceKey{key[u"host"].toString(), key[u"port"].toInt()};
}

QString nameOrNone(const InstanceKey &key)
{
    return key.port > 0 && !key.host.isEmpty() && key.host != u"_" ? key.toString() : u"none"_s;
}

/// Reads a time of either backend as if it were UTC.
Wall reportedTime(const QJsonValue &text)
{
    const QDateTime time = QDateTime::fromString(text.toString().left(19).replace(u' ', u'T') + u'Z', Qt::ISODate);
    return time.isValid() ? Wall(std::chrono::seconds(time.toSecsSinceEpoch())) : Wall{};
}

bool isSameServer(const QJsonObject &one, const QJsonObject &other)
{
    constexpr qint64 kMostSecondsApart = 30;
    const auto same = [&](QStringView member) { return one[member] == other[member]; };
    return one[u"IsLastCheckValid"].toBool() && same(u"ServerID") && same(u"ServerUUID") && same(u"Version")
        && std::abs(one[u"Uptime"].toInteger() - other[u"Uptime"].toInteger()) <= kMostSecondsApart;
}

bool isOnlyBatons(const QString &problem, const QJsonObject &server)
{
    static const QStringList codes{u"TwoWriteableMasters"_s, u"WriteableReplica"_s,      u"ReplicaOfReplacedMaster"_s,
                                   u"SeparatedServer"_s,     u"LockedSemiSyncReplica"_s, u"UnwritableMaster"_s,
                                   u"offline_mode"_s};
    return codes.contains(problem) || (problem == u"errant_gtid" && server[u"Version"].toString().contains(u"MariaDB"));
}

QStringList problemsOf(const ReportedFleet &fleet, const InstanceKey &key)
{
    QStringList problems =
        fleet.analyses.value(key) + fleet.servers.value(key).value(u"Problems").toVariant().toStringList();
    for (const QString &timing : {u"NoProblem"_s, u"replication_lag"_s, u"not_recently_checked"_s})
        problems.removeAll(timing);
    problems.sort();
    problems.removeDuplicates();
    return problems;
}

/// An alias takes a moment to reach a new master, so the one that the master suggests counts, too.
QString aliasIn(const ReportedFleet &fleet, const QString &cluster)
{
    const QJsonObject master = fleet.servers.value(InstanceKey::fromString(cluster).valueOr({}));
    for (const QString &alias : {fleet.aliases.value(cluster), master[u"SuggestedClusterAlias"].toString()}) {
        if (!alias.isEmpty() && alias != cluster)
            return alias;
    }
    return u"none"_s;
}

class Comparison
{
public:
    Comparison(const ReportedFleet &theirs, const ReportedFleet &ours) : m_theirs(theirs), m_ours(ours) {}

    QList<Difference> run()
    {
        add({u"global-recoveries"_s, u"all clusters"_s, m_theirs.globalRecoveries, m_ours.globalRecoveries,
             u"Each has its own switch. After the cut-over, Baton has orchestrator's."_s});
        matchServers();
        for (const auto &[theirs, ours] : std::as_const(m_matches).asKeyValueRange()) {
            compareSource(theirs, ours);
            compareCluster(m_theirs.servers[theirs], m_ours.servers[ours]);
            compareLocation(m_theirs.servers[theirs], m_ours.servers[ours], theirs.toString());
            compareProblems(theirs, ours);
            compareDecisions(m_theirs.servers[theirs], m_ours.servers[ours], theirs.toString());
        }
        return m_found;
    }

private:
    void add(const Difference &difference)
    {
        if (difference.orchestrator != difference.baton && !m_found.contains(difference))
            m_found << difference;
    }

    /// Baton's key for a server that orchestrator has under another one; invalid unless exactly one fits.
    InstanceKey otherNameOf(const QJsonObject &server) const
    {
        const QList<InstanceKey> sameId = m_byServerId.values(server[u"ServerID"].toInteger());
        QList<InstanceKey> fitting;
        std::ranges::copy_if(sameId, std::back_inserter(fitting),
                             [&](const InstanceKey &key) { return isSameServer(server, m_ours.servers[key]); });
        return fitting.size() == 1 ? fitting.first() : InstanceKey();
    }

    void matchServers()
    {
        for (const auto &[key, server] : m_ours.servers.asKeyValueRange())
            m_byServerId.insert(server[u"ServerID"].toInteger(), key);
        QSet<InstanceKey> matched;
        for (const auto &[key, server] : m_theirs.servers.asKeyValueRange()) {
            const InstanceKey ours = m_ours.servers.contains(key) ? key : otherNameOf(server);
            const bool isListedTwice = ours != key && m_theirs.servers.contains(ours);
            matched << ours;
            if (ours.isValid() && !isListedTwice)
                m_matches.insert(key, ours);
            if (isListedTwice)
                add({u"server"_s, key.toString(), u"listed"_s, u"listed as %1"_s.arg(ours.toString()),
                     u"Baton lists a server once, even if it has several addresses."_s, true});
            else if (ours.isValid())
                add({u"server"_s, key.toString(), key.toString(), ours.toString(),
                     u"This seems to be one server with two names. Compare HostnameResolveMethod and MySQLHostnameResolveMethod."_s});
            else
                add({u"server"_s, key.toString(), u"listed"_s, u"not listed"_s,
                     server[u"IsLastCheckValid"].toBool()
                         ? u"Baton has not discovered it. Add it, or another server of its cluster, to DiscoverySeeds."_s
                         : u"orchestrator cannot reach it, and remembers it from earlier."_s});
            m_names.insert(key.toString(), ours.isValid() ? ours.toString() : key.toString());
        }
        for (const auto &[key, server] : m_ours.servers.asKeyValueRange()) {
            if (!matched.contains(key))
                add({u"server"_s, key.toString(), u"not listed"_s, u"listed"_s,
                     server[u"IsLastCheckValid"].toBool()
                         ? QString()
                         : u"Baton cannot reach it. It lists seeds and sources before they respond."_s});
        }
    }

    void compareSource(const InstanceKey &theirKey, const InstanceKey &ourKey)
    {
        const QJsonObject server = m_theirs.servers[theirKey];
        const QString theirs = nameOrNone(reportedKey(server[u"MasterKey"]));
        const QString ours = nameOrNone(reportedKey(m_ours.servers[ourKey][u"MasterKey"]));
        if (m_names.value(theirs, theirs) == ours)
            return;
        const bool isLeftOver = ours == u"none" && !server[u"ReadOnly"].toBool()
            && !server[u"ReplicationIOThreadRuning"].toBool() && !server[u"ReplicationSQLThreadRuning"].toBool();
        add({u"source"_s, theirKey.toString(), theirs, ours,
             isLeftOver ? u"Baton ignores a stopped CHANGE MASTER that is left over on a master."_s : QString(),
             isLeftOver});
    }

    void compareCluster(const QJsonObject &theirServer, const QJsonObject &ourServer)
    {
        const QString theirs = theirServer[u"ClusterName"].toString(), ours = ourServer[u"ClusterName"].toString();
        const bool isGroup = !ourServer[u"ReplicationGroupName"].toString().isEmpty();
        if (m_names.value(theirs, theirs) != ours)
            return add({u"cluster"_s, theirs, theirs, ours,
                        isGroup ? u"Baton shows a group or a Galera cluster as one cluster."_s : QString(), isGroup});
        const QString ourAlias = aliasIn(m_ours, ours);
        add({u"alias"_s, theirs, aliasIn(m_theirs, theirs), ourAlias,
             ourAlias == u"none" ? u"An alias that was set by hand is only in orchestrator's backend."_s : QString()});
        const auto text = [](bool isOn) { return isOn ? u"on"_s : u"off"_s; };
        add({u"automatic-failover"_s, theirs, text(m_theirs.failingOver.contains(theirs)),
             text(m_ours.failingOver.contains(ours)), u"RecoverMasterClusterFilters names it for only one of them."_s});
        add({u"intermediate-recovery"_s, theirs, text(m_theirs.recoveringIntermediates.contains(theirs)),
             text(m_ours.recoveringIntermediates.contains(ours)),
             u"RecoverIntermediateMasterClusterFilters names it for only one of them."_s});
    }

    void compareLocation(const QJsonObject &theirs, const QJsonObject &ours, const QString &name)
    {
        const auto compare = [&](const QString &kind, const QString &member) {
            const auto text = [&member](const QJsonObject &server) {
                return server[member].toString().isEmpty() ? u"none"_s : server[member].toString();
            };
            add({kind, name, text(theirs), text(ours), u"Compare %1Pattern and Detect%1Query."_s.arg(member)});
        };
        compare(u"data-center"_s, u"DataCenter"_s);
        compare(u"region"_s, u"Region"_s);
        compare(u"environment"_s, u"PhysicalEnvironment"_s);
    }

    void compareProblems(const InstanceKey &theirKey, const InstanceKey &ourKey)
    {
        const auto text = [](const QStringList &list) { return list.isEmpty() ? u"none"_s : list.join(u", "); };
        const QStringList theirs = problemsOf(m_theirs, theirKey), ours = problemsOf(m_ours, ourKey);
        QStringList common = ours;
        common.removeIf(
            [&](const QString &one) { return !theirs.contains(one) && isOnlyBatons(one, m_ours.servers[ourKey]); });
        add({u"problems"_s, theirKey.toString(), text(theirs), text(ours),
             common == theirs ? u"orchestrator does not check for this."_s : QString(), common == theirs});
    }

    void compareDecisions(const QJsonObject &theirs, const QJsonObject &ours, const QString &name)
    {
        const QString reason = u"Each has its own backend. Run this command with -copy."_s;
        const auto downtime = [](const QJsonObject &server) {
            return server[u"IsDowntimed"].toBool() ? u"yes"_s : u"no"_s;
        };
        add({u"downtime"_s, name, downtime(theirs), downtime(ours), reason});
        add({u"promotion-rule"_s, name, theirs[u"PromotionRule"].toString(), ours[u"PromotionRule"].toString(),
             reason});
    }

    const ReportedFleet &m_theirs, &m_ours;
    QMultiHash<qint64, InstanceKey> m_byServerId; ///< Baton's servers
    QMap<InstanceKey, InstanceKey> m_matches;     ///< orchestrator's key → Baton's
    QHash<QString, QString> m_names;              ///< the same as texts, with second addresses
    QList<Difference> m_found;
};

Wall timeOf(const QJsonValue &verdict)
{
    const QDateTime time = QDateTime::fromString(verdict[u"at"].toString(), Qt::ISODateWithMs);
    return Wall(std::chrono::milliseconds(time.toMSecsSinceEpoch()));
}

/// The shadow records a plan or a refusal once, when it has found the failure. orchestrator may be a little faster, or be blocked for a while.
QJsonValue verdictFor(const ComparedRecovery &recovery, const QJsonArray &verdicts, const QJsonArray &recoveries)
{
    const auto distance = [&](Wall at) { return std::chrono::abs(at - recovery.at); };
    // A server can fail repeatedly. Only an earlier attempt that promoted no server may be about the same failure.
    const auto belongsToAnother = [&](Wall at) {
        return std::any_of(recoveries.begin(), recoveries.end(), [&](const QJsonValue &other) {
            const Wall start = startOf(other);
            return reportedKey(other[u"AnalysisEntry"][u"AnalyzedInstanceKey"]) == recovery.failed
                && (start > recovery.at || reportedKey(other[u"SuccessorKey"]).isValid())
                && at <= start + kShadowIsSlowerBy && std::chrono::abs(at - start) < distance(at);
        });
    };
    QJsonValue nearest;
    for (const QJsonValue one : verdicts) {
        if (reportedKey(one[u"plan"][u"failed"]) != recovery.failed)
            continue;
        const Wall at = timeOf(one);
        if (at >= recovery.at - kShadowIsFasterBy && at <= recovery.at + kShadowIsSlowerBy && !belongsToAnother(at)
            && (nearest.isNull() || distance(at) < distance(timeOf(nearest))))
            nearest = one;
    }
    return nearest;
}

} // namespace

Result<ReportedFleet> ReportedFleet::from(const QJsonArray &instances, const QJsonArray &clusters,
                                          const QJsonArray &analyses)
{
    ReportedFleet fleet;
    for (const QJsonValue server : instances) {
        if (!server[u"Key"][u"Hostname"].isString())
            return Error{ErrorCode::InvalidArgument, u"all-instances does not return servers"_s};
        fleet.servers.insert(reportedKey(server[u"Key"]), server.toObject());
        if (const Wall seen = reportedTime(server[u"LastSeenTimestamp"]); seen != Wall{})
            fleet.m_now = std::max(fleet.m_now,
                                   seen + std::chrono::seconds(server[u"SecondsSinceLastSeen"][u"Int64"].toInteger()));
    }
    for (const QJsonValue cluster : clusters) {
        fleet.aliases.insert(cluster[u"ClusterName"].toString(), cluster[u"ClusterAlias"].toString());
        if (cluster[u"HasAutomatedMasterRecovery"].toBool())
            fleet.failingOver.insert(cluster[u"ClusterName"].toString());
        if (cluster[u"HasAutomatedIntermediateMasterRecovery"].toBool())
            fleet.recoveringIntermediates.insert(cluster[u"ClusterName"].toString());
    }
    for (const QJsonValue analysis : analyses)
        fleet.analyses[reportedKey(analysis[u"AnalyzedInstanceKey"])] << analysis[u"Analysis"].toString();
    return fleet;
}

Duration ReportedFleet::downtimeLeft(const InstanceKey &key) const
{
    const QJsonObject server = servers.value(key);
    if (!server[u"IsDowntimed"].toBool() || m_now == Wall{})
        return Duration::zero();
    return std::max<Duration>(1s, reportedTime(server[u"DowntimeEndTimestamp"]) - m_now);
}

QList<Difference> differencesOf(const ReportedFleet &orchestrator, const ReportedFleet &baton)
{
    return Comparison(orchestrator, baton).run();
}

Wall startOf(const QJsonValue &recovery)
{
    const qint64 nanoseconds = recovery[u"UID"].toString().section(u':', 0, 0).toLongLong();
    return Wall(std::chrono::duration_cast<Duration>(std::chrono::nanoseconds(nanoseconds)));
}

QList<ComparedRecovery> compareRecoveries(const QJsonArray &recoveries, const QJsonObject &shadow)
{
    QList<ComparedRecovery> compared;
    for (const QJsonValue recovery : recoveries) {
        const QJsonValue entry = recovery[u"AnalysisEntry"];
        ComparedRecovery one{
            startOf(recovery), entry[u"Analysis"].toString(), reportedKey(entry[u"AnalyzedInstanceKey"]), {}};
        if (one.at < reportedTime(shadow[u"since"]) || recovery[u"RecoveryEndTimestamp"].toString().isEmpty())
            continue;
        one.promoted = reportedKey(recovery[u"SuccessorKey"]);
        const QJsonValue verdict = verdictFor(one, shadow[u"plans"].toArray(), recoveries);
        const QJsonValue plan = verdict[u"plan"];
        // A later refusal may be due to what orchestrator had changed by then.
        one.isRefused = verdict[u"refused"].toBool() && timeOf(verdict) <= one.at;
        // A plan that only repoints replicas has no new master to compare.
        if (const InstanceKey planned = reportedKey(plan[u"successor"]); planned.isValid())
            one.planned = planned;
        const QJsonArray replicas = one.differs() ? plan[u"replicas"].toArray() : QJsonArray();
        QStringList reasons;
        for (const QJsonValue replica : replicas) {
            if (const InstanceKey key = reportedKey(replica[u"key"]); key == one.promoted || key == one.planned)
                reasons << u"%1: %2."_s.arg(key.toString(), replica[u"why"].toString());
        }
        one.reason = verdict[u"refused"].toBool()
            ? u"The shadow refused at %1: %2"_s.arg(verdict[u"at"].toString(), plan[u"summary"].toString())
            : reasons.join(u' ');
        compared.prepend(one);
    }
    return compared;
}

QList<Difference> recoveriesOnlyOfShadow(const QJsonArray &recoveries, const QJsonObject &shadow)
{
    QList<Difference> found;
    for (const QJsonValue verdict : shadow[u"plans"].toArray()) {
        const InstanceKey failed = reportedKey(verdict[u"plan"][u"failed"]);
        const Wall at = timeOf(verdict);
        const auto isSame = [&](const QJsonValue &recovery) {
            return reportedKey(recovery[u"AnalysisEntry"][u"AnalyzedInstanceKey"]) == failed
                && at >= startOf(recovery) - kShadowIsFasterBy && at <= startOf(recovery) + kShadowIsSlowerBy;
        };
        if (!verdict[u"refused"].toBool() && at >= reportedTime(shadow[u"since"])
            && std::none_of(recoveries.begin(), recoveries.end(), isSame))
            found << Difference{u"shadow-recovery"_s, failed.toString(), u"has made no recovery"_s,
                                u"would have recovered at "_s + toIsoText(at), verdict[u"plan"][u"summary"].toString()};
    }
    return found;
}

} // namespace baton
