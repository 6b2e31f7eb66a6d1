// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/commands/command.h"
#include "server/usecases/marking.h"

namespace baton {

/// A clock that stands still: a command runs at the instant at which the store was read.
class InstantClock final : public Clock
{
public:
    explicit InstantClock(const StoredFleet &stored) : m_now(stored.now), m_wall(stored.wallNow) {}
    Mono now() const override { return m_now; }
    Wall wall() const override { return m_wall; }

private:
    const Mono m_now;
    const Wall m_wall;
};

/// Records what people decide straight on the backend; a running service reads it within a second.
class CliMarks
{
public:
    explicit CliMarks(const CommandContext &context)
        : m_clock(context.stored)
        , m_log(context.database)
        // NOLINTNEXTLINE(clang-analyzer-optin.cplusplus.UninitializedObject): Marking's constructor binds them
        , m_marking(context.database, m_log, m_clock, markingPolicy(context.settings))
    {
    }
    Marking *operator->() { return &m_marking; }
    const MarkBook &book() const { return m_marking.book(); }

private:
    const InstantClock m_clock;
    StoreDecisionLog m_log;
    Marking m_marking;
};

} // namespace baton
