// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/failoverbrake.h"
#include "model/drains/drainforecast.h"
#include "model/jobs/jobplanning.h"
#include "model/planning/plan/plan.h"

namespace baton {

/// What the leader knows when it decides on a drain.
struct DrainView {
    const FleetSnapshot &fleet;
    const JobRules &rules;
    Wall now;
    QList<Drain> drains{}; ///< all of them
    BatonHosts baton{};
    FailoverBrake brake{};
    QSet<InstanceKey> busy{};               ///< the servers of actions that run
    QList<Plan> plans{};                    ///< the open ones
    QHash<InstanceKey, qint64> jobs{};      ///< the active job of each server that has one
    QHash<InstanceKey, QString> refusals{}; ///< of recent actions, by DrainAction::order.server
    /// Why a proxy or store may not lead to the cluster's master; empty if all do.
    std::function<QString(const Cluster &)> wrongRoute = [](const Cluster &) { return QString(); };
    /// Whether a proxy or store may have the server as a reader of that cluster.
    std::function<bool(const Cluster &, const InstanceKey &)> isReader = [](const Cluster &, const InstanceKey &) {
        return false;
    };
    /// Why a proxy would send no reads to the server although it is a reader; empty if all would.
    std::function<QString(const Cluster &, const InstanceKey &)> obstacleToReads =
        [](const Cluster &, const InstanceKey &) { return QString(); };
    /// A hook that has failed since then, when that master was replaced; empty if none has.
    std::function<Result<QString>(const InstanceKey &, Wall)> failedHook = [](const InstanceKey &, Wall) {
        return QString();
    };
};

struct DrainAction {
    enum class Kind {
        Move,              ///< a switchover or relocation. If it fails, the drain stops
        StopAcknowledging, ///< put kWasAcknowledgingTag, and switch the replica side of semi-sync off
        RestoreSemiSync,   ///< switch it on again, and remove the tag
        HandOver,          ///< let another node lead
    };
    Kind kind = Kind::Move;
    ChangeOrder order{}; ///< its `server` is that of any action but HandOver
    qint64 drain = 0;
    QString member{}; ///< of a HandOver under raft: the next leader
};

/// `status.drain` is stored first, and then the actions are carried out.
struct DrainRound {
    DrainStatus status;
    QList<DrainAction> actions{};
};

/// For a drain that is in force. Pure. Apart from how long it has waited, it rests on the stored drain and on the servers alone, so any
/// leader can go on after any action.
DrainRound nextDrainRound(const DrainStatus &before, const DrainView &view);

/// The same for one that has been undrained, until it has ended.
DrainStatus nextUndrainRound(const DrainStatus &before, const DrainView &view);

/// For the servers whose semi-sync a drain has changed, and that no drain has any more.
QList<DrainAction> restoringActions(const DrainView &view);

} // namespace baton
