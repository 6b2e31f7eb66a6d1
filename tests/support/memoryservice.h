// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/background/repair/recoverydispatcher.h"
#include "server/background/repair/refusedreceivers.h"
#include "server/background/repair/rejoiner.h"
#include "server/background/repair/semisynckeeper.h"
#include "server/background/repair/stragglers.h"
#include "server/store/decisions/decisions.h"
#include "server/usecases/changing.h"
#include "tests/support/bothflavors.h"
#include "tests/support/eventlog.h"
#include "tests/support/handclock.h"
#include "tests/support/memorygroup.h"
#include "tests/support/servicewatch.h"
#include "tests/support/virtualtime.h"

namespace baton::test {

/// Servers in memory, and the time that they and Baton live in. The first host is the master; the others replicate from it.
struct MemoryWorld {
    explicit MemoryWorld(const QStringList &names, Flavor flavor = Flavor::MySQL, quint32 seed = 1);
    HandClock clock;
    VirtualTime time; ///< moves the clock
    MemoryFleet servers;
    const QStringList hosts;
    std::optional<MemoryGroup> group; ///< with raft; set before the first service is made
    int processes = 0;                ///< services that have led that group
};

/// The parts of a service that see and act, on a real store. The node leads; one that has lost its raft quorum ends a little later. A thread of its own does the part of BackendSync.
class MemoryService
{
public:
    explicit MemoryService(MemoryWorld &world, const Policy &policy = everywhere(),
                           const MemoryRemains *left = nullptr);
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
    /// The same just before it sends that statement, counted from now.
    void killAt(int statement);
    /// From that statement on, the backend accepts no writes for some seconds. `isTakenOver`: then the process is killed, too.
    void loseBackendAt(int statement, bool isTakenOver);
    bool isBackendAway() const { return m_backendReturns.load() != Mono::max(); }
    bool isKilled() const { return *m_killed; }
    /// Of a killed one; to be taken before its end.
    std::unique_ptr<MemoryRemains> takeRemains() { return std::move(m_remains); }
    /// Makes a change by hand: what is wrong, or nothing.
    QString make(const QString &command, const QString &server, const QString &destination = {});
    /// Recovers from a master's death by hand: what is wrong, or nothing.
    QString recover(const QString &failed);
    void rule(const QString &server, PromotionRule rule);
    /// The picture of the fleet, the findings and the recoveries.
    QString described();
    /// The recoveries so far, newest first.
    QList<Recovery> recorded() { return recoveries.list({}).valueOr({}); }

    TempStore store;
    HandClock &clock;
    MemoryFleet &servers;

private:
    void run();
    void round();
    bool renewLead();
    FleetMarks readMarks();

    const std::shared_ptr<std::atomic<bool>> m_killed = std::make_shared<std::atomic<bool>>(false);
    std::unique_ptr<MemoryRemains> m_remains;
    const Policy m_policy;
    const ServerJobs::Connect m_connect;
    const PlanOwner m_self;
    Mono m_nextLead = kNever;
    std::atomic<Mono> m_backendReturns = Mono::max();
    std::atomic<bool> m_isTakenOver = false;

public:
    const std::unique_ptr<MemoryGroup::Leader> raft; ///< null without raft
    WorkerPool pool{16};
    PlanTable plans{store.db(), m_self};
    RequestTable requests{store.db()};
    PlanClaims claims;
    RecoveryTable recoveries{store.db()};
    DecisionTable marks{store.db()};
    AuditTable audit{store.db()};
    StoreDecisionLog decisions{store.db()};
    EventLog events;
    HookRunner hooks{HookSettings{}};
    ServiceWatch watch;
    Recoverer recoverer;
    DemotedMasters demotedMasters;
    RecoveryDispatcher dispatcher;
    FailureMonitor monitor;
    TopologyChanges changes;
    Rejoiner rejoiner;
    Stragglers stragglers;
    RefusedReceivers refusedReceivers;
    SemiSyncKeeper semiSync;

private:
    std::atomic<bool> m_ending = false;
    std::thread m_thread; ///< last: it uses everything above
};

/// For initTestCase_data(): the class runs on MySQL and on MariaDB. A sanitizer, with which a service takes minutes, sees the same threads
/// and memory on either, so there it runs on MySQL alone.
inline void addFlavorsOfService()
{
    if (VirtualTime::isPossible())
        return addFlavors();
    QTest::addColumn<int>("flavor");
    QTest::newRow("MySQL") << int(Flavor::MySQL);
}

/// Of the statements that a failover or switch takes, each one in so many is tried; all with BATON_EVERY_NTH=1, which takes minutes.
inline int everyNth()
{
    const int wanted = qEnvironmentVariableIntValue("BATON_EVERY_NTH");
    return wanted > 0 ? wanted : VirtualTime::isPossible() ? 40 : 400;
}

} // namespace baton::test
