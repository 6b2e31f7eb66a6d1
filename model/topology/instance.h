// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/binlog/coordinates.h"
#include "model/durability/sharedrecord.h"
#include "model/topology/instancekey.h"
#include "model/topology/serverversion.h"

#include <QList>
#include <QMap>
#include <QString>
#include <optional>

namespace baton {

/// The state of a replication thread; the numbers are those of the wire and the backend.
enum class ThreadState { None = -1, Stopped = 0, Running = 1, Other = 2 };

/// How a replica finds its place in its master's binary log: by MySQL's or MariaDB's GTIDs, or by coordinates (None).
enum class GtidUse { None, MySql, MariaDb };

/// Why a replica does not get what its source writes, although its IO thread runs; see stalledreplicas.h. The numbers are stored.
enum class Stall {
    None = 0,
    DiskFull = 1,
    RelayLogLimit = 2,
    OtherServer = 3,  ///< it is connected to another server than the one that has its source's name
    SameServerId = 4, ///< as the master above its source
    Discarding = 5,   ///< it reads the binary log, and keeps none of its transactions
    Unknown = 6,
    SourceReset = 7, ///< see ServerPast::lostGtids
};

/// One replica link as SHOW REPLICA/SLAVE STATUS shows it.
struct Replication {
    QString channel;    ///< its name (channel, or connection on MariaDB); empty for the default one
    InstanceKey master; ///< by the name that Baton knows it by; port 0 and an empty host when the server is no replica
    InstanceKey masterGiven; ///< the same as configured on the replica (Master_Host, Master_Port)
    QString masterUuid;      ///< Master_UUID; empty where the server does not report it (MariaDB)
    ThreadState ioThread = ThreadState::None;
    ThreadState sqlThread = ThreadState::None;
    Coordinates read;     ///< how far the receiver got in the master's log
    Coordinates executed; ///< how far the applier got in the master's log
    Coordinates relayLog;
    int lastIoErrno = 0;
    int lastSqlErrno = 0;
    QString lastIoError;
    QString lastSqlError;
    /// Seconds since the receiver's last error by the server's own clock, when it reports a time (MySQL 5.6+).
    std::optional<qint64> lastIoErrorAgeSeconds;
    std::optional<qint64> secondsBehindMaster;
    qint64 sqlDelay = 0; ///< seconds
    GtidUse gtidUse = GtidUse::None;
    QString usingGtid;     ///< MariaDB's Using_Gtid (`Slave_Pos`, `Current_Pos`), which a CHANGE MASTER has to repeat
    QString retrievedGtid; ///< Retrieved_Gtid_Set, or Gtid_IO_Pos on MariaDB
    qint64 receivedHeartbeats = 0; ///< grows while the connection to the master works, even when the master is idle
    bool stopsAtPlace = false;     ///< the applier was started with UNTIL: once it has come there, it stops; not stored
    bool applierHasReadAll = false; ///< the applier has read the whole relay log (workers may still apply)
    /// Its receiver lost the master within a transaction, and its appliers are parallel ones of MySQL 8.0 or later. Not stored.
    bool lacksRest = false;
    qint64 connectRetrySeconds = 60;
    qint64 retryCount = 0; ///< after so many attempts to reconnect it gives up; 0: never, or unknown; not stored
    bool hasFilters = false;
    QString filters;             ///< the filters in the server's words (`Replicate_Do_DB=shop`); not stored
    bool hasCredentials = false; ///< Master_User is set
    bool usesTls = false;
    QString user;                      ///< Master_User
    Stall ioThreadWaits = Stall::None; ///< DiskFull or RelayLogLimit, if the state of the IO thread says so; not stored
    Stall stall = Stall::None;
    bool isPreparing = false; ///< MariaDB's IO thread has logged in to its source, and does not read yet; not stored
    QString workerError; ///< MySQL 8 with parallel workers: the error to which lastSqlError only refers; not stored
    bool operator==(const Replication &) const = default;
};

struct SemiSync {
    bool available = false;
    int priority = 0; ///< 0 = asynchronous replica, larger = preferred
    bool masterEnabled = false;
    bool masterStatus = false; ///< active, not fallen back
    bool replicaEnabled = false;
    bool replicaStatus = false;
    quint64 masterTimeoutMs = 0;
    int waitForReplicaCount = 0;
    int clients = 0;
    /// Commits wait before they are visible (AFTER_SYNC), and also while no replica is connected.
    bool waitsAfterSync = false;
    bool sourceWords = false; ///< its variables are named `…_source_…` and `…_replica_…` (MySQL 8.0.26+ plugins)
    bool isAfterSync = false; ///< this and the next are the two parts of waitsAfterSync; not stored
    bool waitsWithoutReplicas = false;
    /// A master whose commits wait for more acknowledgements than it has replicas to give them.
    bool lacksReplicas() const
    {
        return masterEnabled && masterStatus && waitForReplicaCount > 0 && clients < waitForReplicaCount;
    }
    bool operator==(const SemiSync &) const = default;
};

/// A master's semi-sync counters. Not stored.
struct CommitCounts {
    qint64 waiting = 0;        ///< Rpl_semi_sync_master_wait_sessions
    qint64 acknowledged = 0;   ///< Rpl_semi_sync_master_yes_tx
    qint64 unacknowledged = 0; ///< Rpl_semi_sync_master_no_tx

