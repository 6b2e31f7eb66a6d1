// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/connection/link.h"
#include "tests/support/memoryfleet.h"

namespace baton::test {

/// A session that finds its server as a Link does: by name or at its last address, with the check of its identity.
class MemoryRoute final : public Session, private Dialer
{
public:
    MemoryRoute(MemoryFleet &fleet, InstanceKey key, LinkOptions options);

    Status open() override;
    void close() override { m_server.reset(); }
    Answer ask(const QString &statements) override;
    Status execute(const QString &statement) override;
    std::optional<std::chrono::steady_clock::time_point> opened() const override
    {
        return std::chrono::steady_clock::time_point();
    }
    bool isReachable(Duration patience) override;
    QString lastAddress() const override { return m_lastAddress; }

private:
    Result<ServerIdentity> dial(const QString &host, bool readsIdentity) override;
    void hangUp() override { close(); }
    bool mayDialAddress() const override { return true; }
    LastAddress::Reply tryLastAddress() override;
    AddressBook::Entry known() const;

    MemoryFleet &m_fleet;
    const InstanceKey m_key;
    const LinkOptions m_options;
    std::unique_ptr<Session> m_server; ///< null while closed
    QString m_dialled, m_lastAddress;
};

} // namespace baton::test
