// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/binlog/coordinates.h"
#include "model/topology/instance.h"
#include "server/core/clock.h"
#include "server/mysql/session.h"

namespace baton {

/// Waits until a replica has executed its master's log up to `target`. Conflict when it does not replicate, or stops; Timeout past
/// the deadline. The server does the waiting, in pieces of a second, so that the connection is never silent for long. Blocks.
Status waitForPosition(Session &session, const Instance &replica, const Coordinates &target, const Clock &clock,
                       Deadline deadline);

} // namespace baton
