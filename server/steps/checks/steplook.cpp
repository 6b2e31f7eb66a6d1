// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/checks/steplook.h"

#include "server/steps/replication/sourcelist.h"
#include "server/steps/replication/waitingsteps.h"

namespace baton {

/// What the step is going to ask before it changes the link, if an earlier look has told how.
static QStringList questionsBefore(const ServerJob &job, StepKind kind)
{
    const bool changesSource = kind == StepKind::PointTo || kind == StepKind::DetachMasterHost;
    if (!changesSource || !job.instance.isReplica())
        return {};
    QStringList questions{wordsFor(job.instance).askHeartbeat(), sourceListQuestion(job.instance)};
    questions.removeAll(QString());
    return questions;
}

Status lookBeforeStep(ServerJob &job, StepKind kind, Extent extent, const DurabilityGuard &guard)
{
    if (!guard)
        return job.look(extent);
    // The state counts only if the server had given the lock before it reported that state.
    bool isSeen = job.link.askForLockAlong();
    if (isSeen) {
        job.link.askAlong(questionsBefore(job, kind));
        BATON_CHECK(job.look(extent));
        isSeen = job.link.hasGotLockAlong();
    }
    BATON_CHECK(job.link.beginExclusive());
    if (!isSeen)
        BATON_CHECK(job.look(extent));
    BATON_TRY(needsSemiSync, guard(job.instance));
    job.needsSemiSync = needsSemiSync;
    return Done{};
}

} // namespace baton
