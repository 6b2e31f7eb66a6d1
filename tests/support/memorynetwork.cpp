// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memorynetwork.h"

#include "server/mysql/servererror.h"
#include "tests/support/memoryroute.h"
#include "tests/support/virtualtime.h"

#include <condition_variable>

namespace baton::test {

using namespace Qt::StringLiterals;

namespace {

/// The port of one server, and the connections that are open there. They are numbered from 1. Thread-safe.
class MemoryPort
{
public:
    void follow(const MemoryServer &server)
    {
        const std::lock_guard lock(m_mutex);
        const State now{server.runs, (server.hangs || server.isFar) && server.runs, server.restarts, server.ip};
        const State before = std::exchange(m_state, now);
        if (now == before)
            return;
        if (!now.runs || now.restarts != before.restarts || now.ip != before.ip)
            m_open.clear();
        tell();
    }
    /// A server that hangs accepts the connection, and does not greet.
    Result<quint64> connect(Duration patience)
    {
        std::unique_lock lock(m_mutex);
        if (!m_changed.wait_for(lock, patience, [this] { return !m_state.hangs; }))
            return errorOf(2013, u"Lost connection to server at 'handshake: reading initial communication packet'"_s);
        if (!m_state.runs)
            return errorOf(2002, u"Can't connect to server"_s);
        m_open.insert(++m_last);
        return m_last;
    }
    /// Waits while the server hangs. False when the connection has ended, or the time is over.
    bool awaitAttention(quint64 connection, Duration patience)
    {
        std::unique_lock lock(m_mutex);
        m_changed.wait_for(lock, patience, [&] { return !m_state.hangs || !m_open.contains(connection); });
        return !m_state.hangs && m_open.contains(connection);
    }
    /// As shutdown() of a socket, which is reported like an end by the server.
    void breakOff(quint64 connection)
    {
        const std::lock_guard lock(m_mutex);
        m_open.erase(connection);
        tell();
    }
    void close(quint64 connection)
    {
        const std::lock_guard lock(m_mutex);
        m_open.erase(connection);
        if (m_watched == connection)
            m_watched = 0;
    }
    /// 0: none.
    void watch(quint64 connection, std::function<void()> lost)
    {
        const std::lock_guard lock(m_mutex);
        m_watched = connection;
        m_lost = std::move(lost);
        tell();
    }

private:
    void tell()
    {
        m_changed.notify_all();
        if (!m_open.contains(m_watched) && std::exchange(m_watched, 0) != 0)
            m_lost();
    }

    struct State {
        bool runs = false, hangs = false;
        int restarts = 0;
        QString ip;
        bool operator==(const State &) const = default;
    };
    std::mutex m_mutex;
    std::condition_variable m_changed;
    State m_state;
    std::set<quint64> m_open;
    quint64 m_last = 0, m_watched = 0;
    std::function<void()> m_lost;
};

class MemoryLink final : public ProbeSession
{
public:
    MemoryLink(std::unique_ptr<MemoryRoute> server, std::shared_ptr<MemoryPort> port, LinkOptions options,
               std::shared_ptr<const std::atomic<bool>> killed)
        : m_server(std::move(server))
        , m_port(std::move(port))
        , m_options(std::move(options))
        , m_killed(std::move(killed))
    {
    }
    Answer ask(const QString &statements) override
    {
        return askWithin(statements, std::chrono::seconds(m_options.readTimeoutSeconds));
    }
    Status execute(const QString &statement) override
    {
        const Answer answer = ask(statement);
        return answer.error ? Status(*answer.error) : Status(Done{});
    }
    bool answersWithin(const QString &question, std::chrono::milliseconds patience) override
    {
        if (opened() && askWithin(question, patience).error)
            close();
        return opened().has_value();
    }
    Status open() override
    {
        if (opened())
            return Done{};
        m_server->close();
        BATON_CHECK(m_server->open());
        BATON_TRY(number, m_port->connect(std::chrono::seconds(m_options.connectTimeoutSeconds)));
        *m_connection = number;
        m_opened = std::chrono::steady_clock::now();
        return Done{};
    }
    void close() override { m_port->close(m_connection->exchange(0)); }
    std::optional<std::chrono::steady_clock::time_point> opened() const override
    {
        return connection() != 0 ? std::optional(m_opened) : std::nullopt;
    }
    std::function<void()> canceller() const override
    {
        return [port = m_port, number = m_connection] { port->breakOff(*number); };
    }
    QString lastAddress() const override { return m_server->lastAddress(); }
    bool lease() override { return false; }
    quint64 interrupted() const override { return m_interrupted; }
    quint64 connection() const { return *m_connection; }

private:
    Answer askWithin(const QString &statements, Duration patience)
    {
        VirtualTime::pass(200us);
        m_interrupted = 0;
        if (*m_killed)
            return {{}, Error{ErrorCode::LocalFault, u"the process was killed"_s, 0}};
        if (const Status connected = open(); !connected.ok())
            return {{}, connected.error()};
        if (m_port->awaitAttention(connection(), patience) && !*m_killed) {
            Answer answer = m_server->ask(statements);
            if (!answer.error || !isConnectionError(answer.error->native))
                return answer;
        }
        m_interrupted = connection();
        close();
        return {{}, errorOf(2013, u"Lost connection to server during query"_s)};
    }

