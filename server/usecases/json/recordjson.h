// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/wire.h"
#include "server/usecases/explain/analysing.h"
#include "server/usecases/history/records.h"
#include "server/usecases/ports.h"

namespace baton {

/// Baton's own shapes, described in resources/docs/reference/api.md. Times are RFC 3339 in UTC, durations say their unit.

/// `{"analysis":ReplicationAnalysis,"row","conditions":[words],"skippableDueToMaintenance","codes","evidence":Evidence with
/// gate}`
void writeFinding(JsonWriter &out, const FindingView &view, const WireContext &context);
void writeFindings(JsonWriter &out, const QList<FindingView> &views, const WireContext &context);
/// `{"summary","cluster","server":{"instance","observation","marks"} or null,"findings","gates","recoveries","analyses","audit",
/// "recordError","text"}`; without a history its lists are empty and recordError says why.
void writeExplanation(JsonWriter &out, const Explanation &told, const Result<StandingHistory> &history,
                      const ClusterInfo &info, const QByteArray &instance, const WireContext &context);
/// One step as executed. The state found before it is left out, because it may name accounts.
void writeStep(JsonWriter &out, const StepRecord &step);
/// `{"recovery":TopologyRecovery,"plan":Plan|null,"steps":[…],"audit":[…]}`
void writeDossier(JsonWriter &out, const RecoveryDossier &dossier, const WireContext &context);
/// What this Baton knows about talking to a server: `{"contact","answeredAgoMs","failingForMs","partial","error",…}`
void writeObservation(JsonWriter &out, const Observation &observation, Mono now);
/// `{"owner","reason","begin","end"}`, or null.
void writeDowntime(JsonWriter &out, const std::optional<Downtime> &downtime);
/// `{"downtime","inMaintenance","promotionRule","tags":{name:value}}`
void writeMarks(JsonWriter &out, const Marks &marks);
/// `{"at","type","key" or null,"cluster","message"}`
void writeAudit(JsonWriter &out, const AuditLine &line);
/// `{"cluster","alias","ready","master","successor" or null,"expectedOutageMs","worstOutageMs","mayLoseWrites","blockers","text"}`
void writeReadiness(JsonWriter &out, const Readiness &readiness, bool isBrief = false);
/// `{"at","server","what","text"}`
void writeHappening(JsonWriter &out, const Happening &happening);
/// `{"healthy","why","hostname","isLeader","leader","version","recoveriesDisabled"}`
void writeNode(JsonWriter &out, const NodeFacts &node);
QByteArray planToJson(const Plan &plan);

} // namespace baton
