// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <QSet>

namespace baton {

/// Logs, once each, that a replica without replicas of its own has stopped answering, and that it is back. The analysis has no finding for
/// such a server, because nothing depends on it.
class SilentReplicaLog
{
public:
    /// Once a second, on one thread.
    void tick(const FleetSnapshot &fleet, Mono now);

private:
    QSet<InstanceKey> m_told;
};

} // namespace baton
