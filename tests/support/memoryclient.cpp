// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryclient.h"

namespace baton::test {

using namespace Qt::StringLiterals;

namespace {

constexpr int kTooManyConnections = 1040;
constexpr int kCannotConnect = 2002;
constexpr int kServerGone = 2006;
constexpr int kServerLost = 2013;

} // namespace

std::unique_ptr<Session> MemoryFleet::connect(const InstanceKey &key, bool isFar)
{
    return std::make_unique<MemoryClient>(*this, key, MemoryOrigin{.isFar = isFar});
}

MemoryClient::MemoryClient(MemoryFleet &fleet, InstanceKey key, MemoryOrigin origin, Duration connectTimeout,
                           Duration readTimeout)
    : m_fleet(fleet)
    , m_fleetLives(fleet.m_lives)
    , m_key(std::move(key))
    , m_origin(std::move(origin))
    , m_connectTimeout(connectTimeout)
    , m_readTimeout(readTimeout)
    , m_slot(std::make_shared<std::shared_ptr<MemoryConnection>>())
{
}

MemoryClient::~MemoryClient()
{
    if (!m_fleetLives.expired())
        MemoryClient::close();
}

Status MemoryClient::open()
{
    if (m_opened)
        return Done{};
    std::unique_lock lock(m_fleet.m_mutex);
    const auto connection = *m_slot = std::make_shared<MemoryConnection>(MemoryConnection{m_key, m_origin});
    MemoryServer *server = m_fleet.find(m_key);
    const auto isDown = [server] { return server == nullptr || !server->runs; };
    const bool responds = m_fleet.await(lock, steadyNow() + m_connectTimeout, [&] {
        return isDown() || connection->isClosed || m_fleet.reaches(*server, *connection);
    });
    if (isDown())
        return errorOf(kCannotConnect, u"%1: Can't connect to MySQL server"_s.arg(m_key.toString()));
    if (!responds || connection->isClosed)
        return errorOf(kServerLost, u"%1 does not respond"_s.arg(m_key.toString()));
    if (m_fleet.sessionsOn(*server) > server->maxConnections()) // an administrator may have one more
        return errorOf(kTooManyConnections, u"Too many connections"_s);
    connection->id = m_id = ++server->lastSession;
    connection->run = server->restarts;
    connection->ip = server->ip;
    connection->since = steadyNow();
    server->connections << connection;
    m_opened = m_fleet.m_lastOpened = std::max(connection->since, m_fleet.m_lastOpened + SteadyTime::duration(1));
    return Done{};
}

void MemoryClient::close()
{
    if (!std::exchange(m_opened, std::nullopt))
        return;
    m_id = 0;
    const std::lock_guard lock(m_fleet.m_mutex);
    const std::shared_ptr<MemoryConnection> connection = std::exchange(*m_slot, nullptr);
    connection->lost = {};
    connection->isClosed = true;
    m_fleet.serveAll();
}

void MemoryClient::leaseAfterPause()
{
    std::unique_lock lock(m_fleet.m_mutex);
    const bool hasEnded = m_opened && ((*m_slot)->isEnded || (*m_slot)->isClosed);
    lock.unlock();
    if (hasEnded)
        close();
}

void MemoryClient::send(const QString &statements)
{
    const std::lock_guard lock(m_fleet.m_mutex);
    m_fleet.send(*m_slot, statements);
}

Answer MemoryClient::receive(Duration patience)
{
    std::unique_lock lock(m_fleet.m_mutex);
    const std::shared_ptr<MemoryConnection> connection = *m_slot;
    const MemoryServer &server = *m_fleet.find(connection->server);
    const auto isOver = [&] { return connection->isEnded || connection->isClosed; };
    const auto hasResponse = [&] {
        return connection->stage == MemoryConnection::Stage::Done && m_fleet.reaches(server, *connection);
    };
    if (patience == Duration::zero())
        m_fleet.await(lock, SteadyTime::max(), [&] { return isOver() || connection->state != kWaitsForUserLock; });
    m_fleet.await(lock, steadyNow() + patience, [&] { return isOver() || hasResponse(); });
    if (!isOver() && hasResponse()) {
        connection->stage = MemoryConnection::Stage::None;
        return std::exchange(connection->answer, {});
    }
    const Error error = connection->wasEndedBefore
        ? errorOf(kServerGone, u"%1: Server has gone away"_s.arg(m_key.toString()))
        : errorOf(kServerLost, u"%1 does not respond"_s.arg(m_key.toString()));
    lock.unlock();
    close();
    return {{}, error};
}

Answer MemoryClient::ask(const QString &statements)
{
    if (const Status connected = open(); !connected.ok())
        return {{}, connected.error()};
    send(statements);
    return receive(m_readTimeout);
}

Status MemoryClient::execute(const QString &statement)
{
    const Answer answer = ask(statement);
    return answer.error ? Status(*answer.error) : Status(Done{});
}

bool MemoryClient::isReachable(Duration /*patience*/)
{
    const std::lock_guard lock(m_fleet.m_mutex);
    const MemoryServer *server = m_fleet.find(m_key);
    return server != nullptr && server->runs;
}

std::function<void()> MemoryClient::canceller() const
{
    return [&fleet = m_fleet, lives = m_fleetLives, slot = m_slot] {
        if (lives.expired())
            return;
        const std::lock_guard lock(fleet.m_mutex);
        // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): the connection must outlive lost()
        if (const std::shared_ptr<MemoryConnection> connection = *slot) {
            connection->isClosed = true;
            if (const auto lost = std::exchange(connection->lost, {}))
                lost();
            fleet.serveAll();
        }
    };
}

std::function<void()> MemoryClient::watch(std::function<void()> lost) const
{
    if (!m_opened)
        return [] {};
    const std::lock_guard lock(m_fleet.m_mutex);
    const std::shared_ptr<MemoryConnection> connection = *m_slot;
    if (connection->isEnded || connection->isClosed)
        lost();
    else
        connection->lost = std::move(lost);
    return [&fleet = m_fleet, connection] {
        const std::lock_guard guard(fleet.m_mutex);
        connection->lost = {};
    };
}

} // namespace baton::test
