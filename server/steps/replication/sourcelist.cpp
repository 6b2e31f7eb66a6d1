// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/sourcelist.h"

#include "server/core/log.h"
#include "server/steps/replication/unfinishedtransaction.h"

namespace baton {

using namespace Qt::StringLiterals;

static bool usesSourceList(ServerJob &job)
{
    return !sourceListOf(job.link, job.instance).valueOr({}).isEmpty();
}

QString sourceListQuestion(const Instance &replica)
{
    if (replica.replication.gtidUse != GtidUse::MySql || !replica.version.isAtLeast(8, 0, 22))
        return {};
    return u"SELECT sources.* FROM performance_schema.replication_asynchronous_connection_failover AS sources "
           "JOIN performance_schema.replication_connection_configuration AS own ON own.CHANNEL_NAME = %1 "
           "WHERE sources.CHANNEL_NAME = %1 AND own.SOURCE_CONNECTION_AUTO_FAILOVER = '1'"_s.arg(
               sqlQuoted(replica.replication.channel));
}

Result<QList<InstanceKey>> sourceListOf(Session &session, const Instance &replica)
{
    QList<InstanceKey> sources;
    const QString question = sourceListQuestion(replica);
    if (question.isEmpty())
        return sources;
    const Answer answer = session.ask(question);
    if (answer.error)
        return *answer.error;
    const ResultSet rows = answer.sets.value(0);
    for (qsizetype row = 0; row < rows.size(); ++row) {
        const InstanceKey source{rows.text(u"HOST", row), int(rows.number(u"PORT", row))};
        if (!rows.text(u"MANAGED_NAME", row).isEmpty())
            return QList<InstanceKey>();
        if (source.isValid())
            sources << source;
    }
    return sources;
}

Status setAutoFailover(ServerJob &job, bool on)
{
    const ReplicationWords words = changeWordsFor(job);
    BATON_CHECK(stopThreads(job));
    BATON_CHECK(job.link.execute(words.setAutoFailover(on)));
    return job.look();
}

bool endsSourceList(ServerJob &job, const Step &step)
{
    return (step.kind == StepKind::PointTo || step.kind == StepKind::DetachMasterHost) && usesSourceList(job);
}

StepOutcome endSourceList(ServerJob &job, const StepOutcome &changed)
{
    if (!changed.status.ok() || !usesSourceList(job))
        return changed;
    const QString name = job.instance.key.toString();
    if (const Status off = setAutoFailover(job, false); !off.ok())
        return failed(off.error().within(u"cannot switch SOURCE_CONNECTION_AUTO_FAILOVER off on %1"_s.arg(name)));
    const QString text = u"SOURCE_CONNECTION_AUTO_FAILOVER is now off on %1, or it could return to its old master. "
                         "Update its source list before you switch it on again"_s.arg(name);
    logWarning(text);
    return {Done{}, changed.text + u"; "_s + text};
}

StepOutcome pointWithoutSourceList(ServerJob &job, const NewMaster &to, const Clock &clock, Deadline deadline)
{
    if (!usesSourceList(job))
        return pointTo(job, to, clock, deadline);
    // The SQL thread can only stop once the new master has made it drop a partly received transaction.
    if (holdsUnfinished(job)) {
        if (StepOutcome first = pointTo(job, to, clock, deadline); !first.status.ok())
            return first;
    }
    StepOutcome off = endSourceList(job, {});
    if (!off.status.ok())
        return off;
    StepOutcome pointed = pointTo(job, to, clock, deadline);
    pointed.text += off.text;
    return pointed;
}

Status restoreSourceList(ServerJob &job, const QJsonObject &prior)
{
    if (!prior.value(kUsedSourceList).toBool() || usesSourceList(job))
        return Done{};
    BATON_CHECK(job.look());
    const Threads running = runningThreads(job.instance.replication);
    BATON_CHECK(setAutoFailover(job, true));
    return runAll(job, wordsFor(job.instance).start(running));
}

} // namespace baton
