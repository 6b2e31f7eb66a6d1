// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/sql/database.h"

namespace baton {

/// Before a raft node starts: refused if its backend was changed outside its log, as when orchestrator has run in between. Once the log
/// is removed, such a backend counts as one that has never been in a group.
Status checkLogIsCurrent(const QString &dataDir, Database &database);

} // namespace baton
