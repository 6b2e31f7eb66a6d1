// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/gtid/gtidset.h"
#include "model/topology/instancekey.h"
#include "model/topology/serverversion.h"

#include <QStringList>
#include <map>
#include <memory>
#include <set>

namespace baton::test {

struct MemoryConnection;

/// The time of sessions. Unlike a test's Clock, it passes while a thread waits.
using SteadyTime = std::chrono::steady_clock::time_point;
inline SteadyTime steadyNow()
{
    return std::chrono::steady_clock::now();
}

/// The state of a MySQL 9.7 or MariaDB 10.11 that lives in memory. Transactions are GTIDs without data, written `uuid:number` for both:
/// MariaDB's text for one is `0-server_id-number`, and its numbers go on from those of every other server.
struct MemoryServer {
    /// One thread of replication.
    enum class Thread { Stopped, Connecting, Running };

    /// The link to its source.
    struct Link {
        QString channel; ///< its name; empty for the default one
        InstanceKey source;
        Thread receiver = Thread::Stopped, applier = Thread::Stopped;
        GtidSet retrieved;     ///< received since the relay log was begun
        QStringList relayLog;  ///< received, not yet applied
        QString newest;        ///< the last one received by GTID; a MariaDB goes on after it (Gtid_IO_Pos)
        int receiverError = 0; ///< 2003: the source is not reached; 13114 (MariaDB 1236): it lacks what is needed
        QString applierError;  ///< the applier stops before the next transaction, and says this
        QString ignoredTable;  ///< a replication filter; it is only reported
        qint64 delay = 0;
        qsizetype until = -1; ///< the applier stops before it applies more of the source's transactions than that
        QString heartbeat = QStringLiteral("2.000"); ///< its period, in seconds
        bool usesGtid = true;
        bool fetchesKey = false;    ///< GET_SOURCE_PUBLIC_KEY
        bool acknowledges = false;  ///< semi-sync, as it was set when the receiver started
        bool applierStops = false;  ///< once its commit is done
        bool receiverStops = false; ///< then, too
        /// Its source was lost within a transaction: a MySQL applier stops only when it hears from another one, or after a minute.
        bool lacksRest = false;
        Mono givesUpAt = kNever;
        QString sourceUuid;         ///< known from the first connection on
        bool isInHandshake = false; ///< a MariaDB then reports that it has logged in
        Mono connectsAt = kNever;   ///< the end of its pause after a failed attempt, or of its handshake
        bool isDamaged = false;     ///< its relay log cannot be opened until RESET REPLICA
        bool showsDamage = false;   ///< a MySQL, once a START has failed because of that
        bool hasPositions = true;   ///< not from a change of its source until it has connected
        bool isRelayLogNew = false; ///< from its deletion until the receiver has connected
        qint64 dumpThread = 0;      ///< its session on the source
        SteadyTime connectedAt{};

        bool exists() const { return !source.host.isEmpty(); }
        QString next() const { return relayLog.isEmpty() ? QStringLiteral("none") : relayLog.first(); }
        bool stands() const { return receiver == Thread::Stopped && applier == Thread::Stopped; }
        /// Whether a STOP waits for its applier. Other replication statements queue behind that.
        bool isStopping() const { return applierStops && applier == Thread::Running; }
    };

    /// A commit that is in the binary log, and waits for acknowledgements.
    struct Commit {
        QString gtid;
        qint64 session = 0;
        qint64 group = 0; ///< the first session of a group waits for all of it
        SteadyTime since{};
        bool isOfApplication = true;
        bool isSemiSync = true; ///< that was on when it began
        bool isKilled = false;  ///< its client is told nothing
        std::set<quint32> acknowledgedBy{};
    };
    /// Lower ids are left to the sessions that tests make up.
    static constexpr qint64 kFirstSession = 1000;

