// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/ha/raftstatus.h"

namespace baton {

/// raft-force-new-group, on a stopped node: applies its whole log to the backend, and makes the node found a group that replaces its
/// former one at the next start. Refused while another member has a leader or a longer log. Can be repeated if it was interrupted.
Status forceNewGroup(const RaftOptions &options, Database &database);

/// For a service without raft: refused if its RaftDataDir or its backend still belongs to a group, whose leader would recover too.
Status checkHasLeftGroup(const QString &dataDir, Database &database);

} // namespace baton
