// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/transactions.h"

#include "model/durability/serverrecord.h"
#include "model/gtid/divergence.h"

#include <QSet>
#include <algorithm>

namespace baton {

namespace {

GtidSet setOf(const QString &text)
{
    return GtidSet::parse(text).valueOr({});
}

MariaDbGtidPosition positionOf(const QString &text)
{
    return MariaDbGtidPosition::parse(text).valueOr({});
}

GtidSet everythingOf(const Instance &instance)
{
    return setOf(instance.gtidExecuted).united(setOf(instance.replication.retrievedGtid));
}

/// A replica that was a master once wrote transactions that every server has. Only those that no other server has are errant.
Received receivedByMySql(const Server &replica, const QList<ServerPtr> &siblings, const Server *failed)
{
    const Instance &instance = replica.instance;
    Received received{GtidUse::MySql, everythingOf(instance), {}, instance.replication.read};
    received.readable =
        GtidSet::parse(instance.gtidExecuted).ok() && GtidSet::parse(instance.replication.retrievedGtid).ok();
    if (instance.serverUuid.isEmpty())
        return received;
    GtidSet own = received.set.onlyUuid(instance.serverUuid);
    if (own.isEmpty())
        return received;
    for (const ServerPtr &sibling : siblings) {
        if (sibling->key() != replica.key())
            own = own.subtracted(everythingOf(sibling->instance));
    }
    if (failed)
        own = own.subtracted(setOf(failed->instance.gtidExecuted));
    // The record of a new master is newer than its last probe.
    if (const DurabilityRecord *record = failed ? durabilityOf(*failed) : nullptr)
        own = own.subtracted(setOf(record->required));

    received.errant = own.count();
    received.set = received.set.subtracted(own);
    return received;
}

/// Whether another server's position shows that `serverId` wrote in this domain as a master.
bool isKnownWriter(quint32 domain, quint32 serverId, const Server &replica, const QList<ServerPtr> &siblings,
                   const Server *failed)
{
    const auto shows = [&](const QString &text) {
        const QMap<quint32, MariaDbGtidPosition::Last> domains = positionOf(text).domains();
        return domains.contains(domain) && domains.value(domain).serverId == serverId;
    };
    const bool siblingShows = std::any_of(siblings.cbegin(), siblings.cend(), [&](const ServerPtr &sibling) {
        return sibling->key() != replica.key()
            && (shows(sibling->instance.gtidExecuted) || shows(sibling->instance.replication.retrievedGtid));
    });
    return siblingShows || (failed && shows(failed->instance.gtidExecuted));
}

QString textOf(quint32 domain, MariaDbGtidPosition::Last last)
{
    return QStringLiteral("%1-%2-%3").arg(domain).arg(last.serverId).arg(last.sequence);
}

/// In how many domains the replica wrote transactions that no other server knows.
int ownDomains(const Instance &replica, const QList<ServerPtr> &siblings, const Server *failed)
{
    auto unknown = MariaDbBinlogState::parse(replica.gtidBinlogState).valueOr({}).last();
    unknown.removeIf([&replica](const auto &one) { return one.key().second != replica.serverId; });
    bool isAnyReported = false;
    const auto compareWith = [&](const Instance &other) {
        const auto known = loggedOrApplied(other).last();
        isAnyReported = isAnyReported || !other.gtidBinlogState.isEmpty();
        unknown.removeIf([&known](const auto &one) { return one.value() <= known.value(one.key(), 0); });
    };
    // This runs for each replica, so the others are read only while there is something to look for.
    if (failed && !unknown.isEmpty())
        compareWith(failed->instance);
    for (auto sibling = siblings.cbegin(); sibling != siblings.cend() && !unknown.isEmpty(); ++sibling) {
        if ((*sibling)->key() != replica.key)
            compareWith((*sibling)->instance);
    }
    return isAnyReported ? int(unknown.size()) : 0;
}

/// A MariaDB position only names the last writer of each domain. If that is the replica itself, past what it has received from its master,
/// and no other server knows of that writer, the replica's last transactions there are errant.
Received receivedByMariaDb(const Server &replica, const QList<ServerPtr> &siblings, const Server *failed)
{
    const Instance &instance = replica.instance;
    const MariaDbGtidPosition heard = positionOf(instance.replication.retrievedGtid);
    const MariaDbGtidPosition all = heard.merged(positionOf(instance.gtidExecuted));
    Received received{GtidUse::MariaDb, {}, all, instance.replication.read};
    received.readable = MariaDbGtidPosition::parse(instance.gtidExecuted).ok()
        && MariaDbGtidPosition::parse(instance.replication.retrievedGtid).ok();
    QStringList kept;
    for (auto it = all.domains().cbegin(); it != all.domains().cend(); ++it) {
        const MariaDbGtidPosition::Last fromMaster = heard.domains().value(it.key());
        const bool own = it->serverId == instance.serverId && heard.domains().contains(it.key())
            && fromMaster.sequence < it->sequence;
        if (!own || isKnownWriter(it.key(), it->serverId, replica, siblings, failed)) {
            kept << textOf(it.key(), *it);
            continue;
        }
        received.errant += qint64(it->sequence - fromMaster.sequence);
        kept << textOf(it.key(), fromMaster);
    }
    if (received.errant > 0)
        received.position = positionOf(kept.join(u','));
    else // a later write of its master would hide errant ones in the position
        received.errant = ownDomains(instance, siblings, failed);
    return received;
}

/// The servers that have GTIDs of this tree only: the failed master, and its replicas without other masters.
QList<const Instance *> treeOnly(const QList<ServerPtr> &siblings, const Server *failed)
{
    QList<const Instance *> instances;
    if (failed)
        instances << &failed->instance;
    for (const ServerPtr &sibling : siblings) {
        if (!sibling->instance.isMultiSource())
            instances << &sibling->instance;
    }
    return instances;
}

/// Removes from `received` what a multi-source replica has from its other masters: this tree does not lose that, even if it once belonged
/// to theirs. Writes of the tree's own servers stay, and what came by this channel; of everything else only what the tree has as well.
void forgetOtherMasters(const Instance &replica, const QList<const Instance *> &tree, Received &received)
{
    GtidSet known = setOf(replica.replication.retrievedGtid);
    GtidSet written;
    MariaDbGtidPosition place;
    QSet<quint32> writers;
    for (const Instance *instance : tree) {
        known = known.united(everythingOf(*instance));
        written = written.united(received.set.onlyUuid(instance->serverUuid));
        place = place.merged(positionOf(instance->gtidExecuted));
        writers << instance->serverId;
    }
    received.set = received.set.subtracted(received.set.subtracted(known)).united(written);
    const auto domains = place.domains();
    QStringList position;
    for (auto it = received.position.domains().cbegin(); it != received.position.domains().cend(); ++it) {
        const auto last = domains.constFind(it.key());
        if (last != domains.cend())
            position << textOf(it.key(), writers.contains(it->serverId) || it->sequence < last->sequence ? *it : *last);
    }
    received.position = positionOf(position.join(u','));
}

Received receivedAnywhere(const Server &replica, const QList<ServerPtr> &siblings, const Server *failed)
{
    switch (countingOf(replica.instance)) {
    case GtidUse::MySql: return receivedByMySql(replica, siblings, failed);
    case GtidUse::MariaDb: return receivedByMariaDb(replica, siblings, failed);
    case GtidUse::None: break;
    }
    return {GtidUse::None, {}, {}, replica.instance.replication.read};
}

/// `0-1-102 to 0-1-108` for each domain in which `other` is ahead.
Phrase describeAhead(const MariaDbGtidPosition &has, const MariaDbGtidPosition &other)
{
    Phrases parts;
    for (auto it = other.domains().cbegin(); it != other.domains().cend(); ++it) {
        const quint64 known = has.domains().value(it.key()).sequence;
        if (it->sequence <= known)
            continue;
        const Phrase last = textOf(it.key(), *it);
        parts << (it->sequence == known + 1
                      ? last
                      : Phrase(u"%1 to %2").arg(textOf(it.key(), {it->serverId, known + 1}), last));
    }
    return parts.join(QStringLiteral(", "));
}

} // namespace

GtidUse countingOf(const Instance &instance)
{
    const GtidUse used = instance.replication.gtidUse;
    // With gtid_mode ON there are GTIDs in the relay log, even if the replica uses coordinates.
    const bool has = !instance.isBinlogServer() && instance.gtidMode.compare(u"ON", Qt::CaseInsensitive) == 0;
    return used == GtidUse::None && has ? GtidUse::MySql : used;
}

GtidUse countingBetween(const Instance &replica, const Instance &master)
{
    if (replica.isBinlogServer() || master.isBinlogServer()
        || replica.version.isMariaDb() != master.version.isMariaDb())
        return GtidUse::None;
    if (replica.version.isMariaDb())
        return GtidUse::MariaDb;
    const auto has = [](const Instance &one) { return one.gtidMode.compare(u"ON", Qt::CaseInsensitive) == 0; };
    return has(replica) && has(master) ? GtidUse::MySql : GtidUse::None;
}

Instance remembering(Instance fresh, const Instance &before)
{
    Replication &link = fresh.replication;
    const Replication &was = before.replication;
    if (link.master != was.master || link.channel != was.channel)
        return fresh;
    if (countingOf(fresh) == GtidUse::MySql)
        link.retrievedGtid = setOf(was.retrievedGtid).united(setOf(link.retrievedGtid)).toString();
    else if (link.gtidUse == GtidUse::MariaDb)
        link.retrievedGtid = positionOf(was.retrievedGtid).merged(positionOf(link.retrievedGtid)).toString();
    else
        link.read = std::max(link.read, was.read);
    return fresh;
}

Received receivedBy(const Server &replica, const QList<ServerPtr> &siblings, const Server *failed)
{
    Received received = receivedAnywhere(replica, siblings, failed);
    if (replica.instance.isMultiSource())
        forgetOtherMasters(replica.instance, treeOnly(siblings, failed), received);
    return received;
}

qint64 countMissing(const Received &has, const Received &other)
{
    if (has.counting != other.counting)
        return 0;
    switch (has.counting) {
    case GtidUse::MySql: return other.set.subtracted(has.set).count();
    case GtidUse::MariaDb: return qint64(has.position.countMissingFrom(other.position));
    case GtidUse::None: break;
    }
    return has.coordinates < other.coordinates ? 1 : 0;
}

Phrase transactionsText(qint64 count)
{
    return count == 1 ? Phrase(u"1 transaction") : Phrase(u"%1 transactions").arg(count);
}

Phrase describeMissing(const Received &has, const Received &other)
{
    switch (other.counting) {
    case GtidUse::MySql: return other.set.subtracted(has.set).toString();
    case GtidUse::MariaDb: return describeAhead(has.position, other.position);
    case GtidUse::None: break;
    }
    return Phrase(u"%1 to %2").arg(has.coordinates.toString(), other.coordinates.toString());
}

Received united(const Received &a, const Received &b)
{
    Received both = a;
    if (a.counting != b.counting)
        return both;
    both.set = a.set.united(b.set);
    both.position = a.position.merged(b.position);
    both.coordinates = std::max(a.coordinates, b.coordinates);
    return both;
}

qint64 goneFrom(const Instance &master, const Instance &replica)
{
    if (!master.version.isMariaDb())
        return setOf(master.gtidPurged).subtracted(setOf(replica.gtidExecuted)).count();
    return master.gtidLogStart
        ? qint64(positionOf(replica.gtidExecuted).countMissingFrom(positionOf(*master.gtidLogStart)))
        : 0;
}

Phrase doubtAboutLogs(const Instance &master, const Instance &replica)
{
    if (!master.logsUnseen || positionOf(replica.gtidExecuted).covers(positionOf(master.gtidExecuted)))
        return {};
    return Phrase(u"%1 did not show its binary logs in time, which may lack what %2 needs; try again")
        .arg(master.key.toString(), replica.key.toString());
}

bool leavesOutData(const Instance &instance)
{
    return instance.replication.hasFilters || instance.logsInPart;
}

QString passedOver(const Instance &replica, const Instance &master)
{
    if (replica.replication.gtidUse != GtidUse::None || countingBetween(replica, master) != GtidUse::MySql)
        return {};
    const GtidSet has = everythingOf(replica);
    const GtidSet missing = setOf(master.gtidExecuted).subtracted(has);
    GtidSet passed;
    for (const GtidSet::Origin &origin : missing.origins()) {
        if (const qint64 oldest = has.oldest(origin); oldest > 0)
            passed.add(origin, {oldest, has.newest(origin)});
    }
    return missing.intersected(passed).toString();
}

MariaDbGtidPosition appliedTowards(const Instance &instance, const MariaDbGtidPosition &goal)
{
    QMap<quint32, MariaDbGtidPosition::Last> applied = positionOf(instance.gtidExecuted).domains();
    for (auto it = goal.domains().cbegin(); it != goal.domains().cend(); ++it) {
        const bool isHidden =
            applied.value(it.key()).serverId == instance.serverId && it->serverId != instance.serverId;
        if (isHidden && instance.gtidReplicaPos)
            applied.insert(it.key(), positionOf(*instance.gtidReplicaPos).domains().value(it.key()));
    }
    return MariaDbGtidPosition(applied);
}

qint64 countUnapplied(const Instance &instance)
{
    const Replication &link = instance.replication;
    switch (countingOf(instance)) {
    case GtidUse::MySql: return setOf(link.retrievedGtid).subtracted(setOf(instance.gtidExecuted)).count();
    case GtidUse::MariaDb: {
        const MariaDbGtidPosition received = positionOf(link.retrievedGtid);
        return qint64(appliedTowards(instance, received).countMissingFrom(received));
    }
    case GtidUse::None: break;
    }
    return link.read == link.executed ? 0 : 1;
}

bool hasAppliedAll(const Instance &instance)
{
    const Replication &link = instance.replication;
    if (countingOf(instance) == GtidUse::None)
        return link.read == link.executed;
    return hasApplied(instance, link.retrievedGtid);
}

bool lacksRest(const Instance &instance)
{
    const Replication &link = instance.replication;
    return link.lacksRest && link.ioThread != ThreadState::Running && link.sqlThread != ThreadState::Stopped;
}

bool forgetsOnRestart(const Instance &instance)
{
    const Replication &link = instance.replication;
    return link.gtidUse == GtidUse::MariaDb && link.sqlThread == ThreadState::Stopped && !hasAppliedAll(instance);
}

bool hasApplied(const Instance &instance, const QString &gtids)
{
    const GtidUse used = instance.replication.gtidUse;
    const bool mariaDb = used == GtidUse::MariaDb || (used == GtidUse::None && instance.version.isMariaDb());
    if (!mariaDb)
        return setOf(instance.gtidExecuted).contains(setOf(gtids));
    const MariaDbGtidPosition goal = positionOf(gtids);
    return appliedTowards(instance, goal).covers(goal);
}

} // namespace baton
