// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/destination.h"
#include "server/publishing/haproxysocket.h"
#include "server/publishing/hostlookups.h"

namespace baton {

/// Backends of one HAProxy that list all servers of a cluster, of which Baton drains those that are no readers. `backends`: by the name of
/// the cluster.
DestinationSpec haProxyReadersDestination(const HaProxyAddress &socket, const QMap<QString, QString> &backends,
                                          Duration drainTime, const HostLookups::Resolve &resolve = {});

} // namespace baton
