// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/donors.h"

#include "model/durability/serverrecord.h"
#include "model/planning/failover/deadmaster.h"
#include "model/topology/stalledreplicas.h"

#include <algorithm>

namespace baton {

namespace {

/// All transactions received by the replicas that answer and have this kind of `counting`.
Received everythingReceived(const QList<Holding> &all, GtidUse counting)
{
    Received everything;
    everything.counting = counting;
    for (const Holding &one : all) {
        if (one.received.counting == counting && one.server->observation.valid())
            everything = united(everything, one.received);
    }
    return everything;
}

/// Whether a replica can hand on what it has received: all of it will soon be in its own binary log, and no errant transactions with it.
bool handsOn(const Holding &donor)
{
    const Instance &instance = donor.server->instance;
    const Replication &link = instance.replication;
    const bool applies = link.sqlThread == ThreadState::Running || link.lastSqlErrno == 0;
    return donor.server->observation.valid() && donor.received.readable && donor.received.errant == 0
        && !instance.isMultiSource() && !leavesOutData(instance) && !cannotCatchUp(instance)
        && (applies || hasAppliedAll(instance));
}

/// Whether a delayed replica would have to apply its relay log early.
bool isHeldBack(const Holding &donor)
{
    return donor.server->instance.replication.sqlDelay > 0 && !hasAppliedAll(donor.server->instance);
}

} // namespace

Threads threadsLeftRunning(const Server &before)
{
    const Replication &link = before.instance.replication;
    const PendingRepair *repair = threadRepairOf(before);
    // A receiver that Baton restarted as a test may be stopped because of that.
    const bool receives = link.ioThread != ThreadState::Stopped || link.lastIoErrno != 0
        || before.observation.receiverWasTested() || (repair && repair->startsIoThread);
    const bool applies =
        link.sqlThread != ThreadState::Stopped || link.lastSqlErrno != 0 || (repair && repair->startsSqlThread);
    if (receives)
        return applies ? Threads::Both : Threads::Receiver;
    return applies ? Threads::Applier : Threads::None;
}

QList<Holding> holdingsOf(const QList<ServerPtr> &replicas, const Server *failed)
{
    QList<Holding> all;
    for (const ServerPtr &replica : replicas)
        all << Holding{replica, receivedBy(*replica, replicas, failed), 0};
    QMap<GtidUse, Received> everything;
    for (const GtidUse counting : {GtidUse::None, GtidUse::MySql, GtidUse::MariaDb})
        everything.insert(counting, everythingReceived(all, counting));
    for (Holding &one : all)
        one.missing = countMissing(one.received, everything.value(one.received.counting));
    std::stable_sort(all.begin(), all.end(), [](const Holding &a, const Holding &b) { return a.missing < b.missing; });
    return all;
}

/// A MariaDB's logs may begin at a recent backup, so it matters that `one` applies what it has received before it fetches.
static bool hasPurgedFor(const Holding &donor, const Holding &one)
{
    const Instance &instance = donor.server->instance;
    if (!instance.gtidLogStart)
        return goneFrom(instance, one.server->instance) > 0;
    return !one.received.position.covers(MariaDbGtidPosition::parse(*instance.gtidLogStart).valueOr({}));
}

/// Replicating from a newer major version is not supported, but a few row events usually apply, or else stop the SQL thread. It is tried
/// once in a failover, because promoting the newer server would lose all older replicas.
static bool canFetch(const Server &replica, const Server &donor, const Policy &policy, bool isFirstTry)
{
    const ServerVersion &own = replica.instance.version;
    if (!isFirstTry || ServerVersion::compareMajor(own, donor.instance.version) >= 0
        || donor.instance.binlogFormat != u"ROW")
        return isAbleToFollow(replica, donor, policy);
    Server alike = donor;
    alike.instance.version = own;
    return isAbleToFollow(replica, alike, policy);
}

const Holding *donorFor(const Holding &one, const QList<Holding> &all, const Policy &policy,
                        const QHash<InstanceKey, QString> &unable)
{
    if (one.received.counting == GtidUse::None)
        return nullptr;
    // What another replica sends makes its appliers drop the beginning of a transaction.
    const bool needsAny = one.received.counting == GtidUse::MySql && lacksRest(one.server->instance);
    const Holding *best = nullptr;
    qint64 most = 0;
    for (const Holding &other : all) {
        if (most == one.missing && (best ? !isHeldBack(*best) : !needsAny)) // usually after the first possible donor
            break;
        if (other.server == one.server || other.received.counting != one.received.counting || !handsOn(other)
            || unable.contains(other.server->key()) || hasPurgedFor(other, one)
            || !canFetch(*one.server, *other.server, policy, unable.isEmpty()))
            continue;
        const qint64 gives = countMissing(one.received, other.received);
        if (gives > most || (!best && needsAny) || (gives == most && best && isHeldBack(*best) && !isHeldBack(other))) {
            best = &other;
            most = gives;
        }
    }
    return best;
}

qint64 missingAfter(const Holding &one, const Holding *donor, const QList<Holding> &all)
{
    if (!donor)
        return one.missing;
    return countMissing(united(one.received, donor->received), everythingReceived(all, one.received.counting));
}

} // namespace baton
