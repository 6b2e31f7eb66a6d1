// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/gtid/gtidset.h"
#include "model/topology/fleet.h"

namespace baton {

/// The errant transactions of a replica: its parent (its master, or its group's primary) lacks them, and no server above it wrote
/// them. `ancestry`: the UUIDs from the root down to `server`, separated by commas.
/// Empty when either set is not known. InvalidArgument when a set cannot be read.
Result<GtidSet> errantTransactions(const Instance &server, const QString &ancestry, bool isCoMaster,
                                   const Instance &parent);

} // namespace baton
