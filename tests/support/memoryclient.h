// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/memoryfleet.h"

namespace baton::test {

/// The client's end of one connection after the other to a server in memory. Like a Link, it closes a connection whose response does not
/// come in time. That does not stop the request.
class MemoryClient final : public Session
{
public:
    /// With timeouts of zero it waits only for user locks, so it needs no virtual time.
    MemoryClient(MemoryFleet &fleet, InstanceKey key, MemoryOrigin origin = {}, Duration connectTimeout = {},
                 Duration readTimeout = {});
    ~MemoryClient() override;
    Q_DISABLE_COPY_MOVE(MemoryClient)

    Status open() override;
    void close() override;
    void leaseAfterPause() override;
    Answer ask(const QString &statements) override;
    Status execute(const QString &statement) override;
    std::optional<SteadyTime> opened() const override { return m_opened; }
    bool isReachable(Duration patience) override;
    std::function<void()> canceller() const override;

    /// The two halves of ask(), on a connection that is open.
    void send(const QString &statements);
    Answer receive(Duration patience);
    /// The server for the next connection.
    void leadTo(const InstanceKey &key) { m_key = key; }
    /// The server's id of the connection that is open; 0 for none.
    qint64 id() const { return m_id; }
    /// Calls `lost` once when the connection that is open ends. The result stops that.
    std::function<void()> watch(std::function<void()> lost) const;

private:
    MemoryFleet &m_fleet;
    const std::weak_ptr<void> m_fleetLives;
    InstanceKey m_key;
    const MemoryOrigin m_origin;
    const Duration m_connectTimeout, m_readTimeout;
    /// The present connection, shared with cancellers. The fleet's mutex guards it.
    const std::shared_ptr<std::shared_ptr<MemoryConnection>> m_slot;
    std::optional<SteadyTime> m_opened;
    qint64 m_id = 0;
};

} // namespace baton::test
