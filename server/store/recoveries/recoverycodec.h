// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/recovery.h"
#include "server/store/recoveries/recoverytable.h"

#include <QJsonObject>

namespace baton {

/// A code from its spelling on the wire; NoProblem for an unknown one.
AnalysisCode analysisCodeFrom(const QString &text);
/// A step's state from its word; Planned for an unknown one.
StepState stepStateFrom(const QString &text);

/// The columns of topology_recovery that recoveryFrom() reads, in its order.
QString recoveryColumns();
Recovery recoveryFrom(const Row &row);

// What commands carry (decisionlog.h). Times are microseconds, servers are `host:port`.
QJsonObject recoveryToJson(const Recovery &recovery);
Recovery recoveryFromJson(const QJsonObject &json);
QJsonObject detectionToJson(const Detection &detection);
Detection detectionFromJson(const QJsonObject &json);

} // namespace baton
