// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"

#include <functional>

namespace baton::init {

using ReadServer = std::function<Result<Instance>(const InstanceKey &)>;

/// The server whose writes reach all of `start`'s cluster. Fails if that is unreachable or read-only: a write anywhere else would be
/// an errant transaction.
Result<Instance> findWritableMaster(const Instance &start, const ReadServer &read);

struct FoundCluster {
    QList<Instance> servers;      ///< each once, by an address that other hosts can use if it has one
    QList<InstanceKey> addresses; ///< all that led to one of them
    QMap<InstanceKey, Error> failures;
};

/// Follows masters, replicas and group members from `starts`.
FoundCluster findCluster(const QList<InstanceKey> &starts, const ReadServer &read);

} // namespace baton::init
