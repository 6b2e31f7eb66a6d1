// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/finding.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

#include <QHash>

namespace baton {

/// Facts that are computed once for a cluster, not for each of its servers.
struct ClusterFacts {
    ClusterFacts(const Cluster &cluster, const Policy &policy);

    QHash<InstanceKey, QList<ServerPtr>> replicasOf;
    std::optional<FailoverPause> failoverPause;
    bool hasAutomatedMasterRecovery = false;
    bool hasAutomatedIntermediateMasterRecovery = false;
};

/// ReduceReplicationAnalysisCount: whether a server can be left out. It has no replicas, answers (or never did), can connect to its
/// master, and is no second writer, separated server, rival for an alias or locked replica. That is so for most servers, so it is checked before their facts
/// are counted.
bool isReducedAway(const Cluster &cluster, const Server &server, const ClusterFacts &known, const Policy &policy);

/// Why a server that lives and is not read-only cannot write. Missing semi-sync acknowledgements are left out: they have their own codes.
WriteTrouble writeTroubleOf(const Server &server);

/// As countFacts() of analyzer.h, for many servers of one cluster.
Facts countFacts(const Cluster &cluster, const Server &server, const ClusterFacts &known, const Policy &policy);

} // namespace baton
