// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/stopping.h"

#include "model/gtid/transactions.h"
#include "server/steps/backuplock.h"
#include "server/steps/clientsessions.h"
#include "server/steps/draining.h"
#include "server/steps/unfinishedtransaction.h"
#include "server/steps/waitingsteps.h"

#include <thread>

namespace baton {

StepOutcome stopReceiver(ServerJob &job)
{
    if (job.instance.replication.ioThread == ThreadState::Stopped)
        return {Done{}, QStringLiteral("the IO thread was stopped already")};
    const ReplicationWords words = wordsFor(job.instance);
    return ended(executeEither(job, words.stopReceiverSoon(), words.stopReceiver()),
                 QStringLiteral("IO thread stopped"));
}

/// Waits while the applier waits for a lock, for a second at most. Before it has that lock,
/// however long that takes, it can neither stop nor be started again.
static Status awaitLocks(ServerJob &job, const Clock &clock)
{
    constexpr Duration kPatience = 1s;
    const Deadline patience{clock.now() + kPatience};
    const Replication &link = job.instance.replication;
    // With parallel workers, "has read all" is said of the coordinator: a worker may still wait.
    const bool isIdle = link.applierHasReadAll && hasAppliedAll(job.instance);
    if (link.sqlThread != ThreadState::Running || isIdle)
        return Done{};
    bool hasWaited = false;
    for (LockWait wait = lockWaitOfApplier(job.link); wait != LockWait::None; wait = lockWaitOfApplier(job.link)) {
        hasWaited = hasWaited || wait == LockWait::Waits;
        if (!patience.passed(clock.now()))
            std::this_thread::sleep_for(hasWaited ? 50ms : 5ms);
        else if (!hasWaited)
            break;
        else
            return Error{
                ErrorCode::Conflict,
                QStringLiteral("the SQL thread of %1 cannot stop while it waits for a lock: %2. End that session "
                               "(KILL), or wait")
                    .arg(job.instance.key.toString(), whoHoldsLocks(job.link, job.instance.version)),
                0};
    }
    return Done{};
}

StepOutcome stopReplication(ServerJob &job, const Clock &clock, Deadline deadline)
{
    if (!job.instance.threadsExist())
        return {Done{}, QStringLiteral("it does not replicate")};
    if (const Status free = awaitLocks(job, clock); !free.ok())
        return failed(free.error());
    const Status dropped = dropUnfinished(job);
    if (!dropped.ok() && deadline.passed(clock.now() + kStopWithoutRest))
        return failed(dropped.error());
    const ReplicationWords words = wordsFor(job.instance);
    const bool mayHang = job.instance.replication.ioThread != ThreadState::Stopped;
    return ended(
        executeEither(job, mayHang ? words.stopReplicationSoon() : words.stopReplication(), words.stopReplication()),
        QStringLiteral("replication stopped"));
}

StepOutcome stopDespiteBackup(ServerJob &job, const Step &step, const Clock &clock, Deadline deadline)
{
    StepOutcome refused = stopReplication(job, clock, deadline);
    if (step.text != kEndsBackup || !isRefusedForBackup(refused.status))
        return refused;
    const Result<QString> backup = endBackup(job);
    if (!backup.ok())
        return failed(backup.error().within(
            QStringLiteral("a backup holds LOCK INSTANCE FOR BACKUP; end it yourself, or grant Baton SYSTEM_USER")));
    StepOutcome stopped = stopReplication(job, clock, deadline);
    stopped.text += *backup;
    return stopped;
}

} // namespace baton
