// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// The servers that read the binary log of `master`, directly or through a binlog server, which hands on the same log and cannot become a
/// master itself.
QList<ServerPtr> readersOf(const Cluster &cluster, const InstanceKey &master);

/// The cluster as if all these servers were direct replicas of `master`.
Cluster withoutLogServersBetween(const Cluster &cluster, const InstanceKey &master);

} // namespace baton
