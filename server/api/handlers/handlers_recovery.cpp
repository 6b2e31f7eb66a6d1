// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "model/json/findingjson.h"
#include "model/json/recoveryjson.h"
#include "model/json/responsejson.h"
#include "server/api/handlers/handlers.h"
#include "server/recovery/findingviews.h"
#include "server/recovery/hooks.h"
#include "server/usecases/json/recordjson.h"

namespace baton {

static HttpReply replicationAnalysis(const HandlerParts &parts, const ApiRequest &request)
{
    QList<FindingView> views;
    if (request.has("clusterName")) {
        views = parts.analysing.ofCluster(request.value("clusterName"));
    } else if (request.has("host")) {
        const auto key = serverNamed(parts, request);
        if (!key)
            return errorReply(key.error());
        views = parts.analysing.ofInstance(key.value());
    } else {
        views = parts.analysing.all();
    }
    const WireContext &context = parts.context();
    QList<Finding> found;
    for (const FindingView &view : std::as_const(views))
        found << view.finding;
    return okReply(QStringLiteral("Analysis"),
                   jsonList(asReplicationAnalysis(found),
                            [&context](JsonWriter &out, const Finding &finding) { write(out, finding, context); }));
}

static HttpReply findings(const HandlerParts &parts, const ApiRequest &request)
{
    QList<FindingView> views;
    if (request.has("clusterHint")) {
        auto found = parts.analysing.byHint(request.value("clusterHint"));
        if (!found)
            return errorReply(found.error());
        views = std::move(found).value();
    } else {
        views = parts.analysing.all();
    }
    JsonWriter out;
    writeFindings(out, withAdditionalViews(views), parts.context());
    return jsonReply(out.take());
}

static HttpReply readiness(const HandlerParts &parts, const ApiRequest &request)
{
    QString only;
    if (request.has("clusterHint")) {
        const auto cluster = parts.clusters.byHint(request.value("clusterHint"));
        if (!cluster)
            return errorReply(cluster.error());
        only = cluster.value()->name;
    }
    QList<Readiness> list = parts.fleet.readiness();
    list.removeIf([&only](const Readiness &one) { return !only.isEmpty() && one.clusterName != only; });
    const bool isSummary = request.query(QStringLiteral("summary")) == u"1";
    const FleetPtr fleet = parts.fleet.fleet();
    return jsonReply(jsonList(list, [&](JsonWriter &out, const Readiness &one) {
        // A tree within a cluster cannot be asked for by itself.
        writeReadiness(out, one, isSummary && fleet->clusters.contains(one.clusterName));
    }));
}

qint64 numberOf(const ApiRequest &request, std::string_view name)
{
    return request.value(name).toLongLong();
}

static void recover(const HandlerParts &parts, const ApiRequest &request, const Responder &responder, bool withHooks)
{
    const auto failed = serverNamed(parts, request);
    if (!failed)
        return responder.answer(errorReply(failed.error()));
    RecoveryOrder order{*failed, {}, withHooks && request.query(QStringLiteral("skipProcesses")) != u"true"};
    order.acceptsLoss = request.query(QStringLiteral("accept-loss")) != u"0";
    if (request.has("candidateHost")) {
        const auto candidate = InstanceKey::parse(
            QStringLiteral("%1:%2").arg(request.value("candidateHost"), request.value("candidatePort")));
        if (!candidate)
            return responder.answer(errorReply(candidate.error()));
        order.successor = *candidate;
    }
    if (wantsPlan(request))
        return parts.recovering.preview(
            order, [parts, responder](const Result<Plan> &plan) { responder.answer(planReply(parts, plan)); });
    order.confirmed = request.query(QStringLiteral("confirm"));
    const auto answer = [parts, responder, failed = *failed](const Result<RecoveredByHand> &recovered) {
        // With an error, the Details are the failed server's key.
        if (!recovered)
            return responder.answer(jsonReply(errorResponse(recovered.error(), toJson(failed)), 500));
        if (recovered->outdated)
            return responder.answer(
                errorReply(QStringLiteral("the topology has changed since the plan was made. Now it would be: %1")
                               .arg(recovered->outdated->summary),
                           409, previewOf(parts, *recovered->outdated)));
        const QString left = recovered->warnings.isEmpty()
            ? QString()
            : QStringLiteral(". But: %1").arg(recovered->warnings.join(u"; "));
        responder.answer(okReply(
            QStringLiteral("%1 took over from %2").arg(recovered->successor.toString(), failed.toString()) + left,
            toJson(recovered->successor), {QStringLiteral("done"), recovered->warnings}));
    };
    parts.recovering.recover(order, [parts, order, answer](const Result<RecoveredByHand> &recovered) {
        if (recovered.ok())
            return answer(recovered);
        // The recovery may be done or under way already: an earlier answer was lost, or Baton began it by itself.
        const Error why = recovered.error();
        parts.changing.findSuccessor(order.failed, why, [order, why, answer](const Result<InstanceKey> &other) {
            const bool isWanted = !order.successor.isValid() || (other.ok() && *other == order.successor);
            answer(isWanted && other.ok() ? Result<RecoveredByHand>({*other}) : why);
        });
    });
}

static void auditRecovery(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    RecoveryFilter filter;
    filter.page = int(std::clamp<qint64>(numberOf(request, "page"), 0, 1'000'000));
    filter.id = numberOf(request, "id");
    filter.uid = request.value("uid");
    filter.clusterName = request.value("clusterName");
    filter.clusterAlias = request.value("clusterAlias");
    filter.unacknowledgedOnly = request.query(QStringLiteral("unacknowledged")) == u"true";
    if (request.has("id") && filter.id <= 0)
        return responder.answer(jsonReply("[]"));
    parts.recoveries.list(filter, [parts, responder](const Result<QList<Recovery>> &found) {
        responder.answer(recoveriesReply(found, parts.context()));
    });
}

static QList<RecoveryAuditLine> redacted(QList<RecoveryAuditLine> lines)
{
    for (RecoveryAuditLine &line : lines)
        line.message = withoutHookCommands(line.message);
    return lines;
}

static void auditRecoverySteps(const HandlerParts &parts, const QString &uid, bool mayWrite, const Responder &responder)
{
    parts.recoveries.auditLines(uid, [parts, mayWrite, responder](const Result<QList<RecoveryAuditLine>> &found) {
        if (!found)
            return responder.answer(errorReply(found.error()));
        const WireContext &context = parts.context();
        responder.answer(jsonReply(
            jsonList(mayWrite ? *found : redacted(*found),
                     [&context](JsonWriter &out, const RecoveryAuditLine &each) { write(out, each, context); })));
    });
}

static void dossier(const HandlerParts &parts, const QString &uid, bool mayWrite, const Responder &responder)
{
    parts.recoveries.dossier(uid, [parts, mayWrite, responder](const Result<RecoveryDossier> &found) {
        if (!found)
            return responder.answer(errorReply(found.error()));
        RecoveryDossier shown = *found;
        if (!mayWrite)
            shown.audit = redacted(shown.audit);
        JsonWriter out;
        writeDossier(out, shown, parts.context());
        responder.answer(jsonReply(out.take()));
    });
}

/// For the record of one recovery, of which users who may write see more.
static ApiHandler byPermission(Api &api, const HandlerParts &parts,
                               void (*respond)(const HandlerParts &, const QString &, bool, const Responder &))
{
    return [&api, parts, respond](const ApiRequest &request, const Responder &responder) {
        api.mayWrite(request, [parts, respond, responder, uid = request.value("uid")](const Result<bool> &may) {
            respond(parts, uid, may.valueOr(false), responder);
        });
    };
}

void bindRecoveryHandlers(Api &api, const HandlerParts &parts)
{
    api.bind(OperationId::Recover,
             [parts](const ApiRequest &r, const Responder &responder) { recover(parts, r, responder, true); });
    api.bind(OperationId::RecoverLite,
             [parts](const ApiRequest &r, const Responder &responder) { recover(parts, r, responder, false); });
    api.bind(OperationId::ReplicationAnalysis,
             atOnce([parts](const ApiRequest &r) { return replicationAnalysis(parts, r); }));
    api.bind(OperationId::Readiness, atOnce([parts](const ApiRequest &r) { return readiness(parts, r); }));
    api.bind(OperationId::Findings, atOnce([parts](const ApiRequest &r) { return findings(parts, r); }));
    api.bind(OperationId::AuditRecovery,
             [parts](const ApiRequest &r, const Responder &responder) { auditRecovery(parts, r, responder); });
    api.bind(OperationId::AuditRecoverySteps, byPermission(api, parts, auditRecoverySteps));
    api.bind(OperationId::RecoveryDossier, byPermission(api, parts, dossier));
}

} // namespace baton
