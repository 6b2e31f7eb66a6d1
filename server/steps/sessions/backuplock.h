// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/serverjobs.h"

// LOCK INSTANCE FOR BACKUP, during which MySQL 8 does not stop an SQL thread.

namespace baton {

bool isRefusedForBackup(const Status &status);

/// Ends the sessions that hold the lock, and waits until it is free. Returns a clause about them, for the record.
Result<QString> endBackup(ServerJob &job);

} // namespace baton
