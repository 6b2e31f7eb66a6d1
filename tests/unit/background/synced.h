// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/background/housekeeping/backendsync.h"
#include "server/ha/backendlease.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/latch.h"
#include "tests/unit/recovery/monitoredcluster.h"
#include "tests/unit/store/tempstore.h"

namespace baton::test {

/// A node with its failure monitor on a backend of its own; its clock stands five seconds after the story's beginning.
struct Synced {
    HandClock clock;
    HostnameResolver names{clock, {}};
    Metrics metrics;
    TempStore store;
    WriteBehind writer;
    Watch watch{clock, shown(), names, metrics};
    MonitoredCluster room;
    EventLog events;
    InstanceTable instances{store.db()};
    DecisionTable decisions{store.db()};
    RecoveryTable recoveries{store.db()};
    PlanTable plans{store.db()};
    AuditTable audit{store.db()};
    StoreDecisionLog log{store.db()};
    BackendLease leadership{store.db(), clock, self(QStringLiteral("node1")), {}};
    BackendLease other{store.db(), clock, self(QStringLiteral("node2")), {}};
    QList<bool> jobs;
    std::function<void()> duringJobs; ///< happens at the end of a tick
    std::atomic<int> ticksWithoutBackend = 0;
    int resumed = 0;
    Result<bool> imported = false;
    const bool discovers;
    BackendSync backendSync{{clock,
                             leadership,
                             instances,
                             decisions,
                             recoveries,
                             plans,
                             audit,
                             log,
                             writer,
                             watch,
                             room.monitor,
                             events,
                             {},
                             self(QStringLiteral("node1")),
                             discovers,
                             [this](const QList<UnfinishedPlan> &) { ++resumed; },
                             [this](bool hasBackend, bool leads) {
                                 if (!hasBackend) {
                                     ++ticksWithoutBackend;
                                     return;
                                 }
                                 jobs << leads;
                                 if (duringJobs)
                                     duringJobs();
                             },
                             [] { return QSet<InstanceKey>(); },
                             [this] { return imported; }}};

    /// `flushes`: how often what was seen is written; a test that does not wait for that never sees it.
    explicit Synced(bool asksServers = true, Duration flushes = 1h)
        : writer(store.db(), flushes)
        , discovers(asksServers)
    {
        clock.pass(5s);
        watch.start({});
    }
    ~Synced()
    {
        watch.stop();
        writer.stop();
    }
    static WatchOptions shown()
    {
        WatchOptions options;
        options.asks = false;
        options.mostWorkers = 1;
        return options;
    }
    static Node self(const QString &name)
    {
        Node node;
        node.host = node.token = name;
        node.mode = QStringLiteral("HttpMode");
        node.backend = QStringLiteral("the backend");
        return node;
    }
    /// Shadow mode, by --noop.
    void changeNothing()
    {
        BackendSyncRules rules;
        rules.policy.noop = true;
        backendSync.reconfigure(rules);
    }
    /// One tick, and all the work that it starts.
    void tick()
    {
        backendSync.tick();
        settle();
    }
    void settle()
    {
        Latch done;
        writer.post([&done] { done.open(); });
        QVERIFY(done.wait());
    }
    /// The servers that the fleet has, by host, once everything requested before is done.
    QStringList shownHosts()
    {
        Latch latch;
        watch.settle([&latch] { latch.open(); });
        QStringList hosts;
        if (latch.wait()) {
            for (const InstanceKey &key : watch.fleet()->servers.keys())
                hosts << key.host;
        }
        hosts.sort();
        return hosts;
    }
    /// Stores a master `m` and its replica `b`, and shows them.
    void storePair()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("b"));
        for (const ServerPtr &server : fleet.cluster().servers) {
            Server seen = *server;
            seen.observation.lastSeenWall = seen.observation.lastCheckedWall = clock.wall();
            seen.observation.lastSent = seen.observation.lastAnswered = seen.observation.lastComplete = clock.now();
            pair << std::make_shared<const Server>(seen);
        }
        VERIFY_OK(instances.saveAll(pair));
        watch.show({*pair.first(), *pair.last()});
        QCOMPARE(shownHosts(), (QStringList{QStringLiteral("b"), QStringLiteral("m")}));
    }
    /// Puts replica `b`, which is well, into downtime for that reason. Whether it still is some minutes later; `before` each tick.
    bool staysDown(const QString &reason, const std::function<void()> &before = {})
    {
        storePair();
        const Downtime downtime{QStringLiteral("node1"), reason, clock.wall(), clock.wall() + 24h * 365};
        if (!log.submit(decision::beginDowntime(QStringLiteral("node1"), clock.wall(), keyOf(QStringLiteral("b")),
                                                downtime))
                 .applied())
            return false;
        clock.pass(2min);
        watch.show({*pair.first(), *pair.last()});
        for (int round = 0; round < 2; ++round) { // the first one reads the mark
            if (before)
                before();
            tick();
            (void)shownHosts();
            clock.pass(1min);
        }
        return decisions.readAll(clock.wall()).valueOr({}).marks.value(keyOf(QStringLiteral("b"))).downtime.has_value();
    }
    QList<ServerPtr> pair;
    /// The changes of this node's state since the last call: `healthy leads`, `away follows`…
    QStringList told()
    {
        QStringList lines;
        for (const event::NodeHealth &one : events.of<event::NodeHealth>())
            lines << (one.node.healthy ? QStringLiteral("healthy ") : QStringLiteral("away "))
                    + (one.node.isLeader ? QStringLiteral("leads") : QStringLiteral("follows"));
        events.takeLines();
        return lines;
    }
};

} // namespace baton::test
