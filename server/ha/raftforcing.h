// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/ha/raftentries.h"
#include "server/ha/raftfolder.h"
#include "server/ha/raftstatus.h"

namespace baton {

/// The log of a node whose raft engine does not run. Includes the entries that the node does not know to be committed: the leader may have
/// acknowledged them just before it died.
Result<QList<IndexedEntry>> loadLog(const RaftFolder &folder);

/// raft-force-new-group, on a stopped node: applies its whole log to the backend, and makes the node found a group that replaces its
/// former one at the next start. Refused while another member has a leader or a longer log. Can be repeated if it was interrupted.
Status forceNewGroup(const RaftOptions &options, Database &database);

/// For a service without raft: refused if its RaftDataDir or its backend still belongs to a group, whose leader would recover too.
Status checkHasLeftGroup(const QString &dataDir, Database &database);

} // namespace baton
