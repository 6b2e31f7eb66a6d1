// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/failoverbrake.h"

#include "model/analysis/facts.h"
#include "model/planning/recovery.h"
#include "model/topology/fleet.h"

#include <algorithm>

namespace baton {

bool FailoverBrake::holds(const QString &clusterName, const QStringList &formerNames) const
{
    const auto isReleased = [this](const QString &name) { return releasedClusters.contains(name); };
    return isEngaged() && !isReleased(clusterName)
        && std::none_of(formerNames.cbegin(), formerNames.cend(), isReleased);
}

Wall failedAt(const Server &master)
{
    const Observation &seen = master.observation;
    const WriteTrouble trouble = writeTroubleOf(master);
    return trouble ? seen.lastSeenWall - (seen.lastAnswered - trouble.since) : seen.lastSeenWall;
}

bool isDrilled(const Server &server, Wall failed)
{
    return failed < Wall(std::chrono::seconds(server.marks.tags.value(kDrillTag.toString()).toUInt()));
}

MasterFailures masterFailures(const FleetSnapshot &fleet, const QList<Recovery> &failovers)
{
    MasterFailures failures;
    for (const Recovery &failover : failovers) {
        const ServerPtr old = fleet.find(failover.oldMaster);
        const Wall seen = old ? old->observation.lastSeenWall : Wall{};
        // A switchover is marked as planned only at its end.
        const bool isSwitching = failover.end == Wall{} && old && old->observation.valid() && !writeTroubleOf(*old);
        if (!failover.wasPlanned() && !isSwitching && failover.acknowledgedComment != kDrillTag
            && !(old && isDrilled(*old, failover.start)))
            failures.insert(failover.oldMaster, seen == Wall{} ? failover.start : std::min(seen, failover.start));
    }
    for (const ClusterPtr &cluster : fleet.clusters) {
        const ServerPtr master = cluster->master();
        if (!master || cluster->servers.size() < 2 || master->marks.downtime || master->marks.inMaintenance)
            continue;
        const Contact contact = master->observation.contact;
        if (master->everSeen && !isDrilled(*master, failedAt(*master))
            && (contact == Contact::Unreachable || contact == Contact::Hanging
                || writeTroubleOf(*master).hindrance == WriteHindrance::Storage))
            failures.insert(master->key(), failedAt(*master));
    }
    return failures;
}

QList<InstanceKey> failedTogether(const InstanceKey &master, const MasterFailures &failures, Duration window,
                                  Wall lastReleased)
{
    const Wall own = failures.value(master);
    QList<InstanceKey> largest;
    for (const Wall start : failures) {
        if (start <= lastReleased || start > own || own - start > window)
            continue;
        QList<InstanceKey> group;
        for (auto other = failures.cbegin(); other != failures.cend(); ++other) {
            if (*other >= start && *other - start <= window)
                group << other.key();
        }
        if (group.size() > largest.size())
            largest = group;
    }
    std::sort(largest.begin(), largest.end());
    return largest;
}

} // namespace baton
