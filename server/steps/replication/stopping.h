// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/replication/sqlthreadwatch.h"

namespace baton {

/// Stops the IO thread, also when it hangs.
StepOutcome stopReceiver(ServerJob &job);

/// Stops both threads. Refused while the SQL thread waits for a lock. A step with kEndsBackup ends a backup that is in the way.
StepOutcome stopDespiteBackup(ServerJob &job, const Step &step, SqlThreadWatch &watch);

} // namespace baton
