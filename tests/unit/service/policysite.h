// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/serverrecord.h"
#include "model/readiness/protection.h"
#include "server/core/log.h"
#include "tests/support/memoryservice.h"

namespace baton::test {

/// Servers in memory, of which `a` is the master, and a service that keeps a durability policy for them.
struct PolicySite {
    explicit PolicySite(DurabilityPolicy wanted = DurabilityPolicy::Lossless,
                        const QString &hosts = QStringLiteral("a b c"))
        : world(hosts.split(u' '), flavorOfRun())
    {
        for (const QString &host : world.hosts)
            world.servers.with(host, [](MemoryServer &server) {
                server.configured[QStringLiteral("read_only")] = QStringLiteral("ON");
            });
        start(wanted);
    }

    void start(DurabilityPolicy wanted)
    {
        policy.durability.byFilter = {{QStringLiteral("*"), wanted}};
        std::unique_ptr<MemoryRemains> left;
        if (service) {
            if (!service->isKilled())
                service->kill();
            left = service->takeRemains();
        }
        service.reset();
        service = std::make_unique<MemoryService>(world, settings, left.get());
    }

    /// `protected b c`, `alone` or the reason why it is not protected.
    QString state(const QString &host) const
    {
        const ClusterPtr cluster = service->watch.fleet()->clusterOf({host, 3306});
        const Protection protection = protectionOf(*cluster, *cluster->find({host, 3306}), policy);
        QStringList words{protection.reason.isEmpty() ? toString(protection.state) : protection.reason};
        for (const InstanceKey &key : protection.reason.isEmpty() ? protection.acknowledgers : QList<InstanceKey>())
            words << key.host;
        return words.join(u' ');
    }

    QString becomes(const QString &host, const QString &wanted) const
    {
        return service->until([&] { return state(host) == wanted; }) ? wanted
                                                                     : state(host) + u'\n' + service->described();
    }

    /// Looks between any two statements, for at most 20 s.
    bool awaitBetweenStatements(const std::function<bool()> &holds) const
    {
        for (const Mono end = world.clock.now() + 20s; !holds() && world.clock.now() < end;)
            VirtualTime::pass(100us);
        return holds();
    }

    void set(const QString &host, bool MemoryServer::*flag, bool value)
    {
        world.servers.with(host, [=](MemoryServer &server) { server.*flag = value; });
    }

    MemoryWorld world;
    MemoryFleet &servers = world.servers;
    Settings settings;
    Policy &policy = settings.policy = MemoryService::everywhere();
    std::unique_ptr<MemoryService> service;
};

} // namespace baton::test
