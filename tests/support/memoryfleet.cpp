// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryfleet.h"

#include "tests/support/virtualtime.h"

#include <algorithm>

namespace baton::test {

using namespace Qt::StringLiterals;

namespace {

using Thread = MemoryServer::Thread;

constexpr int kUnreachable = 2003; // as a replica reports it
constexpr int kRefused = 2002;     // as a client does
constexpr int kUnknownHost = 2005;
constexpr int kNoConnectionLeft = 1040;
constexpr qsizetype kConnectionsOfApplications = 3;

/// What a source sends to a replica that asks by GTID; nothing when it lacks some of it. MySQL sends all that the replica has not, MariaDB
/// all that comes after the last one that the replica has.
std::optional<QStringList> wantedOf(const MemoryServer &source, const MemoryServer &replica)
{
    const MemoryServer::Link &link = replica.link;
    if (!replica.isMariaDb() || !link.usesGtid) {
        const GtidSet has = replica.executed.united(link.retrieved);
        if (!source.purged.subtracted(has).isEmpty())
            return std::nullopt;
        const qsizetype missing = countMissing(source, has);
        QStringList wanted;
        for (auto one = source.log.crbegin(); one != source.log.crend() && wanted.size() < missing; ++one) {
            if (!has.contains(setOf(*one)))
                wanted.prepend(*one);
            else if (replica.isMariaDb()) // it goes on after its position, whatever it lacks before that
                break;
        }
        return wanted;
    }
    if (link.newest == newestOf(source.purged))
        return source.log;
    const qsizetype at = source.log.lastIndexOf(link.newest);
    return at < 0 ? std::nullopt : std::optional(source.log.mid(at + 1));
}

} // namespace

void MemoryFleet::add(const QString &host, const QString &source)
{
    const std::lock_guard lock(m_mutex);
    MemoryServer server({host, 3306}, m_flavor, quint32(m_servers.size() + 1), !source.isEmpty());
    server.started = now() - 1000s;
    server.ip = server.dnsRecord = u"10.0.0.%1"_s.arg(server.serverId);
    if (!source.isEmpty()) {
        server.link.source = {source, 3306};
        server.startReplication(true, true);
    }
    m_servers.insert_or_assign(server.key, std::move(server));
    flow();
}

void MemoryFleet::with(const QString &host, const std::function<void(MemoryServer &)> &job)
{
    const std::lock_guard lock(m_mutex);
    MemoryServer &server = m_servers.at({host, 3306});
    const bool acknowledged = server.mayAcknowledge();
    const bool lostAcknowledgements = server.losesAcknowledgements;
    job(server);
    // TCP loses them for good only together with the connection.
    if (lostAcknowledgements && !server.losesAcknowledgements && server.link.receiver == Thread::Running)
        server.link.receiver = Thread::Connecting;
    if (server.mayAcknowledge() != acknowledged) // as if it had been configured so
        server.link.acknowledges = !acknowledged;
    flow();
}

MemoryServer MemoryFleet::state(const QString &host)
{
    const std::lock_guard lock(m_mutex);
    flowWhenDue();
    return m_servers.at({host, 3306});
}

int MemoryFleet::write(const QString &host, int transactions, bool byAdmin)
{
    const std::lock_guard lock(m_mutex);
    MemoryServer &server = m_servers.at({host, 3306});
    flowWhenDue();
    if (!server.acceptsWrites(byAdmin))
        return 0;
    const qint64 group = server.lastSession + 1;
    for (int i = 0; i < transactions; ++i)
        server.beginCommit(++server.lastSession, group, true);
    flow();
    return transactions - int(std::ranges::count(std::as_const(server.waiting), group, &MemoryServer::Commit::group));
}

void MemoryFleet::writeEverywhere()
{
    const std::lock_guard lock(m_mutex);
    flowWhenDue();
    letClientsWrite();
    serveAll();
}

void MemoryFleet::letClientsWrite()
{
    const auto keepsConnection = [](const MemoryServer::Commit &one) { return one.isOfApplication && !one.isKilled; };
    bool hasWritten = false;
    for (auto &[key, server] : m_servers) {
        if (!server.hasApplications || !server.acceptsWrites(false) || server.isOn(u"offline_mode"_s)
            || std::ranges::count_if(std::as_const(server.waiting), keepsConnection) >= kConnectionsOfApplications
            || sessionsOn(server) >= server.maxConnections())
            continue;
        ++server.lastSession;
        server.beginCommit(server.lastSession, server.lastSession, true);
        hasWritten = true;
    }
    if (hasWritten)
        replicate();
}

void MemoryFleet::onCommit(std::function<void(const MemoryServer &, const QString &)> told)
{
    const std::lock_guard lock(m_mutex);
    m_told = std::move(told);
}

void MemoryFleet::tell(const MemoryServer &server, const QStringList &committed)
{
    for (const QString &gtid : m_told ? committed : QStringList())
        m_told(server, gtid);
}

void MemoryFleet::kill(const QString &host)
{
    with(host, [](MemoryServer &server) { server.runs = false; });
}

void MemoryFleet::killWhileSending(const QString &host)
{
    with(host, [this](MemoryServer &server) {
        server.runs = false;
        for (auto &[key, replica] : m_servers)
            replica.link.lacksRest = replica.link.lacksRest
                || (!replica.isMariaDb() && replica.link.source == server.key
                    && replica.link.receiver == Thread::Running);
    });
}

void MemoryFleet::start(const QString &host)
{
    with(host, [started = now()](MemoryServer &server) {
        server.runs = true;
        server.started = started;
        ++server.restarts;
        server.hangs = false;
        server.variables = server.configured;
        server.hasPower = true;
        server.isLocked = server.hasTimedOut = false;
        server.waiting.clear();
        server.acknowledgedCommits = server.unacknowledgedCommits = 0;
        server.lastSession = MemoryServer::kFirstSession;
        server.stopReplication(true, true);
        // Crash recovery commits a transaction that the SQL thread had logged, and that waited for semi-sync.
        if (const QString last = server.log.value(server.log.size() - 1);
            !last.isEmpty() && !server.executed.contains(setOf(last))) {
            server.commitReplicated(last);
            server.link.relayLog.removeOne(last);
        }
        if (server.link.exists())
            server.startReplication(true, true);
    });
}

void MemoryFleet::cutPower(const QString &host, Damage damage)
{
    with(host, [damage, present = now()](MemoryServer &server) {
        if (!server.runs)
            return;
        server.hasPower = false;
        server.hangs = true;
        // MySQL keeps its source in an InnoDB table.
        if (damage == Damage::FormerSource && server.isMariaDb() && server.link.exists()
            && present < server.linkChangedAt + kUnsyncedFor)
            server.link = server.syncedLink;
        server.dropRelayLog();
        // A MySQL that has not connected since its source was changed just begins its first relay log again.
        const bool canBeDamaged = server.link.exists() && (server.isMariaDb() || server.link.hasPositions);
        server.link.isDamaged = server.link.isDamaged || (damage == Damage::RelayLogInfo && canBeDamaged);
        // A MariaDB's files are then as they were before it first connected to its source.
        if (server.link.isDamaged && server.isMariaDb() && steadyNow() < server.link.connectedAt + kUnsyncedFor)
            server.link.hasPositions = false;
    });
}

void MemoryFleet::abandonConnections(const KilledFlag &process)
{
    const std::lock_guard lock(m_mutex);
    for (const auto &[key, server] : m_servers) {
        for (const auto &connection : server.connections)
            connection->isAbandoned = connection->isAbandoned || connection->origin.killed == process;
    }
}

void MemoryFleet::deliverLate(std::optional<Duration> delay)
{
    const std::lock_guard lock(m_mutex);
    m_lateBy = delay;
}

void MemoryFleet::endSilence()
{
    const std::lock_guard lock(m_mutex);
    for (auto &[key, replica] : m_servers) {
        const MemoryServer *source = find(replica.link.source);
        if (source && (source->hangs || replica.isSeparatedFrom(*source)) && replica.link.receiver != Thread::Stopped) {
            replica.link.receiver = Thread::Connecting;
            replica.link.receiverError = kUnreachable;
        }
    }
    flow();
}

QString MemoryFleet::picture()
{
    const std::lock_guard lock(m_mutex);
    flowWhenDue();
    QStringList said;
    for (const auto &[key, server] : m_servers) {
        if (!server.runs)
            continue;
        const MemoryServer::Link &link = server.link;
        const bool both = link.receiver == Thread::Running && link.applier == Thread::Running;
        const QString name = server.isOn(u"read_only"_s) ? key.host : key.host + u'*';
        if (!link.exists())
            said << name;
        else
            said << (both ? u"%1<%2"_s : u"(%1<%2)"_s).arg(name, link.source.host);
    }
    return said.join(u' ');
}

void MemoryFleet::interrupt(int statement, const Interruption &what)
{
    const std::lock_guard lock(m_mutex);
    m_statements = 0;
    m_interruptedAt = statement;
    m_interruption = what;
}

void MemoryFleet::cutOffBatonAt(int statement, Duration time)
{
    interrupt(statement, [this, time](MemoryServer &) -> std::optional<Error> {
        m_cutOffUntil = now() + time;
        return std::nullopt;
    });
}

bool MemoryFleet::isBatonCutOff()
{
    const std::lock_guard lock(m_mutex);
    return now() < m_cutOffUntil;
}

void MemoryFleet::refuse(const QString &beginning, int times)
{
    const std::lock_guard lock(m_mutex);
    m_refused = beginning;
    m_refusals = times;
}

void MemoryFleet::loseAnswer(const QString &beginning, bool happens)
{
    const std::lock_guard lock(m_mutex);
    m_unanswered = beginning;
    m_happens = happens;
}

void MemoryFleet::refuseChange(int number)
{
    const std::lock_guard lock(m_mutex);
    m_changes = 0;
    m_refusedChange = number;
}

int MemoryFleet::changes()
{
    const std::lock_guard lock(m_mutex);
    return m_changes;
}

void MemoryFleet::observe(const void *owner, std::function<void(const MemoryServer &)> observer)
{
    const std::lock_guard lock(m_mutex);
    m_observers.removeIf([owner](const auto &one) { return one.first == owner; });
    if (observer)
        m_observers.emplace_back(owner, std::move(observer));
    flow();
}

Result<QString> MemoryFleet::lookUp(const InstanceKey &key)
{
    if (isNameServerSilent)
        VirtualTime::pass(10s);
    const std::lock_guard lock(m_mutex);
    const MemoryServer *server = find(key);
    if (isNameServerSilent || (server && server->dnsRecord.isEmpty()))
        return errorOf(kUnknownHost, u"Unknown server host '%1'"_s.arg(key.host));
    return server ? server->dnsRecord : key.host;
}

Result<ServerIdentity> MemoryFleet::serverAt(const QString &address)
{
    const std::lock_guard lock(m_mutex);
    for (const auto &[key, server] : m_servers) {
        if (server.runs && server.ip == address)
            return ServerIdentity{key.host, key.host, u"/data/"_s + key.host, {}, key.port, server.serverId};
    }
    return errorOf(kRefused, u"%1: Can't connect to MySQL server"_s.arg(address));
}

MemoryServer *MemoryFleet::find(const InstanceKey &key)
{
    const auto found = m_servers.find(key);
    return found == m_servers.end() ? nullptr : &found->second;
}

Neighbours MemoryFleet::neighboursOf(const MemoryServer &server)
{
    Neighbours others{find(server.link.source), {}, 0, now()};
    for (const auto &[key, replica] : m_servers) {
        const MemoryServer::Link &link = replica.link;
        if (!replica.runs || link.source != server.key || link.receiver != Thread::Running)
            continue;
        others.replicas << &replica;
        (replica.losesAcknowledgements ? others.unheard : others.acknowledging) +=
            int(link.acknowledges && !replica.hangs && !replica.isCutOff && !replica.isSeparatedFrom(server));
    }
    return others;
}

void MemoryFleet::flow()
{
    replicate();
    serveAll();
}

void MemoryFleet::replicate()
{
    ++m_replications;
    m_answers.clear();
    m_due = m_cutOffUntil != kNever && now() < m_cutOffUntil ? m_cutOffUntil : Mono::max();
    for (bool moved = true; moved;) {
        moved = false;
        for (auto &[key, server] : m_servers)
            moved = (server.runs && !server.hangs && (int(receive(server)) | int(apply(server))) != 0) || moved;
    }
    for (auto &[key, server] : m_servers)
        tell(server, server.completeCommits());
    const auto isWritable = [](const auto &one) { return one.second.runs && !one.second.isOn(u"read_only"_s); };
    m_mostWriters =
        std::max(m_mostWriters.load(), int(std::count_if(m_servers.cbegin(), m_servers.cend(), isWritable)));
    for (const auto &[owner, observer] : std::as_const(m_observers)) {
        for (const auto &[key, server] : m_servers)
            observer(server);
    }
}

/// Replicas that lag and sessions that wait go on as time passes.
void MemoryFleet::flowWhenDue()
{
    if (now() >= m_due || steadyNow() >= m_sessionsDue)
        flow();
}

/// Lets its IO thread try to connect when that is due. Returns whether the source can send to it.
bool MemoryFleet::isConnected(MemoryServer &replica, const MemoryServer *source)
{
    MemoryServer::Link &link = replica.link;
    link.isInHandshake = false;
    if (!source || !source->runs) {
        link.receiver = Thread::Connecting;
        link.receiverError = kUnreachable;
        if (replica.connectRetry > Duration::zero() && link.connectsAt <= now())
            link.connectsAt = now() + replica.connectRetry;
        return false;
    }
    // Its receivers notice nothing, and new ones wait.
    if (source->hangs || replica.isCutOff || replica.isSeparatedFrom(*source))
        return false;
    if (link.receiver == Thread::Connecting && link.connectsAt == kNever && replica.handshake > Duration::zero())
        link.connectsAt = now() + replica.handshake;
    if (link.connectsAt != kNever && now() < link.connectsAt) {
        m_due = std::min(m_due, link.connectsAt);
        link.isInHandshake = link.receiverError == 0;
        return false;
    }
    link.connectsAt = kNever;
    if (link.receiver == Thread::Running || sessionsOn(*source) < source->maxConnections())
        return true;
    link.receiverError = kNoConnectionLeft;
    return false;
}

/// Returns whether a transaction was received.
bool MemoryFleet::receive(MemoryServer &replica)
{
    MemoryServer::Link &link = replica.link;
    MemoryServer *source = find(link.source);
    if (link.receiver == Thread::Stopped || !isConnected(replica, source))
        return false;
    if (!source->isMariaDb() && !source->knowsReplicas && !link.fetchesKey && link.receiver != Thread::Running) {
        link.receiver = Thread::Connecting;
        link.receiverError = kLacksKey;
        return false;
    }
    std::optional<QStringList> wanted = wantedOf(*source, replica);
    if (!wanted) {
        replica.stopReplication(true, false);
        link.receiverError = memoryWords(replica).purged;
        return false;
    }
    link.sourceUuid = source->uuid;
    if (std::exchange(link.receiver, Thread::Running) != Thread::Running) {
        link.dumpThread = ++source->lastSession;
        link.connectedAt = steadyNow();
    }
    link.hasPositions = true;
    link.isRelayLogNew = false;
    link.receiverError = 0;
    link.lacksRest = false;
    // It discards events with its own server_id, so it never gets back what it has lost.
    wanted->removeIf([&replica](const QString &gtid) {
        return gtid.startsWith(replica.uuid) && !replica.executed.contains(setOf(gtid));
    });
    if (wanted->isEmpty())
        return false;
    if (link.relayLog.isEmpty())
        replica.appliesAt = now() + replica.lag;
    link.relayLog << *wanted;
    link.retrieved = link.retrieved.united(setOf(*wanted));
    if (link.usesGtid)
        link.newest = wanted->last();
    if (link.acknowledges && !replica.losesAcknowledgements)
        source->noteAcknowledgement(replica, *wanted);
    return true;
}

bool MemoryFleet::apply(MemoryServer &replica)
{
    MemoryServer::Link &link = replica.link;
    if (!link.isStopping() || !link.lacksRest)
        link.givesUpAt = kNever;
    else if (link.givesUpAt == kNever)
        link.givesUpAt = now() + 60s;
    if (link.givesUpAt != kNever && now() >= link.givesUpAt)
        link.lacksRest = false;
    else if (link.givesUpAt != kNever)
        m_due = std::min(m_due, link.givesUpAt);
    if (link.isStopping() && link.relayLog.isEmpty() && !link.lacksRest)
        replica.stopReplication(link.receiverStops, true);
    if (link.applier != Thread::Running || link.relayLog.isEmpty() || replica.locksTables || link.delay > 0)
        return false;
    if (now() < replica.appliesAt) {
        m_due = std::min(m_due, replica.appliesAt);
        return false;
    }
    if (!link.applierError.isEmpty() && replica.executed.contains(setOf(link.relayLog.first())) && !replica.isMariaDb())
        link.applierError.clear(); // an empty transaction has taken its place
    if (!link.applierError.isEmpty()) {
        link.applier = Thread::Stopped;
        return false;
    }
    const MemoryServer *source = link.until < 0 ? nullptr : find(link.source);
    while (!link.relayLog.isEmpty()) {
        if (source && source->log.size() - countMissing(*source, replica.executed) >= link.until) {
            link.applier = Thread::Stopped;
            break;
        }
        const QString &next = link.relayLog.first();
        // MySQL leaves out what it has, MariaDB only what it wrote itself.
        if (replica.isMariaDb() && !next.startsWith(replica.uuid) && replica.executed.contains(setOf(next))) {
            link.applierError = u"Duplicate entry '%1' for key 'PRIMARY'"_s.arg(next);
            break;
        }
        // A commit that waits for acknowledgements is in the binary log.
        if (replica.awaitedReplicas() > neighboursOf(replica).acknowledging
            && !replica.executed.contains(setOf(next))) {
            const bool isNew = !replica.log.endsWith(next);
            if (isNew)
                replica.log << next;
            return isNew;
        }
        replica.commitReplicated(next);
        link.relayLog.removeFirst();
        replica.isInLongStatement = false;
        if (std::exchange(link.applierStops, false)) {
            replica.stopReplication(std::exchange(link.receiverStops, false), true);
            break;
        }
    }
    return true;
}

} // namespace baton::test
