// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryservice.h"

#include "model/planning/changes/rejoining.h"
#include "model/topology/lostservers.h"
#include "server/store/raft/storecommands.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/nodetable.h"
#include "tests/support/admitting.h"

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

constexpr Duration kRound = 1s; ///< of the service, when nothing happens
constexpr Duration kElection = 2s;

/// A connection of a process. Once that is killed, nothing gets through. An answer takes a moment, and a server that hangs takes all the
/// time that it is given.
class ProcessSession final : public Session
{
public:
    ProcessSession(std::unique_ptr<Session> session, Duration patience, std::shared_ptr<const std::atomic<bool>> killed)
        : m_session(std::move(session))
        , m_patience(patience)
        , m_killed(std::move(killed))
    {
    }
    Answer ask(const QString &statements) override
    {
        VirtualTime::pass(kMoment);
        if (*m_killed)
            return Answer{{}, kGone};
        Answer answer = m_session->ask(statements);
        if (answer.error && answer.error->code == ErrorCode::Timeout && VirtualTime::isPossible())
            m_breaker->awaitBreak(m_patience);
        return answer;
    }
    Status execute(const QString &statement) override
    {
        const Answer answer = ask(statement);
        return answer.error ? Status(*answer.error) : Status(Done{});
    }
    std::function<void()> canceller() const override
    {
        return [breaker = m_breaker] { breaker->breakNow(); };
    }
    std::optional<std::chrono::steady_clock::time_point> opened() const override { return m_session->opened(); }
    /// Servers in memory come back without a moment in which they only listen: there is no hurry.
    bool isReachable(Duration patience) override
    {
        const bool is = !*m_killed && m_session->isReachable(patience);
        if (!is && VirtualTime::isPossible())
            m_breaker->awaitBreak(250ms);
        return is;
    }
    static inline const Error kGone{ErrorCode::Unreachable, u"the process was killed"_s, 2013};

private:
    static constexpr Duration kMoment = 200us;
    class Breaker
    {
    public:
        void breakNow()
        {
            const std::lock_guard lock(m_mutex);
            m_broken = true;
            m_changed.notify_all();
        }
        void awaitBreak(Duration most)
        {
            std::unique_lock lock(m_mutex);
            m_changed.wait_for(lock, most, [this] { return m_broken; });
        }

    private:
        std::mutex m_mutex;
        std::condition_variable m_changed;
        bool m_broken = false;
    };

