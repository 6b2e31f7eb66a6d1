// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// The tag that makes a replica a reader although its replication filters leave out data.
constexpr QStringView kFilteredReaderTag = u"baton-filtered-reader";

/// Whether a replica has replication filters that the master of its cluster does not have. If the master's are unknown, as on MySQL 5.7,
/// filters that two or more replicas all share are taken to be its own too.
bool hasOtherFiltersThanMaster(const Cluster &cluster, const Server &replica);

/// Whether it has such filters, or a source above it has.
bool lacksFilteredData(const Cluster &cluster, const Server &server);

} // namespace baton
