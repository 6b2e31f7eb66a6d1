// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/background/jobcontext.h"
#include "server/background/repair/attempts.h"
#include "server/core/mailbox.h"
#include "server/usecases/admitting.h"

namespace baton {

/// Writes a Pseudo-GTID entry to every master every five seconds: a statement that changes
/// nothing and gets into all binary logs, so that the same place can be found in any two of them.
class PseudoGtidWriter
{
public:
    PseudoGtidWriter(const Clock &clock, WorkerPool &work, std::function<FleetPtr()> fleet,
                     const JobSettings &settings);
    /// Once a second.
    void tick(const Admit &admit);
    /// From the next tick on. Any thread.
    void reconfigure(const JobSettings &settings);
    /// Waits for what is being written.
    void stop() { m_attempts.stop(); }

private:
    Attempts::End write(const JobContext &context, const Server &master) const;

    static constexpr int kMostAtOnce = 8;
    const Clock &m_clock;
    WorkerPool &m_work;
    const std::function<FleetPtr()> m_fleet;
    Published<JobContext> m_context;
    Attempts m_attempts; ///< last: they use everything above
};

} // namespace baton
