// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/drains/drainreport.h"
#include "tests/unit/service/memorysite.h"

namespace baton::test {

/// Servers in memory behind a proxy, under a raft leader. The first host is a master, and a host's first letter is its data centre.
struct DrainSite {
    MemoryWorld world;
    MemoryFleet &servers = world.servers;
    MemorySite site{world};
    Settings settings = MemorySite::settings();
    std::unique_ptr<MemoryService> service;

    /// `prepare` runs before Baton starts.
    explicit DrainSite(
        const QString &hosts, DurabilityPolicy policy = DurabilityPolicy::Lossless,
        const std::function<void(DrainSite &)> &prepare = [](DrainSite &) {})
        : world(hosts.split(u' '), flavorOfRun())
    {
        world.group.emplace();
        settings.dataCenterPattern = QStringLiteral("^([ewn])");
        if (policy != DurabilityPolicy::Unmanaged)
            settings.policy.durability.byFilter = {{QStringLiteral("*"), policy}};
        for (const QString &host : world.hosts)
            makeStartReadOnly(host);
        prepare(*this);
        service = std::make_unique<MemoryService>(world, settings);
        VirtualTime::pass(20s);
    }

    void makeStartReadOnly(const QString &host)
    {
        servers.with(
            host, [](MemoryServer &server) { server.configured[QStringLiteral("read_only")] = QStringLiteral("ON"); });
    }
    void changeLeader()
    {
        service->kill();
        const std::unique_ptr<MemoryRemains> left = service->takeRemains();
        service.reset();
        service = std::make_unique<MemoryService>(world, settings, world.group->elect(*left).get());
    }

    DrainBook &book() const { return service->real.drainBook; }
    /// A single letter is a data centre.
    static DrainSelection selectionOf(const QString &name)
    {
        return name.size() == 1 ? DrainSelection{DrainSelection::Kind::DataCenter, name}
                                : DrainSelection{DrainSelection::Kind::Server, name + QStringLiteral(":3306")};
    }
    static Drain orderOf(const QString &name)
    {
        return {.selection = selectionOf(name), .owner = QStringLiteral("ann"), .reason = QStringLiteral("kernel")};
    }
    DrainStatus statusOf(const QString &name) const
    {
        const QList<DrainStatus> all = book().held();
        const auto found =
            std::ranges::find(all, selectionOf(name), [](const DrainStatus &one) { return one.drain.selection; });
        return found == all.cend() ? DrainStatus() : *found;
    }
    /// The state once it no longer changes by itself, and the codes of the reasons: `safe`, or `blocked drain-paused`.
    QString outcome(const QString &name) const
    {
        VirtualTime::pass(2s);
        for (int seconds = 0; seconds < 200 && statusOf(name).state == DrainState::Working; ++seconds)
            VirtualTime::pass(1s);
        const DrainStatus status = statusOf(name);
        QStringList words{stateText(status), status.why.code()};
        for (const DrainedCluster &cluster : status.clusters)
            words << cluster.why.code();
        return words.join(u' ').simplified();
    }
    /// The outcome, or the code of the refusal.
    QString drain(const QString &name, bool allowsUnprotected = false) const
    {
        const Result<DrainStatus> submitted = book().submit(orderOf(name), allowsUnprotected, {});
        return submitted ? outcome(name) : submitted.error().reason.code();
    }
    QString undrain(const QString &name) const
    {
        const Result<DrainStatus> ended = book().undrain(selectionOf(name), QStringLiteral("ann"), false);
        return ended ? outcome(name) : ended.error().reason.code();
    }
    /// The types of all alerts that have fired.
    QStringList pages() const
    {
        QStringList types;
        for (const QJsonObject &event : site.pager.events()) {
            if (event[u"data"][u"status"] == QStringLiteral("firing"))
                types << event[u"type"].toString();
        }
        return types;
    }
};

} // namespace baton::test
