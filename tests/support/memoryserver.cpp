// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryserver.h"

#include "model/gtid/mariadbgtid.h"
#include "server/mysql/dialect.h"

#include <algorithm>

namespace baton::test {

using namespace Qt::StringLiterals;

namespace {

QString uuidOf(quint32 serverId)
{
    return u"%1-0000-0000-0000-000000000000"_s.arg(serverId, 8, 10, QLatin1Char('0'));
}

qint64 numberOf(const QString &gtid)
{
    return QStringView(gtid).mid(gtid.indexOf(u':') + 1).toLongLong();
}

QString semiSync(const MemoryServer &server, const char *SemiSyncWords::*name)
{
    return QString::fromLatin1(semiSyncWords(!server.isMariaDb()).*name);
}

} // namespace

GtidSet setOf(const QStringList &gtids)
{
    GtidSet set;
    for (const QString &gtid : gtids) {
        if (const qint64 number = numberOf(gtid); number > 0)
            set.add({gtid.first(gtid.indexOf(u':')), {}}, {number, number});
    }
    return set;
}

GtidSet setOf(const QString &gtid)
{
    return setOf(QStringList{gtid});
}

qsizetype countMissing(const MemoryServer &source, const GtidSet &among)
{
    if (source.log.isEmpty())
        return 0;
    // A commit of its applier that waits for acknowledgements is only in the log.
    const GtidSet logged = source.executed.united(setOf(source.log.last())).subtracted(source.purged);
    return std::min<qsizetype>(logged.subtracted(among).count(), source.log.size());
}

qsizetype passedIn(const MemoryServer &source, const GtidSet &has, const MemoryServer &replica)
{
    const QStringList &log = source.log;
    if (!replica.isMariaDb())
        return log.size() - countMissing(source, has);
    return log.crend()
        - std::find_if(log.crbegin(), log.crend(), [&](const QString &one) { return has.contains(setOf(one)); });
}

QString newestOf(const GtidSet &set)
{
    QString newest;
    for (const GtidSet::Origin &origin : set.origins()) {
        if (set.newest(origin) > numberOf(newest))
            newest = u"%1:%2"_s.arg(origin.uuid).arg(set.newest(origin));
    }
    return newest;
}

QString toMariaDb(const QString &gtid)
{
    return gtid.isEmpty() ? QString() : u"0-%1-%2"_s.arg(gtid.left(8).toUInt()).arg(numberOf(gtid));
}

QString fromMariaDb(const QString &position)
{
    const auto domains = MariaDbGtidPosition::parse(position).valueOr({}).domains();
    return domains.isEmpty() ? QString()
                             : u"%1:%2"_s.arg(uuidOf(domains.first().serverId)).arg(domains.first().sequence);
}

MemoryServer::MemoryServer(InstanceKey address, Flavor family, quint32 id, bool isReplica)
    : key(std::move(address))
    , flavor(family)
    , serverId(id)
    , uuid(uuidOf(id))
{
    const QString closed = isReplica ? u"ON"_s : u"OFF"_s;
    variables = {{u"read_only"_s, closed},
                 {semiSync(*this, &SemiSyncWords::masterEnabled), u"OFF"_s},
                 {semiSync(*this, &SemiSyncWords::replicaEnabled), u"OFF"_s},
                 {semiSync(*this, &SemiSyncWords::masterTimeout), u"10000"_s},
                 {semiSync(*this, &SemiSyncWords::waitPoint), isMariaDb() ? u"AFTER_COMMIT"_s : u"AFTER_SYNC"_s},
                 {semiSync(*this, &SemiSyncWords::waitsWithoutReplicas), u"ON"_s}};
    if (isMariaDb()) {
        variables[u"gtid_strict_mode"_s] = u"OFF"_s;
        variables[u"sync_master_info"_s] = u"10000"_s;
    } else {
        variables[u"super_read_only"_s] = closed;
        variables[u"offline_mode"_s] = u"OFF"_s;
        variables[semiSync(*this, &SemiSyncWords::waitForCount)] = u"1"_s;
    }
    configured = variables;
}

bool MemoryServer::isOn(const QString &variable) const
{
    const auto found = variables.find(variable);
    return found != variables.end() && (found->second == u"ON" || found->second == u"1");
}

bool MemoryServer::awaitsReplicas() const
{
    return isOn(semiSync(*this, &SemiSyncWords::masterEnabled));
}

void MemoryServer::awaitReplicas()
{
    variables[semiSync(*this, &SemiSyncWords::masterEnabled)] = u"ON"_s;
}

void MemoryServer::acknowledge()
{
    const QString name = semiSync(*this, &SemiSyncWords::replicaEnabled);
    variables[name] = configured[name] = u"ON"_s;
}

int MemoryServer::awaitedReplicas() const
{
    const auto count = variables.find(semiSync(*this, &SemiSyncWords::waitForCount));
    return !awaitsReplicas() || hasTimedOut ? 0 : count == variables.end() ? 1 : count->second.toInt();
}

int MemoryServer::maxConnections() const
{
    const auto limit = variables.find(u"max_connections"_s);
    return limit == variables.end() ? 151 : limit->second.toInt();
}

bool MemoryServer::mayAcknowledge() const
{
    return isOn(semiSync(*this, &SemiSyncWords::replicaEnabled));
}

void MemoryServer::commit()
{
    const GtidSet::Origin self{uuid, {}};
    const qint64 next = 1 + (isMariaDb() ? numberOf(newestOf(executed)) : executed.newest(self));
    executed.add(self, {next, next});
    log << u"%1:%2"_s.arg(uuid).arg(next);
}

void MemoryServer::commitReplicated(const QString &gtid)
{
    const GtidSet one = setOf(gtid);
    applied = gtid;
    if (executed.contains(one))
        return;
    if (!log.endsWith(gtid))
        log << gtid;
    executed = executed.united(one);
}

QString MemoryServer::lastLogged() const
{
    return log.isEmpty() ? newestOf(purged) : log.last();
}

QString MemoryServer::position() const
{
    const QString last = lastLogged();
    return last.startsWith(uuid) && numberOf(last) > numberOf(applied) ? last : applied;
}

bool MemoryServer::waitsForLock() const
{
    return locksTables && link.applier == Thread::Running && !link.relayLog.isEmpty() && link.delay == 0;
}

void MemoryServer::startReplication(bool receiver, bool applier, qsizetype until)
{
    if (link.isDamaged)
        return;
    // A MariaDB forgets what was received, and begins anew where its applier stands.
    if (isMariaDb() && link.usesGtid && link.stands()) {
        dropRelayLog();
        link.newest = applied;
    }
    if (receiver && link.receiver == Thread::Stopped) {
        link.receiver = Thread::Connecting;
        link.receiverError = 0;
        link.acknowledges = mayAcknowledge();
    }
    if (applier && link.applier == Thread::Stopped) {
        link.applier = Thread::Running;
        link.until = until;
        link.applierStops = link.receiverStops = false;
    }
}

void MemoryServer::stopReplication(bool receiver, bool applier)
{
    if (receiver && link.receiver != Thread::Stopped) // an IO thread that ends syncs the link
        linkChangedAt = kNever;
    if (receiver) {
        link.receiver = Thread::Stopped;
        link.acknowledges = false;
        link.connectsAt = kNever;
    }
    if (applier) {
        link.applier = Thread::Stopped;
        isInLongStatement = false;
    }
}

bool MemoryServer::stands() const
{
    return link.stands()
        && std::all_of(otherLinks.cbegin(), otherLinks.cend(), [](const auto &one) { return one.second.stands(); });
}

void MemoryServer::dropRelayLog()
{
    link.relayLog.clear();
    link.retrieved = {};
    link.isRelayLogNew = true;
}

} // namespace baton::test
