// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/writes/roles.h"

#include "server/steps/replication/tending.h"
#include "server/steps/replication/waitingsteps.h"
#include "server/steps/sessions/clientsessions.h"
#include "server/steps/writes/disabledevents.h"
#include "server/steps/writes/handover.h"
#include "server/steps/writes/startupreadonly.h"

namespace baton {

namespace {

/// For a server that takes writes again: switches on the scheduled events that were ended when it handed over.
StepOutcome withItsEvents(ServerJob &job, StepOutcome opened)
{
    if (!opened.status.ok())
        return opened;
    if (const Status events = resumeEvents(job); !events.ok())
        opened.text += QStringLiteral("; a scheduled event is still off: %1").arg(events.error().message);
    return opened;
}

/// The statement that sets for how many acknowledgements commits wait; none where that is set already, or cannot be chosen.
QStringList countStatement(const Instance &instance, int count)
{
    const SemiSync &semiSync = instance.semiSync;
    if (instance.version.isMariaDb() || count <= 0 || semiSync.waitForReplicaCount <= 0
        || semiSync.waitForReplicaCount == count)
        return {};
    return {ReplicationWords::setSemiSyncCount(semiSync.sourceWords, count)};
}

} // namespace

StepOutcome makeReadOnly(ServerJob &job, const Policy &policy)
{
    if (isReadOnly(job.instance, policy))
        return {Done{}, QStringLiteral("it was read-only already")};
    return ended(job.link.execute(ReplicationWords(job.instance.version).setReadOnly(policy.useSuperReadOnly)),
                 QStringLiteral("made read-only"));
}

StepOutcome setWriteable(ServerJob &job, const WriteGate &gate)
{
    const StepOutcome opened = job.instance.readOnly || job.needsSemiSync
        ? ended(gate.makeWritable(job), QStringLiteral("accepts writes"))
        : StepOutcome{Done{}, QStringLiteral("it was writable already")};
    return job.instance.isReplica() ? opened : withItsEvents(job, opened);
}

StepOutcome enableSemiSync(ServerJob &job, int count)
{
    const SemiSync &semiSync = job.instance.semiSync;
    if (!semiSync.available)
        return failed({ErrorCode::Conflict, QStringLiteral("%1 has no semi-sync").arg(job.instance.key.toString()), 0});
    QStringList statements = countStatement(job.instance, count);
    if (semiSync.masterEnabled && statements.isEmpty())
        return {Done{}, QStringLiteral("semi-sync was on already")};
    statements << ReplicationWords::setSemiSyncMaster(semiSync.sourceWords, true);
    return ended(runAll(job, statements), QStringLiteral("waits for acknowledgements"));
}

StepOutcome enableSemiSyncIfAcknowledged(ServerJob &job, const Clock &clock)
{
    const Deadline deadline{clock.now() + 1s + job.roundTrips(kHandshakeRoundTrips)};
    const SemiSync &semiSync = job.instance.semiSync;
    while (!semiSync.masterEnabled && semiSync.clients < std::max(1, semiSync.waitForReplicaCount)) {
        if (deadline.passed(clock.now()))
            return {Done{}, QStringLiteral("semi-sync stays off, because too few replicas would acknowledge")};
        std::this_thread::sleep_for(20ms);
        if (const Status looked = job.look(); !looked.ok())
            return failed(looked.error());
    }
    return changeSemiSync(job, QStringLiteral("master on"));
}

StepOutcome takeBackSemiSync(ServerJob &job, const QJsonObject &prior)
{
    QStringList statements = countStatement(job.instance, prior.value(u"semiSyncCount").toInt());
    if (!prior.value(u"semiSyncMaster").toBool() && job.instance.semiSync.masterEnabled)
        statements << ReplicationWords::setSemiSyncMaster(job.instance.semiSync.sourceWords, false);
    return ended(runAll(job, statements), QStringLiteral("semi-sync is as before"));
}

StepOutcome resetReplication(ServerJob &job)
{
    if (!job.instance.threadsExist())
        return {Done{}, QStringLiteral("it has no master")};
    const ReplicationWords words = wordsFor(job.instance);
    const Status stopped = stopThreads(job);
    const StepOutcome reset =
        ended(stopped.ok() ? job.link.execute(words.resetReplication()) : stopped,
              QStringLiteral("no longer replicates from %1").arg(job.instance.replication.master.toString()));
    return job.instance.readOnly ? reset : withItsEvents(job, reset);
}

StepOutcome attachWithoutEvents(ServerJob &job, const Entrance &to, Threads starts, const Clock &clock,
                                Deadline deadline)
{
    const bool mayWrite =
        job.instance.readOnly && !job.instance.superReadOnly && !to.endsAtLogin; // or it has just ended them
    const Status events = mayWrite ? endEvents(job) : Status(Done{});
    StepOutcome attached = attach(job, to, starts, clock, deadline);
    if (attached.status.ok() && job.instance.readOnly)
        attached.text = endOpenTransactions(job.link, IdleReaders::Spared, attached.text);
    attached.text += persistReadOnly(job);
    if (attached.status.ok() && !events.ok())
        attached.text += QStringLiteral("; a scheduled event is still on: %1").arg(events.error().message);
    return attached;
}

StepOutcome endAllWriting(ServerJob &job, bool handsOver, const ServerJobs::Line &another, const Policy &policy)
{
    StepOutcome closed = endWriting(job, another, policy);
    const Status held = closed.status.ok() && handsOver ? holdWriters(job) : Status(Done{});
    if (!held.ok())
        closed.text += QStringLiteral("; ") + held.error().message;
    return closed;
}

StepOutcome reopen(ServerJob &job, const QJsonObject &prior, const WriteGate &gate)
{
    if (const Status freed = freeWriters(job); !freed.ok())
        return failed(freed.error());
    if (prior.value(QStringLiteral("readOnly")).toBool())
        return {Done{}, QStringLiteral("it was read-only before")};
    return withItsEvents(job, ended(gate.makeWritable(job), QStringLiteral("writable again")));
}

StepOutcome changeSemiSyncRole(ServerJob &job, const QString &what, bool isDemoted)
{
    if (isDemoted && job.instance.semiSync.masterEnabled) {
        if (const Status cleared = endUnacknowledgedCommits(job.link, job.instance.version); !cleared.ok())
            return failed(cleared.error());
    }
    return changeSemiSync(job, what);
}

} // namespace baton
