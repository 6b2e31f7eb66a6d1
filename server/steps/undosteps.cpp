// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/undosteps.h"

#include "model/analysis/receivererror.h"
#include "model/planning/plan/planwords.h"
#include "server/steps/replication/draining.h"
#include "server/steps/replication/matching.h"
#include "server/steps/replication/moving.h"
#include "server/steps/replication/tending.h"
#include "server/steps/replication/waitingsteps.h"
#include "server/steps/writes/roles.h"

namespace baton {

StepOutcome released(ServerJob &job, const std::function<StepOutcome()> &work)
{
    const bool waits = job.instance.semiSync.lacksReplicas()
        && job.instance.replication.sqlThread != ThreadState::Stopped && !job.instance.sqlThreadUpToDate();
    return waits ? withoutAcknowledgements(job, work) : work();
}

bool isPromotedSince(const Instance &now, const Undoing &undoing)
{
    const bool hadSource = InstanceKey::parse(undoing.prior[u"master"].toString()).valueOr({}).isValid();
    const bool isResetByStep = undoing.step.kind == StepKind::ResetReplication && !undoing.prior[u"readOnly"].toBool();
    return hadSource && !isResetByStep && !now.readOnly && now.replication.master.host.isEmpty();
}

/// Points the replica at its former master again. That one may be dead, so this does not wait for the connection.
static StepOutcome pointBack(ServerJob &job, const InstanceKey &master, Threads starts)
{
    if (const Status changed = changeMaster(job, {master}); !changed.ok())
        return failed(changed.error());
    return ended(runAll(job, wordsFor(job.instance).start(starts)),
                 QStringLiteral("below %1 again").arg(master.toString()));
}

/// What was fetched stays, because the master wrote it. Only a step that was interrupted leaves settings to restore.
StepOutcome takeBackFetching(ServerJob &job, const QJsonObject &prior)
{
    if (prior.value(u"superReadOnly").toBool() && !job.instance.superReadOnly) {
        const Status closed = job.link.execute(QStringLiteral("SET GLOBAL super_read_only = 1"));
        if (!closed.ok())
            return failed(closed.error());
    }
    return {Done{}, QStringLiteral("it keeps what it got")};
}

StepOutcome takeBackMove(ServerJob &job, const Undoing &undoing)
{
    const Step &step = undoing.step;
    const auto master = InstanceKey::parse(undoing.prior.value(QStringLiteral("master")).toString());
    if (!master.ok())
        return failed(master.error());
    if (job.instance.replication.master == *master)
        return resumeThreads(job, undoing.prior);
    if (undoing.prior.contains(u"place"))
        return released(job, [&] { return moveBackByCoordinates(job, *master, undoing.prior); });
    if (step.kind != StepKind::Fetch)
        return released(job, [&] { return pointBack(job, *master, step.starts); });
    // The threads return to their state before the fetch. If an earlier step had stopped them, its rollback starts them.
    const StepOutcome pointed = released(job, [&] { return pointBack(job, *master, Threads::None); });
    const Status looked = pointed.status.ok() ? job.look() : pointed.status;
    return ended(looked.ok() ? resumeThreads(job, undoing.prior).status : looked, pointed.text);
}

/// Sets the part of semi-sync back that `master on` and the like have changed.
StepOutcome takeBackSemiSyncPart(ServerJob &job, const Undoing &undoing)
{
    const QString part = undoing.step.text.section(u' ', 0, 0);
    const bool isMaster = part == u"master";
    const QJsonValue was = undoing.prior.value(isMaster ? u"semiSyncMaster" : u"semiSyncReplica");
    const bool is = isMaster ? job.instance.semiSync.masterEnabled : job.instance.semiSync.replicaEnabled;
    if (was.isBool() && was.toBool() != is) {
        StepOutcome changed = changeSemiSync(job, part + QStringLiteral(" %1").arg(was.toBool() ? u"on" : u"off"));
        if (!changed.status.ok())
            return changed;
    }
    return isMaster ? StepOutcome{Done{}, QStringLiteral("semi-sync is as before")} : resumeThreads(job, undoing.prior);
}

/// The source may be dead, so an IO thread that tries to connect is enough, unless the source refuses it.
StepOutcome takeBackDetaching(ServerJob &job, const Undoing &undoing)
{
    const Replication &link = job.instance.replication;
    if (!link.master.isDetached())
        return resumeThreads(job, undoing.prior);
    StepOutcome reattached = reattachMasterHost(job, undoing.clock, {undoing.clock.now() + 1s});
    if (reattached.status.ok() || !job.look().ok() || link.master.isDetached() || link.ioThread == ThreadState::Stopped
        || isWordOfMaster(link.lastIoErrno))
        return reattached;
    return {Done{}, QStringLiteral("below %1 again").arg(link.master.toString())};
}

StepOutcome takeBackThreads(ServerJob &job, const Undoing &undoing)
{
    return restartThreads(job, undoing.prior);
}

StepOutcome takeBackReadOnly(ServerJob &job, const Undoing &undoing)
{
    return reopen(job, undoing.prior, undoing.gate);
}

StepOutcome takeBackLink(ServerJob &job, const Undoing &undoing)
{
    const Status restored = restoreLink(job, undoing.prior);
    return ended(restored.ok() ? resumeThreads(job, undoing.prior).status : restored,
                 QStringLiteral("its replication settings are restored"));
}

/// The undo of a step that has none. canBeTakenBack() tells so beforehand.
StepOutcome stays(ServerJob & /*job*/, const Undoing &undoing)
{
    return failed({ErrorCode::Refused, describeLasting(undoing.step), 0});
}

} // namespace baton
