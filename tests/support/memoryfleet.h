// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/identity.h"
#include "tests/support/memoryanswers.h"

#include <atomic>
#include <mutex>

namespace baton::test {

/// Servers that replicate from each other. Before each answer, everything that can be replicated has been; only a server that lags
/// (MemoryServer::lag) takes time, by the given clock. A statement that the model does not know is refused with a syntax error that names it.
/// Thread-safe.
class MemoryFleet
{
public:
    /// MySQL 9.7 or MariaDB 10.11. Without a clock their uptime stands still.
    explicit MemoryFleet(Flavor flavor = Flavor::MySQL, const Clock *clock = nullptr) : m_flavor(flavor), m_clock(clock)
    {
    }
    /// The first one takes writes; the others replicate from `source`.
    void add(const QString &host, const QString &source = {});
    /// Lets a test change or read a server's state; afterwards everything that can be replicated is.
    void with(const QString &host, const std::function<void(MemoryServer &)> &job);
    MemoryServer state(const QString &host);
    /// Transactions of an application. Returns how many were acknowledged: none on a read-only server, or with too few
    /// replicas that acknowledge. An administrator's pass a MariaDB's read_only, and a MySQL's unless super_read_only is on.
    int write(const QString &host, int transactions = 1, bool byAdmin = false);
    /// Ends a server, or starts it without the variables that were only set at run time. Replication resumes by itself.
    void kill(const QString &host);
    /// The same while it sends a transaction to its replicas.
    void killWhileSending(const QString &host);
    void start(const QString &host);
    /// slave_net_timeout is over: receivers that hear nothing from their source connect anew, in vain.
    void endSilence();
    /// `a* b<a c<a`: `*` marks a server that takes writes, `b<a` a replica and its source with both threads running,
    /// `(b<a)` one without.
    QString picture();
    /// The greatest number of running servers that were writable at the same time.
    int mostWriters() const { return m_mostWriters; }
    /// Something befalls a server just before it carries out that statement, counted over all servers from now on (from 1). An error is its
    /// answer to the statement.
    using Interruption = std::function<std::optional<Error>(MemoryServer &)>;
    void interrupt(int statement, const Interruption &what);
    /// From that statement on, counted in the same way, no server responds to Baton for this long. They go on replicating.
    void cutOffBatonAt(int statement, Duration time);
    bool isBatonCutOff();
    /// Refuses the next so many statements that begin like that.
    void refuse(const QString &beginning, int times);
    /// The next statement that begins like that gets no answer in time. `happens`: the server carries it out all the same.
    void loseAnswer(const QString &beginning, bool happens);
    /// Refuses one statement that changes something, counted over all servers from now on (from 1).
    void refuseChange(int number);
    /// How many of them there have been since.
    int changes();
    /// Shows each server to the observer, now and after every change. The fleet is locked meanwhile. An empty one ends that for its `owner`.
    void observe(const void *owner, std::function<void(const MemoryServer &)> observer);
    /// The IP address of a name, and the running server that has an address.
    Result<QString> lookUp(const InstanceKey &key);
    Result<ServerIdentity> serverAt(const QString &address);
    std::atomic<bool> isNameServerSilent = false; ///< each look-up fails after ten seconds

    /// Goes straight to that server. MemoryRoute connects as Baton does. `isFar`: from the far side of a partition.
    std::unique_ptr<Session> connect(const InstanceKey &key, bool isFar = false);
    /// What a server remembers of one connection.
    struct Connection {
        bool logs = true;         ///< sql_log_bin
        bool locksTables = false; ///< it has locked all tables
        QString link{};           ///< default_master_connection
        bool isFar = false;       ///< see MemoryServer::isFar
        bool hasChangeLock = false;
    };
    /// A statement on one connection. The error is the server's, or the connector's when the server is gone.
    Answer ask(const InstanceKey &key, const QString &statements, Connection &connection);
    /// Ends a connection, and releases its locks.
    void end(const InstanceKey &key, const Connection &connection);

private:
    MemoryServer *find(const InstanceKey &key);
    Answer answer(MemoryServer &server, const QString &statement);
    Answer answerOfSeveral(MemoryServer &server, const QString &statement, Connection &connection);
    std::optional<Answer> answerBehindCommits(MemoryServer &server, const QString &statement, Connection &connection);
    void flow();
    void flowWhenDue();
    bool isConnected(MemoryServer &replica, const MemoryServer *source);
    bool receive(MemoryServer &replica);
    bool apply(MemoryServer &replica);
    Neighbours neighboursOf(const MemoryServer &server);
    Mono now() const { return m_clock ? m_clock->now() : kNever; }

    const Flavor m_flavor;
    const Clock *const m_clock;
    std::atomic<int> m_mostWriters = 0;
    std::mutex m_mutex;
    std::map<InstanceKey, MemoryServer> m_servers;               ///< guarded by m_mutex, as all below
    std::map<std::pair<InstanceKey, QString>, Answer> m_answers; ///< to questions since the last change
    Mono m_due = Mono::max();                                    ///< then a replica applies more
    Mono m_cutOffUntil = kNever;
    int m_statements = 0, m_interruptedAt = 0;
    QList<std::pair<const void *, std::function<void(const MemoryServer &)>>> m_observers;
    Interruption m_interruption;
    QString m_refused, m_unanswered;
    bool m_happens = false;
    int m_refusals = 0, m_changes = 0, m_refusedChange = 0;
};

} // namespace baton::test
