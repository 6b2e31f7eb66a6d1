// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/topology/instancekey.h"

#include <QHash>
#include <QStringList>

namespace baton {

struct FleetSnapshot;
struct Recovery;
struct Server;

/// The stored state of the brake, which stops automatic recoveries in all clusters after too many masters have failed.
struct FailoverBrake {
    Wall since;                   ///< Wall{} unless it is engaged
    qint64 failedMasters = 0;     ///< when it was engaged
    QStringList releasedClusters; ///< by the names that they had then; sorted
    Wall lastReleased;            ///< for all clusters; earlier failures no longer count

    bool isEngaged() const { return since != Wall{}; }
    bool holds(const QString &clusterName, const QStringList &formerNames) const;
    bool operator==(const FailoverBrake &) const = default;
};

/// The last time that a failed master responded or, if it cannot write, could write.
Wall failedAt(const Server &master);

/// By master: see failedAt().
using MasterFailures = QHash<InstanceKey, Wall>;

/// The masters that are unreachable or whose storage has failed, if they have replicas and are not in downtime or maintenance. Also
/// those of `failovers`, which may be back.
MasterFailures masterFailures(const FleetSnapshot &fleet, const QList<Recovery> &failovers);

/// The largest group of masters that failed within one `window` together with `master`, which is one of `failures`. Failures until
/// `lastReleased` are left out, so the group is empty if that of `master` is one of them. Sorted.
QList<InstanceKey> failedTogether(const InstanceKey &master, const MasterFailures &failures, Duration window,
                                  Wall lastReleased);

/// The tag of a master that a drill is about to fail, and the comment with which it acknowledges the failover. The tag's value is a time
/// in seconds since 1970, after which it means nothing, in case the drill was killed.
inline constexpr QStringView kDrillTag = u"baton-drill";
/// Whether the server's failure at that time belongs to a drill, so that the brake does not count it.
bool isDrilled(const Server &server, Wall failed);

} // namespace baton
