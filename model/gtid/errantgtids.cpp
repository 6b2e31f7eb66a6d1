// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/errantgtids.h"

#include "model/gtid/divergence.h"
#include "model/gtid/gtidset.h"
#include "model/gtid/mariadbgtid.h"

namespace baton {

namespace {

bool areCoMasters(const Server &one, const Server &other)
{
    return one.instance.replication.master == other.key() && other.instance.replication.master == one.key();
}

/// Whether the server already followed this master at its previous answer, and the master has answered since. Then its own writes that the
/// master lacks were made while it was a replica. (A master that was just demoted may have writes that its successor does not count yet.)
bool wroteAsReplica(const Server &before, const Server &after, const Server &master)
{
    const Mono then = before.observation.lastComplete;
    return !areCoMasters(after, master) && before.instance.replication.master == master.key() && then != kNever
        && master.observation.lastComplete >= then;
}

/// The transactions of `uuid` that are newer than the newest one that `master` has.
GtidSet newerThan(const GtidSet &master, const GtidSet &missing, const QString &uuid)
{
    GtidSet newer;
    for (const GtidSet::Origin &origin : missing.onlyUuid(uuid).origins()) {
        const qint64 newest = missing.newest(origin);
        const qint64 known = master.newest(origin);
        if (newest > known)
            newer.add(origin, {known + 1, newest});
    }
    return newer;
}

QString errantOfMySql(const Server &before, const Server &after, const Server &master)
{
    const Instance &replica = after.instance;
    if (replica.gtidExecuted.isEmpty() || master.instance.gtidExecuted.isEmpty()
        || replica.gtidExecuted == master.instance.gtidExecuted)
        return {};
    const auto has = GtidSet::parse(replica.gtidExecuted);
    const auto known = GtidSet::parse(master.instance.gtidExecuted);
    if (!has.ok() || !known.ok())
        return {};
    const GtidSet missing = has->subtracted(*known);
    if (missing.isEmpty())
        return {};
    // A transaction that was found errant once stays so as long as the master lacks it.
    GtidSet settled = GtidSet::parse(before.instance.gtidErrant).valueOr({});
    GtidSet own = missing.onlyUuid(replica.serverUuid);
    if (areCoMasters(after, master))
        own = {};
    else if (!wroteAsReplica(before, after, master))
        own = own.intersected(settled);
    if (replica.isMultiSource())
        return own.toString();
    const QString masterUuid = master.instance.serverUuid;
    const GtidSet masters = missing.onlyUuid(masterUuid).subtracted(newerThan(*known, missing, masterUuid));
    GtidSet others = missing.withoutUuid(replica.serverUuid).withoutUuid(masterUuid);
    // A source that lags has yet to apply what the servers above it have written.
    for (const QString &uuid : master.ancestryUuid.split(u',', Qt::SkipEmptyParts))
        others = others.subtracted(newerThan(*known, others, uuid));
    // Others become errant only if the replica had them at least a second before the master was probed.
    const Mono then = before.observation.lastComplete;
    if (then != kNever && master.observation.lastComplete >= then + 1s)
        settled = settled.united(GtidSet::parse(before.instance.gtidExecuted).valueOr({}));
    // With a short poll interval, the previous probe is never that old.
    for (const LogMark &mark : {before.observation.written, before.observation.writtenBefore}) {
        if (!others.isEmpty() && mark.at != kNever && master.observation.lastComplete >= mark.at + 1s)
            settled = settled.united(GtidSet::parse(mark.gtids).valueOr({}));
    }
    others = others.intersected(settled);
    return own.united(masters).united(others).toString();
}

QString errantOfMariaDb(const Server &before, const Server &after, const Server &master)
{
    if (!wroteAsReplica(before, after, master))
        return areCoMasters(after, master) ? QString() : before.instance.gtidErrant;
    const QString ownId = u'-' + QString::number(after.instance.serverId) + u'-';
    if (before.instance.gtidErrant.isEmpty() && !after.instance.gtidBinlogState.contains(ownId))
        return {}; // most replicas write nothing themselves
    const auto wrote = MariaDbBinlogState::parse(after.instance.gtidBinlogState);
    QMap<std::pair<quint32, quint32>, quint64> own = wrote.valueOr({}).last();
    const auto found = MariaDbBinlogState::parse(before.instance.gtidErrant).valueOr({}).last();
    own.removeIf(
        [&](const auto &last) { return last.key().second != after.instance.serverId && !found.contains(last.key()); });
    if (own.isEmpty())
        return {};
    if (!MariaDbBinlogState::parse(master.instance.gtidBinlogState).ok())
        return {};
    const MariaDbBinlogState known = loggedOrApplied(master.instance);
    QStringList errant;
    for (auto it = own.cbegin(); it != own.cend(); ++it) {
        const auto [domain, server] = it.key();
        if (it.value() > known.last().value(it.key(), 0))
            errant << QStringLiteral("%1-%2-%3").arg(domain).arg(server).arg(it.value());
    }
    return errant.join(u',');
}

} // namespace

QString errantGtids(const Server &before, const Server &after, const Server &master)
{
    if (!after.instance.isReplica() || !master.everSeen)
        return {};
    if (after.instance.version.isMariaDb())
        return errantOfMariaDb(before, after, master);
    return errantOfMySql(before, after, master);
}

QString errantBelow(const Server &replica, const Server &clusterMaster)
{
    const Instance &instance = replica.instance;
    if (instance.gtidErrant.isEmpty() || instance.version.isMariaDb() || clusterMaster.key() == replica.key())
        return instance.gtidErrant;
    const GtidSet known = GtidSet::parse(clusterMaster.instance.gtidExecuted).valueOr({});
    return GtidSet::parse(instance.gtidErrant).valueOr({}).subtracted(known).toString();
}

QString errantAfterMove(const Server &before, const Server &after, const Server &formerMaster, const Server &master)
{
    // Compared as if it had been there already, with what was errant on either server.
    Server assumed = before;
    assumed.instance.gtidErrant = (before.instance.gtidErrant + u',' + formerMaster.instance.gtidErrant)
                                      .split(u',', Qt::SkipEmptyParts)
                                      .join(u',');
    assumed.instance.replication.master = master.key();
    assumed.observation.lastComplete = master.observation.lastComplete;
    return errantGtids(assumed, after, master);
}

} // namespace baton
