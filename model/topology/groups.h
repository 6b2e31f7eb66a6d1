// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// For each group, by Group::id(): the member below which the others are placed, so that a group is one cluster. That is the member
/// with an asynchronous source, or else the primary. Among several primaries it stays the same one while that is in the group.
QHash<QString, InstanceKey> groupHeads(const QHash<InstanceKey, ServerPtr> &servers);

/// Whether any server of the same group is reachable.
bool isGroupReachable(const Cluster &cluster, const Instance &member);

/// An error for a server that Instance::belongsToGroup().
Status checkOutsideGroup(const Instance &server);

} // namespace baton