    bool operator==(const CommitCounts &) const = default;
};

/// What a server keeps when it crashes and restarts. Not stored.
struct CrashSafety {
    bool syncsBinlog = true;      ///< sync_binlog=1
    bool flushesLog = true;       ///< innodb_flush_log_at_trx_commit is 1, or MariaDB's 3
    bool truncatesBinlog = false; ///< MariaDB's init_rpl_role=SLAVE
    bool keepsRelayLog = false;   ///< MySQL with relay_log_recovery=OFF and sync_relay_log=1

    bool operator==(const CrashSafety &) const = default;
};

/// What one member of a group says of another (or of itself).
struct GroupMember {
    InstanceKey key;
    QString uuid;
    QString state; ///< ONLINE, RECOVERING, UNREACHABLE, ERROR
    QString role;  ///< PRIMARY, SECONDARY; empty where it is not known
    bool operator==(const GroupMember &) const = default;
};

/// Who chooses the writable server: Baton for asynchronous replication, otherwise the group.
enum class TopologyKind { Asynchronous, GroupReplication, Galera };

struct Group {
    QString name; ///< empty while it is outside its group; for Galera the cluster's state UUID
    bool singlePrimary = true;
    QString memberState;
    QString memberRole;
    QList<InstanceKey> members;
    InstanceKey primary;
    QList<GroupMember> view; ///< every member that this one sees, itself included, ordered by key; not stored
    QString offlineFrom{};   ///< the group that it is configured for and has left, or not yet joined
    bool isGalera = false;
    bool hasOwnGtids = false; ///< Galera without wsrep_gtid_mode: its GTIDs mean something else on the other nodes

    bool isMember() const { return !name.isEmpty() && memberState != u"OFFLINE"; }
    bool isOnline() const { return memberState == u"ONLINE"; }
    /// The same for all servers that are configured for one group.
    const QString &id() const { return name.isEmpty() ? offlineFrom : name; }
    bool operator==(const Group &) const = default;
};

/// What one server said of itself in its last complete answer. A plain value; when that was is in Observation.
struct Instance {
    InstanceKey key;
    QString alias;
    qint64 uptimeSeconds = 0;
    qint64 startedAt = 0; ///< Unix time by the server's own clock, so the same for all nodes; 0 if unknown. Not stored
    quint32 serverId = 0;
    QString serverUuid;    ///< empty on MariaDB
    QString reportedHost;  ///< @@hostname
    QString reportHost;    ///< @@report_host
    int reportPort = 0;    ///< @@report_port
    int listenPort = 0;    ///< @@port, whatever port it was reached by; stored with Observation::address
    QString dataDirectory; ///< @@datadir; likewise
    ServerVersion version;
    QString versionComment;
    bool readOnly = false;
    bool superReadOnly = false;
    bool hasInnoDbBinlog = false;     ///< MariaDB's binlog_storage_engine
    bool offlineMode = false;         ///< MySQL's offline_mode: only administrators can connect
    bool isAtConnectionLimit = false; ///< max_connections is used up
    int maxConnections = 0;           ///< 0 if unknown. Not stored
    QString binlogFormat;
    QString binlogRowImage;
    bool logBin = false;
    bool logReplicaUpdates = false;
    Coordinates binlog;   ///< own current binary log position
    QString gtidMode;     ///< `ON`, `OFF`, …; empty on MariaDB
    QString gtidExecuted; ///< gtid_executed; on MariaDB gtid_current_pos
    QString gtidPurged;
    QString gtidBinlogPos;   ///< MariaDB's gtid_binlog_pos
    QString gtidBinlogState; ///< MariaDB's gtid_binlog_state
    /// MariaDB's gtid_slave_pos: what its appliers have committed. Not stored.
    std::optional<QString> gtidReplicaPos;
    /// MariaDB: see ClusterMember::inheritedGtids, from which it is copied.
    QString gtidInherited;
    /// MariaDB: the GTID position at which the oldest binary log begins (MySQL has gtidPurged). Only set where it was queried; not stored.
    std::optional<QString> gtidLogStart;
    bool logsUnseen = false; ///< it was queried for that, and did not answer in time; not stored
    bool logsInPart = false; ///< binlog_do_db or binlog_ignore_db is set. Only known where it was queried; not stored
    QString gtidErrant;
    bool gtidStrict = false; ///< MariaDB's gtid_strict_mode
    bool usingPseudoGtid = false;
    Replication replication; ///< the link that places it in its tree
    /// The other links of a replica with several masters (multi-source), by name. They do not count for its place in a tree; not stored.
    QList<Replication> otherChannels;
    /// The replication filters that a master would apply as a replica. Only queried when one of its replicas has filters; not stored.
    std::optional<QString> configuredFilters;
    SemiSync semiSync;
    CommitCounts commits;
    CrashSafety crashSafety;
    bool skipsMarkedEvents = false; ///< MariaDB: replicate_events_marked_for_skip filters; not stored
    Group group;
    QList<InstanceKey> replicas;      ///< connected replicas as this server names them
    int binlogReaders = 0;            ///< connections that read its binary log, whether or not their address is known
    std::optional<qint64> lagSeconds; ///< the lag query's answer, else secondsBehindMaster
    QString suggestedClusterAlias;
    QString clusterDomain;
    QString dataCenter;
    QString region;
    QString physicalEnvironment;
    bool replicationCredentialsAvailable = false;
    QString detectedPromotionRule; ///< the answer of DetectPromotionRuleQuery; may be empty
    QStringList refused;           ///< what this server refused to tell Baton, each with the missing grant

