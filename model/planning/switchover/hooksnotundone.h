// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/recovery.h"

// A rollback restores the servers, but not what hooks have changed elsewhere, such as in a proxy.

namespace baton {

/// The reason of a list's failure if its first hook has exited with an error, so that no hook has done its work.
constexpr QStringView kFirstHookRefused = u"first-hook-refused";

/// The error to record when that step of a switchover is rolled back. Empty unless it has run hooks that prepare for a new master.
/// `failure` has ended the plan.
QString hooksNotUndoneError(const StepRecord &record, const Phrase &failure);
/// The hook lists that such errors name.
QStringList hooksNotUndoneIn(const QStringList &errors);

/// Recovery::acknowledgedBy of a switchover with such an error or a failed hook, until a person acknowledges it. It counts as acknowledged
/// meanwhile, as every switchover does, because it must not block a failover.
constexpr QStringView kNobodyYet = u"nobody yet";

} // namespace baton
