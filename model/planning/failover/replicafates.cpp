// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/replicafates.h"

#include "model/planning/channels.h"
#include "model/planning/failover/donors.h"
#include "model/topology/multisource.h"

namespace baton {

namespace {

/// Why the channel of a multi-source replica cannot be pointed to the successor; empty when it can, and for replicas with one master.
Phrase channelObstacle(const Instance &replica, const FailoverCase &c)
{
    if (!replica.isMultiSource())
        return {};
    const QString channel = describeChannel(replica.replication);
    if (countingOf(replica) == GtidUse::None && !replica.version.isMariaDb() && !c.policy.pseudoGtid)
        return Phrase(u"%1 replicates without GTID, so its position below %2 is not known; point it there by hand")
            .arg(channel, c.successor->key().toString());
    if (const Phrase left = leftOutObstacle(replica, c.successor->instance); !left.isEmpty())
        return left;
    QList<const Instance *> tree{&c.failed->instance};
    for (const ServerPtr &sibling : c.replicas) {
        if (!sibling->instance.isMultiSource())
            tree << &sibling->instance;
    }
    const Phrase shared = sharedDomain(replica, tree);
    return shared.isEmpty() ? Phrase() : Phrase(u"%1 cannot continue by GTID: %2").arg(channel, shared);
}

/// How many transactions a sibling has received and the successor will not have. A replica that uses coordinates does not report the GTIDs
/// that it has received; then the coordinates in the master's binary log tell whether there are any.
qint64 countExtra(const Instance &sibling, const Received &received, const FailoverCase &c)
{
    if (received.counting == c.received.counting)
        return countMissing(c.received, received);
    const bool hasReadMore = c.received.coordinates < received.coordinates;
    const auto applied = MariaDbGtidPosition::parse(sibling.gtidExecuted).valueOr({});
    const qint64 ahead =
        c.received.counting == GtidUse::MariaDb ? qint64(c.received.position.countMissingFrom(applied)) : 0;
    return std::max(ahead, qint64(hasReadMore));
}

/// Whether the sibling's place below the successor can be found. MariaDB keeps a GTID position even for replicas that use coordinates, and
/// they can continue from there.
bool countAlike(const Instance &sibling, const Received &received, const FailoverCase &c)
{
    if (sibling.version.isMariaDb() && c.successor->instance.version.isMariaDb())
        return true;
    return received.counting == c.received.counting && (received.counting != GtidUse::None || c.policy.pseudoGtid);
}

/// Why this reachable sibling cannot follow the successor; empty when it can.
Phrase lossReason(const Server &sibling, const Received &received, const FailoverCase &c)
{
    const QString successor = c.successor->key().toString();
    const Instance &instance = sibling.instance;
    if (const Phrase obstacle = channelObstacle(instance, c); !obstacle.isEmpty())
        return obstacle;
    if (!countAlike(instance, received, c))
        return Phrase(u"it does not replicate by the GTIDs that %1 uses").arg(successor);
    if (const Status can = canFollow(sibling, *c.successor, c.policy); !can.ok())
        return can.error().message;
    if (const qint64 extra = countExtra(instance, received, c); extra > 0 && !keepsMore(sibling, c))
        return Phrase(u"it has received %1 that %2 lacks: %3; its IO thread is stopped, and it keeps them")
            .arg(transactionsText(extra), successor, describeMissing(c.received, received));
    if (const qint64 gone = goneFrom(c.successor->instance, instance); gone > 0)
        return Phrase(u"%1 has purged %2 that it has not applied").arg(successor, transactionsText(gone));
    const bool asksByOwnLog = sibling.instance.replication.usingGtid.compare(u"Current_Pos", Qt::CaseInsensitive) == 0;
    if (received.counting == GtidUse::MariaDb && received.errant > 0 && asksByOwnLog)
        return Phrase(u"it has %1 of its own and replicates by Current_Pos").arg(transactionsText(received.errant));
    return {};
}

ReplicaAccount accountOf(const Candidate &candidate, int rank, const FailoverCase &c)
{
    const Server &replica = *candidate.server;
    ReplicaAccount account{replica.key(), ReplicaFate::Reattached, candidate.eligible ? rank : 0, candidate.why, 0};
    if (candidate.server == c.successor) {
        account.fate = ReplicaFate::Promoted;
        return account;
    }
    if (!isReachable(replica)) {
        account.fate = ReplicaFate::Lost;
        account.why =
            QStringLiteral("it does not respond; when it returns it will be found replicating from the dead master");
        return account;
    }
    const Received received = receivedBy(replica, c.replicas, c.failed.get());
    account.missing = countMissing(received, c.received);
    if (const Phrase reason = lossReason(replica, received, c); !reason.isEmpty()) {
        account.fate = ReplicaFate::Lost;
        account.why = reason;
        return account;
    }
    if (replica.instance.isMultiSource())
        account.why =
            account.why.then(Phrase(u"of its channels only %1 goes on below %2")
                                 .arg(describeChannel(replica.instance.replication), c.successor->key().toString()));
    if (keepsMore(replica, c))
        account.why = account.why.then(Phrase(u"it keeps %1 that %2 lacks: %3")
                                           .arg(transactionsText(countMissing(c.received, received)),
                                                c.successor->key().toString(), describeMissing(c.received, received)));
    if (threadsOf(replica.key(), c) != Threads::Both) {
        account.why = account.why.then(
            Phrase(u"it is pointed to %1 and what was stopped is not started").arg(c.successor->key().toString()));
    }
    return account;
}

} // namespace

Threads threadsOf(const InstanceKey &replica, const FailoverCase &failover)
{
    const Cluster &before = failover.terms.before ? *failover.terms.before : failover.cluster;
    const ServerPtr known = before.find(replica);
    return known ? threadsLeftRunning(*known) : Threads::Both;
}

bool keepsMore(const Server &replica, const FailoverCase &failover)
{
    const Threads threads = threadsOf(replica.key(), failover);
    return replica.instance.isMultiSource() && countingOf(replica.instance) == GtidUse::MySql
        && (threads == Threads::Both || threads == Threads::Applier)
        && countMissing(failover.received, receivedBy(replica, failover.replicas, failover.failed.get())) > 0;
}

bool isMatched(const Server &replica, const FailoverCase &failover)
{
    // A multi-source replica on MariaDB changes to GTID, because its relay log may not reach back to a Pseudo-GTID entry.
    const bool goesByGtid = replica.instance.isMultiSource() && replica.instance.version.isMariaDb();
    return !goesByGtid && failover.policy.pseudoGtid && countingOf(replica.instance) == GtidUse::None;
}

QString lostDelayOf(const InstanceKey &replica, const FailoverCase &failover)
{
    const ServerPtr before = failover.terms.before ? failover.terms.before->find(replica) : nullptr;
    const ServerPtr now = failover.cluster.find(replica);
    const qint64 delay = before ? before->instance.replication.sqlDelay : 0;
    return now && delay > now->instance.replication.sqlDelay ? QString::number(delay) : QString();
}

Phrase feedObstacle(const FailoverCase &failover)
{
    const Instance &failed = failover.failed->instance;
    const Replication &link = failed.replication;
    // MySQL 5.6 and MariaDB before 10.11 do not show replicate-rewrite-db.
    const bool showsAll =
        failed.version.isMariaDb() ? failed.version.isAtLeast(10, 11) : failed.version.isAtLeast(5, 7);
    if (link.hasFilters)
        return Phrase(u"%1 left out a part of it%2")
            .arg(failed.key.toString(), link.filters.isEmpty() ? QString() : QStringLiteral(" (%1)").arg(link.filters));
    if (failover.successor->instance.replication.hasFilters)
        return Phrase(u"%1 has replication filters of its own").arg(failover.successor->key().toString());
    return showsAll
        ? Phrase()
        : Phrase(u"%1 does not report whether it renamed schemas (replicate-rewrite-db)").arg(failed.key.toString());
}

Phrases feedsLeftToPeople(const FailoverCase &failover)
{
    const Instance &failed = failover.failed->instance;
    const QString successor = failover.successor->key().toString();
    const Phrase how = failed.version.isMariaDb()
        ? Phrase(u"SET GLOBAL replicate_…, CHANGE MASTER TO MASTER_HOST='%1', MASTER_PORT=%2, …")
        : Phrase(u"CHANGE REPLICATION FILTER …, CHANGE REPLICATION SOURCE TO SOURCE_HOST='%1', SOURCE_PORT=%2, …");
    Phrases left;
    const auto leave = [&](const InstanceKey &feeder, const Phrase &why) {
        left
            << Phrase(
                   u"%1 does not go on replicating from %2, as %3 did: %4. Set that up by hand, with the filters that %3 "
                   "had: %5")
                   .arg(successor, feeder.toString(), failed.key.toString(), why,
                        how.arg(feeder.host).arg(feeder.port));
    };
    const InstanceKey feeder = feederOf(failover.cluster, *failover.failed);
    if (const Phrase why = feeder.isValid() ? feedObstacle(failover) : Phrase(); !why.isEmpty())
        leave(feeder, why);
    for (const Replication &link : failed.otherChannels) {
        if (!failover.cluster.find(link.master))
            leave(link.master, QStringLiteral("it takes over one channel only"));
    }
    return left;
}

QList<ReplicaAccount> accountReplicas(const FailoverCase &failover)
{
    QList<ReplicaAccount> accounts;
    for (const Candidate &candidate : failover.candidates)
        accounts << accountOf(candidate, int(accounts.size()) + 1, failover);
    return accounts;
}

} // namespace baton
