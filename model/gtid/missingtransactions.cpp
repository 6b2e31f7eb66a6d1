// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/missingtransactions.h"

#include "model/gtid/gtidset.h"
#include "model/topology/lastseen.h"
#include "model/topology/semisyncdefects.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

GtidSet parsedSet(const QString &text)
{
    return GtidSet::parse(text).valueOr({});
}

GtidSet executedOrReceived(const Instance &server)
{
    return parsedSet(server.gtidExecuted).united(parsedSet(server.replication.retrievedGtid));
}

/// The last transaction of each domain and server_id that a MariaDB has logged, applied or received.
MariaDbBinlogState knownToMariaDb(const Instance &server)
{
    return loggedOrApplied(server)
        .merged(MariaDbBinlogState::parse(server.gtidExecuted).valueOr({}))
        .merged(MariaDbBinlogState::parse(server.replication.retrievedGtid).valueOr({}));
}

/// What `other` has beyond the position of `server`, in each domain up to the last transaction of a wanted server_id.
Divergence beyondPosition(const Instance &server, const MariaDbBinlogState &other,
                          const std::function<bool(quint32 serverId)> &isWanted)
{
    const MariaDbBinlogState own = knownToMariaDb(server);
    QHash<quint32, quint64> position;
    for (const auto &[writer, sequence] : own.last().asKeyValueRange())
        position[writer.first] = std::max(position.value(writer.first), sequence);
    QMap<quint32, MariaDbGtidPosition::Last> newest;
    for (const auto &[writer, sequence] : other.last().asKeyValueRange()) {
        const auto [domain, serverId] = writer;
        if (isWanted(serverId) && sequence > std::max(position.value(domain), newest.value(domain).sequence))
            newest.insert(domain, {serverId, sequence});
    }
    qint64 count = 0;
    for (const auto &[domain, last] : newest.asKeyValueRange())
        count += qint64(last.sequence - position.value(domain));
    return {count, count == 0 ? QString() : u"up to "_s + MariaDbGtidPosition(newest).toString()};
}

bool hasLoggedLessOfItsOwn(const Instance &server, const Instance &other)
{
    const MariaDbBinlogState own = MariaDbBinlogState::parse(server.gtidBinlogState).valueOr({});
    const MariaDbBinlogState theirs = MariaDbBinlogState::parse(other.gtidBinlogState).valueOr({});
    return std::any_of(theirs.last().keyValueBegin(), theirs.last().keyValueEnd(), [&](const auto &one) {
        return one.first.second == server.serverId && own.last().value(one.first) < one.second;
    });
}

Divergence missingSentByMySql(const Instance &master, const Instance &replica)
{
    const GtidSet has = parsedSet(master.gtidExecuted);
    const GtidSet theirs = executedOrReceived(replica).withoutUuid(replica.serverUuid);
    const GtidSet received = parsedSet(replica.replication.retrievedGtid);
    const GtidSet lacks = theirs.subtracted(has);
    // The rest came from other masters, or from a server that the replica was copied from.
    const bool hasOneMaster = !replica.isMultiSource();
    const bool isWiped = hasOneMaster && !has.intersects(theirs);
    GtidSet missing;
    for (const GtidSet::Origin &origin : lacks.origins()) {
        const bool isOfMaster = origin.uuid == master.serverUuid || origin.uuid == replica.replication.masterUuid;
        if (isWiped || isOfMaster || received.newest(origin) > 0 || (hasOneMaster && has.newest(origin) > 0))
            missing = missing.united(lacks.onlyUuid(origin.uuid));
    }
    return {missing.count(), missing.toString()};
}

Divergence missingSentByMariaDb(const Instance &master, const Instance &replica)
{
    return beyondPosition(master, knownToMariaDb(replica), [&](quint32 serverId) {
        return replica.isMultiSource() ? serverId == master.serverId : serverId != replica.serverId;
    });
}

bool hasSource(const Instance &server)
{
    return server.isReplica() && !server.replication.master.isDetached();
}

/// All these times are inexact by a second. A row of the backend has no startedAt, so Baton's own clock has to tell.
bool hasRestartedSince(const Server &before, const Server &after)
{
    const Instance &was = before.instance;
    if (was.uptimeSeconds > after.instance.uptimeSeconds)
        return true;
    if (was.startedAt != 0)
        return after.instance.startedAt > was.startedAt + 1;
    return before.everSeen && lastStartOf(after) > std::max(before.observation.lastSeenWall, lastStartOf(before) + 2s);
}

