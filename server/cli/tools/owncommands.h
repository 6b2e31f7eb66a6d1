// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/frontdoor.h"

#include <optional>

namespace baton {

/// Runs a word of the program (see wordRows()). Nothing if there is none, or if it needs the settings and `settings` is still null.
std::optional<int> runOwnCommand(const Arguments &arguments, const Settings *settings, const Streams &streams,
                                 const CliPorts &ports);

} // namespace baton
