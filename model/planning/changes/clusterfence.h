// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/changes/serverchanges.h"

namespace baton {

/// Makes the servers that take writes in a server's cluster read-only, and tags them, so that they stay so after a restart.
Status fenceCluster(const Change &change);
/// Lets the tagged servers take writes again.
Status unfenceCluster(const Change &change);

/// The error text for a takeover from a fenced master.
Phrase whyFenced(const InstanceKey &master);
/// An error when the cluster is fenced: no server may be made its master then.
Status notFenced(const Server &master);

} // namespace baton
