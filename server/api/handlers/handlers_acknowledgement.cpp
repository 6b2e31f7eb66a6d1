// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/handlers/markhandling.h"

namespace baton {

using Handling = void (*)(const HandlerParts &, const ApiRequest &, const Responder &);

static void acknowledge(const HandlerParts &parts, const ApiRequest &request, const Responder &responder,
                        const AckScope &scope, const QByteArray &details)
{
    const QString comment = request.query(QStringLiteral("comment"));
    if (comment.trimmed().isEmpty())
        return responder.answer(errorReply(QStringLiteral("An acknowledgement needs a comment: ?comment=why")));
    answerFrom<int>(
        parts, responder,
        [&marking = parts.marking, by = decider(request), scope, comment] {
            return marking.acknowledge(by, scope, comment);
        },
        [details](const int &count) {
            return okReply(QStringLiteral("%1 recoveries acknowledged").arg(count), details);
        });
}

/// A cluster that no longer exists may still have recorded recoveries: `text` is then its former name or alias.
static AckScope scopeOfCluster(const HandlerParts &parts, const QString &text)
{
    AckScope scope;
    const auto cluster = parts.clusters.byHint(text);
    scope.clusterName = cluster ? cluster.value()->name : text;
    scope.clusterAlias = cluster ? cluster.value()->alias : text;
    scope.formerClusterNames = cluster ? cluster.value()->formerNames : QStringList();
    return scope;
}

static void acknowledgeSome(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    if (request.has("host")) {
        const auto key = serverNamed(parts, request);
        if (!key)
            return responder.answer(errorReply(key.error()));
        AckScope scope;
        scope.key = *key;
        return acknowledge(parts, request, responder, scope, toJson(*key));
    }
    for (const char *name : {"clusterHint", "clusterAlias"}) {
        if (!request.has(name))
            continue;
        const AckScope scope = scopeOfCluster(parts, request.value(name));
        return acknowledge(parts, request, responder, scope, toJson(scope.clusterName));
    }
    AckScope scope;
    const QString text = request.has("uid") ? request.value("uid") : request.value("recoveryId");
    bool isNumber = false;
    const qint64 id = text.toLongLong(&isNumber);
    if (isNumber && id > 0 && !request.has("uid"))
        scope.id = id;
    else
        scope.uid = text;
    acknowledge(parts, request, responder, scope, toJson(text));
}

static void acknowledgeAll(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    AckScope scope;
    scope.all = true;
    acknowledge(parts, request, responder, scope, toJson(request.query(QStringLiteral("comment"))));
}

static void blockedRecoveries(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const QString name = request.has("clusterName") ? clusterNameOf(parts, request.value("clusterName")) : QString();
    answerFrom<QList<BlockedRecovery>>(
        parts, responder, [&book = parts.marking.book(), name] { return book.blockedRecoveries(name); },
        [parts](const QList<BlockedRecovery> &blocked) {
            const WireContext &context = parts.context();
            return jsonReply(jsonList(
                blocked, [&context](JsonWriter &out, const BlockedRecovery &each) { write(out, each, context); }));
        });
}

static void disableGlobally(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    answerFrom<Done>(
        parts, responder,
        [&marking = parts.marking, by = decider(request)] { return marking.disableGlobalRecoveries(by); },
        [](const Done &) {
            return okReply(QStringLiteral("Globally disabled recoveries"), toJson(QStringLiteral("disabled")));
        });
}

static void enableGlobally(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    answerFrom<Done>(
        parts, responder,
        [&marking = parts.marking, by = decider(request)] { return marking.enableGlobalRecoveries(by); },
        [](const Done &) {
            return okReply(QStringLiteral("Globally enabled recoveries"), toJson(QStringLiteral("enabled")));
        });
}

static void checkGlobally(const HandlerParts &parts, const ApiRequest &, const Responder &responder)
{
    answerFrom<bool>(
        parts, responder, [&book = parts.marking.book()] { return book.globalRecoveriesDisabled(); },
        [](const bool &disabled) {
            const QString word = disabled ? QStringLiteral("disabled") : QStringLiteral("enabled");
            return okReply(QStringLiteral("Global recoveries %1").arg(word), toJson(word));
        });
}

void bindAcknowledgementHandlers(Api &api, const HandlerParts &parts)
{
    static constexpr std::pair<OperationId, Handling> kHandlings[] = {
        {OperationId::AckRecovery, acknowledgeSome},           {OperationId::AckAllRecoveries, acknowledgeAll},
        {OperationId::BlockedRecoveries, blockedRecoveries},   {OperationId::DisableGlobalRecoveries, disableGlobally},
        {OperationId::EnableGlobalRecoveries, enableGlobally}, {OperationId::CheckGlobalRecoveries, checkGlobally},
    };
    for (const auto &[id, handling] : kHandlings)
        api.bind(id,
                 [parts, handling = handling](const ApiRequest &r, const Responder &to) { handling(parts, r, to); });
}

} // namespace baton
