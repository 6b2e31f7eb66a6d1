// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/proxyfacts.h"
#include "server/config/proxysettings.h"
#include "server/publishing/haproxysocket.h"

#include <QJsonObject>

// With raft, a socket that is a path exists on the host of every node. The nodes pass each other's commands on to it, over the raft port:
// one line of JSON for a request, and one for its response.
namespace baton {

/// The proxies that one configured socket stands for.
QList<HaProxyAddress> haProxiesAt(const QString &socket, const Settings &settings);

/// The cluster's proxies on those of the raft `members` that RaftNodes lacks, as after raft-add-peer.
QList<ProxyFacts> unlistedProxies(const QString &alias, const Settings &settings, const QStringList &members);

/// Whether the line has only the commands that Baton uses, and changes only servers of these backends.
bool isRelayedCommand(const QString &line, const QStringList &backends);

/// Runs the requests of other nodes at this node's configured sockets, but no change from a term before `leaderTerm`. Versions up to
/// 0.10.0 name no term, nor does a command that an operator runs. The function blocks; any thread.
std::function<QJsonObject(const QJsonObject &, quint64 leaderTerm)> haProxyRelay(const Settings &settings);

} // namespace baton
