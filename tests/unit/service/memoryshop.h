// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/service/memorysite.h"

namespace baton::test {

/// The cluster `shop`, with the master a and the replicas b and c, and a service that has published it and is ready for jobs.
struct MemoryShop {
    MemoryWorld world{{QStringLiteral("a"), QStringLiteral("b"), QStringLiteral("c")}, flavorOfRun()};
    MemorySite site{world};
    const Settings settings;
    std::unique_ptr<MemoryService> service = std::make_unique<MemoryService>(world, settings);

    explicit MemoryShop(Settings configured = MemorySite::settings()) : settings(std::move(configured))
    {
        world.servers.write(QStringLiteral("a"), 3);
        (void)marking().setClusterAlias(QStringLiteral("dba"), QStringLiteral("a:3306"), QStringLiteral("shop"));
        VirtualTime::pass(6s);
    }
    Marking &marking() const { return service->real.marking; }
    JobBook &jobs() const { return service->real.jobBook; }
    PublishedMaster published() const { return site.published(QStringLiteral("shop")); }
    QString pictureAfter(Duration time)
    {
        VirtualTime::pass(time);
        return world.servers.picture();
    }
    /// Starts a rolling restart that ends with c as the master.
    Result<Job> roll() const
    {
        return jobs().submit({.cluster = QStringLiteral("shop"), .destination = {QStringLiteral("c"), 3306}}, {});
    }
    /// The state of the first job, once it is neither scheduled nor running.
    QString endOfJob() const
    {
        const auto state = [this] { return jobs().find(1).valueOr({}).state; };
        (void)service->until([&] { return state() > JobState::Running; });
        return toString(state());
    }
    /// Kills Baton, and starts it again after that time.
    void restartBaton(Duration pause = {})
    {
        service->kill();
        const std::unique_ptr<MemoryRemains> left = service->takeRemains();
        service.reset();
        VirtualTime::pass(pause);
        service = std::make_unique<MemoryService>(world, settings, left.get());
    }
};

} // namespace baton::test