    InstanceKey key;
    Flavor flavor = Flavor::MySQL;
    quint32 serverId = 0;
    QString uuid;
    QString ip;        ///< its IP address
    QString dnsRecord; ///< the address that Baton gets for its name; empty: none. Replicas always find their source
    bool runs = true;
    Mono started = kNever;
    int restarts = 0;
    QString logName() const { return QStringLiteral("binlog.%1").arg(restarts + 1, 6, 10, QChar(u'0')); }
    bool hangs = false;          ///< accepts questions, and does not answer them
    bool hasPower = true;        ///< without, it hangs until it is started
    bool isCutFromBaton = false; ///< only that link is down
    Mono ranUnseenAt = kNever;   ///< then it ran a request that Baton had given up, before Baton could reach it again
    bool isCutOff = false;       ///< its receiver runs, and gets nothing from its source
    bool isFar = false;          ///< a partition separates it from Baton, and from the servers that are not far too
    bool reachesFarSide = false; ///< it replicates across the partition all the same
    bool losesAcknowledgements = false; ///< it receives, and its acknowledgements do not arrive
    bool hasApplications = false;       ///< they write whenever it lets them; see MemoryFleet::writeEverywhere()
    QList<Commit> waiting;              ///< oldest first
    qint64 acknowledgedCommits = 0, unacknowledgedCommits = 0;
    bool hasTimedOut = false; ///< commits do not wait until a replica acknowledges again
    QList<std::shared_ptr<MemoryConnection>> connections;
    qint64 lastSession = kFirstSession;
    Duration connectRetry{}, handshake{};
    Duration lag{}; ///< what it has received it applies only after that
    Mono appliesAt = kNever;
    bool isInLongStatement = false; ///< its applier cannot be stopped before that time
    bool knowsReplicas = true; ///< their account has logged in since it started; else a link without TLS needs its key
    bool isForbidden = false;  ///< the account of the connections may change nothing
    bool locksTables = false;  ///< another session holds a lock that its applier waits for
    mutable int listsOfSessions = 0;   ///< how many were asked for while its applier waited
    bool diskIsFull = false;           ///< commits wait for room, and read_only waits for them
    bool isClosing = false;            ///< it lists a session that waits to make it read-only
    bool sharesUserLocks = false;      ///< no session sees those of another, unlike on any real server
    bool isGaleraNode = false;         ///< the only node of its cluster
    bool isLocked = false;             ///< a session has locked all tables, so that nothing is written
    std::map<qint64, QString> clients; ///< idle sessions and their users, of which `admin` ignores read_only
    std::set<qint64> privileged;       ///< those of them that may not be ended
    QStringList log;                   ///< its binary log: the GTIDs in the order of their commits
    GtidSet executed, purged;
    QString applied; ///< the last one that its applier committed (gtid_slave_pos)
    Link link;
    Link syncedLink; ///< as it was before the changes that a MariaDB has not synced yet
    Mono linkChangedAt = kNever;
    std::map<QString, Link> otherLinks; ///< by channel: to sources that have nothing to send
    /// What its state and its links say in these columns, whatever the model knows; by the names of its family.
    std::map<QString, QString> says;
    std::map<QString, QString> variables;  ///< global ones that can be set, by name in lower case
    std::map<QString, QString> configured; ///< what a restart sets them to

    /// Of the event scheduler. What changes one stays on its server.
    struct Event {
        QString status = QStringLiteral("ENABLED"); ///< as information_schema names it
        QString comment{};
        bool isOwn = true; ///< altered here last, and not by replication
        bool isOn() const { return status == u"ENABLED"; }
    };
    std::map<QString, Event> events; ///< by schema and name: `shop.tidy`

    /// A new one, without transactions. `isReplica`: it is read-only.
    MemoryServer(InstanceKey address, Flavor family, quint32 id, bool isReplica);

    bool isMariaDb() const { return flavor == Flavor::MariaDB; }
    bool isSeparatedFrom(const MemoryServer &source) const { return isFar != source.isFar && !reachesFarSide; }
    bool isOn(const QString &variable) const;
    /// Whether its commits wait for replicas, and for how many. Whether it acknowledges those of its source.
    bool awaitsReplicas() const;
    int awaitedReplicas() const;
    bool mayAcknowledge() const;
    void awaitReplicas();
    /// It acknowledges from the next start of its receiver on, also after a restart.
    void acknowledge();

    int maxConnections() const;

    /// An administrator's writes pass a MariaDB's read_only, and a MySQL's unless super_read_only is on.
    bool acceptsWrites(bool ofAdmin) const;
    /// A transaction that waits for nothing.
    void commit();
    /// A transaction of a session, which ends in completeCommits().
    void beginCommit(qint64 session, qint64 group, bool isOfApplication);
    /// A replica acknowledges what it has just received, and with that all earlier commits.
    void noteAcknowledgement(const MemoryServer &replica, const QStringList &received);
    /// Ends the commits that need not wait any longer. Returns the GTIDs of those for which an application gets OK.
    QStringList completeCommits();
    /// The same after a KILL. MySQL's commit waits on. So does MariaDB's, unless it leads its group, whose other clients then get OK.
    QStringList killCommit(qint64 session);
    /// When the oldest waiting commit gives up.
    std::optional<SteadyTime> commitTimeout() const;
    /// `executed` without the commits that wait.
    GtidSet committed() const;
    /// One from its source.
    void commitReplicated(const QString &gtid);
    /// The last one in its binary log (gtid_binlog_pos).
    QString lastLogged() const;
    /// The last one that it has, as its next source will be told (gtid_current_pos).
    QString position() const;

    /// Whether its applier waits for the lock of another session.
    bool waitsForLock() const;
    /// Whether its applier waits for the rest of a transaction.
    bool holdsBeginning() const { return link.lacksRest && link.applier == Thread::Running; }
    /// `until`: see Link::until; a thread that runs already keeps its own.
    void startReplication(bool receiver, bool applier, qsizetype until = -1);
    void stopReplication(bool receiver, bool applier);
    /// Whether all threads of all links are stopped.
    bool stands() const;
    /// Begins a new relay log, as a change of its link does unless one of its threads runs.
    void dropRelayLog();
};

GtidSet setOf(const QStringList &gtids);
GtidSet setOf(const QString &gtid);
/// How many transactions of its binary log are not in the set.
qsizetype countMissing(const MemoryServer &source, const GtidSet &among);
/// How far a replica with these transactions has come in that log. A MariaDB has passed what is older than its position.
qsizetype passedIn(const MemoryServer &source, const GtidSet &has, const MemoryServer &replica);
/// The newest of a set, by its number.
QString newestOf(const GtidSet &set);
/// `0-1-15`, and back.
QString toMariaDb(const QString &gtid);
QString fromMariaDb(const QString &position);

} // namespace baton::test
