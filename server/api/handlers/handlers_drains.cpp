// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/base/jsonarray.h"
#include "model/drains/drainreport.h"
#include "model/json/jsontext.h"
#include "model/text/simpleduration.h"
#include "server/api/handlers/markhandling.h"
#include "server/usecases/drainbook.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Result<DrainSelection> drainSelectionOf(const ApiRequest &request)
{
    using enum DrainSelection::Kind;
    QList<DrainSelection> given;
    for (const DrainSelection::Kind kind : {Server, Host, DataCenter}) {
        if (const QString name = request.query(toString(kind)).trimmed(); !name.isEmpty())
            given.append({kind, name});
    }
    if (given.size() != 1)
        return Error{ErrorCode::InvalidArgument, u"give exactly one of server, host and data-center"_s};
    return given.first();
}

QString drainOwnerOf(const ApiRequest &request)
{
    const QString named = request.query(u"owner"_s);
    return named.isEmpty() || request.caller.isPersonal ? decider(request) : named;
}

Result<Drain> drainOrderOf(const ApiRequest &request)
{
    constexpr qsizetype kLongestDrainText = 128;
    BATON_TRY(selection, drainSelectionOf(request));
    Drain drain{.selection = selection, .owner = drainOwnerOf(request), .reason = request.query(u"reason"_s)};
    if (drain.reason.isEmpty())
        drain.reason = u"no reason given"_s;
    if (std::max(drain.owner.size(), drain.reason.size()) > kLongestDrainText)
        return Error{ErrorCode::InvalidArgument,
                     u"the owner and the reason have at most %1 characters each"_s.arg(kLongestDrainText)};
    if (const QString expected = request.query(u"expect"_s); !expected.isEmpty()) {
        const Result<Duration> length = parseSimpleDuration(expected);
        if (!length || *length == Duration::zero())
            return Error{ErrorCode::InvalidArgument, u"expect is a duration such as 30m, 2h or 1d"_s};
        drain.expected = *length;
    }
    if (const QString parallel = request.query(u"parallel"_s); !parallel.isEmpty())
        drain.parallel = parallel.toInt();
    if (drain.parallel < 1 || drain.parallel > Drain::kMostParallel)
        return Error{ErrorCode::InvalidArgument, u"parallel is a number from 1 to %1"_s.arg(Drain::kMostParallel)};
    return drain;
}

/// On the thread for slow questions, because a preview queries servers.
void answerWithDrain(const HandlerParts &parts, const Responder &responder, std::function<Result<QJsonObject>()> work)
{
    parts.slow.ask<QJsonObject>(std::move(work), [responder](const Result<QJsonObject> &drain) {
        responder.answer(drain ? okReply((*drain)[u"text"].toString().section(u'\n', 0, 0), jsonText(*drain).toUtf8())
                               : errorReply(drain.error()));
    });
}

void answerDrain(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const Result<Drain> order = drainOrderOf(request);
    if (!order)
        return responder.answer(errorReply(order.error()));
    answerWithDrain(parts, responder,
                    [&ports = parts.ports, order = *order, isPreview = wantsPlan(request),
                     mayBeUnprotected = allowsUnprotected(request),
                     confirmed = request.query(u"confirm"_s)]() -> Result<QJsonObject> {
                        if (isPreview)
                            return ports.drains->preview(order);
                        BATON_TRY(status, ports.drains->submit(order, mayBeUnprotected, confirmed));
                        return toJson(status, ports.clock.wall());
                    });
}

void answerUndrain(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const Result<DrainSelection> selection = drainSelectionOf(request);
    if (!selection)
        return responder.answer(errorReply(selection.error()));
    answerWithDrain(parts, responder,
                    [&ports = parts.ports, selection = *selection, isPreview = wantsPlan(request),
                     by = drainOwnerOf(request), owner = request.query(u"drained-by"_s)]() -> Result<QJsonObject> {
                        BATON_TRY(status, ports.drains->undrain(selection, by, isPreview, owner));
                        return toJson(status, ports.clock.wall());
                    });
}

void answerDrains(const HandlerParts &parts, const ApiRequest & /*request*/, const Responder &responder)
{
    answerFrom<QList<DrainStatus>>(
        parts, responder, [book = parts.ports.drains] { return book->list(); },
        [now = parts.ports.clock.wall()](const QList<DrainStatus> &drains) {
            const QJsonArray list = arrayOf(drains, [now](const DrainStatus &one) { return toJson(one, now); });
            return jsonReply(QJsonDocument(list).toJson(QJsonDocument::Compact));
        });
}

} // namespace

void bindDrainHandlers(Api &api, const HandlerParts &parts)
{
    if (parts.ports.drains == nullptr)
        return;
    api.bind(OperationId::Drain, later(parts, answerDrain));
    api.bind(OperationId::Undrain, later(parts, answerUndrain));
    api.bind(OperationId::Drains, later(parts, answerDrains));
}

} // namespace baton
