// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/missingtransactions.h"
#include "model/planning/claims.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/failover/donors.h"
#include "model/topology/drainedservers.h"
#include "model/topology/groups.h"
#include "model/topology/multisource.h"
#include "model/topology/skippedtransactions.h"
#include "model/topology/stalledreplicas.h"

#include <algorithm>
#include <bit>
#include <tuple>

namespace baton {

namespace {

/// One replica as it is compared with the others. The server's key is compared last, so the order is strict.
struct Standing : Holding {
    explicit Standing(const Holding &holding) : Holding(holding) {}
    Phrase veto;
    ServerPtr donor;         ///< the replica from which it can fetch what it lacks
    qint64 lost = 0;         ///< transactions that it cannot fetch from any replica
    int ahead = 0;           ///< how many replicas got further in the master's log, where only coordinates tell
    int lower = 0;           ///< how many replicas run a lower major version
    int stranded = 0;        ///< how many reachable siblings could not replicate from it
    bool applied = false;    ///< it has applied everything that it has received
    bool mayHaveGap = false; ///< see mayHaveDiscardedOwn()
    bool stopped = false;    ///< an operator had stopped its replication, maybe for work on that server
};

int formatRank(const QString &format)
{
    constexpr std::array<QStringView, 3> kOrder{u"STATEMENT", u"MIXED", u"ROW"};
    int rank = 0;
    while (rank < int(kOrder.size()) && format.compare(kOrder[rank], Qt::CaseInsensitive) != 0)
        ++rank;
    return rank;
}

Phrase vetoOfMarks(const Server &replica, const Policy &policy)
{
    if (const QString seed = claimHolder(replica, ClaimKind::Seed); !seed.isEmpty())
        return Phrase(u"it is being overwritten by %1").arg(seed);
    if (replica.marks.promotionRule == PromotionRule::MustNot)
        return QStringLiteral("its promotion rule is must_not");
    if (hostMatches(policy.promotionIgnoreHosts, replica.key()))
        return QStringLiteral("PromotionIgnoreHostnameFilters names it");
    return {};
}

/// Rules out replicas that failed at a step of this failover, and replicas that leave out data or may be switched off, unless an operator asked for that one.
Phrase vetoOfTerms(const Server &replica, const FailoverTerms &terms)
{
    const auto unable = terms.lessons.unable.constFind(replica.key());
    if (unable != terms.lessons.unable.cend())
        return *unable;
    if (mayBeSwitchedOff(replica) && terms.successor != replica.key())
        return QStringLiteral("it is drained, and may be switched off; undrain it, or name it as the new master");
    if (leavesOutData(replica.instance) && terms.successor != replica.key())
        return Phrase(u"it filters out part of the data (%1)")
            .arg(replica.instance.replication.hasFilters ? QStringLiteral("replication filters")
                                                         : QStringLiteral("binlog_do_db or binlog_ignore_db"));
    return {};
}

Phrase vetoOfLogs(const Standing &standing)
{
    const Server &replica = *standing.server;
    const Instance &instance = replica.instance;
    if (!replica.observation.valid())
        return QStringLiteral("it does not respond");
    if (const WriteTrouble &trouble = replica.observation.writeTrouble; trouble.hindrance == WriteHindrance::Storage)
        return Phrase(u"it could not write either: %1").arg(trouble.text);
    if (cannotCatchUp(instance))
        return describeStall(instance).worded(describeStall(instance).section(QStringLiteral(". "), 0, 0));
    if (const Status outside = checkOutsideGroup(instance); !outside.ok())
        return outside.error().message;
    if (instance.offlineMode)
        return QStringLiteral("it is offline (offline_mode), so applications could not connect");
    if (instance.isBinlogServer())
        return QStringLiteral("it is a binlog server");
    if (instance.isMultiSource())
        return Phrase(u"it replicates from other masters too: %1").arg(describeOtherChannels(instance));
    if (!instance.logBin)
        return QStringLiteral("it has no binary log");
    if (!instance.logReplicaUpdates)
        return QStringLiteral("it does not log what it replicates (log_replica_updates)");
    if (!standing.received.readable)
        return QStringLiteral("its GTID position cannot be read");
    const Replication &link = instance.replication;
    if (link.sqlThread != ThreadState::Running && link.lastSqlErrno != 0 && !standing.applied) {
        return Phrase(u"its SQL thread stopped by error %1 and cannot apply what it received").arg(link.lastSqlErrno);
    }
    // The backend's rows have neither the error's number nor the GTIDs that were received.
    if (link.sqlThread == ThreadState::Stopped && link.lastSqlErrno == 0 && !link.lastSqlError.isEmpty()
        && link.read != link.executed)
        return QStringLiteral("its SQL thread has stopped with an error");
    return {};
}

/// Why a ban on failovers out of a data centre or region rules out a replica; empty when it does not. An unknown place rules it out as
/// well, since the failover might leave the data centre or region.
Phrase vetoOfPlace(const QString &kind, const QString &own, const QString &failed, const QString &ban)
{
    if (own.isEmpty() || failed.isEmpty())
        return Phrase(u"the %1 of %2 is unknown (%3)")
            .arg(kind, own.isEmpty() ? QStringLiteral("this replica") : QStringLiteral("its master"), ban);
    return own == failed ? Phrase() : Phrase(u"it is in %1 \"%2\", not \"%3\" (%4)").arg(kind, own, failed, ban);
}

Phrase vetoOfPolicy(const Instance &replica, const Server *failed, const Policy &policy)
{
    const Instance master = failed ? failed->instance : Instance{};
    Phrase place;
    if (policy.preventCrossDataCenter)
        place = vetoOfPlace(QStringLiteral("data centre"), replica.dataCenter, master.dataCenter,
                            QStringLiteral("PreventCrossDataCenterMasterFailover"));
    if (place.isEmpty() && policy.preventCrossRegion)
        place = vetoOfPlace(QStringLiteral("region"), replica.region, master.region,
                            QStringLiteral("PreventCrossRegionMasterFailover"));
    if (!place.isEmpty())
        return place;
    const qint64 limit = policy.failPromotionOnLagMinutes * 60;
    if (limit > 0 && replica.lagSeconds.value_or(0) >= limit) {
        return Phrase(u"it lags %1 s, the limit is %2 s (FailMasterPromotionOnLagMinutes)")
            .arg(*replica.lagSeconds)
            .arg(limit);
    }
    return {};
}

Phrase vetoOfHistory(const Server &replica, const Server *failed)
{
    const Divergence missing =
        failed && replica.instance.readOnly ? missingOwnTransactions(replica, failed->instance) : Divergence();
    return missing.count == 0 ? Phrase()
                              : Phrase(u"it has lost transactions that it once wrote (%1)").arg(missing.gtids);
}

Phrase vetoOf(const Standing &standing, const Server *failed, const Policy &policy, const FailoverTerms &terms)
{
    for (const Phrase &veto :
         {vetoOfLogs(standing), vetoOfTerms(*standing.server, terms), vetoOfMarks(*standing.server, policy),
          vetoOfHistory(*standing.server, failed), vetoOfPolicy(standing.server->instance, failed, policy)}) {
        if (!veto.isEmpty())
            return veto;
    }
    return {};
}

/// Finds for each replica the donor of what it lacks, and how it compares with its siblings.
void compare(QList<Standing> &standings, const QList<Holding> &holdings, const Policy &policy,
             const FailoverTerms &terms)
{
    for (Standing &one : standings) {
        const Holding *donor = donorFor(one, holdings, policy, terms.lessons.unable);
        one.donor = donor ? donor->server : nullptr;
        one.lost = missingAfter(one, donor, holdings);
        for (const Standing &other : std::as_const(standings)) {
            if (other.server == one.server || !other.server->observation.valid())
                continue;
            one.ahead += one.received.counting == GtidUse::None && other.received.counting == GtidUse::None
                && one.received.coordinates < other.received.coordinates;
            one.lower += ServerVersion::compareMajor(other.server->instance.version, one.server->instance.version) < 0;
            one.stranded += !isAbleToFollow(*other.server, *one.server, policy);
        }
    }
}

/// Fetching or applying this many transactions takes a moment. A replica that lacks more ranks below those that lack fewer.
constexpr qint64 kSoonFetched = 1000;

/// Whether applying what it has received would take long, because the replica lags or is delayed. Servers report no lag once the master is
/// gone or their applier is stopped; then their last known lag and the number of transactions to apply decide.
bool isSlow(const Standing &standing, const Policy &policy)
{
    const Instance &instance = standing.server->instance;
    const bool stands = instance.replication.sqlThread == ThreadState::Stopped;
    const qint64 lag = instance.lagSeconds.value_or(standing.server->observation.knownLagSeconds);
    return instance.isStalled() || instance.replication.sqlDelay > 0 || lag > policy.reasonableLagSeconds
        || (!standing.applied && (stands || countUnapplied(instance) > kSoonFetched));
}

/// How much of the master's binary log it has received and not applied, whatever lag it reports: 0 below a megabyte, which is soon
/// applied, and one more for each doubling.
int backlogRank(const Replication &link)
{
    const bool sameFile = link.read.file == link.executed.file;
    const qint64 bytes = link.read.position - (sameFile ? link.executed.position : 0);
    return link.read > link.executed ? std::bit_width(quint64(std::max<qint64>(bytes, 0)) >> 20) : 0;
}

/// Also by gtidErrant: a MariaDB position does not show errant transactions once the master has written later ones.
bool hasErrant(const Standing &standing)
{
    return standing.received.errant > 0 || !standing.server->instance.gtidErrant.isEmpty();
}

/// The criteria of the ranking, the most important first. In each of them the smaller value wins.
struct Rank {
    bool isVetoed;
    bool lacksGtid;
    bool mayHaveGap;
    qint64 lostTransactions;
    int replicasAhead;
    bool isRestarting; ///< it may go down at any moment, so only the loss of transactions weighs more
    bool isDrained;
    qint64 longFetch; ///< the transactions to fetch, if they are many
    int strandedSiblings;
    bool isStoppedOrSlow;
    int backlog;
    bool isInDowntimeOrMaintenance;
    PromotionRule promotionRule;
    qint64 missingTransactions;
    bool logsNoUpdates;
    int olderSiblings;
    int binlogFormat;
    bool isInOtherDataCenter;
    bool hasErrantTransactions;
    bool hasRelayLogToApply;
    auto operator<=>(const Rank &) const = default;
};

auto orderOf(const Standing &standing, const Server *failed, const Policy &policy)
{
    const Server &server = *standing.server;
    const Instance &instance = server.instance;
    const Rank rank{
        .isVetoed = !standing.veto.isEmpty(),
        .lacksGtid = standing.received.counting == GtidUse::None,
        .mayHaveGap = standing.mayHaveGap || hasSkipped(server),
        .lostTransactions = standing.lost,
        .replicasAhead = standing.ahead,
        .isRestarting = !claimHolder(server, ClaimKind::Restart).isEmpty(),
        .isDrained = isInDrain(server),
        .longFetch = standing.missing > kSoonFetched ? standing.missing : 0,
        .strandedSiblings = standing.stranded,
        .isStoppedOrSlow = standing.stopped || isSlow(standing, policy),
        .backlog = backlogRank(instance.replication),
        .isInDowntimeOrMaintenance = server.marks.downtime.has_value() || server.marks.inMaintenance,
        .promotionRule = server.marks.promotionRule,
        .missingTransactions = standing.missing,
        .logsNoUpdates = !instance.logReplicaUpdates,
        .olderSiblings = standing.lower,
        .binlogFormat = formatRank(instance.binlogFormat),
        .isInOtherDataCenter = instance.dataCenter != (failed ? failed->instance.dataCenter : QString()),
        .hasErrantTransactions = hasErrant(standing),
        .hasRelayLogToApply = !standing.applied,
    };
    return std::tuple(rank, server.key());
}

Phrase reasonOf(const Standing &standing, const Server *failed)
{
    if (!standing.veto.isEmpty())
        return standing.veto;
    Phrases parts;
    if (standing.received.counting == GtidUse::None)
        parts << (standing.ahead == 0 ? Phrase(u"has read furthest")
                                      : Phrase(u"%1 replicas have read further").arg(standing.ahead));
    else if (standing.missing == 0)
        parts << QStringLiteral("has received everything that any replica has");
    else
        parts << Phrase(u"lacks %1 that others have received").arg(transactionsText(standing.missing));
    if (standing.donor && standing.missing == 0)
        parts << Phrase(u"holds the beginning of a transaction until it replicates from %1")
                     .arg(standing.donor->key().toString());
    else if (standing.donor)
        parts << Phrase(u"can fetch %1 of them from %2")
                     .arg(standing.missing - standing.lost)
                     .arg(standing.donor->key().toString());
    parts << Phrase(u"rule %1").arg(toString(standing.server->marks.promotionRule));
    if (standing.stranded > 0)
        parts << Phrase(u"%1 siblings could not replicate from it").arg(standing.stranded);
    if (const QString job = claimHolder(*standing.server, ClaimKind::Restart); !job.isEmpty())
        parts << Phrase(u"is being restarted by %1").arg(job);
    if (isInDrain(*standing.server))
        parts << QStringLiteral("is being drained");
    if (standing.server->marks.downtime)
        parts << QStringLiteral("in downtime");
    if (failed && standing.server->instance.dataCenter != failed->instance.dataCenter)
        parts << Phrase(u"in data centre \"%1\"").arg(standing.server->instance.dataCenter);
    if (standing.received.errant > 0)
        parts << Phrase(u"%1 errant transactions of its own").arg(standing.received.errant);
    else if (hasErrant(standing))
        parts << Phrase(u"errant transactions of its own: %1").arg(standing.server->instance.gtidErrant);
    if (standing.mayHaveGap)
        parts << QStringLiteral("may have discarded transactions that it once wrote");
    if (standing.stopped)
        parts << QStringLiteral("somebody had stopped its replication");
    if (!standing.applied)
        parts << QStringLiteral("has yet to apply what it received");
    return parts.join(QStringLiteral(", "));
}

} // namespace

QList<Candidate> rankCandidates(const Cluster &cluster, const InstanceKey &failed, const Policy &policy,
                                const FailoverTerms &terms)
{
    const ServerPtr master = cluster.find(failed);
    const QList<Holding> holdings = holdingsOf(cluster.replicasOf(failed), master.get());
    QList<Standing> standings;
    for (const Holding &holding : holdings) {
        Standing standing(holding);
        standing.applied = hasAppliedAll(holding.server->instance);
        const ServerPtr before = terms.before ? terms.before->find(holding.server->key()) : holding.server;
        standing.stopped = before && threadsLeftRunning(*before) != Threads::Both;
        standing.mayHaveGap = master && holding.server->instance.readOnly
            && (mayHaveDiscardedOwn(holding.server->instance, master->instance)
                || hasResumedWithoutOwn(*holding.server, master->instance));
        standing.veto = vetoOf(standing, master.get(), policy, terms);
        standings << standing;
    }
    compare(standings, holdings, policy, terms);
    std::sort(standings.begin(), standings.end(), [&](const Standing &a, const Standing &b) {
        return orderOf(a, master.get(), policy) < orderOf(b, master.get(), policy);
    });
    QList<Candidate> candidates;
    for (const Standing &standing : std::as_const(standings))
        candidates << Candidate{standing.server,  standing.veto.isEmpty(), reasonOf(standing, master.get()),
                                standing.missing, standing.donor,          standing.lost};
    return candidates;
}

} // namespace baton
