// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/agents/agentoptions.h"

#include "server/config/checks/listenercheck.h"

namespace baton {

/// At least a minute, and little enough for date arithmetic.
static Duration boundedMinutes(qint64 count)
{
    constexpr qint64 kCentury = 52'560'000;
    return std::chrono::minutes(std::clamp<qint64>(count, 1, kCentury));
}

AgentOptions agentOptions(const Settings &settings)
{
    AgentOptions options;
    options.isServed = settings.serveAgentsHttp;
    options.listenAddress = settings.agentsServerPort;
    options.urlPrefix = settings.urlPrefix;
    options.listenerTls = agentListenerFiles(settings);
    if (options.listenerTls) {
        options.clientTls = settings.agentsUseMutualTls ? *options.listenerTls : TlsFiles{};
        options.clientTls->authorities = settings.agentSslCaFile;
    }
    options.verifiesAgents = !settings.agentSslSkipVerify;
    options.units = {settings.agentsUseMutualTls, settings.agentSslValidOus, false};
    options.isPassive = settings.readOnly || settings.isOutsideRaft || settings.policy.noop;
    options.pollEvery = boundedMinutes(settings.agentPollMinutes);
    options.forgetAfter = std::chrono::hours(settings.unseenAgentForgetHours);
    options.seedStaleAfter = boundedMinutes(settings.staleSeedFailMinutes);
    options.waitBeforeSend = std::chrono::seconds(settings.seedWaitSecondsBeforeSend);
    return options;
}

} // namespace baton
