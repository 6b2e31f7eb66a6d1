// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/planning/recovery.h"
#include "model/topology/policy.h"
#include "server/steps/serverjobs.h"

#include <QJsonObject>

namespace baton {

/// What a step on a server found and did.
struct StepOutcome {
    Status status = Done{};
    QString text;               ///< in words, for the record
    InstanceKey silent{};       ///< the server that did not answer, or hung up; not set where all did
    bool isIncomplete = false;  ///< of a rollback that has succeeded, and must leave a setting for later
    bool isInHandshake = false; ///< see StepOptions::endsAtLogin
};

/// How far a successor had applied its master's binlog when it was made writable.
struct PromotionPoint {
    InstanceKey successor, oldMaster;
    Coordinates executed;
};

/// For a step under a durability policy. Called once the step has the server's lock (takeChangeLock()), with the
/// server's state, on the thread that will change it. Returns whether the server may be writable only with semi-sync. After an error
/// the step is not carried out.
using DurabilityGuard = std::function<Result<bool>(const Instance &target)>;

struct StepOptions {
    Policy policy;
    /// Called with the state found before anything is changed, on the thread that will change it.
    /// The state must be recorded when it returns. After an error the step is not carried out.
    std::function<Status(const QJsonObject &prior)> record;
    /// Where the successor's binary log stood when it began to take writes; empty while it has not.
    Coordinates promotedAt{};
    /// For Attach: the promotion that replaced its target before this plan.
    Promotion replacedBy{};
    /// Whether Baton is being stopped; steps that may take hours are given up then. Any thread; empty: never.
    std::function<bool()> isEnding{};
    /// Carries out a FetchFromLogs, beginning at `from` in the dead master's binary log. Called
    /// on the thread that works on the target. `left`: the time until the caller gives up.
    std::function<Status(const Coordinates &from, Duration left)> fetchFromLogs{};
    PromotionPoint promotion{}; ///< for Match
    /// Reads the virtual name of a host. Called on the caller's thread; empty: there are none.
    std::function<Result<QString>(const QString &host)> virtualNameOf{};
    bool mayUseRealName = false; ///< if the virtual name is unusable: better than to lose the replica
    QList<Peer> peers{};         ///< asked before SetWriteable
    DurabilityGuard guard{};
    bool endsAtLogin = false; ///< a PointTo may end when the IO thread has logged in; awaitHandshake() does the rest
};

/// Carries out one step on its target server (every StepKind but RunHooks, Checkpoint and those on Baton's own records)
/// and waits for it within its budget. Idempotent: a state that is already there is success. Blocks; any thread.
///
/// Among other things undoStep() restores the threads for StopReceiver and StopReplication, read_only for
/// MakeReadOnly and SetReadOnly, and the master for PointTo and Fetch; StepKind names the rest. (Manuals: MySQL
/// 9.7 "SQL Statements for Controlling Replica Servers", MariaDB "CHANGE MASTER TO", "STOP REPLICA".)
StepOutcome runStep(ServerJobs &jobs, const Step &step, const StepOptions &options);

/// Restores what `prior` says was there before the step; an error for a kind that cannot be taken back. Blocks; any thread.
/// `peers` are asked before the server becomes writable again.
StepOutcome undoStep(ServerJobs &jobs, const Step &step, const QJsonObject &prior, const QList<Peer> &peers = {},
                     const DurabilityGuard &guard = {});

/// Whether a step had to stop links to other masters for a moment, by the state found before it: MariaDB's links share one GTID position.
bool stopsOtherLinks(const QJsonObject &prior);
/// Starts those links again after a step that failed or was interrupted. Blocks; any thread.
StepOutcome resumeOtherLinks(ServerJobs &jobs, const Step &step, const QJsonObject &prior);

/// Whether a step is carried out on a server.
bool isServerStep(StepKind kind);
/// Whether undoStep() restores what was there before a step of this kind that was done.
bool canBeTakenBack(StepKind kind);
/// The error about a step whose effect stays.
QString describeLasting(const Step &step);

/// For a step that has moved a replica: stops its replication, so that the undo does not have to wait for a long statement.
StepOutcome stopBeforeUndo(ServerJobs &jobs, const Step &step);

} // namespace baton
