// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/frontdoor.h"

namespace baton {

/// Runs `-c COMMAND` straight on the backend, once per instance where the command asks for one. The first failure ends
/// the run; what was printed before stays.
int runCommand(const Arguments &arguments, const Settings &settings, const Streams &streams, const CliPorts &ports);

} // namespace baton
