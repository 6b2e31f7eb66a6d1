// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/identity.h"
#include "tests/support/memoryanswers.h"

#include <QHash>
#include <condition_variable>
#include <mutex>

namespace baton::test {

/// Servers that replicate from each other, and their sessions. Before each answer, everything that can be replicated has been; only a server that lags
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
    /// Transactions of an application, which form one commit group. Returns for how many it gets OK at once: none on a read-only
    /// server, or if they have to wait for acknowledgements.
    int write(const QString &host, int transactions = 1, bool byAdmin = false);
    /// Each server that has applications and lets them write gets a transaction, unless all three of their connections wait for a commit.
    /// That also happens after each statement that changes a server, so they miss no moment.
    void writeEverywhere();
    /// Is called, with the fleet locked, whenever an application gets OK for a commit.
    void onCommit(std::function<void(const MemoryServer &, const QString &gtid)> told);
    /// Ends a server, or starts it without the variables that were only set at run time. Replication resumes by itself.
    void kill(const QString &host);
    /// The same while it sends a transaction to its replicas.
    void killWhileSending(const QString &host);
    void start(const QString &host);
    /// What a power failure may do to files that were not synced. The relay log is always lost.
    enum class Damage { None, RelayLogInfo, FormerSource };
    /// The server closes no connection, and is silent until it is started.
    void cutPower(const QString &host, Damage damage = Damage::None);
    /// The same for the host of a process: its sessions stay.
    void abandonConnections(const KilledFlag &process);
    /// What becomes of a request that is on its way when its client gives up. By default it is lost. With a time, it arrives that long
    /// after a partition has ended, or as soon as a server that hung goes on.
    void deliverLate(std::optional<Duration> delay);
    /// slave_net_timeout is over: receivers that hear nothing from their source connect anew, in vain.
    void endSilence();
    /// `a* b<a c<a`: `*` marks a server that takes writes, `b<a` a replica and its source with both threads running,
    /// `(b<a)` one without.
    QString picture();
    /// The greatest number of running servers that were writable at the same time.
    int mostWriters() const { return m_mostWriters; }
    /// Something befalls a server just before it carries out that statement, counted over all servers from now on (from 1). An error is its
    /// answer to the statement. A request that has begun runs to its end, even if Baton is killed or cut off.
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

    /// A MemoryClient that goes straight to that server, and does not wait. `isFar`: from the far side of a partition.
    std::unique_ptr<Session> connect(const InstanceKey &key, bool isFar = false);
    /// Whether a request does more than to read, or to set up its session.
    bool changesServer(const QString &request);

private:
    friend class MemoryClient;

    // Requests (memoryrequests.cpp).
    const QList<MemoryStatement> &parsed(const QString &request, bool keepsChannel);
    bool reaches(const MemoryServer &server, const MemoryConnection &connection) const;
    qsizetype sessionsOn(const MemoryServer &server);
    bool await(std::unique_lock<std::mutex> &lock, SteadyTime until, const std::function<bool()> &holds);
    void send(const std::shared_ptr<MemoryConnection> &connection, const QString &request);
    bool admit(MemoryServer &server, MemoryConnection &connection);
    void serveAll();
    bool serve(MemoryServer &server, const std::shared_ptr<MemoryConnection> &connection);
    bool hasArrived(MemoryServer &server, MemoryConnection &connection);
    bool runNext(MemoryServer &server, MemoryConnection &connection);
    std::optional<Answer> orderedFault(MemoryServer &server, MemoryConnection &connection,
                                       const MemoryStatement &statement);
    Answer start(MemoryServer &server, MemoryConnection &connection, const MemoryStatement &statement);
    static Answer finish(const MemoryServer &server, const MemoryConnection &connection,
                         const MemoryStatement &statement);
    Answer execute(MemoryServer &server, MemoryConnection &connection, const MemoryStatement &statement);
    Answer killSession(MemoryServer &server, qint64 id);
    Answer answerOnLink(MemoryServer &server, const MemoryConnection &connection, const MemoryStatement &statement);

    MemoryServer *find(const InstanceKey &key);
    void letClientsWrite();
    void tell(const MemoryServer &server, const QStringList &committed);
    void replicate();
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
    const std::shared_ptr<bool> m_lives = std::make_shared<bool>(); ///< clients may outlive the fleet
    std::condition_variable m_changed;
    std::map<InstanceKey, MemoryServer> m_servers;                        ///< guarded by m_mutex, as all below
    std::map<std::pair<const MemoryServer *, QString>, Answer> m_answers; ///< to queries since the last change
    std::array<QHash<QString, QList<MemoryStatement>>, 2> m_parsed;
    Mono m_due = Mono::max();                     ///< then a replica applies more
    SteadyTime m_sessionsDue = SteadyTime::max(); ///< then a wait ends, or a request arrives
    SteadyTime m_lastOpened;
    std::optional<Duration> m_lateBy;
    std::function<void(const MemoryServer &, const QString &)> m_told;
    int m_replications = 0;
    Mono m_cutOffUntil = kNever;
    int m_statements = 0, m_interruptedAt = 0;
    QList<std::pair<const void *, std::function<void(const MemoryServer &)>>> m_observers;
    Interruption m_interruption;
    QString m_refused, m_unanswered;
    bool m_happens = false;
    int m_refusals = 0, m_changes = 0, m_refusedChange = 0;
};

} // namespace baton::test