    /// A replica: has a master (even a detached one), and a log file or GTID to read on from.
    bool isReplica() const;
    bool isMaster() const;
    TopologyKind topologyKind() const;
    /// Whether its group decides if it is writable. Baton then neither promotes it nor changes its read_only unasked.
    bool belongsToGroup() const { return topologyKind() != TopologyKind::Asynchronous; }
    bool isMultiSource() const { return !otherChannels.isEmpty(); }
    bool isBinlogServer() const { return version.flavor() == Flavor::MaxScale; }
    bool replicaRunning() const;
    bool isStalled() const { return replication.stall != Stall::None; }
    /// Both threads run, and transactions arrive as far as Baton can tell.
    bool isReplicating() const { return replicaRunning() && !isStalled(); }
    bool threadsExist() const;
    bool sqlThreadUpToDate() const { return replication.read == replication.executed; }
    bool supportsMySqlGtid() const { return !gtidMode.isEmpty() && gtidMode != u"OFF"; }
    bool usesGtid() const { return replication.gtidUse != GtidUse::None; }
    bool operator==(const Instance &) const = default;
};

enum class PromotionRule { Must, Prefer, Neutral, PreferNot, MustNot };
QString toString(PromotionRule rule);
/// Accepts `must`, since it may be stored; the caller decides whether a user may give it.
Result<PromotionRule> parsePromotionRule(const QString &text);

struct Downtime {
    QString owner;
    QString reason;
    Wall begin;
    Wall end;
    bool operator==(const Downtime &) const = default;
};

/// Stops automatic recoveries in the whole cluster of the server that has it.
struct FailoverPause {
    QString owner;
    QString reason;
    Wall begin;
    Wall end; ///< Wall{}: until it is resumed
    bool operator==(const FailoverPause &) const = default;
};

/// What people decided about a server: authoritative in the store, carried in the snapshot.
struct Marks {
    std::optional<Downtime> downtime; ///< active only
    bool inMaintenance = false;
    PromotionRule promotionRule = PromotionRule::Neutral;
    QMap<QString, QString> tags; ///< by name; those that begin with `baton-` affect decisions
    QString virtualName;         ///< the host name that its replicas are given (hostname_unresolve); empty for none
    std::optional<FailoverPause> failoverPause{}; ///< active only
    SharedRecord record{};
    bool operator==(const Marks &) const = default;
};

/// The reason of the downtime that a recovery gives to the servers that it replaced or lost (upstream's word, also in its backend).
constexpr QStringView kLostInRecovery = u"lost-in-recovery";
/// A server has one downtime. While that is an operator's, this tag stands for `lost-in-recovery`; its value is the end of that one.
constexpr QStringView kLostTag = u"baton-lost";
/// How the reason of a rolling restart's downtime begins. `lost-in-recovery` replaces it.
constexpr QStringView kRestartReason = u"rolling restart, job ";
/// Whether it is in a downtime other than `lost-in-recovery`.
inline bool hasOwnDowntime(const Marks &marks)
{
    return marks.downtime && marks.downtime->reason != kLostInRecovery;
}
inline bool isLostInRecovery(const Marks &marks)
{
    return (marks.downtime && !hasOwnDowntime(marks))
        || (!marks.tags.isEmpty() && marks.tags.contains(kLostTag.toString()));
}

/// The tag of a server that an operator keeps from taking writes (the command `fence`); its value is the operator's name.
constexpr QStringView kFenceTag = u"baton-fenced";
inline bool isFenced(const Marks &marks)
{
    return marks.tags.contains(kFenceTag.toString());
}

} // namespace baton
