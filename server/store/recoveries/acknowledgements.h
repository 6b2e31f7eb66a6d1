// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/recoveries/recoverytable.h"

namespace baton {

/// Puts a person in the place of kNobodyYet, and returns in how many switchovers. RecoveryTable::acknowledge() leaves those alone, because
/// the next switchover calls it even if it is then refused. `scope` must not be empty.
Result<int> acknowledgeHooksNotUndone(Database &database, const AckScope &scope, const QString &by, Wall now);

/// Lets the earlier recoveries of a server block no other. Baton's own successful ones stay unacknowledged, because a person must still
/// learn of their losses and failed hooks.
Status supersedeRecoveries(Database &database, const Recovery &next);

} // namespace baton
