// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/replicationaccount.h"

#include "server/mysql/servererror.h"
#include "server/steps/replication/attaching.h"
#include "server/steps/replication/waitingsteps.h"

namespace baton {

using namespace Qt::StringLiterals;

bool isDeniedByMaster(const Step &step, const StepOutcome &outcome)
{
    const bool repoints =
        step.kind == StepKind::PointTo || step.kind == StepKind::Match || step.kind == StepKind::Fetch;
    if (!repoints || outcome.status.ok())
        return false;
    // Baton's own login gives 1045 too.
    const Error &error = outcome.status.error();
    return error.reason.code() == u"io-thread-error"
        && (error.native == kAccessDenied || error.message.contains(u"(empty) username"));
}

StepOutcome retryWithConfiguredAccount(ServerJobs &jobs, const Step &step, const Policy &policy,
                                       const StepOutcome &denied)
{
    if (policy.credentialsQuery.isEmpty() && policy.replicationUser.isEmpty())
        return denied;
    const Result<Entrance> entrance = entranceTo(jobs, step.other, {}, policy);
    if (!entrance.ok() || !entrance->told.ok())
        return denied;
    const Deadline deadline{jobs.clock().now() + step.budget};
    const auto retry = [step, to = *entrance, deadline, &clock = jobs.clock()](ServerJob &job) -> Result<StepOutcome> {
        job.channel = step.channel;
        BATON_CHECK(job.look());
        // It has received nothing from this master, so no relay log is lost.
        const ReplicationWords words = changeWordsFor(job);
        const QString stop = job.instance.version.isMariaDb() ? words.stopReplication() : words.stopReceiver();
        if (const Status changed = runAll(job, {stop, words.changeSettings(to.account)}); !changed.ok())
            return withoutSecret(changed.error(), to.secret);
        return pointTo(job, {job.instance.replication.master, step.starts}, clock, deadline);
    };
    const Result<StepOutcome> result = jobs.with<StepOutcome>(step.target, step.budget + 100ms, retry);
    StepOutcome outcome = result.ok() ? *result : failed(result.error());
    outcome.text += u"; its own account was denied, so it got the configured one"_s;
    return outcome;
}

} // namespace baton
