// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// How long a TCP connection from this host takes to the farthest server that accepts one. Only servers whose probes were slow are tried.
Duration longestConnectTime(const Cluster &cluster);

/// The lines of the writer's section that make a client wait for 10 s while there is no master. HAProxy also pauses for `timeout connect`
/// between two attempts, so that is as short as the distance allows.
QString haProxyRetries(Duration connectTime);

} // namespace baton
