// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/recovery/hooks.h"

namespace baton {

/// Why commands that can stop a failover (PreFailoverProcesses) would fail on this machine, as far as that shows without running
/// them: the program cannot be started, or a file for the output cannot be written. What only the shell can work out is not judged.
Phrases troublesBeforeFailover(const HookSettings &settings);

/// In a trial of a rebuild hook: the real servers to check, as `host:port`, separated by spaces.
inline constexpr QStringView kTrialServers = u"BATON_TRIAL_SERVERS";

/// Whether a command of RebuildOldMasterProcesses may be run as a trial. Any other might rebuild in earnest. It must start just one
/// program, by its absolute path, whose file mentions kTrialServers; no hook from before that variable does. Reads that file.
bool offersRebuildTrial(const QString &command);

} // namespace baton
