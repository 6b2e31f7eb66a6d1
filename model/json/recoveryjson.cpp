// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/recoveryjson.h"

namespace baton {

namespace {

/// How the dialects differ in the fields besides the analysis.
struct Shape {
    bool nullSuccessor = false; ///< null instead of an empty key
    bool nullErrors = false;
    QStringList errors;
    QString started, ended, acknowledgedAt;
    qint64 relatedRecoveryId = 0;
    QString type, recoveryType;
    Coordinates successorBinlog;
};

void writeOutcome(JsonWriter &out, const Recovery &recovery, const Shape &shape)
{
    out.name("SuccessorKey");
    shape.nullSuccessor ? out.null() : write(out, recovery.successor);
    out.text("SuccessorAlias", recovery.successorAlias);
    out.name("SuccessorBinlogCoordinates");
    shape.successorBinlog.isEmpty() ? out.null() : write(out, shape.successorBinlog);
    out.flag("IsActive", recovery.active);
    out.flag("IsSuccessful", recovery.successful);
    out.name("LostReplicas");
    writeKeys(out, recovery.lostReplicas);
    out.name("ParticipatingInstanceKeys");
    writeKeys(out, recovery.participating);
    out.name("AllErrors");
    shape.nullErrors ? out.null() : writeTexts(out, shape.errors);
}

void writeRecord(JsonWriter &out, const Recovery &recovery, const Shape &shape)
{
    out.text("RecoveryStartTimestamp", shape.started);
    out.text("RecoveryEndTimestamp", shape.ended);
    out.text("ProcessingNodeHostname", recovery.nodeHost);
    out.text("ProcessingNodeToken", recovery.nodeToken);
    out.flag("Acknowledged", recovery.acknowledged);
    out.text("AcknowledgedAt", shape.acknowledgedAt);
    out.text("AcknowledgedBy", recovery.acknowledgedBy);
    out.text("AcknowledgedComment", recovery.acknowledgedComment);
    out.number("LastDetectionId", recovery.detectionId);
    out.number("RelatedRecoveryId", shape.relatedRecoveryId);
    out.text("Type", shape.type);
    out.text("RecoveryType", shape.recoveryType);
}

void writeRow(JsonWriter &out, const Recovery &recovery, const Finding &finding, const WireContext &context,
              const FindingExtras &extras, const Shape &shape)
{
    out.beginObject();
    out.number("Id", recovery.id);
    out.text("UID", recovery.uid);
    out.name("AnalysisEntry");
    write(out, finding, context, extras);
    writeOutcome(out, recovery, shape);
    writeRecord(out, recovery, shape);
    out.endObject();
}

/// What a record keeps of the analysis; the rest is empty on the wire.
Finding partialFinding(const Recovery &recovery, const Policy &policy)
{
    Finding finding;
    Facts &facts = finding.facts;
    facts.key = recovery.oldMaster;
    facts.clusterName = recovery.clusterName;
    facts.clusterAlias = recovery.clusterAlias;
    facts.countReplicas = recovery.countReplicas;
    facts.replicas = recovery.replicas;
    facts.hasAutomatedMasterRecovery =
        clusterMatches(policy.recoverMasterFilters, recovery.clusterName, recovery.clusterAlias);
    facts.hasAutomatedIntermediateMasterRecovery =
        clusterMatches(policy.recoverIntermediateMasterFilters, recovery.clusterName, recovery.clusterAlias);
    finding.code = recovery.code;
    return finding;
}

/// Records name their node in fields of their own, not inside the analysis.
WireContext withoutNode(WireContext context)
{
    context.nodeHost.clear();
    context.nodeToken.clear();
    return context;
}

} // namespace

void writeRecordedRecovery(JsonWriter &out, const Recovery &recovery, const WireContext &context)
{
    Shape shape;
    shape.errors = recovery.errors.isEmpty() ? QStringList(QString()) : recovery.errors;
    shape.started = columnTime(recovery.start, context.timeForm);
    shape.ended = toSqlText(recovery.end);
    shape.acknowledgedAt = columnTime(recovery.acknowledgedAt, context.timeForm);
    shape.recoveryType = QStringLiteral("NotMasterRecovery");
    FindingExtras extras;
    extras.domainFallsBack = false;
    writeRow(out, recovery, partialFinding(recovery, context.policy), withoutNode(context), extras, shape);
}

void writeOrderedRecovery(JsonWriter &out, const Recovery &recovery, const RecoveryAnalysis &analysis,
                          const QString &command, const WireContext &context)
{
    const Facts &facts = analysis.finding.facts;
    Shape shape;
    shape.errors = recovery.errors;
    shape.started = columnTime(recovery.start, context.timeForm);
    shape.ended = toSqlText(recovery.end);
    shape.acknowledgedAt = columnTime(recovery.acknowledgedAt, context.timeForm);
    shape.successorBinlog = recovery.successorBinlog;
    shape.type = QStringLiteral("MasterRecovery");
    shape.recoveryType = !facts.key.isValid()                                    ? QStringLiteral("NotMasterRecovery")
        : facts.mySqlGtidImmediateTopology || facts.mariaDbGtidImmediateTopology ? QStringLiteral("MasterRecoveryGTID")
        : facts.binlogServerImmediateTopology ? QStringLiteral("MasterRecoveryBinlogServer")
                                              : QStringLiteral("MasterRecoveryPseudoGTID");
    FindingExtras extras;
    extras.commandHint = QString(command).remove(QStringLiteral("-auto"));
    extras.countInstances = analysis.countInstances;
    Recovery ended = recovery;
    ended.active = false;
    writeRow(out, ended, facts.key.isValid() ? analysis.finding : partialFinding(recovery, context.policy), context,
             extras, shape);
}

void write(JsonWriter &out, const DetectionRecord &detection, const WireContext &context)
{
    Recovery recovery;
    recovery.id = detection.id;
    recovery.code = detection.code;
    recovery.oldMaster = detection.key;
    recovery.clusterName = detection.clusterName;
    recovery.clusterAlias = detection.clusterAlias;
    recovery.countReplicas = detection.countReplicas;
    recovery.replicas = detection.replicas;
    recovery.active = detection.active;
    recovery.nodeHost = detection.nodeHost;
    recovery.nodeToken = detection.nodeToken;
    Shape shape;
    shape.nullSuccessor = true;
    shape.nullErrors = true;
    shape.started = columnTime(detection.start, context.timeForm);
    shape.relatedRecoveryId = detection.relatedRecoveryId;
    FindingExtras extras;
    extras.startActivePeriod = detection.start;
    extras.domainFallsBack = false;
    writeRow(out, recovery, partialFinding(recovery, context.policy), withoutNode(context), extras, shape);
}

void write(JsonWriter &out, const RecoveryAuditLine &line, const WireContext &context)
{
    out.beginObject();
    out.number("Id", line.id);
    out.text("RecoveryUID", line.recoveryUid);
    out.text("AuditAt", columnTime(line.at, context.timeForm));
    out.text("Message", line.message);
    out.endObject();
}

} // namespace baton
