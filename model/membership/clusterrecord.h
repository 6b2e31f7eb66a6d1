// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <QJsonObject>

// What Baton stores of a cluster. resources/docs/developers/clusters.md has the design.

namespace baton {

enum class MemberStanding {
    Replica,   ///< it had a source
    Detached,  ///< it had none
    OldMaster, ///< it was replaced, and has not replicated in the cluster since
};

/// A server of a cluster, as it was when the master last took writes. Of the master's own entry, only the ids and the source count.
struct ClusterMember {
    MemberStanding standing = MemberStanding::Replica;
    quint32 serverId = 0;
    QString uuid{};
    InstanceKey source{};
    /// MariaDB: the last transactions of former masters that it has got with a dump or a copy, so that its binlog state lacks them.
    QString inheritedGtids{};
    bool wasReplicating = false; ///< and not drained, so it counts for a majority
    bool wasWritable = false;
    bool wasFedMaster = false; ///< see isFedMaster()
    bool wasMaster = false;    ///< in an earlier epoch

    /// It was last seen as a writable master. A new leader knows that even if the server is down.
    bool isPromoted = false;
    /// For a server without a source: when it was read-only. If it is writable without a restart since, a person has made it so.
    Wall readOnlyAt{};

    bool operator==(const ClusterMember &) const = default;
};

/// Whether the masters of a cluster without a policy wait for acknowledgements.
struct SemiSyncUse {
    std::optional<bool> isOn{}; ///< false if a person has switched it off; nothing if it was never seen on
    Wall since{};               ///< when that was first seen in the master's present run
    qint64 epoch = 0;           ///< in which it was seen

    bool operator==(const SemiSyncUse &) const = default;
};

/// The JSON is a stored format.
struct ClusterRecord {
    QString id{};
    Wall created{};
    QString splitFrom{}; ///< the id of the cluster that it was part of, until it has an alias of its own

    InstanceKey master{};
    qint64 epoch = 1;       ///< grows with each change of master, and with the rollback of one
    qint64 masterEpoch = 1; ///< the epoch in which `master` began. What was planned before that is out of date
    Wall changed{}; ///< when `master` was recorded in place of another. Older responses say nothing against that
    QString plan{}; ///< the uid of the plan that has promoted `master`, or is doing so
    qint64 formerMasterEpoch = 0; ///< for the rollback of that plan
    InstanceKey donor{};          ///< from which that plan lets `master` fetch
    InstanceKey predecessor{};    ///< the old master of that plan, if the plan has failed and was not rolled back
    bool isAdopted = false;       ///< somebody has promoted `master` by SQL, and has not told Baton
    bool hasTakenWrites = false;  ///< false while `master` may only be the highest server that Baton has found so far

    SemiSyncUse semiSync{};
    QStringList gtidSources{};                  ///< see gtidSourcesOf(); sorted
    QMap<InstanceKey, ClusterMember> members{}; ///< with the master

    bool operator==(const ClusterRecord &) const = default;
};

QJsonObject toJson(const ClusterRecord &record);
ClusterRecord clusterRecordFrom(const QJsonObject &json);

/// The record with another master. The former one becomes an old master.
ClusterRecord withMaster(ClusterRecord record, const InstanceKey &master, Wall now);

/// The record from just before the plan `uid` promotes `successor`. `isOldMasterReadOnly`: the plan has made it so.
ClusterRecord withPromotion(ClusterRecord record, const QString &uid, const InstanceKey &successor,
                            bool isOldMasterReadOnly, Wall now);

/// The record when that plan is rolled back.
ClusterRecord withoutPromotion(ClusterRecord record, const InstanceKey &oldMaster);

/// The record without these servers. Nothing if the master is among them.
std::optional<ClusterRecord> withoutMembers(ClusterRecord record, const QList<InstanceKey> &servers);

/// The entry of a server in the record of its tree; null if it has none. It lives as long as `tree`.
const ClusterMember *memberOf(const Cluster &tree, const InstanceKey &server);

/// Whether the master of its record is in this tree. True without a record.
bool hasRecordedMaster(const Cluster &tree);

/// Whether the record says that it was the master once, and is not now.
bool isFormerMaster(const ClusterRecord &record, const InstanceKey &server);

/// The same for a cluster and the parts that were split off from it.
QString familyOf(const ClusterRecord &record);

} // namespace baton
