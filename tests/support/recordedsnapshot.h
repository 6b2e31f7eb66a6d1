// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/membership/recordupdates.h"
#include "model/membership/relatives.h"

namespace baton::test {

/// The fleet with the records that a leader would store for it.
inline FleetSnapshot withRecords(FleetSnapshot fleet)
{
    fleet.records = updatedRecords(fleet, {});
    for (const ClusterRecordPtr &record : std::as_const(fleet.records)) {
        QList<ClusterPtr> trees;
        for (const ClusterPtr &tree : std::as_const(fleet.clusters)) {
            Cluster recorded = *tree;
            recorded.record = record;
            if (record->members.contains(tree->master()->key()))
                trees << std::make_shared<const Cluster>(recorded);
        }
        for (const ClusterPtr &tree : std::as_const(trees))
            fleet.clusters.insert(tree->name, std::make_shared<const Cluster>(withRelatives(*tree, trees)));
    }
    return fleet;
}

} // namespace baton::test
