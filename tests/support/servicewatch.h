// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/discovery/watch.h"
#include "tests/support/memorywatch.h"

namespace baton::test {

/// The watch of a MemoryService: the real one, with its default pace. Without virtual time the clock is moved by hand, and would overtake
/// the deadlines of its probes; there it is a MemoryWatch.
class ServiceWatch
{
public:
    /// `marks` reads what the store says of the servers. Once `killed` is set, no probe gets through.
    ServiceWatch(const Clock &clock, MemoryFleet &servers, const QStringList &hosts, std::function<FleetMarks()> marks,
                 std::shared_ptr<const std::atomic<bool>> killed);
    /// `known`: what a former process knew. Without it, this returns when all servers have been asked.
    void start(FleetListener &listener, const FleetPtr &known);
    void stop();

    FleetWatch &port() { return m_real ? static_cast<FleetWatch &>(*m_real) : *m_twin; }
    FleetPtr fleet() { return port().fleet(); }
    /// Reads the marks, as BackendSync does every second.
    void tick();
    /// Returns when fleet() shows new answers of these servers, and the marks.
    void catchUp(const QList<InstanceKey> &keys);
    /// The same for all servers.
    void round() { catchUp(m_keys); }
    /// While it stands, it sees nothing more. Returns when a round that is under way has ended.
    void stand(bool does);
    /// As the write watch tells it.
    void noteWriting(const InstanceKey &key, const WriteTrouble &trouble);

private:
    const Clock &m_clock;
    const std::function<FleetMarks()> m_marks;
    QList<InstanceKey> m_keys;
    std::mutex m_reading; ///< older marks must not overtake newer ones
    Mailbox<Done> m_goOn; ///< a real watch that stands waits here
    HostnameResolver m_names{m_clock, {}};
    Metrics m_metrics;
    std::unique_ptr<Watch> m_real; ///< either this or the next
    std::unique_ptr<MemoryWatch> m_twin;
};

} // namespace baton::test
