// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/discovery/fleetstate.h"
#include "server/steps/checks/freshlook.h"
#include "server/usecases/changing.h"
#include "tests/support/bothflavors.h"
#include "tests/support/eventlog.h"
#include "tests/support/handclock.h"
#include "tests/support/memoryfleet.h"
#include "tests/unit/store/tempstore.h"

namespace baton::test {

/// Changes on a real store, made to a master `a` and its replicas `b` and `c`, which live in memory.
struct Town {
    TempStore store;
    HandClock clock;     ///< each look at it takes a twentieth of a second, so that nothing is waited for long
    MemoryFleet servers; ///< before the pool, whose last jobs may still ask them
    WorkerPool pool{8};
    PlanTable plans;
    RequestTable requests{store.db()};
    PlanClaims claims;
    AuditTable audit{store.db()};
    StoreDecisionLog decisions{store.db()};
    EventLog events;
    HookRunner hooks{HookSettings{}};
    QStringList hosts{QStringLiteral("a"), QStringLiteral("b"), QStringLiteral("c")};
    Published<FleetSnapshot> known{std::make_shared<const FleetSnapshot>()};
    std::function<void()> beforePlan{}; ///< happens just before each plan is made
    std::mutex mutex;
    QStringList demoted, promoted; ///< the masters that were replaced, and those that took over; guarded by mutex
    const ServerJobs::Connect connect = [this](const InstanceKey &key, const LinkOptions &) {
        return servers.connect(key);
    };
    TopologyChanges changes{{clock,
                             pool,
                             plans,
                             requests,
                             claims,
                             {store.db(), clock},
                             audit,
                             decisions,
                             events,
                             hooks,
                             {},
                             {},
                             [this] {
                                 if (beforePlan)
                                     beforePlan();
                                 return known.get();
                             },
                             [this](const QList<InstanceKey> &) { lookAround(); },
                             [this](const InstanceKey &key, bool is) {
                                 const std::lock_guard lock(mutex);
                                 demoted << (is ? key.host : QStringLiteral("not ") + key.host);
                             },
                             [this](const InstanceKey &key) {
                                 const std::lock_guard lock(mutex);
                                 promoted << key.host;
                             },
                             connect},
                            {},
                            policy()};

    /// MariaDB does not tell by which account a replica logs in.
    static Policy policy()
    {
        Policy policy;
        policy.credentialsQuery = QStringLiteral("SELECT 'repl' AS user, 'secret' AS password");
        return policy;
    }
    /// `owner`: the process that makes the changes, where it matters that there are others.
    explicit Town(const std::optional<PlanOwner> &owner = std::nullopt, Flavor flavor = flavorOfRun())
        : servers(flavor)
        , plans(store.db(), owner)
    {
        clock.stride(50ms);
        servers.add(QStringLiteral("a"));
        servers.add(QStringLiteral("b"), QStringLiteral("a"));
        servers.add(QStringLiteral("c"), QStringLiteral("a"));
        lookAround();
    }
    void add(const QString &host, const QString &source)
    {
        servers.add(host, source);
        hosts << host;
        lookAround();
    }
    /// What a service knows that has just asked all of them.
    void lookAround()
    {
        FleetSnapshot seen;
        QList<InstanceKey> keys;
        for (const QString &host : hosts) {
            Server server;
            server.instance.key = {host, 3306};
            keys << server.key();
            seen.servers.insert(server.key(), std::make_shared<const Server>(server));
        }
        ServerJobs jobs(clock, pool, {}, connect);
        QSet<InstanceKey> asked;
        lookAt(jobs, keys, seen, asked);
        FleetState state;
        for (const ServerPtr &server : std::as_const(seen.servers))
            state.put(*server);
        known.set(state.commit().fleet);
    }
    /// What is wrong; empty where it is done.
    QString make(const QString &command, const QString &server, const QString &destination = {},
                 const QString &value = {})
    {
        ChangeOrder order{command, {server, 3306}};
        if (!destination.isEmpty())
            order.destination = {destination, 3306};
        order.value = value;
        const ChangeEnd end = changes.carryOut(order);
        return end.status.ok() ? QString() : QString(end.status.error().message);
    }
};

} // namespace baton::test
