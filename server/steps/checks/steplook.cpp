// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/checks/steplook.h"

#include "server/steps/replication/sourcelist.h"
#include "server/steps/replication/waitingsteps.h"
#include "server/steps/sessions/waitingcommits.h"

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
    job.link.prefetch(queriesBefore(job, kind));
    return job.lookWithLock(extent);
}

/// The holder of the lock may be waiting for the very session that such a step ends.
static bool endsClientSession(StepKind kind)
{
    return kind == StepKind::EndStatement || kind == StepKind::EndSession;
}

Status lookBeforeStep(ServerJob &job, StepKind kind, Extent extent, const DurabilityGuard &guard)
{
    if (waitsBehindCommits(kind) || (endsClientSession(kind) && !guard)) {
        BATON_CHECK(job.link.releaseLock());
        return job.look(extent);
    }
    BATON_CHECK(lookWithLock(job, kind, extent));
    if (!guard)
        return Done{};
    if (job.link.lacksUserLocks())
        return Error{ErrorCode::Refused,
                     QStringLiteral("%1 has no user locks (GET_LOCK), which a durability policy needs")
                         .arg(job.instance.key.toString())};
    job.isUnderPolicy = true;
    BATON_TRY(needsSemiSync, guard(job.instance));
    job.needsSemiSync = needsSemiSync;
    return Done{};
}

} // namespace baton
