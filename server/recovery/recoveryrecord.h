// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/plans/planrunner.h"

namespace baton {

// Makes and reads the records of recoveries, those by hand included.

/// Upstream's form: nanoseconds and 64 hex digits.
QString newRecoveryUid(Wall now);

/// The finding that led to a recovery, as far as its record tells.
Finding findingOf(const Recovery &recovery, const InstanceKey &failed);

/// Sets the cluster's names as they were when the plan was made, and whether the recovery filters match them.
void takeClusterFacts(Facts &facts, const Plan &plan, const Policy &policy);

/// The beginning of the line of a recovery's audit that `baton report` reads.
inline constexpr QLatin1StringView kLastResponseNote("The failed server last responded at ");
/// That line; none for a server that responds.
QStringList lastResponseNote(const Facts &facts);

/// Replicas that get no new writes any more, by what was done so far.
QList<InstanceKey> lostIn(const Execution &execution);

/// The record, completed by what came of the execution.
Recovery concluded(Recovery recovery, const Execution &execution, Wall end);

/// Marks a server that gets no new writes, as recoveries do.
void markLost(const InstanceKey &server, const Policy &policy, const QString &nodeHost, DecisionLog &decisions,
              Wall now);

/// What has to be stored before the end of the plan: Execution::unstored, and the downtime of a master that handed over and could not be
/// attached to its successor. Without its downtime, an old master that returns writable would not be fenced by the next process.
QList<Decision> marksBeforeEnd(const Execution &execution, const Policy &policy, const QString &nodeHost, Wall now);

/// Submits the decisions in order, and stops at one that the backend could not take. Returns the last outcome. It may be repeated.
Outcome submitInOrder(DecisionLog &log, const QList<Decision> &decisions);

/// How its plan ended.
PlanState stateAfter(const Execution &execution);

/// How the recovery and its plan are closed. A planned switch does not hold up later
/// recoveries, nor does a recovery that promoted no server.
decision::RecoveryEnding endingOf(const Execution &execution);

/// Logs what happens in a recovery.
void logRecovery(const QString &uid, const QString &message);
/// The same, and adds it to the recovery's audit.
void noteInRecovery(const QString &uid, const QString &message, const QString &nodeHost, DecisionLog &decisions,
                    Wall now);

} // namespace baton
