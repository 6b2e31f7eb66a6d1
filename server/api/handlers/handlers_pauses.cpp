// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/text/simpleduration.h"
#include "server/api/handlers/markhandling.h"
#include "server/usecases/pausing.h"

#include <QJsonDocument>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

HttpReply replyWithText(const QJsonObject &details)
{
    return okReply(details[u"text"].toString().section(u'\n', 0, 0),
                   QJsonDocument(details).toJson(QJsonDocument::Compact));
}

void answerPauseFailover(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const Result<ClusterPtr> cluster = parts.clusters.byHint(request.value("clusterHint"));
    if (!cluster)
        return responder.answer(errorReply(cluster.error()));
    const Result<Duration> duration = parseSimpleDuration(request.query(u"duration"_s));
    if (!duration)
        return responder.answer(errorReply(duration.error()));
    const QString named = request.query(u"owner"_s);
    const QString owner = named.isEmpty() ? decider(request) : named;
    answerFrom<FailoverPause>(
        parts, responder,
        [&marking = parts.marking, by = request.user().isEmpty() ? owner : request.user(), cluster = *cluster, owner,
         reason = request.query(u"reason"_s),
         duration = *duration] { return marking.pauseFailover(by, *cluster, owner, reason, duration); },
        [cluster = *cluster](const FailoverPause &pause) { return replyWithText(pauseJson(*cluster, pause)); });
}

void answerResumeFailover(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const Result<ClusterPtr> cluster = parts.clusters.byHint(request.value("clusterHint"));
    if (!cluster)
        return responder.answer(errorReply(cluster.error()));
    answerFrom<Done>(
        parts, responder,
        [&marking = parts.marking, by = decider(request), cluster = *cluster] {
            return marking.resumeFailover(by, *cluster);
        },
        [cluster = *cluster](const Done &) { return replyWithText(pauseJson(*cluster, std::nullopt)); });
}

void answerFailoverPauses(const HandlerParts &parts, const ApiRequest &, const Responder &responder)
{
    responder.answer(jsonReply(QJsonDocument(pausesJson(*parts.fleet.fleet())).toJson(QJsonDocument::Compact)));
}

void answerFailoverBrake(const HandlerParts &parts, const ApiRequest &, const Responder &responder)
{
    answerFrom<FailoverBrake>(
        parts, responder, [&book = parts.marking.book()] { return book.failoverBrake(); },
        [fleet = parts.fleet.fleet()](const FailoverBrake &brake) {
            return jsonReply(QJsonDocument(brakeJson(brake, *fleet)).toJson(QJsonDocument::Compact));
        });
}

void answerReleaseBrake(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const FleetPtr fleet = parts.fleet.fleet();
    answerFrom<FailoverBrake>(
        parts, responder,
        [&marking = parts.marking, by = decider(request), hints = request.value("clusters"), fleet] {
            return marking.releaseFailoverBrake(by, hints, *fleet);
        },
        [fleet](const FailoverBrake &brake) { return replyWithText(brakeJson(brake, *fleet)); });
}

} // namespace

void bindPauseHandlers(Api &api, const HandlerParts &parts)
{
    api.bind(OperationId::PauseFailover, later(parts, answerPauseFailover));
    api.bind(OperationId::ResumeFailover, later(parts, answerResumeFailover));
    api.bind(OperationId::FailoverPauses, later(parts, answerFailoverPauses));
    api.bind(OperationId::FailoverBrake, later(parts, answerFailoverBrake));
    api.bind(OperationId::ReleaseFailoverBrake, later(parts, answerReleaseBrake));
}

} // namespace baton
