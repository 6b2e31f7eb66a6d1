// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/settings.h"

namespace baton {

/// How the service was started, apart from its configuration.
struct ServiceOptions {
    bool discovery = true; ///< `-discovery=false`: shows what the backend holds, asks no server by itself, never leads
    bool noop = false;     ///< `-noop`: shadow mode, nothing is changed
    bool grabElection = false; ///< `-grab-election`: become the active node at start
    bool listens = true;       ///< false for `-c continuous`: no HTTP API
};

/// Runs until SIGTERM or SIGINT, and returns the exit code. Needs the QCoreApplication.
int runService(const Settings &settings, const ServiceOptions &options);

/// raft-force-new-group, for the node with these settings: see forceNewGroup().
Status forceRaftGroup(const Settings &settings);

} // namespace baton