/// A MariaDB's gtid_current_pos also shrinks when its gtid_slave_pos is cleared, which loses nothing.
const QString &loggedGtids(const Instance &master)
{
    return master.version.isMariaDb() ? master.gtidBinlogPos : master.gtidExecuted;
}

MariaDbGtidPosition parsedPosition(const QString &text)
{
    return MariaDbGtidPosition::parse(text).valueOr({});
}

bool lacksAnyOf(const Instance &master, const QString &gtids)
{
    return master.version.isMariaDb() ? !parsedPosition(master.gtidBinlogPos).covers(parsedPosition(gtids))
                                      : !parsedSet(master.gtidExecuted).contains(parsedSet(gtids));
}

/// Those of `gtids` that a replica has and the master lacks. For MariaDB, the last one of each domain.
QString onlyOnReplicas(const Instance &master, const QList<ServerPtr> &replicas, const QString &gtids)
{
    if (!master.version.isMariaDb()) {
        GtidSet theirs;
        for (const ServerPtr &replica : replicas)
            theirs = theirs.united(executedOrReceived(replica->instance));
        return parsedSet(gtids).intersected(theirs).subtracted(parsedSet(master.gtidExecuted)).toString();
    }
    MariaDbGtidPosition theirs;
    for (const ServerPtr &replica : replicas)
        theirs = theirs.merged(parsedPosition(replica->instance.gtidExecuted))
                     .merged(parsedPosition(replica->instance.replication.retrievedGtid));
    const MariaDbGtidPosition own = parsedPosition(master.gtidBinlogPos);
    QMap<quint32, MariaDbGtidPosition::Last> domains = parsedPosition(gtids).domains();
    for (const auto &[domain, last] : domains.asKeyValueRange())
        last.sequence = std::min(last.sequence, theirs.domains().value(domain).sequence);
    domains.removeIf([&own](const auto &one) { return one->sequence <= own.domains().value(one.key()).sequence; });
    return MariaDbGtidPosition(domains).toString();
}

/// Whether the master has lost GTIDs that it may use again. One that has restarted read-only does not, and checkHasSentTransactions()
/// keeps it so.
bool hasShrunk(const Server &before, const Server &after)
{
    const Instance &was = before.instance;
    const Instance &now = after.instance;
    // A response that a plan has passed on may overlap with a probe.
    const Observation &earlier = before.observation;
    if (loggedGtids(was) == loggedGtids(now) || hasSource(was) || was.version.isMariaDb() != now.version.isMariaDb()
        || (earlier.lastComplete != kNever && after.observation.lastSent <= earlier.lastComplete + earlier.latency))
        return false;
    return !(now.readOnly && hasRestartedSince(before, after)) && lacksAnyOf(now, loggedGtids(was));
}

/// Whether an operator has set gtid_purged to the lost GTIDs before the master used one of them again.
bool hasRestoredGtids(const Instance &was, const Instance &now, const QString &lost)
{
    return !now.version.isMariaDb() && parsedSet(now.gtidPurged).contains(parsedSet(lost))
        && !parsedSet(was.gtidExecuted).intersects(parsedSet(lost));
}

/// For a server that has restarted. Each start begins a new binary log, and the recovery from a crash makes the data agree with the logs.
/// Lost transactions alone prove nothing, because that recovery may roll some back.
bool isOlderCopy(const Instance &was, const Instance &now)
{
    if (!now.logBin && now.version.isMariaDb())
        return parsedPosition(now.gtidExecuted).countMissingFrom(parsedPosition(was.gtidExecuted)) > 0;
    if (!now.logBin)
        return !parsedSet(now.gtidExecuted).contains(parsedSet(was.gtidExecuted));
    const auto applied = parsedPosition(now.gtidReplicaPos.value_or(QString())).domains();
    const auto logged = parsedPosition(now.gtidBinlogPos).domains();
    return now.binlog.fileNumber() <= was.binlog.fileNumber()
        || std::any_of(logged.keyValueBegin(), logged.keyValueEnd(), [&](const auto &one) {
               return one.second.serverId != now.serverId && one.second.sequence > applied.value(one.first).sequence;
           });
}

bool isInterrupted(const Server &before, const Instance &now, bool hasRestarted)
{
    const Instance &was = before.instance;
    const bool hasBeen = before.observation.past.wasInterrupted;
    if (!hasSource(now) || now.replication.sqlThread != ThreadState::Stopped || !hasRestarted)
        return hasBeen && hasSource(now) && now.replication.sqlThread == ThreadState::Stopped;
    return (hasBeen || was.replication.sqlThread != ThreadState::Stopped) && !isOlderCopy(was, now);
}

} // namespace

