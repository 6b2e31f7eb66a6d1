// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "server/api/auth/certificateguard.h"
#include "server/core/tlsfiles.h"

namespace baton {

struct Settings;

/// The configuration keys of orchestrator's agents.
struct AgentOptions {
    bool isServed = false; ///< ServeAgentsHttp
    QString listenAddress;
    QString urlPrefix;
    std::optional<TlsFiles> listenerTls;
    std::optional<TlsFiles> clientTls; ///< for requests to agents; nothing: plain HTTP
    bool verifiesAgents = true;
    UnitRules units;
    bool isPassive =
        false; ///< ReadOnly or shadow mode: nothing is registered, and no agent is asked to change anything
    Duration pollEvery{};
    Duration forgetAfter{};
    Duration seedStaleAfter{};
    Duration waitBeforeSend{};
};

AgentOptions agentOptions(const Settings &settings);

} // namespace baton
