// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/roundtrips.h"
#include "server/core/workerpool.h"
#include "server/discovery/probes/observing.h"
#include "server/mysql/connection/link.h"

#include <QHash>
#include <atomic>
#include <functional>
#include <future>
#include <memory>
#include <mutex>

namespace baton {

/// A session that asks for permission before each statement that it executes. Questions need none.
class PermittedSession final : public Session
{
public:
    using Permit = std::function<Status()>;
    explicit PermittedSession(std::unique_ptr<Session> session) : m_session(std::move(session)) {}
    /// Empty: everything is permitted.
    void permitBy(Permit permit) { m_permit = std::move(permit); }
    /// Calls takeChangeLock(), so that no request of a former leader, or that was given up, can take effect any more. Until endExclusive(),
    /// statements are sent on this connection or not at all. It succeeds without the lock on a server that has no user locks.
    Status beginExclusive(const std::function<bool()> &mayEndHolder = {});
    /// The same for a connection that has taken the lock in earlier work; `connection` is its opened().
    void continueExclusive(std::optional<std::chrono::steady_clock::time_point> connection)
    {
        m_exclusive = connection.value_or(std::chrono::steady_clock::time_point::min());
    }
    void endExclusive() { m_exclusive.reset(); }
    /// Releases the lock if this connection has taken it, also in earlier work.
    Status releaseLock();
    bool isExclusive() const { return m_exclusive.has_value(); }
    /// Whether the connection that is open has taken the lock.
    bool holdsLock() const { return m_exclusive && m_exclusive == m_session->opened(); }
    /// As the last attempt to take the lock has shown.
    bool lacksUserLocks() const { return m_lacksUserLocks; }
    /// Breaks the connection, and makes no new one. Any thread.
    void giveUp();
    /// No statement that changes the server is sent later. After a suspension, its thread may wake before the one that would give up.
    void limitTo(Duration time) { m_limit = std::chrono::steady_clock::now() + time + 1s; }
    /// Like beginExclusive(), in the next request. If another session has the lock, the server skips the rest of that request, which that
    /// session might block; it is sent again once the lock is taken.
    void takeLockInNextRequest() { m_takesLockNext = true; }
    /// Whether this connection had the lock in a request that has only just returned, and has changed nothing since.
    bool isLastReadCurrent() const;

    /// Sends these queries at the beginning of the next request; each is a list of single statements. Until a statement is executed or the
    /// connection changes, ask() then returns their results without a round trip.
    void prefetch(const QList<QStringList> &queries) { m_toPrefetch << queries; }
    /// Forgets what the next request was to begin with, and the results that were prefetched.
    void forgetPrefetched();

    Answer ask(const QString &statements) override;
    Status execute(const QString &statement) override;
    std::optional<std::chrono::steady_clock::time_point> opened() const override { return m_session->opened(); }
    Status open() override { return m_session->open(); }
    void leaseAfterPause() override { m_session->leaseAfterPause(); }
    void close() override { m_session->close(); }
    bool isReachable(Duration patience) override { return m_session->isReachable(patience); }
    Duration roundTrip() const override { return m_session->roundTrip(); }
    std::function<void()> canceller() const override { return m_session->canceller(); }

private:
    Answer askCombined(const QString &statements);

    const std::unique_ptr<Session> m_session;
    std::optional<std::chrono::steady_clock::time_point> m_exclusive;     ///< opened() of the connection with the lock
    std::optional<std::chrono::steady_clock::time_point> m_askedWithLock; ///< when the last such request returned
    std::optional<std::chrono::steady_clock::time_point> m_lockedOn; ///< as m_exclusive, but it outlasts endExclusive()
    bool m_lacksUserLocks = false;
    std::atomic<bool> m_isGivenUp = false;
    std::atomic<std::chrono::steady_clock::time_point> m_limit = std::chrono::steady_clock::time_point::max();
    const std::function<void()> m_cancel = m_session->canceller();
    Permit m_permit;
    bool m_takesLockNext = false;
    QList<QStringList> m_toPrefetch;
    QHash<QString, Answer> m_prefetched;
    std::optional<std::chrono::steady_clock::time_point> m_prefetchedOn; ///< opened() of the connection that gave them
};

/// What works on one server at a time: its own connection, and what was learned of the server.
struct ServerJob {
    PermittedSession link;
    ProbeMemory memory;
    Instance instance; ///< as last read over this connection
    /// For a server with several masters: the channel that the work is about; not set for the one
    /// that gives the server its place in the topology.
    std::optional<QString> channel;
    bool holdsWriters = false;        ///< this connection has locked all tables: see holdWriters()
    bool isUnderPolicy = false;       ///< the step belongs to a cluster with a durability policy
    bool needsSemiSync = false;       ///< a durability policy forbids making it writable without semi-sync
    bool onlyReads = false;           ///< see ServerJobs::reserve()
    std::shared_future<void> opening; ///< of connectAhead()
    /// The links' heartbeat periods by channel, in seconds, once read; an empty text where the server does not tell.
    QHash<QString, QString> heartbeatPeriods;
    ServerJob(const InstanceKey &key, std::unique_ptr<Session> session) : link(std::move(session))
    {
        instance.key = key;
    }

