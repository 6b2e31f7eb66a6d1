// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sessions of a MemoryFleet, and their locks.
#include "tests/support/memoryfleet.h"

#include <condition_variable>

namespace baton::test {

using namespace Qt::StringLiterals;

namespace {

/// A connection to a server of the fleet.
class MemorySession final : public Session
{
public:
    MemorySession(MemoryFleet &fleet, InstanceKey key, bool isFar)
        : m_fleet(fleet)
        , m_key(std::move(key))
        , m_connection{.isFar = isFar}
    {
    }
    ~MemorySession() override
    {
        if (m_connection.locksTables)
            m_fleet.end(m_key, m_connection);
    }
    MemorySession(const MemorySession &) = delete;
    MemorySession &operator=(const MemorySession &) = delete;
    Answer ask(const QString &statements) override
    {
        Answer answer = m_fleet.ask(m_key, statements, m_connection);
        if (!answer.error && statements.startsWith(u"SELECT GET_LOCK('baton-promotion'"))
            takePromotionLock();
        if (!answer.error && statements.startsWith(u"SELECT RELEASE_LOCK('baton-promotion'"))
            releasePromotionLock();
        return answer;
    }
    Status execute(const QString &statement) override
    {
        const Answer answer = ask(statement);
        return answer.error ? Status(*answer.error) : Status(Done{});
    }
    std::optional<std::chrono::steady_clock::time_point> opened() const override
    {
        return std::chrono::steady_clock::time_point();
    }
    bool isReachable(Duration /*patience*/) override
    {
        bool runs = false;
        m_fleet.with(m_key.host, [&runs](const MemoryServer &server) { runs = server.runs; });
        return runs;
    }

private:
    void takePromotionLock()
    {
        std::unique_lock lock(lockMutex);
        lockReleased.wait_for(lock, 3s, [this] {
            m_fleet.with(m_key.host, [this](MemoryServer &server) {
                if (server.promotionLock.expired())
                    server.promotionLock = m_promotionLock = std::make_shared<bool>();
            });
            return m_promotionLock != nullptr;
        });
    }
    void releasePromotionLock()
    {
        const std::lock_guard lock(lockMutex);
        m_promotionLock = nullptr;
        lockReleased.notify_all();
    }

    static inline std::mutex lockMutex;
    static inline std::condition_variable lockReleased;
    std::shared_ptr<void> m_promotionLock;
    MemoryFleet &m_fleet;
    const InstanceKey m_key;
    MemoryFleet::Connection m_connection;
};

} // namespace

std::unique_ptr<Session> MemoryFleet::connect(const InstanceKey &key, bool isFar)
{
    return std::make_unique<MemorySession>(*this, key, isFar);
}

/// The statements whose result depends on commits that wait.
std::optional<Answer> MemoryFleet::answerBehindCommits(MemoryServer &server, const QString &statement,
                                                       Connection &connection)
{
    if (statement.startsWith(u"SELECT GET_LOCK('baton-change'")) {
        connection.hasChangeLock = !server.isChangeLockStuck;
        if (server.isChangeLockStuck)
            return Answer{{ResultSet({u"is_taken"_s, u"holder"_s}, {{u"0"_s, u"1"_s}})}, {}};
    }
    if (statement != u"FLUSH GENERAL LOGS" || server.waitingCommits == 0)
        return std::nullopt;
    if (neighboursOf(server).acknowledging > 0) {
        server.waitingCommits = 0;
        return std::nullopt;
    }
    server.isChangeLockStuck = server.isChangeLockStuck || (connection.hasChangeLock && server.waitingCommits > 1);
    return Answer{{}, Error{ErrorCode::Timeout, u"no response in time"_s, 2013}};
}

} // namespace baton::test
