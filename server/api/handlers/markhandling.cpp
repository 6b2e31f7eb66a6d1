// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/handlers/markhandling.h"

#include "model/topology/fleetquestions.h"

namespace baton {

QString decider(const ApiRequest &request)
{
    return request.user().isEmpty() ? QStringLiteral("orchestrator") : request.user();
}

Result<InstanceKey> serverNamed(const HandlerParts &parts, const ApiRequest &request)
{
    BATON_TRY(key, request.key());
    return parts.fleet.fleet()->keyOf(key);
}

QString clusterNameOf(const HandlerParts &parts, const QString &text)
{
    const auto cluster = parts.clusters.byHint(text);
    return cluster ? cluster.value()->name : text;
}

void decideAbout(const HandlerParts &parts, const ApiRequest &request, const Responder &responder,
                 const QString &message, const std::function<Status(const InstanceKey &)> &decision)
{
    const auto key = serverNamed(parts, request);
    if (!key)
        return responder.answer(errorReply(key.error()));
    answerFrom<Done>(
        parts, responder, [key = *key, decision] { return decision(key); },
        [key = *key, message, warning = unknownNote(*parts.fleet.fleet(), *key)](const Done &) {
            return warned(okReply(QStringLiteral("%1: %2").arg(message, key.toString()), toJson(key)), warning);
        });
}

} // namespace baton
