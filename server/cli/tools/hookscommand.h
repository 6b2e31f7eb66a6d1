// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/frontdoor.h"

namespace baton {

/// `baton hooks`, and `baton hooks --try LIST`. Gives the exit code.
int runHooks(const Arguments &arguments, const Settings &settings, const Streams &streams);

} // namespace baton