    const std::unique_ptr<Session> m_session;
    const Duration m_patience;
    const std::shared_ptr<const std::atomic<bool>> m_killed;
    const std::shared_ptr<Breaker> m_breaker = std::make_shared<Breaker>();
};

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
    : store(left ? left->store : QString())
    , clock(world.clock)
    , servers(world.servers)
    , m_policy(policy)
    , m_connect([killed = m_killed, &fleet = world.servers](const InstanceKey &key, const LinkOptions &options) {
        return std::make_unique<ProcessSession>(fleet.connect(key), std::chrono::seconds(options.readTimeoutSeconds),
                                                killed);
    })
    , m_self(world.group ? PlanOwner{u"node%1"_s.arg(world.processes % 3), u"token%1"_s.arg(world.processes++)}
                         : PlanOwner{u"node"_s, u"token"_s})
    , raft(world.group ? std::make_unique<MemoryGroup::Leader>(*world.group, store, clock, m_killed) : nullptr)
    , watch(
          clock, servers, world.hosts, [this] { return readMarks(); }, m_killed)
    , recoverer({clock,
                 watch.port(),
                 pool,
                 {},
                 policy,
                 hooks,
                 plans,
                 claims,
                 recoveries,
                 audit,
                 decisions,
                 events,
                 m_self.host,
                 m_self.token,
                 m_connect})
    , demotedMasters(clock, recoverer)
    , dispatcher(clock, recoverer, demotedMasters)
    , monitor(policy, {}, dispatcher, demotedMasters, events)
    , changes({clock,
               pool,
               plans,
               requests,
               claims,
               {store.db(), clock},
               audit,
               decisions,
               events,
               hooks,
               m_self.host,
               m_self.token,
               [this] { return watch.fleet(); },
               [this](const QList<InstanceKey> &keys) { watch.catchUp(keys); },
               [this](const InstanceKey &key, bool is) { dispatcher.replaced(key, is); },
               [this](const InstanceKey &key) { recoverer.noteAsMaster(key); },
               m_connect},
              {}, policy)
    , rejoiner(
          clock, [this] { return watch.fleet(); },
          [this](const InstanceKey &former) {
              return changes.carryOut({kRejoinCommand.toString(), former, {}, {}, kRejoinsByItself.toString()}).status;
          },
          [](const InstanceKey &) { return std::nullopt; })
    , stragglers(clock, [this] { return watch.fleet(); },
                 {[this](const QString &command, const InstanceKey &replica, const InstanceKey &master) {
                      return changes.carryOut({command, replica, master, {}, kRejoinsByItself.toString()}).status;
                  },
                  [this](const InstanceKey &replica) { return recoverer.standsReplaced(replica); }})
    , refusedReceivers(
          clock, [this] { return watch.fleet(); },
          [this](const InstanceKey &replica) {
              return changes.carryOut({u"start-replica"_s, replica, {}, {}, kBatonItself.toString()}).status;
          })
    , semiSync(
          clock, [this] { return watch.fleet(); },
          {[this](const QString &server) {
               return KeyValueTable(store.db())
                   .value(kSemiSyncUnder.toString() + server)
                   .valueOr(std::nullopt)
                   .value_or(QString());
           },
           [this](const QString &server, const QString &text) -> Status {
               const Outcome noted = decisions.submit(
                   decision::putKeyValues(u"node"_s, clock.wall(), {{kSemiSyncUnder.toString() + server, text}}));
               return noted.applied() ? Status(Done{}) : Status(Error{ErrorCode::Storage, noted.message, 0});
           },
           [this](const InstanceKey &master) { return plans.lastPromotionOf(master); },
           [this](const InstanceKey &master) {
               return changes.carryOut({u"enable-semi-sync-master"_s, master, {}, {}, kBatonItself.toString()}).status;
           }},
          policy)
{
    dispatcher.report(monitor);
    watch.start(monitor, left ? left->fleet : nullptr);
    rejoiner.switchOn(policy.rejoinOldMaster);
    stragglers.switchOn(policy.rejoinOldMaster);
    round();
    m_thread = std::thread([this] { run(); });
}

MemoryService::~MemoryService()
{
    servers.interrupt(0, {});
    m_ending = true;
    m_thread.join();
    watch.stop();
    clock.stride(50ms); // what still waits for something gives up soon
    monitor.stop();
    dispatcher.stop();
    changes.stop();
    rejoiner.stop();
    stragglers.stop();
    refusedReceivers.stop();
    semiSync.stop();
    pool.stop();
    clock.stride(0ms);
}

void MemoryService::kill()
{
    m_remains = std::make_unique<MemoryRemains>(store, watch.fleet());
    *m_killed = true;
}

void MemoryService::killAt(int statement)
{
    servers.interrupt(statement, [this](const MemoryServer &) -> std::optional<Error> {
        kill();
        return ProcessSession::kGone;
    });
}

void MemoryService::loseBackendAt(int statement, bool isTakenOver)
{
    m_isTakenOver = isTakenOver;
    servers.interrupt(statement, [this](const MemoryServer &) -> std::optional<Error> {
        if (!store.db().write(u"pragma query_only = 1"_s).ok())
            throw std::runtime_error("the backend stays writable");
        m_backendReturns = clock.now() + PlanLog::kSilence;
        return std::nullopt;
    });
}

