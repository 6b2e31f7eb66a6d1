// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/discovery/probes/probenetwork.h"
#include "tests/support/memoryfleet.h"

#include <atomic>

namespace baton::test {

/// Connections of a real Watch to servers in memory. A server that dies or restarts ends them. One that hangs keeps a question waiting until
/// it goes on, the connection is broken, or its timeout is over. Once `killed` is set, nothing gets through.
ProbeNetwork::Make memoryNetwork(MemoryFleet &fleet, std::shared_ptr<const std::atomic<bool>> killed);

} // namespace baton::test
