// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/finding.h"
#include "model/base/time.h"
#include "model/binlog/coordinates.h"
#include "model/planning/plan/plan.h"
#include "model/topology/instancekey.h"

#include <QString>
#include <QStringList>

namespace baton {

/// One recovery as recorded in topology_recovery and shown by audit-recovery.
struct Recovery {
    qint64 id = 0;
    QString uid; ///< `{nanoseconds}:{64 hex}`
    AnalysisCode code = AnalysisCode::NoProblem;
    InstanceKey oldMaster; ///< the failed one, or the one that handed over
    QString clusterName, clusterAlias;
    int countReplicas = 0;
    QList<InstanceKey> replicas; ///< affected
    InstanceKey successor;       ///< invalid while there is none
    QString successorAlias;
    Coordinates successorBinlog;
    bool active = true; ///< in its block period
    bool successful = false;
    QList<InstanceKey> lostReplicas;
    QList<InstanceKey> participating;
    QStringList errors;
    Wall start, end; ///< Wall{} while running
    QString nodeHost, nodeToken;
    bool acknowledged = false;
    Wall acknowledgedAt;
    QString acknowledgedBy, acknowledgedComment;
    qint64 detectionId = 0;
    int number = 0; ///< of its kind and cluster within the block period, from 1; not stored

    /// The comment with which Baton acknowledges a planned switch, when it ends.
    static constexpr QStringView kPlanned = u"planned";
    void takeSuccessorOf(const Plan &plan)
    {
        successor = plan.successor;
        successorAlias = plan.successorAlias;
    }
    bool wasPlanned() const { return acknowledged && acknowledgedComment == kPlanned; }
};

/// The state of a cluster when a person ordered a recovery. It is not stored.
struct RecoveryAnalysis {
    Finding finding{};
    qsizetype countInstances = 0;
};

/// The server that took over from a master, and where its own writes begin.
struct Promotion {
    InstanceKey successor; ///< invalid for none
    Coordinates place;     ///< in its own binary log, from which on it could take writes; empty where that is unknown
    QString recoveryUid{};
};

/// Begins a line in the log of a failover. The file and its host follow.
constexpr QStringView kSavedTransactionsNote = u"A rebuild has saved the old master's own transactions in ";

/// The error of a recovery that succeeded, but whose successor's commits wait for more acknowledgements than they get.
QString hangingCommits(const InstanceKey &successor, int wanted, int given);
/// Whether the recovery ended with that error.
bool hasHangingCommits(const Recovery &recovery);

/// A recovery that a person asks for.
struct RecoveryOrder {
    InstanceKey failed;
    InstanceKey successor; ///< invalid for the best one
    bool withHooks = true;
    QString confirmed{}; ///< the hash of the plan that the person has seen: no other one is carried out; empty for any
    bool acceptsLoss = true; ///< otherwise it needs the same proof as an automatic failover
};

enum class StepState { Planned, Started, Done, Failed, Undone, Skipped };
QString toString(StepState state);

/// One step of a recovery as executed (baton_step): recorded before it starts and after it ends.
struct StepRecord {
    QString recoveryUid;
    int stage = 0;
    Step step;
    StepState state = StepState::Planned;
    Wall started, ended;
    Duration took = Duration::zero();
    QString outcome;   ///< what happened, in words
    QJsonObject prior; ///< the state found before it, enough to undo it

    /// Whether it was to make a dead master read-only, and could not even read its state. That is the usual result.
    bool hasMissedDeadMaster() const
    {
        return step.kind == StepKind::MakeReadOnly && state == StepState::Failed && prior.isEmpty();
    }
};

/// The place in the successor's own binary log from which it could take writes; empty when no step tells.
/// What the former master lacks begins there, even if the successor never said that it accepts writes.
Coordinates placeOfPromotion(const QList<StepRecord> &steps, const InstanceKey &successor);
/// Whether the step skipped a transaction or ended a statement. Neither can be undone, and doing it again would hit the next one.
bool didForGood(const StepRecord &step);

/// The replication threads to start after a step that gives its target another master. A thread that an operator had stopped stays
/// stopped, but not one that only happened to be stopped when the plan was made (`STOP SLAVE; START SLAVE`): if it ran when the first of
/// the steps `done` on that link began, it is started.
Threads threadsToStart(const Step &step, const QList<StepRecord> &done);

/// One line of the recovery's audit (topology_recovery_steps).
struct RecoveryAuditLine {
    qint64 id = 0;
    QString recoveryUid;
    Wall at;
    QString message;
};

/// A recovery that has to leave its block period before another one may begin.
struct BlockingRecovery {
    QString uid;
    Duration left = Duration::zero();
    bool open = false; ///< it has not even ended (Gate::RecoveryInProgress)
};

} // namespace baton
