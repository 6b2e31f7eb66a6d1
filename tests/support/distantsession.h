// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/session.h"
#include "tests/support/virtualtime.h"

#include <memory>

namespace baton::test {

/// Each request takes one round trip of virtual time. Connecting takes none.
class DistantSession final : public Session
{
public:
    DistantSession(std::unique_ptr<Session> session, Duration roundTrip)
        : m_session(std::move(session))
        , m_roundTrip(roundTrip)
    {
    }
    Answer ask(const QString &statements) override
    {
        VirtualTime::pass(m_roundTrip);
        return m_session->ask(statements);
    }
    Status execute(const QString &statement) override
    {
        VirtualTime::pass(m_roundTrip);
        return m_session->execute(statement);
    }
    std::optional<std::chrono::steady_clock::time_point> opened() const override { return m_session->opened(); }
    Duration roundTrip() const override { return m_roundTrip; }
    bool isReachable(Duration patience) override { return m_session->isReachable(patience); }

private:
    const std::unique_ptr<Session> m_session;
    const Duration m_roundTrip;
};

} // namespace baton::test
