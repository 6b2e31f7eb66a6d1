// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/frontdoor.h"

namespace baton {

/// `baton hooks`, and `baton hooks --try LIST`. `words`: those after `hooks`. Gives the exit code.
int runHooks(const QStringList &words, const Settings &settings, const Streams &streams);

} // namespace baton
