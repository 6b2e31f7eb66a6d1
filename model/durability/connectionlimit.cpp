// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/connectionlimit.h"

namespace baton {

bool needsConnection(const Cluster &cluster, const Server &master, DurabilityAction next)
{
    const DurabilityRecord *record = durabilityOf(master);
    if (!record || record->successor.isValid() || master.instance.commits.waiting == 0
        || unacknowledgedFor(master) == Duration::zero())
        return false;
    constexpr int kConnectionsUsedUp = 1040;
    const auto isRefused = [](const ServerPtr &replica) {
        const Replication &link = replica->instance.replication;
        return replica->observation.valid() && link.ioThread == ThreadState::Other
            && link.lastIoErrno == kConnectionsUsedUp;
    };
    // Under `strict` a stall can last for hours, and the applications would fill any room.
    return record->policy == DurabilityPolicy::Lossless || next == DurabilityAction::EnableReplica
        || next == DurabilityAction::ReleaseCommits || std::ranges::any_of(cluster.replicasOf(master.key()), isRefused);
}

std::optional<LimitChange> nextLimitChange(const Server &server, bool isNeeded)
{
    // Each client that reconnects takes one more connection, and each connection takes a thread and a file.
    constexpr int kStep = 500, kMostAdded = 2000, kLargest = 100'000;
    const int present = server.instance.maxConnections;
    const std::optional<RaisedLimit> &recorded = server.marks.record->connectionLimit;
    if (!server.observation.valid() || present == 0)
        return std::nullopt;
    // Any other value comes from a restart, or from a person.
    const bool isRaised = recorded && present > recorded->former && present <= recorded->raised
        && (present == recorded->raised || (present - recorded->former) % kStep == 0);
    const int former = isRaised ? recorded->former : present;
    if (isNeeded && unacknowledgedFor(server) > Duration::zero()) {
        const int raised = std::min({present + kStep, former + kMostAdded, kLargest});
        if (!server.instance.isAtConnectionLimit || raised <= present)
            return std::nullopt;
        return LimitChange{RaisedLimit{former, raised}, raised};
    }
    if (isRaised)
        return LimitChange{recorded, former};
    return recorded ? std::optional(LimitChange()) : std::nullopt;
}

} // namespace baton
