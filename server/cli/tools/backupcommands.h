// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/frontdoor.h"

namespace baton {

/// `backup FILE` and `restore FILE`; the exit code.
int runBackupCommand(const Arguments &arguments, const Settings &settings, const Streams &streams, const Clock &clock);

} // namespace baton
