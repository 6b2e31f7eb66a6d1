// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/frontdoor.h"

#include <optional>

namespace baton {

/// The words that need no configuration and no backend: `version` (and -version), `init`, `grants`, `doctor`, `config`. Nothing when the
/// arguments ask for something else. Unlike upstream's words, these may be followed by their flags.
std::optional<int> runOwnCommand(const Arguments &arguments, const Streams &streams, const CliPorts &ports);

} // namespace baton
