// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryfleet.h"

#include "tests/support/virtualtime.h"

#include <QHash>
#include <QRegularExpression>
#include <algorithm>
#include <iterator>
#include <thread>

namespace baton::test {

using namespace Qt::StringLiterals;

namespace {

using Thread = MemoryServer::Thread;

constexpr int kUnreachable = 2003; // as a replica reports it
constexpr int kRefused = 2002;     // as a client does
constexpr int kUnknownHost = 2005;
constexpr int kDenied = 1227;

/// What a source sends to a replica that asks by GTID; nothing when it lacks some of it. MySQL sends all that the replica has not, MariaDB
/// all that comes after the last one that the replica has.
std::optional<QStringList> wantedOf(const MemoryServer &source, const MemoryServer &replica)
{
    const MemoryServer::Link &link = replica.link;
    if (!replica.isMariaDb() || !link.usesGtid) {
        const GtidSet has = replica.executed.united(link.retrieved);
        if (!source.purged.subtracted(has).isEmpty())
            return std::nullopt;
        if (source.log.isEmpty() || (has.contains(source.executed) && has.contains(setOf(source.log.last()))))
            return QStringList();
        QStringList wanted = source.log;
        wanted.removeIf([&has](const QString &gtid) { return has.contains(setOf(gtid)); });
        return wanted;
    }
    if (link.newest == newestOf(source.purged))
        return source.log;
    const qsizetype at = source.log.indexOf(link.newest);
    return at < 0 ? std::nullopt : std::optional(source.log.mid(at + 1));
}

bool isQuestion(const QString &statement)
{
    return statement.startsWith(u"SELECT "_s) || statement.startsWith(u"SHOW "_s);
}

/// Baton asks the same texts again and again.
const QStringList &knownStatements(const QString &text)
{
    thread_local QHash<QString, QStringList> known;
    const auto found = known.constFind(text);
    return found == known.cend() ? *known.insert(text, statementsIn(QString(text).remove(u" FOR CHANNEL ''"_s)))
                                 : *found;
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
    job(server);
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
    const bool isClosed = server.isOn(byAdmin ? u"super_read_only"_s : u"read_only"_s) || server.isLocked;
    const bool commits = server.runs && !server.hangs && !server.diskIsFull && !isClosed;
    int acknowledged = 0;
    for (int i = 0; i < transactions && commits; ++i) {
        server.commit();
        flow();
        const Neighbours others = neighboursOf(server);
        const bool isAcknowledged = others.acknowledging >= server.awaitedReplicas();
        acknowledged += int(isAcknowledged);
        server.waitingCommits = isAcknowledged ? 0 : server.waitingCommits + int(others.unheard > 0);
    }
    return acknowledged;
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
        server.isLocked = false;
        server.stopReplication(true, true);
        if (server.link.exists())
            server.startReplication(true, true);
    });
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
    m_answers.clear();
    m_due = Mono::max();
    for (bool moved = true; moved;) {
        moved = false;
        for (auto &[key, server] : m_servers)
            moved = (server.runs && !server.hangs && (int(receive(server)) | int(apply(server))) != 0) || moved;
    }
    for (auto &[key, server] : m_servers) {
        server.waitingCommits = server.runs && server.awaitsReplicas() ? server.waitingCommits : 0;
        server.isChangeLockStuck = server.isChangeLockStuck && server.waitingCommits > 0;
    }
    const auto isWritable = [](const auto &one) { return one.second.runs && !one.second.isOn(u"read_only"_s); };
    m_mostWriters =
        std::max(m_mostWriters.load(), int(std::count_if(m_servers.cbegin(), m_servers.cend(), isWritable)));
    for (const auto &[owner, observer] : std::as_const(m_observers)) {
        for (const auto &[key, server] : m_servers)
            observer(server);
    }
}

/// Replicas that lag go on as time passes.
void MemoryFleet::flowWhenDue()
{
    if (now() >= m_due)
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
    return true;
}

/// Returns whether a transaction was received.
bool MemoryFleet::receive(MemoryServer &replica)
{
    MemoryServer::Link &link = replica.link;
    const MemoryServer *source = find(link.source);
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
    link.receiver = Thread::Running;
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
    return true;
}

bool MemoryFleet::apply(MemoryServer &replica)
{
    MemoryServer::Link &link = replica.link;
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
        if (source && countOf(source->log, replica.executed) >= link.until) {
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
        if (replica.awaitedReplicas() > neighboursOf(replica).acknowledging) {
            const bool isNew = !replica.log.endsWith(next);
            if (isNew)
                replica.log << next;
            return isNew;
        }
        replica.commitReplicated(next);
        link.relayLog.removeFirst();
        if (std::exchange(link.applierStops, false)) {
            replica.stopReplication(std::exchange(link.receiverStops, false), true);
            break;
        }
    }
    return true;
}

