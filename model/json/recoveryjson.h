// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/findingjson.h"
#include "model/planning/recovery.h"

namespace baton {

/// The TopologyRecovery of the wire has three dialects; all have the same 23 fields.

/// As read back by `audit-recovery`: a partial analysis, `[""]` for no errors.
void writeRecordedRecovery(JsonWriter &out, const Recovery &recovery, const WireContext &context);

/// As the result of a switchover or a forced failover. Without an `analysis`, it has the record's.
void writeOrderedRecovery(JsonWriter &out, const Recovery &recovery, const RecoveryAnalysis &analysis,
                          const QString &command, const WireContext &context);

/// One row of `audit-failure-detection`.
struct DetectionRecord {
    qint64 id = 0;
    AnalysisCode code = AnalysisCode::NoProblem;
    InstanceKey key;
    QString clusterName, clusterAlias;
    int countReplicas = 0;
    QList<InstanceKey> replicas;
    Wall start; ///< start_active_period
    bool active = false;
    QString nodeHost, nodeToken;
    qint64 relatedRecoveryId = 0; ///< the newest recovery that it caused, 0 for none
};
void write(JsonWriter &out, const DetectionRecord &detection, const WireContext &context);

/// The TopologyRecoveryStep of the wire.
void write(JsonWriter &out, const RecoveryAuditLine &line, const WireContext &context);

} // namespace baton
