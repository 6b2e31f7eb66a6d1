// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/assess.h"
#include "model/json/recoveryjson.h"
#include "model/topology/fleetquestions.h"
#include "server/api/handlers/handlers.h"
#include "server/usecases/json/recordjson.h"

namespace baton {

namespace {

void detections(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const DetectionFilter filter{int(std::clamp<qint64>(numberOf(request, "page"), 0, 1'000'000)),
                                 numberOf(request, "id"), request.value("clusterAlias")};
    parts.work.ask<QList<DetectionRecord>>(
        [records = parts.ports.records, filter] { return records->detections(filter); },
        [parts, responder](const Result<QList<DetectionRecord>> &found) {
            if (!found)
                return responder.answer(errorReply(found.error()));
            const WireContext &context = parts.context();
            responder.answer(
                jsonReply(jsonList(found.value(), [&context](JsonWriter &out, const DetectionRecord &each) {
                    write(out, each, context);
                })));
        });
}

void changelog(const HandlerParts &parts, const ApiRequest &, const Responder &responder)
{
    parts.work.ask<QList<AnalysisHistory>>(
        [records = parts.ports.records] { return records->analysisChangelog(); },
        [parts, responder](const Result<QList<AnalysisHistory>> &found) {
            if (!found)
                return responder.answer(errorReply(found.error()));
            if (found.value().isEmpty())
                return responder.answer(jsonReply("null"));
            const TimeForm form = parts.context().timeForm;
            responder.answer(jsonReply(jsonList(found.value(), [form](JsonWriter &out, const AnalysisHistory &each) {
                out.beginObject();
                out.name("AnalyzedInstanceKey");
                write(out, each.key);
                QStringList lines;
                for (const AnalysisHistory::Change &change : each.changes)
                    lines.append(QStringLiteral("%1;%2,").arg(columnTime(change.at, form), change.code));
                out.name("Changelog");
                writeTexts(out, lines);
                out.endObject();
            })));
        });
}

using Ask = std::function<Result<QList<Recovery>>(const Records &)>;

void answerRecoveries(const HandlerParts &parts, const Responder &responder, Ask ask)
{
    parts.work.ask<QList<Recovery>>([records = parts.ports.records, ask = std::move(ask)] { return ask(*records); },
                                    [parts, responder](const Result<QList<Recovery>> &found) {
                                        responder.answer(recoveriesReply(found, parts.context()));
                                    });
}

void unfinished(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    answerRecoveries(parts, responder, [cluster = request.value("clusterName")](const Records &records) {
        return records.unfinished(cluster);
    });
}

void recentOfCluster(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    answerRecoveries(parts, responder, [cluster = request.value("clusterName")](const Records &records) {
        return records.recentOfCluster(cluster);
    });
}

void recentlyPromoted(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto key = serverNamed(parts, request);
    if (!key)
        return responder.answer(errorReply(key.error()));
    answerRecoveries(parts, responder,
                     [key = key.value()](const Records &records) { return records.recentlyPromoted(key); });
}

template<typename Subject>
void answerHistory(const HandlerParts &parts, const Subject &subject, const Responder &responder)
{
    parts.work.ask<QList<Happening>>([records = parts.ports.records, subject] { return records->happenings(subject); },
                                     [responder](const Result<QList<Happening>> &found) {
                                         responder.answer(found ? jsonReply(jsonList(*found, writeHappening))
                                                                : errorReply(found.error()));
                                     });
}

void historyOfSubject(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    if (request.has("clusterHint")) {
        const auto cluster = parts.clusters.byHint(request.value("clusterHint"));
        return cluster ? answerHistory(parts, **cluster, responder) : responder.answer(errorReply(cluster.error()));
    }
    const auto key = serverNamed(parts, request);
    if (!key)
        return responder.answer(errorReply(key.error()));
    const FleetPtr fleet = parts.fleet.fleet();
    if (!fleet->find(*key))
        return responder.answer(errorReply(notDiscovered(*fleet, *key)));
    answerHistory(parts, *key, responder);
}

HttpReply filters(const HandlerParts &parts)
{
    const Policy &policy = parts.context().policy;
    JsonWriter out;
    out.beginObject();
    out.name("RecoverIntermediateMasterClusterFilters");
    writeTexts(out, policy.recoverIntermediateMasterFilters);
    out.name("RecoverMasterClusterFilters");
    writeTexts(out, policy.recoverMasterFilters);
    out.name("RecoveryIgnoreHostnameFilters");
    writeTexts(out, policy.recoveryIgnoreFilters);
    out.endObject();
    return okReply(QStringLiteral("Automated recovery configuration details"), out.result());
}

void snapshot(const HandlerParts &parts, const ApiRequest &, const Responder &responder)
{
    const Mono begun = parts.context().now;
    parts.work.ask<int>([records = parts.ports.records] { return records->snapshotTopologies(); },
                        [parts, responder, begun](const Result<int> &copied) {
                            if (!copied)
                                return responder.answer(errorReply(copied.error()));
                            JsonWriter took;
                            took.text(toHumanText(parts.context().now - begun));
                            responder.answer(okReply(
                                QStringLiteral("Topology snapshot of %1 servers").arg(copied.value()), took.result()));
                        });
}

/// Comes from memory, and the record only adds to it: the reasons can be read while the backend is away.
void explain(const HandlerParts &parts, const Result<Explanation> &told, const Responder &responder)
{
    if (!told)
        return responder.answer(errorReply(told.error()));
    parts.work.ask<StandingHistory>(
        [records = parts.ports.records, told = told.value(), block = parts.context().policy.recoveryBlock] {
            return records->historyOf(told, block);
        },
        [parts, responder, told = told.value()](const Result<StandingHistory> &history) {
            const QByteArray instance = told.server ? parts.fragments.instance(told.server) : QByteArray();
            JsonWriter out;
            writeExplanation(out, told, history, parts.clusters.info(*told.cluster), instance, parts.context());
            responder.answer(jsonReply(out.take()));
        });
}

void explainServer(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto key = serverNamed(parts, request);
    if (!key)
        return responder.answer(errorReply(key.error()));
    explain(parts, parts.analysing.explain(key.value(), parts.node.node(), parts.context().policy), responder);
}

void explainCluster(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    explain(parts, parts.analysing.explain(request.value("clusterHint"), parts.node.node(), parts.context().policy),
            responder);
}

void assessments(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto text = [](const QList<Assessment> &all) {
        return QJsonDocument(toJson(all)).toJson(QJsonDocument::Compact);
    };
    if (request.query(QStringLiteral("cached")) == u"1")
        return responder.answer(jsonReply(text(parts.fleet.assessments())));
    const Policy &policy = parts.context().policy;
    const QList<Explanation> all = explainFleet(fleetFactsOf(parts.fleet, parts.node.node(), policy));
    parts.work.ask<QList<OpenItems>>(
        [records = parts.ports.records, all, block = policy.recoveryBlock] { return records->openItemsOf(all, block); },
        [responder, all, text](const Result<QList<OpenItems>> &items) {
            responder.answer(jsonReply(text(assessAll(all, items))));
        });
}

} // namespace

HttpReply recoveriesReply(const Result<QList<Recovery>> &found, const WireContext &context)
{
    if (!found)
        return errorReply(found.error());
    return jsonReply(jsonList(found.value(), [&context](JsonWriter &out, const Recovery &each) {
        writeRecordedRecovery(out, each, context);
    }));
}

void bindRecordHandlers(Api &api, const HandlerParts &parts)
{
    api.bind(OperationId::AutomatedRecoveryFilters, atOnce([parts](const ApiRequest &) { return filters(parts); }));
    if (!parts.ports.records)
        return;
    api.bind(OperationId::History, later(parts, historyOfSubject));
    api.bind(OperationId::Assessments, later(parts, assessments));
    api.bind(OperationId::Explain, later(parts, explainCluster));
    api.bind(OperationId::ExplainInstance, later(parts, explainServer));
    api.bind(OperationId::AuditFailureDetection, later(parts, detections));
    api.bind(OperationId::AnalysisChangelog, later(parts, changelog));
    api.bind(OperationId::ActiveClusterRecovery, later(parts, unfinished));
    api.bind(OperationId::RecentlyActiveClusterRecovery, later(parts, recentOfCluster));
    api.bind(OperationId::RecentlyActiveInstanceRecovery, later(parts, recentlyPromoted));
    api.bind(OperationId::SnapshotTopologies, later(parts, snapshot));
}

} // namespace baton