QString lostGtidsAfter(const Server &before, const Server &after, const std::function<QList<ServerPtr>()> &replicas)
{
    const Instance &was = before.instance;
    const Instance &now = after.instance;
    if (hasSource(now) || now.belongsToGroup() || (before.everSeen && was.serverUuid != now.serverUuid))
        return {};
    const QString &lost = before.observation.past.lostGtids;
    if (lost.isEmpty())
        return hasShrunk(before, after) ? onlyOnReplicas(now, replicas(), loggedGtids(was)) : QString();
    // Once the master has used all of these GTIDs again, they no longer show which transactions a replica has.
    const QList<ServerPtr> below = replicas();
    const bool areReplicasReset = lacksAnyOf(now, lost) && onlyOnReplicas(now, below, lost).isEmpty();
    return before.everSeen && (below.isEmpty() || areReplicasReset || hasRestoredGtids(was, now, lost)) ? QString()
                                                                                                        : lost;
}

ServerPast pastAfter(const Server &before, const Server &after)
{
    const Instance &was = before.instance;
    const Instance &now = after.instance;
    const bool hasRestarted = hasRestartedSince(before, after);
    ServerPast past = before.observation.past;
    past.wasWiped = now.gtidExecuted.isEmpty() && (past.wasWiped || !was.gtidExecuted.isEmpty());
    const bool isAttached = hasSource(now);
    if (!isAttached || now.gtidBinlogState.isEmpty() || was.serverId != now.serverId)
        past.resumedAsReplica = false;
    else if (!before.observation.valid() || was.uptimeSeconds > now.uptimeSeconds)
        past.resumedAsReplica |= (!was.isReplica() && !was.readOnly) || hasLoggedLessOfItsOwn(now, was);
    const bool mayHaveRestarted = !before.observation.valid() || was.uptimeSeconds > now.uptimeSeconds;
    past.lostSemiSync = !now.semiSync.masterEnabled && !isAttached
        && (past.lostSemiSync || (mayHaveRestarted && was.semiSync.masterEnabled && !was.isReplica()));
    // Before this probe, a master may have been made writable, and a replaced one read-only. FailoverTrials asks them again.
    if (hasRestarted && (now.readOnly || !isAttached) && !isLostInRecovery(before.marks))
        past.startsWritable = false;
    past.wasInterrupted = isInterrupted(before, now, hasRestarted);
    past.filtersBinlog = past.filtersBinlog && !hasRestarted;
    past.semiSyncOffAtDigits = semiSyncOffAtDigits(past.semiSyncOffAtDigits, now);
    // Baton changes the replica side at run time, so only the first response shows what my.cnf has.
    const bool dependsOnReplicaSide = truncatesAsSemiSyncReplica(now.version);
    if (hasRestarted || (dependsOnReplicaSide && !before.everSeen && !past.startsWithoutReplicaSide))
        past.startsWithoutReplicaSide =
            (dependsOnReplicaSide || now.semiSync.available) && !now.semiSync.replicaEnabled;
    const bool truncates = now.crashSafety.truncatesBinlog || (dependsOnReplicaSide && now.semiSync.replicaEnabled);
    if (!now.readOnly || isAttached)
        past.truncatedAfter = {};
    else if (hasRestarted && truncates && !was.readOnly && !hasSource(was))
        past.truncatedAfter = before.observation.lastSeenWall;
    if (was.serverUuid.isEmpty())
        return past;
    const bool isSame = was.serverUuid == now.serverUuid && was.serverId == now.serverId;
    if (!isSame && !past.serverIds.contains(was.serverUuid))
        past.serverIds.insert(was.serverUuid, was.serverId);
    // It has written under its new server_id.
    if (isSame && !past.serverIds.isEmpty() && !now.isReplica() && !now.readOnly
        && was.gtidExecuted != now.gtidExecuted)
        past.serverIds.remove(now.serverUuid);
    // A UUID that never wrote does not matter, and a server may get a new one every day.
    if (!isSame && was.serverUuid != now.serverUuid && was.isReplica() && !was.gtidExecuted.contains(was.serverUuid))
        past.serverIds.remove(was.serverUuid);
    return past;
}

QMap<QString, quint32> serverIdsOf(const Server &server)
{
    QMap<QString, quint32> serverIds = server.observation.past.serverIds;
    if (const Instance &now = server.instance; !now.serverUuid.isEmpty() && !serverIds.contains(now.serverUuid))
        serverIds.insert(now.serverUuid, now.serverId);
    return serverIds;
}

