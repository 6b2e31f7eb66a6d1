// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/agents/agentcontext.h"

namespace baton {

class HttpService;

/// The service's side of orchestrator's agents: their port, the agent endpoints of the API, polls and seeds. Main thread; never blocks it,
/// except in stop().
class AgentService
{
public:
    AgentService(AgentParts parts, const AgentOptions &options);
    ~AgentService();

    /// With ServeAgentsHttp: listens on the agents' port, and serves the agent endpoints of `http`.
    Status start(HttpService &http);
    /// The listener keeps the options that it started with.
    void reconfigure(const AgentOptions &options) { m_context.reconfigure(options); }
    /// Aborts the seeds that run here, and waits until their agents are told.
    void stop();

private:
    class Running;

    AgentContext m_context;
    std::unique_ptr<Running> m_running;
};

/// The command `custom-command`: the output of a command that the agent on `host` has under this name.
Result<QString> runAgentCommand(const Settings &settings, const QString &host, const QString &name);

} // namespace baton
