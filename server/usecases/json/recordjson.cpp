// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/json/recordjson.h"

#include "model/analysis/rules.h"
#include "model/assessment/assess.h"
#include "model/json/clusterjson.h"
#include "model/json/evidencejson.h"
#include "model/json/findingjson.h"
#include "model/json/recoveryjson.h"
#include "model/readiness/clusterstatement.h"
#include "server/recovery/findingviews.h"
#include "server/usecases/json/detailsjson.h"

#include <QJsonDocument>

namespace baton {

void writeFinding(JsonWriter &out, const FindingView &view, const WireContext &context)
{
    out.beginObject();
    out.name("analysis");
    write(out, view.finding, context);
    out.number("row", view.finding.row);
    out.name("conditions");
    writeTexts(out, conditionsOf(view.finding.row));
    out.flag("skippableDueToMaintenance", view.finding.skippableDueToMaintenance);
    out.text("codes", view.finding.codesText());
    out.phrase("description", view.finding.description);
    out.name("evidence");
    writeEvidence(out, view.finding.evidence, &view.gate, context.now);
    if (!view.finding.otherRows.isEmpty()) {
        out.name("also");
        writeFindings(out, additionalViews(view), context);
    }
    out.endObject();
}

void writeFindings(JsonWriter &out, const QList<FindingView> &views, const WireContext &context)
{
    out.beginArray();
    for (const FindingView &view : views)
        writeFinding(out, view, context);
    out.endArray();
}

static void writeGates(JsonWriter &out, const QList<GateState> &gates)
{
    out.beginArray();
    for (const GateState &gate : gates) {
        out.beginObject();
        out.text("gate", toString(gate.gate));
        out.flag("open", gate.open);
        out.text("why", gate.why);
        out.text("remedy", gate.remedy);
        out.endObject();
    }
    out.endArray();
}

static void writeAdmission(JsonWriter &out, const Explanation &told)
{
    out.beginArray();
    for (const AdmissionRow &row : told.server ? admissionTable() : QList<AdmissionRow>()) {
        out.beginObject();
        out.text("action", row.name.toString());
        out.name("stoppedBy");
        out.beginArray();
        for (const BlockerRow &one : blockerTable()) {
            if (blockersOf(row.action, told.blockers).testFlag(one.blocker))
                out.text(one.name.toString());
        }
        out.endArray();
        out.endObject();
    }
    out.endArray();
}

static void writeHistory(JsonWriter &out, const StandingHistory &history, const WireContext &context)
{
    out.name("recoveries");
    out.beginArray();
    for (const Recovery &recovery : history.recoveries)
        writeRecordedRecovery(out, recovery, context);
    out.endArray();
    out.name("analyses");
    out.beginArray();
    for (const AnalysisChange &change : history.analyses) {
        out.beginObject();
        out.name("key");
        write(out, change.key);
        out.text("at", toIsoText(change.at));
        out.text("code", change.code);
        out.endObject();
    }
    out.endArray();
    out.name("audit");
    out.beginArray();
    for (const AuditEntry &entry : history.audit)
        writeAudit(out, {entry.at, entry.type, entry.key, entry.clusterName, entry.message});
    out.endArray();
}

static void writeProtection(JsonWriter &out, const std::optional<Protection> &protection)
{
    out.name("protection");
    if (protection)
        out.raw(QJsonDocument(toJson(*protection)).toJson(QJsonDocument::Compact));
    else
        out.null();
}

static void writeAssessment(JsonWriter &out, const Assessment &assessment)
{
    out.name("assessment");
    out.raw(QJsonDocument(toJson(assessment)).toJson(QJsonDocument::Compact));
    out.name("nextSteps");
    out.raw(QJsonDocument(nextStepsJson(assessment)).toJson(QJsonDocument::Compact));
}

void writeExplanation(JsonWriter &out, const Explanation &told, const Result<StandingHistory> &history,
                      const ClusterInfo &info, const QByteArray &instance, const WireContext &context)
{
    const StandingHistory known = history ? history.value() : StandingHistory();
    const Assessment assessment = history ? assess(told, known) : assess(told, history.error());
    out.beginObject();
    out.text("summary", summaryText(told, assessment));
    out.name("cluster");
    write(out, info);
    out.name("server");
    if (told.server) {
        out.beginObject();
        out.name("instance");
        out.raw(instance);
        out.name("observation");
        writeObservation(out, told.server->observation, context.now);
        out.name("marks");
        writeMarks(out, told.server->marks);
        out.name("details");
        writeDetails(out, told.server->instance);
        out.endObject();
    } else {
        out.null();
    }
    writeProtection(out, told.protection);
    writeAssessment(out, assessment);
    out.name("findings");
    writeFindings(out, told.findings, context);
    out.name("gates");
    writeGates(out, history ? gatesWithRecord(told, known) : told.gates);
    out.name("actions");
    writeAdmission(out, told);
    writeHistory(out, known, context);
    out.text("recordError", history ? Phrase() : history.error().message);
    out.text("text", explanationText(told, known, context.now));
    out.endObject();
}

static QJsonObject toJsonObject(const QMap<QString, QString> &texts)
{
    QJsonObject object;
    for (auto it = texts.cbegin(); it != texts.cend(); ++it)
        object.insert(it.key(), it.value());
    return object;
}

static void writeKeyOrNull(JsonWriter &out, const char *name, const InstanceKey &key)
{
    out.name(name);
    if (key.host.isEmpty())
        out.null();
    else
        write(out, key);
}

static void writeBriefChecks(JsonWriter &out, const QList<Check> &checks)
{
    out.name("briefChecks");
    out.beginArray();
    for (const Check &check : checks) {
        out.beginObject();
        out.text("rule", check.rule);
        out.text("severity", toString(check.severity));
        out.endObject();
    }
    out.endArray();
}

void writeReadiness(JsonWriter &out, const Readiness &readiness, bool isBrief)
{
    const auto milliseconds = [](Duration duration) {
        return std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
    };
    out.beginObject();
    out.text("cluster", readiness.clusterName);
    out.text("alias", readiness.clusterAlias);
    out.flag("ready", readiness.ready());
    writeKeyOrNull(out, "master", readiness.master);
    writeKeyOrNull(out, "successor", readiness.successor);
    out.number("expectedOutageMs", milliseconds(readiness.expected));
    out.number("worstOutageMs", milliseconds(readiness.worst));
    out.flag("mayLoseWrites", readiness.mayLose);
    out.number("silentMasterWaitMs", readiness.silentWait / 1ms);
    writeProtection(out, readiness.protection);
    out.name("statement");
    out.raw(QJsonDocument(clusterStatement(readiness)).toJson(QJsonDocument::Compact));
    out.name("blockers");
    out.beginArray();
    for (const GateVerdict &blocker : readiness.blockers)
        write(out, blocker);
    out.endArray();
    out.name("warnings");
    out.beginArray();
    for (const QString &warning : readiness.warnings)
        out.text(warning);
    out.endArray();
    if (isBrief) {
        writeBriefChecks(out, readiness.checks);
    } else {
        out.name("checks");
        writeChecks(out, readiness.checks);
        out.text("text", toText(readiness));
    }
    out.endObject();
}

void writeStep(JsonWriter &out, const StepRecord &record)
{
    out.beginObject();
    out.text("recoveryUid", record.recoveryUid);
    out.number("stage", record.stage);
    out.number("id", record.step.id);
    out.text("kind", toString(record.step.kind));
    writeKeyOrNull(out, "target", record.step.target);
    writeKeyOrNull(out, "other", record.step.other);
    out.text("hooks", record.step.hooks);
    out.text("text", record.step.text);
    out.phrase("why", record.step.why);
    out.text("state", toString(record.state));
    if (record.hasMissedDeadMaster())
        out.flag("unreachable", true);
    out.text("startedAt", toIsoText(record.started));
    out.text("endedAt", toIsoText(record.ended));
    out.number("tookUs", record.took.count());
    out.text("outcome", record.outcome);
    out.endObject();
}

QByteArray planToJson(const Plan &plan)
{
    return QJsonDocument(toJson(plan)).toJson(QJsonDocument::Compact);
}

void writeDossier(JsonWriter &out, const RecoveryDossier &dossier, const WireContext &context)
{
    out.beginObject();
    out.name("recovery");
    writeRecordedRecovery(out, dossier.recovery, context);
    out.name("plan");
    if (dossier.plan)
        out.raw(planToJson(*dossier.plan));
    else
        out.null();
    out.name("steps");
    out.beginArray();
    for (const StepRecord &step : dossier.steps)
        writeStep(out, step);
    out.endArray();
    out.name("audit");
    out.beginArray();
    for (const RecoveryAuditLine &line : dossier.audit)
        write(out, line, context);
    out.endArray();
    out.endObject();
}

static QStringView contactWord(Contact contact)
{
    switch (contact) {
    case Contact::Never: return u"never";
    case Contact::Answered: return u"answered";
    case Contact::Alive: return u"alive";
    case Contact::Unreachable: return u"unreachable";
    case Contact::Hanging: return u"hanging";
    }
    return u"never";
}

static void writeAge(JsonWriter &out, const char *name, Mono since, Mono now)
{
    if (since == kNever)
        out.null(name);
    else
        out.number(name, std::chrono::duration_cast<std::chrono::milliseconds>(now - since).count());
}

void writeObservation(JsonWriter &out, const Observation &observation, Mono now)
{
    out.beginObject();
    out.text("contact", contactWord(observation.contact));
    writeAge(out, "answeredAgoMs", observation.lastAnswered, now);
    writeAge(out, "failingForMs", observation.failingSince, now);
    out.flag("partial", observation.partial);
    out.number("errorNumber", observation.errorNumber);
    out.text("error", observation.errorText);
    out.name("troubles");
    out.beginArray();
    for (const QString &trouble : observation.troubles)
        out.text(trouble);
    out.endArray();
    out.number("latencyUs", observation.latency.count());
    out.endObject();
}

void writeDowntime(JsonWriter &out, const std::optional<Downtime> &downtime)
{
    if (!downtime)
        return out.null();
    out.beginObject();
    out.text("owner", downtime->owner);
    out.text("reason", downtime->reason);
    out.text("begin", toIsoText(downtime->begin));
    out.text("end", toIsoText(downtime->end));
    out.endObject();
}

void writeMarks(JsonWriter &out, const Marks &marks)
{
    out.beginObject();
    out.name("downtime");
    writeDowntime(out, marks.downtime);
    out.flag("inMaintenance", marks.inMaintenance);
    out.text("promotionRule", toString(marks.promotionRule));
    out.name("tags");
    out.raw(QJsonDocument(toJsonObject(marks.tags)).toJson(QJsonDocument::Compact));
    out.endObject();
}

void writeAudit(JsonWriter &out, const AuditLine &line)
{
    out.beginObject();
    out.text("at", toIsoText(line.at));
    out.text("type", line.type);
    writeKeyOrNull(out, "key", line.key);
    out.text("cluster", line.clusterName);
    out.text("message", line.message);
    out.endObject();
}

void writeHappening(JsonWriter &out, const Happening &happening)
{
    out.beginObject();
    out.text("at", toIsoText(happening.at));
    out.text("server", happening.server);
    out.text("what", happening.what);
    out.text("text", happening.text);
    out.endObject();
}

void writeNode(JsonWriter &out, const NodeFacts &node)
{
    out.beginObject();
    const bool lacksQuorum = node.healthy && !node.noQuorum.isEmpty();
    out.flag("healthy", node.healthy && !lacksQuorum);
    out.text("why", lacksQuorum ? QStringLiteral("no raft quorum: ") + node.noQuorum : node.why);
    out.text("hostname", node.hostname);
    out.flag("isLeader", node.isLeader);
    out.text("leader", node.activeHostname);
    out.text("version", node.version);
    out.flag("recoveriesDisabled", node.globallyDisabled);
    out.endObject();
}

} // namespace baton
