// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/destination.h"
#include "server/publishing/webhook.h"

namespace baton {

struct Settings;

/// The configured stores and proxies; none in shadow mode.
QList<DestinationSpec> destinationsOf(const Settings &settings);

/// Asks a proxy about an entry, on a connection of its own; nothing if it does not serve the entry. Changes nothing; blocks.
std::optional<ProxyFacts> factsOf(const DestinationSpec &spec, const PublishedMaster &entry);

/// For a cluster that no proxy serves, while a proxy is configured for an alias that no cluster has.
QList<ProxyFacts> mistypedProxies(const QString &alias, const Settings &settings, const FleetSnapshot &fleet);

/// The configured webhooks; none in shadow mode.
QList<WebhookSpec> webhooksOf(const Settings &settings, const Clock &clock);

/// Delivers the entries to all of them and their branches in parallel, and waits. The error names each one that has failed.
Status deliverOnce(const QList<DestinationSpec> &specs, const QString &prefix, const QList<PublishedMaster> &entries);

/// Ends the holds on the writable masters of these clusters, and changes no other route. So it needs no quorum, and does no harm if this
/// node has missed a failover. Fails if no master is writable.
Status releaseHeldTraffic(const Settings &settings, const QList<ClusterPtr> &clusters);

} // namespace baton
