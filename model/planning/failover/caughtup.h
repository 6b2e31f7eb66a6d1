// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "model/topology/policy.h"

namespace baton {

/// Servers are probed at different moments, so under load their positions differ by chance. In the result, a direct replica whose IO
/// thread runs has received everything, and one that keeps up has applied it.
Cluster withCaughtUpReplicas(Cluster cluster, const Server &master, const Policy &policy);

} // namespace baton
