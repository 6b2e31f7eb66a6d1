// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryservice.h"

#include "tests/support/pagecache.h"

#include <future>

namespace baton::test {

using namespace Qt::StringLiterals;

Policy MemoryService::everywhere()
{
    Policy policy;
    policy.recoverMasterFilters = policy.recoverIntermediateMasterFilters = {u"*"_s};
    policy.rejoinOldMaster = true;
    policy.credentialsQuery = u"SELECT 'repl' AS user, 'secret' AS password"_s;
    return policy;
}

namespace {

constexpr Duration kRound = 1s;
constexpr Duration kElection = 2s;

Settings settingsWith(const Policy &policy)
{
    Settings settings;
    settings.policy = policy;
    return settings;
}

Node nextNode(MemoryWorld &world, const QString &host)
{
    Node node;
    node.host = world.group ? host + QString::number(world.processes % 3) : host;
    node.token = u"token%1"_s.arg(world.processes++);
    node.mode = u"HttpMode"_s;
    node.backend = u"the backend"_s;
    return node;
}

} // namespace

MemoryWorld::MemoryWorld(const QStringList &names, Flavor flavor, quint32 seed)
    : time(seed, [this](Duration passed) { clock.pass(passed); })
    , servers(flavor, &clock)
    , hosts(names)
{
    QHashSeed::setDeterministicGlobalSeed(); // the order within a QHash is the same in each process
    for (const QString &host : hosts)
        servers.add(host, host == hosts.first() ? QString() : hosts.first());
}

MemoryService::MemoryService(MemoryWorld &world, const Policy &policy, const MemoryRemains *left)
    : MemoryService(world, settingsWith(policy), left)
{
}

MemoryService::MemoryService(MemoryWorld &world, const Settings &settings, const MemoryRemains *left,
                             const QString &host)
    : m_ownStore(world.sharedBackend ? nullptr : std::make_unique<TempStore>(left ? left->store : QString()))
    , m_sharedConnection(world.sharedBackend ? world.sharedBackend->backend.connect() : nullptr)
    , store(m_ownStore ? *m_ownStore : *world.sharedBackend)
    , database(m_ownStore ? m_ownStore->db() : *m_sharedConnection)
    , clock(world.clock)
    , servers(world.servers)
    , self(nextNode(world, host))
    , raft(world.group ? std::make_unique<MemoryGroup::Leader>(*world.group, store, clock, self, m_killed) : nullptr)
    , real(settings, database, environmentIn(world), self,
           {.ownsBackend = m_ownStore && !raft, .pretends = settings.policy.noop}, std::nullopt)
{
    const bool isFirst = real.instances.keys().valueOr({}).isEmpty() && !left;
    // The next raft leader has probed the servers itself, while it followed.
    const Status known = raft && left ? real.instances.saveAll(left->fleet->servers.values()) : Done{};
    real.events.subscribe(events);
    real.listens = false;
    if (const Status started = known.ok() ? real.start() : known; !started.ok())
        throw std::runtime_error(started.error().message.toStdString());
    for (const QString &server : isFirst ? world.hosts : QStringList())
        discover(server);
    (void)real.store.awaitWritten(kRound);
    m_thread = std::thread([this] { run(); });
    m_starting.reset();
}

Environment MemoryService::environmentIn(MemoryWorld &world) const
{
    Environment environment{world.clock};
    const MemoryProcess process{world.servers, m_killed, world.aroundChange};
    environment.connect = [process](const InstanceKey &key, const LinkOptions &options) {
        return std::make_unique<MemoryLink>(process, key, options);
    };
    environment.probeNetwork = memoryNetwork(process);
    environment.lookUpName = [](const QString &host) -> Result<QString> { return host; };
    environment.lookUpAddresses = [](const QString &host) -> Result<HostAddresses> {
        return HostAddresses{host, {}, {}};
    };
    environment.election = raft.get();
    if (world.equip)
        world.equip(environment, m_killed);
    return environment;
}

MemoryService::~MemoryService()
{
    servers.interrupt(0, {});
    m_ending.close();
    m_thread.join();
    m_thaw.close();
    real.stop();
}

void MemoryService::kill()
{
    if (isKilled())
        return;
    if (m_ownStore)
        m_remains = std::make_unique<MemoryRemains>(store, watch.fleet());
    // The database file itself is written only by checkpoints, which sync it.
    if (const auto end = firstUnsyncedByte(store.file + u"-wal"_s); m_remains && !m_hasPower && end)
        QFile::resize(m_remains->store + u"-wal"_s, *end);
    *m_killed = true;
    if (m_sharedConnection)
        (void)database.write(u"pragma query_only = 1"_s);
}

void MemoryService::cutPower()
{
    m_hasPower = false;
    servers.abandonConnections(m_killed);
    kill();
}

void MemoryService::killAt(int statement)
{
    servers.interrupt(statement, [this](const MemoryServer &) -> std::optional<Error> {
        kill();
        return std::nullopt;
    });
}

void MemoryService::loseBackend(Duration time)
{
    if (!database.write(u"pragma query_only = 1"_s).ok())
        throw std::runtime_error("the backend stays writable");
    m_backendReturns = clock.now() + time;
}

void MemoryService::loseBackendAt(int statement, bool isTakenOver)
{
    servers.interrupt(statement, [this, isTakenOver](const MemoryServer &) -> std::optional<Error> {
        m_isTakenOver = isTakenOver;
        loseBackend(PlanLog::kSilence);
        return std::nullopt;
    });
}

/// In place of the timer of the main thread.
void MemoryService::run()
{
    while (!m_ending.closed() && !isKilled()) {
        m_ending.take(std::chrono::steady_clock::now() + kRound);
        if (clock.now() >= m_backendReturns.load()) {
            if (m_isTakenOver)
                kill();
            if (m_ownStore || !isKilled())
                (void)database.write(u"pragma query_only = 0"_s);
            m_backendReturns = Mono::max();
        }
        if (raft && !isKilled() && raft->deposed() != kNever && clock.now() - raft->deposed() > kElection)
            kill();
        if (!isKilled())
            real.backendSync.tick();
    }
    if (isKilled()) // a change would wait for the next leader to end its plan, in a store that no other process writes
        changes.stop();
}

void MemoryService::discover(const QString &server)
{
    const auto probed = std::make_shared<Mailbox<Done>>();
    watch.discover({server, 3306}, [probed](const Result<ServerPtr> &) { probed->close(); });
    probed->take();
}

void MemoryService::probeAll()
{
    watch.awaitSeen(watch.fleet()->servers.keys(), clock.now());
    (void)real.backendSync.catchUp({});
}

void MemoryService::freezeWatch(bool freezes)
{
    if (freezes)
        watch.settle([this] { m_thaw.take(); });
    else
        m_thaw.post({});
}

bool MemoryService::until(const std::function<bool()> &holds)
{
    constexpr Duration kLongest = 10min; // of the service's time
    const Mono begun = clock.now();
    while (!holds()) {
        if (clock.now() - begun > kLongest)
            return false;
        events.awaitNext(kRound);
    }
    return true;
}

QString MemoryService::becomes(const QString &picture)
{
    return until([&] { return servers.picture() == picture; }) ? picture : described();
}

QString MemoryService::becomesQuiet()
{
    return until([&] { return isQuiet(); }) ? servers.picture() : described();
}

QString MemoryService::described()
{
    QStringList said{servers.picture()};
    const FleetPtr fleet = watch.fleet();
    for (const ServerPtr &server : fleet->servers) {
        const Replication &link = server->instance.replication;
        if (!link.lastIoError.isEmpty() || !link.lastSqlError.isEmpty())
            said << QStringLiteral("%1: %2 %3").arg(server->key().host, link.lastIoError, link.lastSqlError);
    }
    for (const FindingView &view : monitor.findings({}))
        said << QStringLiteral("%1: %2, %3 %4")
                    .arg(view.finding.key().host, view.finding.codesText(), toString(view.gate.gate), view.gate.why);
    for (const Recovery &recovery : recorded())
        said << QStringLiteral("recovery of %1: %2").arg(recovery.oldMaster.host, recovery.errors.join(u"; "));
    return said.join(u'\n');
}

bool MemoryService::isQuiet()
{
    const QString seen = servers.picture();
    const bool isWell = seen.count(u'*') == 1 && !seen.contains(u'(') && seen.count(u'<') == seen.count(u' ');
    const auto open = plans.unfinished();
    return isWell && open.ok() && open->isEmpty();
}

QString MemoryService::make(const QString &command, const QString &server, const QString &destination)
{
    const VirtualTime::InProcess inProcess(m_killed.get());
    ChangeOrder order{command, {server, 3306}};
    if (!destination.isEmpty())
        order.destination = {destination, 3306};
    const ChangeEnd end = changes.carryOut(order);
    return end.status.ok() ? end.errors.join(u"; ") : QString(end.status.error().message);
}

QString MemoryService::recover(const QString &failed)
{
    const auto said =
        std::make_shared<std::promise<QString>>(); // the other thread may still hold it when this one goes on
    dispatcher.recoverNow({{failed, 3306}, {}}, [said](const Result<RecoveredByHand> &end) {
        said->set_value(end.ok() ? QString() : QString(end.error().message));
    });
    return said->get_future().get();
}

void MemoryService::rule(const QString &server, PromotionRule rule)
{
    if (!real.marking.registerCandidate(u"dba"_s, {server, 3306}, rule).ok())
        throw std::runtime_error("the rule is not recorded");
}

} // namespace baton::test
