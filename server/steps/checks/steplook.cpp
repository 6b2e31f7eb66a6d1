// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/checks/steplook.h"

#include "server/steps/replication/sourcelist.h"
#include "server/steps/replication/waitingsteps.h"

namespace baton {

/// What the step is going to ask before it changes the link, if an earlier look has told how.
static QList<QStringList> queriesBefore(const ServerJob &job, StepKind kind)
{
    const bool changesSource = kind == StepKind::PointTo || kind == StepKind::DetachMasterHost;
    if (!changesSource || !job.instance.isReplica())
        return {};
    QList<QStringList> queries{wordsFor(job.instance).heartbeatStatements()};
    if (const QString sourceList = sourceListQuestion(job.instance); !sourceList.isEmpty())
        queries << QStringList{sourceList};
    return queries;
}

static Status lookWithLock(ServerJob &job, StepKind kind, Extent extent)
{
    // This step follows one that has waited for the SQL thread. Another look would tell nothing newer.
    if (kind == StepKind::StopReplication && job.memory.extent == extent && !job.instance.isMultiSource()
        && job.link.isLastReadCurrent()) {
        job.link.continueExclusive(job.link.opened());
        return Done{};
    }
    job.link.takeLockInNextRequest();
    job.link.prefetch(queriesBefore(job, kind));
    BATON_CHECK(job.look(extent));
    if (job.link.holdsLock())
        return Done{};
    // The look has had to reconnect. Its result counts only if the lock came first.
    BATON_CHECK(job.link.beginExclusive());
    return job.look(extent);
}

Status lookBeforeStep(ServerJob &job, StepKind kind, Extent extent, const DurabilityGuard &guard)
{
    if (!guard)
        return job.look(extent);
    BATON_CHECK(lookWithLock(job, kind, extent));
    BATON_TRY(needsSemiSync, guard(job.instance));
    job.needsSemiSync = needsSemiSync;
    return Done{};
}

} // namespace baton