    /// Reads the server's state, but not which replicas it has; the error says why it could not be read completely.
    Status look(Extent extent = Extent::Brief);
    /// The same after PermittedSession::beginExclusive(), so that no earlier request changes that state later. It takes one round trip if
    /// the lock is free.
    Status lookWithLock(Extent extent = Extent::Brief);
    /// The time of that many round trips to the server.
    Duration roundTrips(int count) const { return count * link.roundTrip(); }
};

/// The connections with which one operation (a recovery, a receiver test) works, apart from the watch's. If its work
/// takes longer than its budget, its connection is broken, and the caller does not wait for it any more. Thread-safe.
class ServerJobs
{
public:
    /// Makes a connection, not yet open.
    using Connect = std::function<std::unique_ptr<Session>(const InstanceKey &, const LinkOptions &)>;
    static std::unique_ptr<Session> connectLink(const InstanceKey &key, const LinkOptions &options)
    {
        return std::make_unique<Link>(key, options);
    }

    /// What is known of how a server is asked.
    using Recall = std::function<ProbeMemory(const InstanceKey &)>;

    ServerJobs(
        const Clock &clock, WorkerPool &pool, LinkOptions options, Connect connect = connectLink,
        Recall recall = [](const InstanceKey &) { return ProbeMemory(); })
        : m_clock(clock)
        , m_pool(pool)
        , m_options(std::move(options))
        , m_connect(std::move(connect))
        , m_recall(std::move(recall))
    {
    }

    enum class Work { Step, Other };
    /// Until unreserve(), only a step gets the usual connection to these servers. That may have the lock from earlier work, and a step on
    /// another connection would kill it while it reads for other steps.
    void reserve(const QList<InstanceKey> &keys);
    void unreserve(const QList<InstanceKey> &keys);

    /// Runs `work` over a connection to the server, on a pool thread, and waits for it at most `budget` and the round trips of a
    /// login. `Reply` travels by value. After that it keeps waiting while `mayGoOn`, if given, is true.
    template<typename Reply>
    Result<Reply> with(const InstanceKey &key, Duration budget, std::function<Result<Reply>(ServerJob &)> work,
                       const std::function<bool()> &mayGoOn = {}, Work kind = Work::Other)
    {
        auto call = std::make_shared<Call<Reply>>();
        const std::shared_ptr<ServerJob> job = take(key, kind);
        budget += job->roundTrips(kLoginRoundTrips);
        job->link.limitTo(budget);
        m_pool.post([call, job, work = std::move(work)] {
            if (job->opening.valid())
                job->opening.wait();
            if (call->isGivenUp) // it has waited for a thread until its caller went on
                return;
            job->link.leaseAfterPause();
            Result<Reply> reply = work(*job);
            const std::lock_guard lock(call->mutex);
            call->reply.emplace(std::move(reply));
            call->done.notify_all();
        });
        std::unique_lock lock(call->mutex);
        const auto hasReply = [&call] { return call->reply.has_value(); };
        for (Duration wait = budget; !call->done.wait_for(lock, wait, hasReply) && mayGoOn && mayGoOn();) {
            wait = 100ms;
            job->link.limitTo(wait);
        }
        if (hasReply()) {
            give(key, job);
            return std::move(*call->reply);
        }
        call->isGivenUp = true;
        job->link.giveUp();
        give(key, nullptr);
        return Error{ErrorCode::Timeout,
                     QStringLiteral("%1 did not respond within %2").arg(key.toString(), toHumanText(budget)), 0};
    }

    /// Opens a connection for work that is about to come, unless there is one. Blocks. That work waits for it, and tells its errors.
    void connectAhead(const InstanceKey &key);

    Duration roundTripTo(const InstanceKey &key);
    /// For work that begins from now on. `permit` is called on pool threads, also after the work was given up.
    void permitBy(PermittedSession::Permit permit);

    /// Ends all connections that are not in use, and so releases the locks of their sessions.
    void endSessions();

    const Clock &clock() const { return m_clock; }
    /// How to make one more connection, not yet open. Outlives this object, and its options may be changed.
    struct Line {
        InstanceKey key;
        LinkOptions options;
        Connect connector;
        std::unique_ptr<Session> connect() const { return connector(key, options); }
    };
    Line lineTo(const InstanceKey &key) const { return {key, m_options, m_connect}; }

private:
    template<typename Reply>
    struct Call {
        std::mutex mutex;
        std::condition_variable done;
        std::optional<Result<Reply>> reply;
        std::atomic<bool> isGivenUp = false;
    };
    std::shared_ptr<ServerJob> newJob(const InstanceKey &key) const;
    std::shared_ptr<ServerJob> take(const InstanceKey &key, Work kind);
    /// Ends the use of a connection; `job` is null for one that was broken.
    void give(const InstanceKey &key, const std::shared_ptr<ServerJob> &job);

    const Clock &m_clock;
    WorkerPool &m_pool;
    const LinkOptions m_options;
    const Connect m_connect;
    const Recall m_recall;
    std::mutex m_mutex;
    PermittedSession::Permit m_permit;
    QHash<InstanceKey, std::shared_ptr<ServerJob>> m_free, m_freeToRead;
    QList<InstanceKey> m_reserved;
    QList<InstanceKey> m_inUse; ///< a server once for each of its connections that works
};

} // namespace baton
