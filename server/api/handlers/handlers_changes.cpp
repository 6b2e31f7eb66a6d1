// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/preview.h"
#include "model/json/jsontext.h"
#include "model/planning/changes/changes.h"
#include "model/planning/changes/destinations.h"
#include "model/planning/switchover/masterswitch.h"
#include "model/topology/drainedservers.h"
#include "server/api/edge/forwarding.h"
#include "server/api/handlers/handlers.h"
#include "server/api/handlers/markhandling.h"
#include "server/usecases/json/recordjson.h"

namespace baton {

namespace {

using Answer = ChangeRoute::Answer;
using Twice = ChangeRoute::Twice;

/// The server that the path names; for a cluster, its master.
Result<InstanceKey> serverMeant(const HandlerParts &parts, const ApiRequest &request)
{
    if (!request.has("clusterHint"))
        return serverNamed(parts, request);
    BATON_TRY(cluster, parts.clusters.byHint(request.value("clusterHint")));
    if (const ServerPtr master = cluster->master())
        return master->key();
    return Error{ErrorCode::NotFound, QStringLiteral("cluster %1 has no master").arg(cluster->name)};
}

Result<ChangeOrder> orderOf(const HandlerParts &parts, const ApiRequest &request, const ChangeCommand &command)
{
    if (!request.query(QStringLiteral("at")).isEmpty())
        return Error{
            ErrorCode::InvalidArgument,
            QStringLiteral("this endpoint acts at once; only schedule-switchover and rolling-restart take at")};
    BATON_TRY(server, serverMeant(parts, request));
    ChangeOrder order{
        QString::fromLatin1(command.name), server, {}, request.query(QStringLiteral("pattern")), decider(request)};
    for (const auto &[host, port] : {std::pair("belowHost", "belowPort"), std::pair("siblingHost", "siblingPort"),
                                     std::pair("designatedHost", "designatedPort")}) {
        if (!request.has(host))
            continue;
        BATON_TRY(below, request.key(host, port));
        order.destination = parts.fleet.fleet()->keyOf(below);
    }
    if (const QString below = request.query(QStringLiteral("below")); !below.isEmpty()) {
        BATON_TRY(place, InstanceKey::parse(below));
        order.destination = parts.fleet.fleet()->keyOf(place);
    }
    for (const char *value : {"logFile", "seconds", "process"}) {
        if (request.has(value))
            order.value = request.value(value);
    }
    if (order.command == kSwitchAutoCommand && allowsUnprotected(request))
        order.value = kAllowUnprotected.toString();
    order.force = request.query(QStringLiteral("force")) == u"true";
    order.from = originOf(request.http);
    return order;
}

QByteArray detailsOf(const HandlerParts &parts, const ChangeEnd &end, Answer told)
{
    if (told == Answer::Recovery) {
        JsonWriter out;
        writeOrderedRecovery(out, end.recovery, end.analysis, end.plan.order.command, parts.context());
        return out.take();
    }
    if (told == Answer::Value)
        return QByteArray::number(end.plan.order.value.toLongLong());
    const FleetPtr fleet = parts.fleet.fleet();
    if (told == Answer::Destination)
        return toJson(end.plan.moves.isEmpty() ? end.plan.order.destination : end.plan.moves.last().to);
    if (told == Answer::Server || told == Answer::Place) {
        ServerPtr server = fleet->find(end.plan.order.server);
        // A rebuild restarts the server, and no probe may have reached it since.
        if (server && told == Answer::Place && !server->observation.valid() && !end.plan.moves.isEmpty()
            && end.plan.moves.last().server == server->key()) {
            Server attached = *server;
            attached.instance.replication.master = end.plan.moves.last().to;
            server = std::make_shared<const Server>(std::move(attached));
        }
        return server ? parts.fragments.instance(server) : QByteArray();
    }
    QList<ServerPtr> moved;
    for (const InstanceKey &key : end.moved) {
        if (const ServerPtr server = fleet->find(key))
            moved << server;
    }
    return parts.fragments.list(moved);
}

HttpReply refusalReply(Error error)
{
    error.reason = reasonOf(error);
    return errorReply(error);
}

HttpReply endReply(const HandlerParts &parts, const ChangeEnd &end, Answer told)
{
    if (end.outdated)
        return errorReply(end.status.error().message, 409, previewOf(parts, end.plan));
    const QString repeated = end.repeated
        ? QStringLiteral(" The request arrived more than once; this is the result of the first.")
        : QString();
    if (!end.status.ok()) {
        Error error = end.status.error();
        error.message = error.message
            + (end.repeated && !error.message.endsWith(u'.') ? QStringLiteral(".") : QString()) + repeated;
        return warned(refusalReply(error), end.remarks.join(u' '));
    }
    const Phrase outcome{end.errors.isEmpty() ? QStringLiteral("done") : QStringLiteral("partly-done"), end.errors};
    const QString left =
        end.errors.isEmpty() ? QString() : QStringLiteral(" But: %1 (partly done)").arg(end.errors.join(u"; "));
    QStringList undone = end.remarks;
    if (!end.errors.isEmpty())
        undone.prepend(QStringLiteral("partly done: %1.").arg(end.errors.join(u"; ")));
    const QString outage =
        end.outage ? QStringLiteral(" Nobody could write for %1.").arg(toHumanText(*end.outage)) : QString();
    return warned(okReply(end.plan.summary + outage + left + repeated, detailsOf(parts, end, told), outcome),
                  undone.join(u' '));
}

/// orchestrator's client sends no request ids, yet asks again when an answer is lost. Where a second run would change something
/// else, the request is recognised by its text.
ChangeRequest asAsked(const ApiRequest &request, const ChangeRoute &route)
{
    const QString id = request.query(QStringLiteral("id"));
    if (id.isEmpty() && route.twice == Twice::IsOnce)
        return {};
    return {QString::fromUtf8(request.http.head.path + '?' + request.http.head.query), id};
}

void change(const HandlerParts &parts, const ApiRequest &request, const Responder &responder,
            const ChangeCommand &command)
{
    const Result<ChangeOrder> order = orderOf(parts, request, command);
    if (wantsPlan(request)) {
        if (!order)
            return responder.answer(refusalReply(order.error()));
        return parts.changing.preview(
            *order, [parts, responder](const Result<Plan> &plan) { responder.answer(planReply(parts, plan)); });
    }
    parts.changing.carryOut(order, request.query(QStringLiteral("confirm")), asAsked(request, command.route),
                            [parts, responder, told = command.route.answer](const ChangeEnd &end) {
                                responder.answer(endReply(parts, end, told));
                            });
}

void writePlace(JsonWriter &out, const PossibleMaster &place)
{
    out.beginObject();
    out.name("key");
    write(out, place.key);
    out.flag("possible", place.method != MoveMethod::None);
    out.text("method", toString(place.method));
    out.phrase("why", place.why);
    QStringList operation;
    if (place.method != MoveMethod::None) {
        const ChangeOrder &order = place.order;
        operation = {order.command, order.server.host, QString::number(order.server.port)};
        if (order.destination.isValid())
            operation << order.destination.host << QString::number(order.destination.port);
    }
    out.name("operation");
    writeTexts(out, operation);
    out.endObject();
}

HttpReply destinations(const HandlerParts &parts, const ApiRequest &request)
{
    const auto key = serverNamed(parts, request);
    if (!key)
        return errorReply(key.error());
    const FleetPtr fleet = parts.fleet.fleet();
    if (!fleet->find(*key))
        return errorReply(Error{ErrorCode::NotFound, QStringLiteral("%1 is not known").arg(key->toString()), 0});
    const bool replicas = request.query(QStringLiteral("replicas")) == u"1";
    return jsonReply(jsonList(destinationsOf(*fleet, *key, replicas, parts.ports.policy), writePlace));
}

HttpReply oldMasters(const FleetSnapshot &fleet)
{
    QList<ClusterPtr> alone = fleet.clusters.values();
    alone.removeIf([](const ClusterPtr &cluster) { return cluster->successorCluster.isEmpty() || !cluster->master(); });
    std::ranges::sort(alone, {}, &Cluster::name);
    return jsonReply(jsonList(alone, [](JsonWriter &out, const ClusterPtr &cluster) {
        out.beginObject();
        out.name("key");
        write(out, cluster->master()->key());
        out.text("cluster", cluster->successorCluster);
        out.endObject();
    }));
}

} // namespace

bool wantsPlan(const ApiRequest &request)
{
    const QString plan = request.query(QStringLiteral("plan"));
    return !plan.isEmpty() && plan != u"0" && plan != u"false";
}

bool allowsUnprotected(const ApiRequest &request)
{
    const QString value = request.query(kAllowUnprotected.toString());
    return value == u"1" || value == u"true";
}

QByteArray previewOf(const HandlerParts &parts, const Plan &plan)
{
    const WireContext &context = parts.context();
    return jsonText(previewJson(plan, *parts.fleet.fleet(), context.policy, context.now)).toUtf8();
}

HttpReply planReply(const HandlerParts &parts, const Result<Plan> &plan)
{
    return plan ? okReply(plan->summary, previewOf(parts, *plan)) : refusalReply(plan.error());
}

void bindChangeHandlers(Api &api, const HandlerParts &parts)
{
    for (const ChangeCommand &command : changeCommands()) {
        if (command.route.hasChangeHandler())
            api.bind(command.route.id,
                     [parts, &command](const ApiRequest &r, const Responder &to) { change(parts, r, to, command); });
    }
    api.bind(OperationId::OldMasters, atOnce([parts](const ApiRequest &) { return oldMasters(*parts.fleet.fleet()); }));
    api.bind(OperationId::Destinations, atOnce([parts](const ApiRequest &r) { return destinations(parts, r); }));
}

} // namespace baton
