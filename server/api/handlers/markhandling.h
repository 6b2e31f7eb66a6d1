// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/api/handlers/handlers.h"
#include "server/usecases/json/markjson.h"

namespace baton {

/// The author of a decision: the authenticated user, else `orchestrator`, as upstream calls its own service.
QString decider(const ApiRequest &request);
/// The cluster's name if the text names one in any way (name, alias, member), else the text as it is.
QString clusterNameOf(const HandlerParts &parts, const QString &text);

/// Does `work` on the store's thread and answers with what `reply` makes of its result, or with the error.
template<typename T>
void answerFrom(const HandlerParts &parts, const Responder &responder, std::function<Result<T>()> work,
                std::function<HttpReply(const T &)> reply)
{
    parts.work.ask<T>(std::move(work), [responder, reply = std::move(reply)](const Result<T> &result) {
        responder.answer(result ? reply(*result) : errorReply(result.error()));
    });
}

/// Makes a decision about the server that the path names, and answers with `message` and its key; with a warning when the server is
/// unknown.
void decideAbout(const HandlerParts &parts, const ApiRequest &request, const Responder &responder,
                 const QString &message, const std::function<Status(const InstanceKey &)> &decision);

} // namespace baton
