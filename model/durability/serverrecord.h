// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/durabilitypolicy.h"
#include "model/durability/pendingrepair.h"
#include "model/topology/fleet.h"

#include <QJsonObject>

namespace baton {

/// A replica that can acknowledge commits of its master.
struct AckReplica {
    quint32 serverId = 0;
    /// Instance::startedAt at a time when no commit depended on a relay log that it had lost. 0: it may have lost one since.
    qint64 startedAt = 0;
    /// Baton may have repointed it or discarded its relay log. What it had received by then is in DurabilityRecord::required.
    bool mayHaveMoved = false;
    /// The number of its binary log, while its run is so short that the next one could have the same `startedAt`. Each start begins a new
    /// binary log.
    qint64 binlogOfShortRun = 0;

    bool operator==(const AckReplica &) const = default;
};

/// The semi-sync settings of a master.
struct SemiSyncSettings {
    bool enabled = false;
    quint64 timeoutMs = 0;
    int waitCount = 0;
    bool isAfterSync = false;
    bool waitsWithoutReplicas = false;

    static SemiSyncSettings of(const SemiSync &semiSync);
    bool operator==(const SemiSyncSettings &) const = default;
};

/// What a durability policy sets. The timeout, 49 days, is the largest that every server accepts.
constexpr SemiSyncSettings kPolicySemiSync{true, 4'294'967'295, 1, true, true};

/// Whether no commit on this server completes before a replica has acknowledged it, however long that takes.
bool hasPolicySettings(const SemiSync &semiSync);

enum class DurabilityPhase {
    Protected,   ///< every acknowledged commit is in `required`, or was acknowledged by one of `replicas`
    Alone,       ///< Baton may have switched semi-sync off
    Unconfirmed, ///< commits may have completed that the record does not account for
    Ending,      ///< the cluster is unmanaged again, and the former settings are being restored
};

/// Who can acknowledge the commits of a master. It is written before the servers are changed.
struct DurabilityRecord {
    DurabilityPolicy policy = DurabilityPolicy::Lossless;
    bool acrossDataCenters = false;
    QString settingsDigest{}; ///< of the configuration that these two come from
    DurabilityPhase phase = DurabilityPhase::Unconfirmed;
    QMap<InstanceKey, AckReplica> replicas{};
    QString required{};      ///< GTIDs that any new master must have
    InstanceKey successor{}; ///< set before another server is promoted; from then on this one never goes on alone

    /// When the master was seen writable with the next two values, or last seen before its promotion. Older responses of the master say
    /// nothing against the record.
    Wall confirmed{};
    qint64 masterStartedAt = 0;       ///< 0 until Baton has seen it writable
    qint64 unacknowledgedCommits = 0; ///< Rpl_semi_sync_master_no_tx

    SemiSyncSettings formerSettings{};        ///< of the master, before the policy
    QMap<InstanceKey, bool> formerReplicas{}; ///< whether the replica side was enabled then
    qint64 revision = 0;                      ///< grows with each change, except those of a failover or switchover

    /// It comes from a backup or a former raft group, so the master may have been replaced since. Baton does not help that master
    /// to commit until it does so by itself, or a person makes it writable.
    bool isRestored = false;
    FailureDomain failureDomain = FailureDomain::Server; ///< from the same configuration as `policy`

    bool operator==(const DurabilityRecord &) const = default;
};

/// What the leader has concluded from events on a server, and what no later probe shows.
struct LastingFacts {
    ServerPast past{};
    QString discardedGtids{};    ///< see Observation
    InstanceKey discardedFrom{}; ///< the source that had sent them

    bool operator==(const LastingFacts &) const = default;
};

/// Baton may have raised the server's max_connections, and has yet to restore it.
struct RaisedLimit {
    int former = 0;
    int raised = 0;

    bool operator==(const RaisedLimit &) const = default;
};

/// Lasting facts about one server on which a promotion or a fence depends. Raft replicates it. The JSON is a stored format.
struct ServerRecord {
    std::optional<DurabilityRecord> durability{}; ///< for a master under a policy
    LastingFacts facts{};
    std::optional<PendingRepair> repair{};
    std::optional<RaisedLimit> connectionLimit{};

    bool operator==(const ServerRecord &) const = default;
};

QJsonObject toJson(const DurabilityRecord &record);
/// What cannot be read becomes a record that proves nothing.
DurabilityRecord durabilityRecordFrom(const QJsonObject &json);
QJsonObject toJson(const ServerRecord &record);
ServerRecord serverRecordFrom(const QJsonObject &json);

/// The facts to store for a server: those of its record, unless this node has seen an event since.
LastingFacts factsToRecord(const Server &server);
/// The observation of a server whose record has changed from `former` to the one in its marks. A fact that this node has concluded
/// differently stays, because it may be newer than the record.
Observation withRecordedFacts(const Server &server, const LastingFacts &former);

/// The record of a master whose policy is in effect; otherwise null. It lives as long as `master`.
const DurabilityRecord *durabilityOf(const Server &master);

/// The repair that is pending for the threads of its present link; otherwise null. It lives as long as `replica`.
const PendingRepair *threadRepairOf(const Server &replica);

/// Whether two values of Instance::startedAt are known, and belong to the same run of a server.
bool isSameRun(qint64 startedAt, qint64 other);
/// Whether the entry was made for the present run of this server.
bool isSameRun(const AckReplica &entry, const Instance &replica);

/// The entry for a replica that has not acknowledged anything yet, or whose earlier acknowledgements are accounted for.
AckReplica confirmedEntry(const Instance &replica);

/// The record with which the policy passes to another master. It has no replicas yet, and proves nothing.
DurabilityRecord inheritedRecord(const DurabilityRecord &former);

} // namespace baton
