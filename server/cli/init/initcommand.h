// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/frontdoor.h"

namespace baton::init {

/// `baton init`. Asks for what the flags leave open if standard input is a terminal. The doctor's results do not affect the exit code.
int run(const Arguments &arguments, const Streams &streams, const CliPorts &ports);

/// Where a browser finds the service's page.
QString pageAddress(const Settings &settings);

} // namespace baton::init
