// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/agents/agentoptions.h"
#include "server/core/workerpool.h"
#include "server/usecases/ports.h"

namespace baton {

class Database;
class Marking;

/// The parts of the service that agents need. Each outlives the AgentService, and may be used on any thread.
struct AgentParts {
    Database &database;
    const Clock &clock;
    Marking &marking;
    const FleetView &fleet;
    Discovery &discovery;
    std::function<bool()> isRaftFollower;
};

/// What the threads of an AgentService share.
class AgentContext : public AgentParts
{
public:
    AgentContext(AgentParts parts, const AgentOptions &options);

    AgentOptions options() const { return *m_options.get(); }
    void reconfigure(const AgentOptions &options) { m_options.set(std::make_shared<const AgentOptions>(options)); }
    /// Starts to monitor the server, without waiting. A raft follower leaves that to the leader.
    void discover(const InstanceKey &key) const;
    void startSeed(std::function<void()> job) { m_seeds.post(std::move(job)); }

    /// Waits that long, or until beginStopping().
    void pause(Duration duration) { m_stop.take(std::chrono::steady_clock::now() + duration); }
    std::function<bool()> stopCheck() const;
    void beginStopping() { m_stop.close(); }
    /// After beginStopping(): waits until all seeds have been aborted.
    void awaitSeeds() { m_seeds.stop(); }

private:
    static constexpr int kMostSeeds = 128;

    Published<AgentOptions> m_options;
    Mailbox<Done> m_stop; ///< stays empty; closing it wakes all that wait
    WorkerPool m_seeds{kMostSeeds, "seed"};
};

} // namespace baton
