// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/drains/drain.h"
#include "model/planning/plan/plan.h"

// Baton's own work on the servers of a drain. `plans` are all that are open.

namespace baton {

/// The rebuild that copies to or from one of these servers, or that will attach its copy there. No code if there is none.
Phrase rebuildWith(const QList<InstanceKey> &servers, const QList<Plan> &plans);
/// The same for the servers that the drain takes from that cluster, or for all of them while something has to move.
Phrase rebuildInTheWay(const DrainedCluster &part, const Cluster &cluster, const QList<Plan> &plans);
bool namesRebuild(const Phrase &why);

/// Whether another plan changes one of these servers, or relies on it. Unlike a rebuild, it ends within moments.
bool isInShortPlan(const QList<InstanceKey> &servers, const QList<Plan> &plans);

} // namespace baton
