// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/agents/agentcontext.h"

#include "server/core/log.h"

namespace baton {

using namespace Qt::StringLiterals;

AgentContext::AgentContext(AgentParts parts, const AgentOptions &options)
    : AgentParts(std::move(parts))
    , m_options(std::make_shared<const AgentOptions>(options))
{
}

void AgentContext::discover(const InstanceKey &key) const
{
    if (isRaftFollower())
        return;
    discovery.discover(key, [key](const Result<ServerPtr> &server) {
        if (!server.ok())
            logInfo(u"%1 has an agent, but was not discovered: %2"_s.arg(key.toString(), server.error().message));
    });
}

std::function<bool()> AgentContext::stopCheck() const
{
    return [this] { return m_stop.closed(); };
}

} // namespace baton
