// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failedhooks.h"

#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

QList<FailedHook> failedHooks(const QList<RecoveryAuditLine> &log)
{
    static const QRegularExpression failure(uR"(^(\w+Processes): failed after [^:]*(?:: (exit code \d+))?)"_s);
    QList<FailedHook> hooks;
    for (const RecoveryAuditLine &line : log) {
        if (const QRegularExpressionMatch hook = failure.match(line.message); hook.hasMatch())
            hooks.append({hook.captured(1),
                          u"A hook failed (%1): %2"_s.arg(hook.hasCaptured(2) ? hook.captured(2) : u"see the log"_s,
                                                          hook.captured(1))});
    }
    return hooks;
}

QList<StepRecord> withFailedHooks(QList<StepRecord> steps, const QList<RecoveryAuditLine> &log)
{
    for (const FailedHook &hook : failedHooks(log)) {
        for (StepRecord &one : steps) {
            if (one.step.kind == StepKind::RunHooks && one.step.hooks == hook.list && one.state == StepState::Done) {
                one.state = StepState::Failed;
                one.outcome = hook.text;
            }
        }
    }
    return steps;
}

} // namespace baton
