// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/bothflavors.h"
#include "tests/support/memoryfleet.h"
#include "tests/unit/plans/stagehand.h"

namespace baton::test {

/// Executes plans on servers in memory: `b`, `c` and `d` replicate from `a`.
struct PlanTown {
    MemoryFleet servers{flavorOfRun()};
    Stagehand hand{std::nullopt, [this](const InstanceKey &key, const LinkOptions &) { return servers.connect(key); }};
    int steps = 0;

    PlanTown()
    {
        hand.clock.stride(10ms);
        servers.add(QStringLiteral("a"));
        for (const QString &host : {QStringLiteral("b"), QStringLiteral("c"), QStringLiteral("d")})
            servers.add(host, QStringLiteral("a"));
    }
    /// All that a plan may change.
    QStringList described()
    {
        QStringList facts{servers.picture()};
        for (const QString &host :
             {QStringLiteral("a"), QStringLiteral("b"), QStringLiteral("c"), QStringLiteral("d")}) {
            const MemoryServer server = servers.state(host);
            facts << QStringLiteral("%1: delay %2").arg(host).arg(server.link.delay)
                  << QStringLiteral("%1: by GTID %2").arg(host).arg(server.link.usesGtid)
                  << QStringLiteral("%1: acknowledges %2").arg(host).arg(server.link.acknowledges);
            std::map<QString, QString> variables = server.variables;
            variables.erase(QStringLiteral("read_only was set")); // only a restart ends that
            for (const auto &[name, value] : variables)
                facts << QStringLiteral("%1: %2=%3").arg(host, name, value);
        }
        return facts;
    }
    Stage one(StepKind kind, const char *target, const char *other = nullptr, OnFailure onFailure = OnFailure::Abort)
    {
        Step made = step(++steps, kind, onFailure);
        made.target = key(target);
        made.budget = 1s;
        if (other)
            made.other = key(other);
        return stage({made});
    }
};

} // namespace baton::test