void MemoryService::run()
{
    auto before = std::chrono::steady_clock::now();
    while (!m_ending && !isKilled()) {
        round();
        if (clock.now() >= m_backendReturns.load()) {
            if (m_isTakenOver)
                kill();
            (void)store.db().write(u"pragma query_only = 0"_s);
            m_backendReturns = Mono::max();
        }
        if (raft && !isKilled() && raft->deposed() != kNever && clock.now() - raft->deposed() > kElection)
            kill();
        if (VirtualTime::isPossible()) {
            events.awaitNext(kRound);
            VirtualTime::pass(20ms); // more may happen at once
        } else {
            // While a plan is under way, its threads get the time of this machine that they need. What they wait for comes no later than by
            // this machine's clock, by which their patience ends.
            const auto open = plans.unfinished();
            const auto now = std::chrono::steady_clock::now();
            const auto passed = std::chrono::ceil<Duration>(now - std::exchange(before, now));
            clock.pass(open.ok() && open->isEmpty() ? 100ms : std::max<Duration>(5ms, passed));
            events.awaitNext(1ms);
        }
    }
    if ((raft || m_isTakenOver)
        && isKilled()) // a change would wait for the next leader to end its plan, in a store that no longer follows the log
        changes.stop();
}

FleetMarks MemoryService::readMarks()
{
    const StandingDecisions all = marks.readAll(clock.wall()).valueOr({});
    return {all.marks, all.clusterAlias, all.clusterDomain, all.aliasOverride, all.virtualNames, all.formerNames};
}

bool MemoryService::renewLead()
{
    if (!raft)
        return NodeTable(store.db()).attemptElection(m_self.host, m_self.token, clock.wall()).valueOr(false);
    if (clock.now() >= m_nextLead) {
        m_nextLead = clock.now() + kRound;
        (void)raft->commit(storeCommand(StoreOperation::Lead, m_self.host, m_self.token, clock.wall()));
    }
    return raft->leads();
}

void MemoryService::round()
{
    Standing standing;
    standing.isLeader = renewLead();
    standing.backendAvailable = !isBackendAway();
    standing.leaderUntil = clock.now() + 1h;
    monitor.setStanding(standing);
    watch.tick();
    dispatcher.tick();
    if ((raft && !standing.isLeader) || isBackendAway())
        return;
    dispatcher.resume(plans.unfinished().valueOr({}));
    rejoiner.tick(admitAll);
    stragglers.tick(admitAll);
    refusedReceivers.tick(admitAll);
    semiSync.tick(admitAll);
    // As BackendSync::followLost() does.
    for (const InstanceKey &key : foundAgain(*watch.fleet(), m_policy, clock.now(), clock.wall()))
        (void)decisions.submit(decision::endDowntime(u"node"_s, clock.wall(), key, kLostInRecovery.toString()));
}

bool MemoryService::until(const std::function<bool()> &holds)
{
    constexpr Duration kLongest = 10min; // of the service's time
    const Mono begun = clock.now();
    while (!holds()) {
        if (clock.now() - begun > kLongest)
            return false;
        events.awaitNext(VirtualTime::isPossible() ? kRound : 1ms);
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
    ChangeOrder order{command, {server, 3306}};
    if (!destination.isEmpty())
        order.destination = {destination, 3306};
    const ChangeEnd end = changes.carryOut(order);
    return end.status.ok() ? end.errors.join(u"; ") : end.status.error().message;
}

QString MemoryService::recover(const QString &failed)
{
    const auto said =
        std::make_shared<std::promise<QString>>(); // the other thread may still hold it when this one goes on
    dispatcher.recoverNow({{failed, 3306}, {}}, [said](const Result<RecoveredByHand> &end) {
        said->set_value(end.ok() ? QString() : end.error().message);
    });
    return said->get_future().get();
}

void MemoryService::rule(const QString &server, PromotionRule rule)
{
    if (!decisions.submit(decision::registerCandidate(u"node"_s, clock.wall(), {server, 3306}, rule)).applied())
        throw std::runtime_error("the rule is not recorded");
    watch.catchUp({});
}

} // namespace baton::test
