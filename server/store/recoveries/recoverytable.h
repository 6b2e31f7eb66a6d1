// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/gate.h"
#include "model/planning/recovery.h"
#include "model/topology/fleet.h"
#include "server/store/sql/database.h"

#include <QList>
#include <optional>

namespace baton {

/// Recoveries block each other only within a class (and cluster).
enum class RecoveryClass { Master, IntermediateMaster, GroupMember, SemiSync, NonWriteableMaster, Other };
RecoveryClass recoveryClassOf(AnalysisCode code);
QString toString(RecoveryClass kind);

/// A failure seen, as recorded in topology_failure_detection.
struct Detection {
    qint64 id = 0;
    InstanceKey key;
    AnalysisCode code = AnalysisCode::NoProblem;
    QString clusterName, clusterAlias;
    QList<InstanceKey> replicas;
    bool actionable = false;
    QString nodeHost, nodeToken;
    Wall at;
    bool active = true;
};
struct DetectionOutcome {
    qint64 id = 0;
    bool isNew = false; ///< false: the same failure of this server was recorded within the block period
};

/// What decides whether a recovery may be registered, besides what is stored.
struct RegistrationRules {
    RecoveryBlock block = std::chrono::hours(1);
    /// A person asked: marks, global disable and block periods do not apply, ended recoveries of the server are
    /// acknowledged. One that has not ended still stands in the way.
    bool forced = false;
    /// Only while the recovery's node has the lease (NotLeader): for automatic recoveries.
    bool leased = false;
};
struct Registration {
    bool registered = false;
    Recovery recovery; ///< with its id and number, when registered
    /// When not: NotLeader, Downtimed, InMaintenance, NoCandidate (the server is fenced), GloballyDisabled, Paused,
    /// RecoveryInProgress or AntiFlapping.
    Gate gate = Gate::Open;
    QString why;
    QString blockingUid;
    Duration blockLeft = Duration::zero();
};

/// Which recoveries are listed. Empty fields do not restrict.
struct RecoveryFilter {
    static constexpr int kPageSize = 20;
    int page = 0;
    qint64 id = 0;
    QString uid;
    QString clusterName;
    QString clusterAlias;
    bool unacknowledgedOnly = false;
};

/// Which recoveries are acknowledged: the first field that is set; `all` otherwise needs to be said.
struct AckScope {
    bool all = false;
    qint64 id = 0;
    QString uid;
    InstanceKey key;
    QString clusterName;
    QString clusterAlias;
    QStringList formerClusterNames{}; ///< Marking acknowledges these one by one
};

/// topology_failure_detection, topology_recovery, topology_recovery_steps and blocked_topology_recovery. Any thread;
/// each function is one transaction.
class RecoveryTable
{
public:
    explicit RecoveryTable(Database &database) : m_database(database) {}

    /// Inserts unless the same failure (code included) of the server was recorded within `block` before `detection.at`.
    Result<DetectionOutcome> registerDetection(const Detection &detection, Duration block);
    /// Newest first, 20 per page.
    Result<QList<Detection>> detections(int page, const std::optional<InstanceKey> &key = std::nullopt);

    /// Reads the lease, the marks of the failed server, the global disable, open recoveries and block periods again, then inserts;
    /// all in one transaction at `recovery.start`. A recovery that is already stored under this uid is returned as registered. An
    /// error means that nothing was registered, or that it is not known whether: do not begin.
    Result<Registration> registerRecovery(const Recovery &recovery, const RegistrationRules &rules);
    /// The recovery that holds up one with this code of this cluster or server at `now`, if any.
    Result<std::optional<BlockingRecovery>> blocking(const InstanceKey &failed, const QString &clusterName,
                                                     AnalysisCode code, const RecoveryBlock &block, Wall now);
    /// Whether the server was fenced, which keeps it from taking writes. Reads the backend, because marks in the fleet may be a
    /// moment old.
    Result<bool> isFenced(const InstanceKey &server);
    /// Whether another process holds the lease, and so makes the recoveries.
    Result<bool> isLedByOtherThan(const QString &nodeToken);
    /// All that could hold up others; see heldUpBy().
    Result<QList<Recovery>> standing();
    /// Keeps the blocked recovery of this server in the list, from which entries go that were not renewed for two seconds.
    Status renewBlocked(const InstanceKey &failed, Wall now);
    Status addAuditLine(const QString &uid, Wall at, const QString &message);
    /// Oldest first.
    Result<QList<RecoveryAuditLine>> auditLines(const QString &uid);
    /// The final write: success, successor, lost and participating servers, errors, end (which must be set). Success ends the
    /// failed server's detection period. NotFound for an unknown uid.
    Status resolve(const Recovery &recovery);
    Result<QList<Recovery>> list(const RecoveryFilter &filter);
    /// Acknowledges what is not yet; ends the active period, and the recovery itself when it never ended. How many.
    Result<int> acknowledge(const AckScope &scope, const QString &by, const QString &comment, Wall now);
    /// Ends detection and recovery periods that are over at `now`; drops stale entries of blocked_topology_recovery.
    Status expireBlocks(Duration recoveryBlock, Duration detectionBlock, Wall now);
    /// Deletes ended detections, recoveries, their lines, plans and steps older than `before` (AuditPurgeDays).
    Status purge(Wall before);

private:
    Result<qint64> insert(const Recovery &recovery);
    Database &m_database;
};

/// Tells `context` which ended recovery would hold up the next failover of a cluster: for many clusters with one look at the table.
void heldUpBy(const QList<Recovery> &standing, const Cluster &cluster, const RecoveryBlock &block, Wall now,
              GateContext &context);

} // namespace baton
