// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/session.h"

#include <atomic>
#include <memory>
#include <utility>

namespace baton::test {

/// Counts itself as a connection at its first use, which is when a real session connects.
class CountedSession final : public Session
{
public:
    CountedSession(std::unique_ptr<Session> session, std::atomic<int> &count)
        : m_session(std::move(session))
        , m_count(count)
    {
    }
    Answer ask(const QString &statements) override { return used().ask(statements); }
    Status execute(const QString &statement) override { return used().execute(statement); }
    Status open() override { return used().open(); }
    void close() override { m_session->close(); }
    std::optional<std::chrono::steady_clock::time_point> opened() const override { return m_session->opened(); }
    bool isReachable(Duration patience) override { return m_session->isReachable(patience); }

private:
    Session &used()
    {
        if (!std::exchange(m_isUsed, true))
            ++m_count;
        return *m_session;
    }

    const std::unique_ptr<Session> m_session;
    std::atomic<int> &m_count;
    bool m_isUsed = false;
};

} // namespace baton::test
