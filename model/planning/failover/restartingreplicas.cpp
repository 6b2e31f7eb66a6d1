// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/restartingreplicas.h"

#include "model/planning/claims.h"
#include "model/topology/drainedservers.h"

namespace baton {

bool isDownForRestart(const Server &replica)
{
    return !replica.observation.valid()
        && (!claimHolder(replica, ClaimKind::Restart).isEmpty() || isExcusedByDrain(replica));
}

bool hasMissedFailover(const Server &replica)
{
    return !replica.marks.tags.isEmpty()
        && replica.marks.tags.value(kMissedFailoverTag.toString()) == replica.instance.replication.master.toString();
}

} // namespace baton
