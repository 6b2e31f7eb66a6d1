// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/serverrecord.h"
#include "server/steps/serverjobs.h"

#include <QSet>

namespace baton {

// The statements with which Baton keeps a durability policy on a master. The job must have looked at the server.

/// Changes only what differs, and enables the master side last.
Status setSemiSync(ServerJob &job, const SemiSyncSettings &wanted);
/// What that executes.
QStringList semiSyncStatements(const Instance &server, const SemiSyncSettings &wanted);

/// The server_ids of the replicas that the master lists.
Result<QSet<quint32>> connectedReplicas(ServerJob &job);

/// Ends the dump threads that may be those of this replica, which is null if Baton has forgotten it. `others` are the master's
/// reachable replicas: if their threads cannot be told from it, they are ended too, and reconnect.
Status endDumpThreads(ServerJob &job, const InstanceKey &key, const ServerPtr &replica, const QList<ServerPtr> &others);

} // namespace baton
