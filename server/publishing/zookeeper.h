// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/destination.h"

namespace baton {

/// A ZooKeeper ensemble. `members`: `host:port` each, at least one.
DestinationSpec zooKeeperDestination(const QStringList &members);

} // namespace baton
