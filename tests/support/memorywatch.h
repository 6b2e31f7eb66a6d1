// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/mailbox.h"
#include "server/discovery/fleetlistener.h"
#include "server/discovery/fleetstate.h"
#include "server/discovery/fleetwatch.h"
#include "tests/support/memoryfleet.h"

#include <atomic>

namespace baton::test {

/// A watch over servers in memory. It asks all of them whenever round() is called, or a caller waits for news, so it never has to be waited for.
class MemoryWatch final : public FleetWatch
{
public:
    MemoryWatch(const Clock &clock, MemoryFleet &servers, const QStringList &hosts);
    /// What the store says of the servers; read at the beginning of each round.
    void readMarks(std::function<FleetMarks()> marks) { m_marks = std::move(marks); }
    void round();
    /// While it stands, it sees nothing more. Returns when a round that is under way has ended.
    void stand(bool does)
    {
        m_stands = does;
        const std::lock_guard lock(m_mutex);
    }
    /// As if Baton had been suspended until now: what it saw before is no evidence.
    void wakeUp() { m_voidBefore = m_clock.now(); }

    FleetPtr fleet() const override { return m_fleet.get(); }
    ProbeMemory recall(const InstanceKey &key) const override;
    void probeSoon(const QList<InstanceKey> &) override { round(); }
    void sendWithProbe(const InstanceKey & /*key*/, const QString & /*statement*/) override { round(); }
    void awaitSeen(const QList<InstanceKey> &, Mono) override { round(); }
    bool awaitRound(Duration /*patience*/) override
    {
        round();
        return !m_stands;
    }
    void adopt(const InstanceKey &key, const ProbeResult &result, const AttemptTimes &times) override;
    /// As the write watch tells it.
    void noteWriting(const InstanceKey &key, const WriteTrouble &trouble);
    void noteReceiverTest(const InstanceKey &replica, Mono restarted, bool wasConnected) override;
    void noteFailedReceiverTest(const InstanceKey &replica, Mono until) override;
    Mono voidBefore() const override { return m_voidBefore; }

private:
    void change(const InstanceKey &key, const std::function<Server(const Server &)> &how);
    void publish();

    const Clock &m_clock;
    std::function<FleetMarks()> m_marks = [] { return FleetMarks(); };
    Published<FleetSnapshot> m_fleet;
    std::atomic<bool> m_stands = false;
    std::atomic<Mono> m_voidBefore{kNever};
    mutable std::mutex m_mutex; ///< guards what follows
    struct Line {
        std::unique_ptr<Session> session;
        ProbeMemory memory;
        ServerPtr compared; ///< the answer that was last compared with the master's
    };
    std::map<InstanceKey, Line> m_lines;
    FleetState m_state;
};

} // namespace baton::test