    const std::unique_ptr<MemoryRoute> m_server;
    const std::shared_ptr<MemoryPort> m_port;
    const LinkOptions m_options;
    const std::shared_ptr<const std::atomic<bool>> m_killed;
    const std::shared_ptr<std::atomic<quint64>> m_connection = std::make_shared<std::atomic<quint64>>(0);
    std::chrono::steady_clock::time_point m_opened;
    quint64 m_interrupted = 0;
};

class MemoryNetwork final : public ProbeNetwork
{
public:
    MemoryNetwork(MemoryFleet &fleet, std::shared_ptr<const std::atomic<bool>> killed, Lost lost)
        : m_fleet(fleet)
        , m_killed(std::move(killed))
        , m_lost(std::move(lost))
    {
        m_fleet.observe(this, [this](const MemoryServer &server) { portOf(server.key)->follow(server); });
    }
    ~MemoryNetwork() override
    {
        m_fleet.observe(this, {});
        for (const auto &[key, port] : m_ports)
            port->watch(0, {});
    }
    MemoryNetwork(const MemoryNetwork &) = delete;
    MemoryNetwork &operator=(const MemoryNetwork &) = delete;

    std::unique_ptr<ProbeSession> session(const InstanceKey &key, const LinkOptions &options) override
    {
        return std::make_unique<MemoryLink>(std::make_unique<MemoryRoute>(m_fleet, key, options), portOf(key), options,
                                            m_killed);
    }
    void watch(const InstanceKey &key, const ProbeSession &session) override
    {
        portOf(key)->watch(static_cast<const MemoryLink &>(session).connection(), [this, key] { m_lost(key); });
    }
    void unwatch(const InstanceKey &key) override { portOf(key)->watch(0, {}); }

private:
    std::shared_ptr<MemoryPort> portOf(const InstanceKey &key)
    {
        const std::lock_guard lock(m_mutex);
        std::shared_ptr<MemoryPort> &port = m_ports[key];
        if (!port)
            port = std::make_shared<MemoryPort>();
        return port;
    }

    MemoryFleet &m_fleet;
    const std::shared_ptr<const std::atomic<bool>> m_killed;
    const Lost m_lost;
    std::mutex m_mutex;
    std::map<InstanceKey, std::shared_ptr<MemoryPort>> m_ports; ///< guarded by m_mutex
};

} // namespace

ProbeNetwork::Make memoryNetwork(MemoryFleet &fleet, std::shared_ptr<const std::atomic<bool>> killed)
{
    return [&fleet, isKilled = std::move(killed)](ProbeNetwork::Lost lost) {
        return std::make_unique<MemoryNetwork>(fleet, isKilled, std::move(lost));
    };
}

} // namespace baton::test
