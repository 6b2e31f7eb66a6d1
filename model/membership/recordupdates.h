// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/membership/clusterrecord.h"

// How the records of clusters follow the servers.

namespace baton {

struct RecordUpdate {
    enum class Kind {
        Members,      ///< nothing but the record changes
        Adoption,     ///< somebody has replaced the master, so its alias, pause and policy pass to the new one
        Redeployment, ///< other servers have all the names. They get the alias, and nothing else of the former cluster
    };
    ClusterRecordPtr before;            ///< null for a new cluster
    std::optional<ClusterRecord> after; ///< nothing if the cluster is gone
    Kind kind = Kind::Members;
};

/// The changes that the responses call for. Those of one cluster belong together, so all must be stored or none.
using RecordUpdates = QList<RecordUpdate>;

/// Empty if the record is up to date. A member that the fleet lacks counts as forgotten.
RecordUpdates updatesOf(const ClusterRecordPtr &record, const FleetSnapshot &fleet, Wall now);

/// The same for all clusters, including those that have no record yet.
QList<RecordUpdates> recordUpdates(const FleetSnapshot &fleet, Wall now);

/// The fleet's records after those updates, for a process that does not store them.
ClusterRecords updatedRecords(const FleetSnapshot &fleet, Wall now);

/// The update after a person has made `server` writable; nothing unless that ends a doubt about the master.
std::optional<RecordUpdate> updateAfterNaming(const Cluster &tree, const Server &server, Wall now);

} // namespace baton
