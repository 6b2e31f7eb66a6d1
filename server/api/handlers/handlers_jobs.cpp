// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/preview.h"
#include "model/text/simpleduration.h"
#include "server/api/handlers/markhandling.h"
#include "server/usecases/jobbook.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

QByteArray jobJson(const Job &job, bool mayWrite)
{
    return QJsonDocument(publicJson(job, mayWrite)).toJson(QJsonDocument::Compact);
}

HttpReply jobReply(const Job &job)
{
    return okReply(publicJson(job)[u"text"].toString().section(u'\n', 0, 0), jobJson(job, true));
}

Status readRestartTerms(const FleetSnapshot &fleet, const ApiRequest &request, JobOrder &order)
{
    static const QRegularExpression version(uR"(\A(\d{1,4}(\.\d{1,4}){0,2})?\z)"_s);
    order.allowsUnprotected = allowsUnprotected(request);
    order.expectedVersion = request.query(u"expect-version"_s);
    if (!version.match(order.expectedVersion).hasMatch())
        return Error{ErrorCode::InvalidArgument, u"expect-version is a version such as 8.4 or 8.4.2"_s};
    for (const QString &word : request.query(u"except"_s).split(u',', Qt::SkipEmptyParts)) {
        if (word.trimmed() == u"master") {
            order.exceptsMaster = true;
            continue;
        }
        BATON_TRY(key, InstanceKey::parse(word.trimmed()));
        order.except << fleet.keyOf(key);
    }
    return Done{};
}

Result<JobOrder> jobOrderOf(const HandlerParts &parts, const ApiRequest &request, JobKind kind)
{
    constexpr qsizetype kLongestRequestId = 200;
    constexpr qsizetype kLongestRequest = 1000;
    BATON_TRY(cluster, parts.clusters.byHint(request.value("clusterHint")));
    JobOrder order{kind, cluster->alias.isEmpty() ? cluster->name : cluster->alias};
    if (request.has("designatedHost")) {
        BATON_TRY(key, request.key("designatedHost", "designatedPort"));
        order.destination = parts.fleet.fleet()->keyOf(key);
    }
    order.switchesBack = QStringList{u"1"_s, u"true"_s}.contains(request.query(u"switch-back"_s));
    if (kind == JobKind::RollingRestart)
        BATON_CHECK(readRestartTerms(*parts.fleet.fleet(), request, order));
    order.by = decider(request);
    order.requestId = request.query(u"id"_s).left(kLongestRequestId);
    order.requestText = QString::fromUtf8(request.http.head.path + '?' + request.http.head.query).left(kLongestRequest);
    const QString window = request.query(u"window"_s);
    // An empty `at` is an error, not "now". A `+` that was not encoded arrives as a space.
    if (kind == JobKind::Switchover || !window.isEmpty()
        || QUrlQuery(QString::fromUtf8(request.http.head.query)).hasQueryItem(u"at"_s)) {
        BATON_TRY(at, parseJobTime(request.query(u"at"_s).replace(u' ', u'+'), parts.ports.clock.wall()));
        order.at = at;
    }
    if (window.isEmpty())
        return order;
    BATON_TRY(length, parseSimpleDuration(window));
    if (length < 10s)
        return Error{ErrorCode::InvalidArgument, u"the window must be 10s or more"_s};
    order.window = length;
    return order;
}

HttpReply jobPreviewReply(const Job &job)
{
    QJsonObject json = QJsonDocument::fromJson(jobJson(job, true)).object();
    const bool switches =
        std::ranges::any_of(job.plan.tasks, [](const auto &task) { return task.newMaster.isValid(); });
    json.insert(u"danger", dangerJson(switches ? Phrase{u"stops-writes"} : Phrase(), job.order.cluster));
    return okReply(json.value(u"text").toString().section(u'\n', 0, 0),
                   QJsonDocument(json).toJson(QJsonDocument::Compact));
}

ApiHandler submitting(const HandlerParts &parts, JobKind kind)
{
    return [parts, kind](const ApiRequest &request, const Responder &responder) {
        const Result<JobOrder> order = jobOrderOf(parts, request, kind);
        if (!order)
            return responder.answer(errorReply(order.error()));
        answerFrom<Job>(
            parts, responder,
            [book = parts.ports.jobs, order = *order, isPreview = wantsPlan(request),
             confirmed = request.query(u"confirm"_s)] {
                return isPreview ? book->preview(order) : book->submit(order, confirmed);
            },
            wantsPlan(request) ? jobPreviewReply : jobReply);
    };
}

ApiHandler controlling(const HandlerParts &parts, JobControl control)
{
    return [parts, control](const ApiRequest &request, const Responder &responder) {
        answerFrom<Job>(
            parts, responder,
            [book = parts.ports.jobs, id = numberOf(request, "jobId"), control, by = decider(request)] {
                return book->control(id, control, by);
            },
            jobReply);
    };
}

void answerJobs(const HandlerParts &parts, const ClusterPtr &cluster, bool mayWrite, const Responder &responder)
{
    answerFrom<QList<Job>>(
        parts, responder, [book = parts.ports.jobs] { return book->list(); },
        [cluster, mayWrite](const QList<Job> &jobs) {
            QJsonArray list;
            for (const Job &job : jobs) {
                if (!cluster || job.order.cluster == cluster->alias || cluster->find(job.plan.master))
                    list << publicJson(job, mayWrite);
            }
            return jsonReply(QJsonDocument(list).toJson(QJsonDocument::Compact));
        });
}

ApiHandler listingJobs(Api &api, const HandlerParts &parts)
{
    return [&api, parts](const ApiRequest &request, const Responder &responder) {
        const Result<ClusterPtr> cluster =
            request.has("clusterHint") ? parts.clusters.byHint(request.value("clusterHint")) : ClusterPtr();
        if (!cluster)
            return responder.answer(errorReply(cluster.error()));
        api.mayWrite(request, [parts, cluster = *cluster, responder](const Result<bool> &may) {
            answerJobs(parts, cluster, may.valueOr(false), responder);
        });
    };
}

ApiHandler showingJob(Api &api, const HandlerParts &parts)
{
    return [&api, parts](const ApiRequest &request, const Responder &responder) {
        api.mayWrite(request, [parts, id = numberOf(request, "jobId"), responder](const Result<bool> &may) {
            answerFrom<Job>(
                parts, responder, [book = parts.ports.jobs, id] { return book->find(id); },
                [mayWrite = may.valueOr(false)](const Job &job) { return jsonReply(jobJson(job, mayWrite)); });
        });
    };
}

} // namespace

void bindJobHandlers(Api &api, const HandlerParts &parts)
{
    if (parts.ports.jobs == nullptr)
        return;
    api.bind(OperationId::RollingRestart, submitting(parts, JobKind::RollingRestart));
    api.bind(OperationId::ScheduleSwitchover, submitting(parts, JobKind::Switchover));
    api.bind(OperationId::PauseJob, controlling(parts, JobControl::Pause));
    api.bind(OperationId::ResumeJob, controlling(parts, JobControl::Resume));
    api.bind(OperationId::AbortJob, controlling(parts, JobControl::Abort));
    api.bind(OperationId::Jobs, listingJobs(api, parts));
    api.bind(OperationId::Job, showingJob(api, parts));
}

} // namespace baton
