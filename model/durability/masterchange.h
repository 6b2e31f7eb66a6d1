// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/serverrecord.h"
#include "model/planning/plan/plan.h"

namespace baton {

// How the steps of a plan change the records of masters that have a durability policy.

/// The records of both masters in a failover or switchover, as they are planned.
struct MasterChange {
    DurabilityRecord from; ///< of the old master, with its successor
    DurabilityRecord to;
    /// The promotion rests on the proof of lastCommitOf(), so the plan must end if anything that it relied on changes.
    bool needsProof = false;
    GtidUse form = GtidUse::None; ///< of the required GTIDs, with `needsProof`
};

QJsonObject toJson(const MasterChange &change);
MasterChange masterChangeFrom(const QJsonObject &json);

/// Whether only the old master is to acknowledge for the new one, whose first commits therefore wait until it is attached.
bool waitsForOldMaster(const Plan &plan);
/// Whether this step attaches such an old master, and is planned before the promotion.
bool attachesBeforePromotion(const Step &step);
/// Step::text of that step.
inline const QString kBeforePromotion = QStringLiteral("before-promotion");

/// The reason with which a failover ends if a replica has come back after the IO threads were stopped.
constexpr QStringView kReplicaReturned = u"replica-returned";

/// Step::text of a FlushLogs that spares a server which has just started; see AckReplica::binlogOfShortRun.
inline const QString kUnlessJustStarted = QStringLiteral("unless-just-started");

/// The record of a new master, for which `replicas` can acknowledge. Without any, it is alone under `lossless`.
DurabilityRecord recordForSuccessor(const DurabilityRecord &former, const Server &successor,
                                    const QList<ServerPtr> &replicas);

/// The old master's record from the step RecordAcknowledgers on. An error if `stored` no longer supports the plan.
Result<DurabilityRecord> recordOfReplaced(const std::optional<DurabilityRecord> &stored, const MasterChange &change);

/// Requires what a recorded replica has received, so that it can lose its relay log and still count. Its IO thread should be stopped.
void accountFor(DurabilityRecord &record, const InstanceKey &key, const Instance &replica);

/// Whether recordBeforeStep() can change a record for a step of this kind.
bool concernsDurability(StepKind kind);

/// The record of `master` as it must be stored before the step changes `target`, which has just responded. An error stops the step.
Result<DurabilityRecord> recordBeforeStep(DurabilityRecord record, const InstanceKey &master, const Plan &plan,
                                          const Step &step, const Instance &target);

/// The record of a master whose failover or switchover is being rolled back.
DurabilityRecord recordAfterRollback(DurabilityRecord record);

} // namespace baton