Answer MemoryFleet::answer(MemoryServer &server, const QString &statement)
{
    if (const qint64 replicaId = statement.startsWith(u"KILL ") ? statement.mid(5).toLongLong() - kDumpThreads : 0;
        replicaId > 0) {
        for (auto &[key, replica] : m_servers) {
            if (replica.serverId == replicaId && replica.link.receiver == Thread::Running)
                replica.link.receiver = Thread::Connecting;
        }
    }
    // The time and the state of a waiting applier change by themselves.
    if (!isQuestion(statement) || statement.startsWith(u"SHOW GLOBAL STATUS") || statement.contains(u"unix_now")
        || server.waitsForLock())
        return answerTo(server, neighboursOf(server), statement);
    const auto [found, isNew] = m_answers.try_emplace({server.key, statement});
    if (isNew)
        found->second = answerTo(server, neighboursOf(server), statement);
    return found->second;
}

/// Of a server with several links. A statement is for the one that it names, or on MariaDB its connection; without a name MySQL's START and
/// STOP are for all.
Answer MemoryFleet::answerOfSeveral(MemoryServer &server, const QString &statement, Connection &connection)
{
    static const QRegularExpression kConnection(u"^SET SESSION default_master_connection = '(.*)'$"_s);
    static const QRegularExpression kChannel(u" FOR CHANNEL '(.*)'$"_s);
    if (const auto match = kConnection.match(statement); match.hasMatch()) {
        connection.link = match.captured(1);
        return {{ResultSet()}, {}};
    }
    const auto named = kChannel.match(statement);
    QStringList channels{named.hasMatch() ? named.captured(1) : connection.link};
    if (!server.isMariaDb() && !named.hasMatch() && (statement.startsWith(u"START ") || statement.startsWith(u"STOP ")))
        std::transform(server.otherLinks.cbegin(), server.otherLinks.cend(), std::back_inserter(channels),
                       [](const auto &one) { return one.first; });
    Answer last;
    for (const QString &channel : std::as_const(channels)) {
        const auto other = server.otherLinks.find(isQuestion(statement) ? QString() : channel);
        if (other != server.otherLinks.end())
            std::swap(server.link, other->second);
        last = answerTo(server, neighboursOf(server), QString(statement).remove(kChannel));
        if (other == server.otherLinks.end())
            continue;
        std::swap(server.link, other->second);
        if (other->second.receiver == Thread::Connecting)
            other->second.receiver = Thread::Running;
    }
    return last;
}

void MemoryFleet::end(const InstanceKey &key, const Connection &connection)
{
    const std::lock_guard lock(m_mutex);
    if (MemoryServer *server = find(key); server && connection.locksTables)
        server->isLocked = false;
}

Answer MemoryFleet::ask(const InstanceKey &key, const QString &statements, Connection &connection)
{
    const std::lock_guard lock(m_mutex);
    flowWhenDue();
    const MemoryServer *asked = find(key);
    const bool hasSeveral = asked && !asked->otherLinks.empty();
    const QStringList list = hasSeveral ? statementsIn(statements) : knownStatements(statements);
    Answer all;
    for (const QString &statement : list) {
        MemoryServer *server = find(key);
        if (server && server->runs && ++m_statements == m_interruptedAt) {
            const std::optional<Error> refused = m_interruption(*server);
            flow();
            if (refused) {
                all.error = refused;
                return all;
            }
        }
        if (!server || !server->runs)
            return {{}, errorOf(kRefused, u"%1: Can't connect to MySQL server"_s.arg(key.toString()))};
        if (server->hangs || server->isFar != connection.isFar || (m_cutOffUntil != kNever && now() < m_cutOffUntil))
            return {{}, Error{ErrorCode::Timeout, u"%1 does not respond"_s.arg(key.toString()), 2013}};
        if (!m_unanswered.isEmpty() && statement.startsWith(m_unanswered)) {
            m_unanswered.clear();
            if (m_happens)
                (void)answer(*server, statement);
            flow();
            return {{}, Error{ErrorCode::Timeout, u"no response in time"_s, 2013}};
        }
        const bool isRefused = m_refusals > 0 && statement.startsWith(m_refused);
        const bool changes = !isQuestion(statement);
        const bool isInTurn = changes && ++m_changes == m_refusedChange;
        if (isRefused || isInTurn || (changes && server->isForbidden)) {
            m_refusals -= int(isRefused);
            all.error = errorOf(kDenied, u"Access denied; you need other privileges for this operation"_s);
            return all;
        }
        const std::optional<Answer> behind = answerBehindCommits(*server, statement, connection);
        const Answer one = behind ? *behind
            : hasSeveral          ? answerOfSeveral(*server, statement, connection)
                                  : answer(*server, statement);
        if (one.error) {
            all.error = one.error;
            return all;
        }
        all.sets << one.sets;
        if (const qsizetype at = statement.indexOf(u"sql_log_bin = "); at > 0)
            connection.logs = statement.at(at + 14) == u'1';
        if (connection.logs && statement.startsWith(u"ALTER "))
            server->commit();
        if (statement == u"FLUSH TABLES WITH READ LOCK" || statement == u"UNLOCK TABLES")
            server->isLocked = connection.locksTables = statement.startsWith(u"FLUSH");
        if (!isQuestion(statement))
            flow();
    }
    return all;
}

} // namespace baton::test