QJsonObject toJson(const ServerPast &past)
{
    QJsonObject json{{u"serverIds"_s, serverIdsToText(past.serverIds)},
                     {u"wiped"_s, past.wasWiped},
                     {u"resumed"_s, past.resumedAsReplica},
                     {u"lostSemiSync"_s, past.lostSemiSync},
                     {u"startsWritable"_s, past.startsWritable},
                     {u"lostGtids"_s, past.lostGtids},
                     {u"truncatedAfter"_s, qint64(past.truncatedAfter.time_since_epoch().count())},
                     {u"filtersBinlog"_s, past.filtersBinlog}};
    if (past.semiSyncOffAtDigits != 0)
        json.insert(u"semiSyncOffAtDigits", past.semiSyncOffAtDigits);
    if (past.startsWithoutReplicaSide)
        json.insert(u"startsWithoutReplicaSide", true);
    if (past.wasInterrupted)
        json.insert(u"interrupted", true);
    return json;
}

ServerPast serverPastFrom(const QJsonObject &json)
{
    return {serverIdsFromText(json[u"serverIds"].toString()),
            json[u"wiped"].toBool(),
            json[u"resumed"].toBool(),
            json[u"lostSemiSync"].toBool(),
            json[u"startsWritable"].toBool(),
            json[u"lostGtids"].toString(),
            Wall(Duration(json[u"truncatedAfter"].toInteger())),
            json[u"filtersBinlog"].toBool(),
            json[u"semiSyncOffAtDigits"].toInt(),
            json[u"startsWithoutReplicaSide"].toBool(),
            json[u"interrupted"].toBool()};
}

QString serverIdsToText(const QMap<QString, quint32> &serverIds)
{
    QStringList parts;
    for (const auto &[uuid, serverId] : serverIds.asKeyValueRange())
        parts << u"%1=%2"_s.arg(uuid).arg(serverId);
    return parts.join(u',');
}

QMap<QString, quint32> serverIdsFromText(const QString &text)
{
    QMap<QString, quint32> serverIds;
    for (const QString &part : text.split(u',', Qt::SkipEmptyParts))
        serverIds.insert(part.section(u'=', 0, 0), part.section(u'=', 1).toUInt());
    return serverIds;
}

Divergence missingOwnTransactions(const Server &server, const Instance &source)
{
    const Instance &own = server.instance;
    if (own.version.isMariaDb() != source.version.isMariaDb() || own.belongsToGroup())
        return {};
    if (own.version.isMariaDb())
        return beyondPosition(own, knownToMariaDb(source),
                              [&own](quint32 serverId) { return serverId == own.serverId; });
    if (!own.supportsMySqlGtid() || !GtidSet::parse(own.gtidExecuted).ok())
        return {};
    const QMap<QString, quint32> serverIds = serverIdsOf(server);
    GtidSet written;
    for (const auto &[uuid, serverId] : serverIds.asKeyValueRange()) {
        if (serverId == own.serverId && source.gtidExecuted.contains(uuid))
            written = written.united(parsedSet(source.gtidExecuted).onlyUuid(uuid));
    }
    const GtidSet missing = written.isEmpty() ? written : written.subtracted(parsedSet(own.gtidExecuted));
    return {missing.count(), missing.toString()};
}

bool hasResumedWithoutOwn(const Server &server, const Instance &source)
{
    return server.observation.past.resumedAsReplica && hasLoggedLessOfItsOwn(server.instance, source);
}

bool mayHaveDiscardedOwn(const Instance &server, const Instance &source)
{
    if (server.gtidBinlogState.isEmpty() || source.gtidBinlogState.isEmpty())
        return false;
    const MariaDbBinlogState own = MariaDbBinlogState::parse(server.gtidBinlogState).valueOr({});
    const MariaDbBinlogState theirs = MariaDbBinlogState::parse(source.gtidBinlogState).valueOr({});
    return std::any_of(own.last().keyValueBegin(), own.last().keyValueEnd(), [&](const auto &one) {
        return one.first.second == server.serverId && one.second < theirs.last().value(one.first);
    });
}

Divergence missingSentTransactions(const Instance &master, const Instance &replica)
{
    const bool isMariaDb = master.version.isMariaDb();
    if (isMariaDb && replica.version.isMariaDb())
        return missingSentByMariaDb(master, replica);
    if (!isMariaDb && master.supportsMySqlGtid() && replica.supportsMySqlGtid())
        return missingSentByMySql(master, replica);
    const Coordinates &read = replica.replication.read;
    const bool isSameLog = read.file.section(u'.', 0, -2) == master.binlog.file.section(u'.', 0, -2);
    return !read.isEmpty() && isSameLog && master.binlog < read ? Divergence{1, u"up to "_s + read.toString()}
                                                                : Divergence{};
}

} // namespace baton
