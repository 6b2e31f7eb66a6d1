// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/recovery.h"

namespace baton {

struct FailedHook {
    QString list; ///< its configuration key
    QString text; ///< for a person; without the command, which may hold a secret
};

/// A step is recorded as done although a hook failed, unless that failure stops the recovery. Only the log shows it.
QList<FailedHook> failedHooks(const QList<RecoveryAuditLine> &log);
/// The steps as a person should see them: those with such a hook have failed.
QList<StepRecord> withFailedHooks(QList<StepRecord> steps, const QList<RecoveryAuditLine> &log);

} // namespace baton
