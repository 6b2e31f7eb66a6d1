// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/wire.h"
#include "model/topology/fleet.h"

namespace baton {

/// The ClusterInfo of the API. clusterInfo() fills it.
struct ClusterInfo {
    QString name;
    QString alias;
    QString domain;
    qsizetype countInstances = 0;
    bool hasAutomatedMasterRecovery = false;
    bool hasAutomatedIntermediateMasterRecovery = false;
};

/// What is known of a cluster, with the recovery flags that the policy's filters give it.
ClusterInfo clusterInfo(const Cluster &cluster, const Policy &policy);

/// The alias falls back to the name; HeuristicLag is always 0.
void write(JsonWriter &out, const ClusterInfo &info);
QByteArray toJson(const ClusterInfo &info);

} // namespace baton
