// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/wiring/services.h"
#include "tests/support/bothflavors.h"
#include "tests/support/eventlog.h"
#include "tests/support/handclock.h"
#include "tests/support/memorygroup.h"
#include "tests/support/memorylink.h"
#include "tests/support/virtualtime.h"

namespace baton::test {

/// Servers in memory, and the time that they and Baton live in. The first host is the master; the others replicate from it.
struct MemoryWorld {
    explicit MemoryWorld(const QStringList &names, Flavor flavor = Flavor::MySQL, quint32 seed = 1);
    HandClock clock;
    VirtualTime time; ///< moves the clock
    MemoryFleet servers;
    const QStringList hosts;
    std::optional<MemoryGroup> group;       ///< with raft; set before the first service is made
    std::optional<TempStore> sharedBackend; ///< for nodes that share one; likewise
    int processes = 0;                      ///< services that were made
    /// Gives each new service its hooks, proxies and webhooks. Without it, there are none.
    std::function<void(Environment &, const KilledFlag &)> equip;
    AroundChange aroundChange;
};

/// The real Services on servers in memory and an SQLite backend, without the HTTP listener. With raft the node leads, and it ends a little
/// after it has lost its quorum.
class MemoryService
{
public:
    explicit MemoryService(MemoryWorld &world, const Policy &policy = everywhere(),
                           const MemoryRemains *left = nullptr);
    MemoryService(MemoryWorld &world, const Settings &settings, const MemoryRemains *left = nullptr,
                  const QString &host = QStringLiteral("node"));
    ~MemoryService();
    MemoryService(const MemoryService &) = delete;
    MemoryService &operator=(const MemoryService &) = delete;

    /// Recoveries everywhere, and old masters follow again.
    static Policy everywhere();
    /// Waits until the condition holds; false when it never does.
    bool until(const std::function<bool()> &holds);
    /// The same for the picture of the fleet; returns it, or, if it never comes, what there is instead.
    QString becomes(const QString &picture);
    /// The same until isQuiet().
    QString becomesQuiet();
    /// Whether nothing is under way any more: one server takes writes, all others that run follow it, and no plan is open.
    bool isQuiet();
    /// Kills the process: what it still does reaches neither the servers nor what is left of it.
    void kill();
    /// The same for its host. No connection is closed, and its own backend loses what was not synced.
    void cutPower();
    /// Stops all its threads for that long.
    void suspend(Duration time) { VirtualTime::suspend(m_killed.get(), time); }
    /// Kills it at that statement, counted from now. A request is sent and runs as a whole, or not at all.
    void killAt(int statement);
    /// From that statement on, the backend accepts no writes for some seconds. `isTakenOver`: then the process is killed, too.
    void loseBackendAt(int statement, bool isTakenOver);
    /// The same from now on, for this long.
    void loseBackend(Duration time);
    bool isBackendAway() const { return m_backendReturns.load() != Mono::max(); }
    bool isKilled() const { return *m_killed; }
    /// Of a killed one; to be taken before its end.
    std::unique_ptr<MemoryRemains> takeRemains() { return std::move(m_remains); }
    /// Makes a change by hand: what is wrong, or nothing.
    QString make(const QString &command, const QString &server, const QString &destination = {});
    /// Recovers from a master's death by hand: what is wrong, or nothing.
    QString recover(const QString &failed);
    void rule(const QString &server, PromotionRule rule);
    /// Returns when the server has been probed.
    void discover(const QString &server);
    /// Returns when the fleet shows new responses of all servers, and the marks.
    void probeAll();
    /// A frozen watch sees nothing after its present round.
    void freezeWatch(bool freezes);
    /// The picture of the fleet, the findings and the recoveries.
    QString described();
    /// The recoveries so far, newest first.
    QList<Recovery> recorded() { return recoveries.list({}).valueOr({}); }

private:
    void run();
    Environment environmentIn(MemoryWorld &world) const;

    const std::shared_ptr<std::atomic<bool>> m_killed = std::make_shared<std::atomic<bool>>(false);
    std::optional<VirtualTime::InProcess> m_starting{m_killed.get()};
    bool m_hasPower = true;
    const std::unique_ptr<TempStore> m_ownStore; ///< either this or the next
    const std::unique_ptr<Database> m_sharedConnection;
    std::unique_ptr<MemoryRemains> m_remains;
    std::atomic<Mono> m_backendReturns = Mono::max();
    std::atomic<bool> m_isTakenOver = false;
    Mailbox<Done> m_thaw;

public:
    TempStore &store;
    Database &database; ///< this node's connection to the store
    HandClock &clock;
    MemoryFleet &servers;
    const Node self;
    const std::unique_ptr<MemoryGroup::Leader> raft; ///< null without raft
    EventLog events;
    Services real;
    PlanTable &plans = real.plans;
    RecoveryTable &recoveries = real.recoveries;
    Watch &watch = real.watch;
    Recoverer &recoverer = real.recoverer;
    RecoveryDispatcher &dispatcher = real.dispatcher;
    FailureMonitor &monitor = real.monitor;
    TopologyChanges &changes = real.changes;

private:
    Mailbox<Done> m_ending;
    std::thread m_thread; ///< last: it uses everything above
};

/// For initTestCase_data(): the class runs on MySQL and on MariaDB. A sanitizer, with which a service takes minutes, sees the same threads
/// and memory on either, so there it runs on MySQL alone.
inline void addFlavorsOfService()
{
    if (!kIsSanitized)
        return addFlavors();
    QTest::addColumn<int>("flavor");
    QTest::newRow("MySQL") << int(Flavor::MySQL);
}

/// Of the statements that a failover or switch takes, each one in so many is tried; all with BATON_EVERY_NTH=1, which takes minutes.
inline int everyNth()
{
    const int wanted = qEnvironmentVariableIntValue("BATON_EVERY_NTH");
    return wanted > 0 ? wanted : kIsSanitized ? 400 : 40;
}

} // namespace baton::test
