// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// The servers that a failover, a rollback or detach-replica has left outside the tree of their cluster, by the name of that cluster and ordered by
/// key. They belong to it until they rejoin, are forgotten, or lead a cluster with another alias.
QHash<QString, QList<ServerPtr>> strayServers(const FleetSnapshot &fleet);

} // namespace baton
