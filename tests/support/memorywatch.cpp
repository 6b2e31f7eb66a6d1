// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memorywatch.h"

#include "model/gtid/errantgtids.h"

namespace baton::test {

/// As the real watch does it (Watch::refine()).
static void findErrant(const Server &before, const ServerPtr &master, Server &after)
{
    after.instance.gtidErrant = master ? errantGtids(before, after, *master) : QString();
    const bool isCompared = before.observation.lastComplete != kNever && !after.instance.gtidErrant.isEmpty();
    if (isCompared && after.instance.gtidErrant != before.instance.gtidErrant)
        after.observation.wroteOwn = after.observation.lastComplete;
}

MemoryWatch::MemoryWatch(const Clock &clock, MemoryFleet &servers, const QStringList &hosts)
    : m_clock(clock)
    , m_fleet(std::make_shared<const FleetSnapshot>())
{
    for (const QString &host : hosts) {
        const InstanceKey key{host, 3306};
        m_lines[key].session = servers.connect(key);
        Server server;
        server.instance.key = key;
        m_state.put(std::move(server));
    }
}

ProbeMemory MemoryWatch::recall(const InstanceKey &key) const
{
    const std::lock_guard lock(m_mutex);
    const auto line = m_lines.find(key);
    return line == m_lines.end() ? ProbeMemory() : line->second.memory;
}

void MemoryWatch::round()
{
    if (m_stands)
        return;
    const FleetMarks marks = m_marks();
    const std::lock_guard lock(m_mutex);
    m_state.setMarks(marks);
    for (auto &[key, line] : m_lines) {
        const ServerPtr before = m_state.find(key);
        AttemptTimes times;
        times.sent = m_clock.now();
        line.session->leaseAfterPause();
        ProbeResult result = probe(*line.session, line.memory, before->instance);
        times.done = m_clock.now();
        times.wall = m_clock.wall();
        Server after = afterProbe(*before, std::move(result), times);
        // What is errant shows when the master has answered a second after the former answer.
        if (!line.compared || after.observation.lastComplete - line.compared->observation.lastComplete > 2s) {
            findErrant(line.compared ? *line.compared : *before, m_state.find(after.instance.replication.master),
                       after);
            line.compared = std::make_shared<const Server>(after);
        } else {
            after.instance.gtidErrant = before->instance.gtidErrant;
        }
        m_state.put(std::move(after));
    }
    publish();
}

/// Under m_mutex.
void MemoryWatch::publish()
{
    m_fleet.set(m_state.commit().fleet);
}

void MemoryWatch::change(const InstanceKey &key, const std::function<Server(const Server &)> &how)
{
    const std::lock_guard lock(m_mutex);
    if (const ServerPtr before = m_state.find(key))
        m_state.put(how(*before));
    publish();
}

void MemoryWatch::adopt(const InstanceKey &key, const ProbeResult &result, const AttemptTimes &times)
{
    change(key, [&](const Server &before) { return afterProbe(before, result, times); });
}

void MemoryWatch::noteWriting(const InstanceKey &key, const WriteTrouble &trouble)
{
    change(key, [&](const Server &before) {
        Server after = before;
        after.observation.writeTrouble = trouble;
        return after;
    });
}

void MemoryWatch::noteReceiverTest(const InstanceKey &replica, Mono restarted, bool wasConnected)
{
    change(replica, [&](const Server &before) { return afterReceiverTest(before, restarted, wasConnected); });
}

void MemoryWatch::noteFailedReceiverTest(const InstanceKey &replica, Mono until)
{
    change(replica, [&](const Server &before) { return afterFailedReceiverTest(before, until); });
}

} // namespace baton::test
