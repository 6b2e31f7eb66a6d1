// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/frontdoor.h"

namespace baton {

/// `baton report`: Markdown about one cluster or one recovery, without secrets. Reads the backend and the servers, and changes neither.
int runReport(const Arguments &arguments, const Settings &settings, const Streams &streams, const CliPorts &ports);

} // namespace baton
