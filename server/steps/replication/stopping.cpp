// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/stopping.h"

#include "model/gtid/transactions.h"
#include "server/steps/replication/draining.h"
#include "server/steps/replication/unfinishedtransaction.h"
#include "server/steps/replication/waitingsteps.h"
#include "server/steps/sessions/backuplock.h"

namespace baton {

StepOutcome stopReceiver(ServerJob &job)
{
    if (job.instance.replication.ioThread == ThreadState::Stopped)
        return {Done{}, QStringLiteral("the IO thread was stopped already")};
    const ReplicationWords words = wordsFor(job.instance);
    return ended(executeEither(job, words.stopReceiverSoon(), words.stopReceiver()),
                 QStringLiteral("IO thread stopped"));
}

static StepOutcome stopReplication(ServerJob &job, SqlThreadWatch &watch)
{
    if (!job.instance.threadsExist())
        return {Done{}, QStringLiteral("it does not replicate")};
    if (const Status free = watch.awaitStoppable(job, kLockPatience); !free.ok())
        return failed(free.error());
    const Status dropped = dropUnfinished(job);
    if (!dropped.ok() && watch.deadline().passed(watch.clock().now() + kStopWithoutRest))
        return failed(dropped.error());
    const ReplicationWords words = wordsFor(job.instance);
    const bool mayHang = job.instance.replication.ioThread != ThreadState::Stopped;
    return ended(
        executeEither(job, mayHang ? words.stopReplicationSoon() : words.stopReplication(), words.stopReplication()),
        QStringLiteral("replication stopped"));
}

StepOutcome stopDespiteBackup(ServerJob &job, const Step &step, SqlThreadWatch &watch)
{
    StepOutcome refused = stopReplication(job, watch);
    if (step.text != kEndsBackup || !isRefusedForBackup(refused.status))
        return refused;
    const Result<QString> backup = endBackup(job);
    if (!backup.ok())
        return failed(backup.error().within(
            QStringLiteral("a backup holds LOCK INSTANCE FOR BACKUP; end it yourself, or grant Baton SYSTEM_USER")));
    StepOutcome stopped = stopReplication(job, watch);
    stopped.text += *backup;
    return stopped;
}

} // namespace baton
