// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/agents/agentcontext.h"
#include "server/api/router.h"

namespace baton {

/// A request to an agent endpoint, as a value that another thread can take.
struct AgentRequest {
    /// `user` is empty on the agents' port, and without authentication.
    AgentRequest(const HttpRequest &http, const Router::Match &match, QString caller);

    QString endpoint; ///< the last fixed part of the path, such as `agent-seed`
    Router::Match path;
    QByteArray query;
    QString user;
};

/// The paths of the agents' port, for a Router.
std::span<const Operation> agentPortOperations();

/// Responds to a request on the agents' port or to an agent endpoint of the API. Blocking: it asks the backend and agents.
Result<HttpReply> serveAgentRequest(AgentContext &context, const AgentRequest &request);

/// Names the agent for whose response the request waits; nothing if the backend alone serves it.
std::optional<QString> agentCalledBy(const AgentRequest &request);

} // namespace baton
