// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/readiness.h"

namespace baton {

/// Settings of the master's replicas that would lose a replica in a failover, or disturb it.
QStringList replicaWarnings(const Cluster &cluster, const InstanceKey &master, const Policy &policy,
                            const Rehearsal &rehearsal);

} // namespace baton
