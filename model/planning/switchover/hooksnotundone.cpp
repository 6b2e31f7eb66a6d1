// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/switchover/hooksnotundone.h"

namespace baton {

/// Stored, and followed by the name of the list.
static constexpr QStringView kHooksNotUndone = u"Baton cannot undo the hooks in ";

QString hooksNotUndoneError(const StepRecord &record, const Phrase &failure)
{
    const bool isVeto = record.state == StepState::Failed && failure.code() == kFirstHookRefused;
    const QString &list = record.step.hooks;
    const bool prepares = list == u"PreGracefulTakeoverProcesses" || list == u"PreFailoverProcesses";
    return prepares && !isVeto ? kHooksNotUndone.toString() + list : QString();
}

QStringList hooksNotUndoneIn(const QStringList &errors)
{
    QStringList lists;
    for (const QString &error : errors) {
        if (error.startsWith(kHooksNotUndone))
            lists.prepend(error.mid(kHooksNotUndone.size())); // a rollback begins with the last step
    }
    lists.removeDuplicates();
    return lists;
}

} // namespace baton
