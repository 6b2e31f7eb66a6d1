// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/matching.h"

#include "model/gtid/transactions.h"
#include "server/mysql/logs/logorder.h"
#include "server/mysql/logs/logsearch.h"
#include "server/steps/replication/draining.h"
#include "server/steps/replication/waitingsteps.h"

#include <thread>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Result<LogOrder> logOrderOf(ServerJobs &jobs, const InstanceKey &key, const std::optional<QString> &channel = {})
{
    constexpr Duration kLook = 2s;
    return jobs.with<LogOrder>(key, kLook, [channel](ServerJob &job) -> Result<LogOrder> {
        job.channel = channel;
        BATON_CHECK(job.look());
        BATON_TRY(setting, reorderingSetting(job.link, job.instance.version));
        return LogOrder{job.instance, setting};
    });
}

/// The position in the other server's binlog up to which this server has executed the same.
Result<Coordinates> samePlace(ServerJob &job, Session &other, bool relayOnly, const Policy &policy)
{
    BATON_TRY(from, deedsOf(job.link, job.instance, policy.logChunk, relayOnly));
    if (from.kind == LogKind::Binary)
        from.upTo = job.instance.binlog;
    BATON_TRY(to, binaryLogs(other, policy.logChunk));
    return correlate(from, to, *policy.pseudoGtid, policy.skipBinlogEvents);
}

Result<Coordinates> placeByEntries(ServerJobs &jobs, const Step &step, const StepOptions &options)
{
    const Policy &policy = options.policy;
    const Deadline patience{jobs.clock().now() + policy.drainTimeout};
    BATON_TRY(replica, logOrderOf(jobs, step.target, step.channel));
    while (true) {
        BATON_TRY(master, logOrderOf(jobs, step.other));
        if (options.promotion.successor == step.other) // it may have forgotten its master by now
            master.server.replication.master = options.promotion.oldMaster;
        BATON_CHECK(checkSameOrder(replica, master, [&jobs](const InstanceKey &key) { return logOrderOf(jobs, key); }));
        // The relay log has the events as the master wrote them: in its format and order, and without those of other masters.
        const bool relayOnly = replica.server.binlogFormat != master.server.binlogFormat
            || replica.server.isMultiSource() || !replica.reordering.isEmpty();
        Result<Coordinates> place = jobs.with<Coordinates>(
            step.target, step.budget,
            [line = jobs.lineTo(step.other), step, policy, relayOnly](ServerJob &job) -> Result<Coordinates> {
                job.channel = step.channel;
                BATON_CHECK(job.look());
                return samePlace(job, *line.connect(), relayOnly, policy);
            });
        // The entry that is looked for may be among the transactions that `step.other` has not applied yet.
        const bool willCome = !place.ok()
            && (place.error().code == ErrorCode::Timeout
                || (place.error().code == ErrorCode::NotFound && !hasAppliedAll(master.server)));
        if (!willCome || patience.passed(jobs.clock().now()))
            return place;
        std::this_thread::sleep_for(50ms);
    }
}

/// Whether the replica has applied exactly as much of the old master's binlog as the successor had. If it has received that much, it applies
/// it first. Not on MariaDB, where the successor may have fetched more by GTID.
Result<bool> reachesPromotion(ServerJob &job, const Step &step, const PromotionPoint &point, const Clock &clock)
{
    job.channel = step.channel;
    BATON_CHECK(job.look());
    const Replication &link = job.instance.replication;
    if (job.instance.version.isMariaDb() || link.master != point.oldMaster || link.read < point.executed
        || runningThreads(link) != Threads::None)
        return false;
    if (link.executed < point.executed && link.sqlDelay == 0 && step.starts == Threads::Both) {
        SqlThreadWatch watch(clock, Deadline{clock.now() + step.budget / 2});
        const Status applied = watch.report(drain(job, {}, watch)).status;
        BATON_CHECK(stopThreads(job));
        if (!applied.ok())
            return applied.error();
        BATON_CHECK(job.look());
    }
    return link.executed == point.executed;
}

} // namespace

PromotionPoint promotionPointIn(const QList<StepRecord> &steps, const InstanceKey &successor)
{
    PromotionPoint point;
    for (const StepRecord &record : steps) {
        const QJsonObject &prior = record.prior;
        if (record.step.kind != StepKind::SetWriteable || record.step.target != successor
            || !prior.value(u"readOnly").toBool())
            continue;
        const auto master = InstanceKey::parse(prior.value(u"master").toString());
        const auto executed = Coordinates::parse(prior.value(u"executed").toString());
        if (master.ok() && executed.ok() && !executed->isEmpty())
            point = {successor, *master, *executed};
    }
    return point;
}

Result<Place> matchedPlace(ServerJobs &jobs, const Step &step, const StepOptions &options)
{
    if (!options.policy.pseudoGtid)
        return Error{ErrorCode::Conflict, u"PseudoGTIDPattern is not set"_s};
    const Result<Coordinates> place = placeByEntries(jobs, step, options);
    if (place.ok())
        return Place{*place};
    const auto reaches = [step, point = options.promotion, &clock = jobs.clock()](ServerJob &job) {
        return reachesPromotion(job, step, point, clock);
    };
    if (options.promotion.successor == step.other && !options.promotedAt.isEmpty()
        && jobs.with<bool>(step.target, step.budget, reaches).valueOr(false))
        return Place{options.promotedAt};
    return place.error().within(u"%1 below %2"_s.arg(step.target.toString(), step.other.toString()));
}

} // namespace baton
