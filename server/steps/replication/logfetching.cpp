// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/logfetching.h"

#include "model/gtid/transactions.h"
#include "server/steps/replication/draining.h"
#include "server/steps/replication/waitingsteps.h"

namespace baton {

namespace {

Received appliedBy(const Instance &instance)
{
    const MariaDbGtidPosition position = MariaDbGtidPosition::parse(instance.gtidExecuted).valueOr({});
    return {countingOf(instance), GtidSet::parse(instance.gtidExecuted).valueOr({}), position, {}};
}

/// Statements that let the hooks write, and write correctly, and those that restore the server afterwards.
struct Opening {
    QStringList open, close;
};

/// MySQL needs super_read_only off. MariaDB needs gtid_strict_mode, with which it refuses transactions that it has already.
Result<Opening> openingOf(ServerJob &job)
{
    if (!job.instance.version.isMariaDb())
        return job.instance.superReadOnly ? Opening{{QStringLiteral("SET GLOBAL super_read_only = 0")},
                                                    {QStringLiteral("SET GLOBAL super_read_only = 1")}}
                                          : Opening{};
    const Answer answer = job.link.ask(QStringLiteral("SELECT @@GLOBAL.gtid_strict_mode AS strict"));
    if (answer.error)
        return *answer.error;
    return answer.sets.first().number(QStringLiteral("strict"), 0) != 0
        ? Opening{}
        : Opening{{QStringLiteral("SET GLOBAL gtid_strict_mode = 1")},
                  {QStringLiteral("SET GLOBAL gtid_strict_mode = 0")}};
}

/// Adds what the hooks wrote to gtid_slave_pos. MariaDB does not count writes of clients
/// there, and would apply these transactions a second time if the server replicated again.
Status countAsReplicated(ServerJob &job, const QString &binlogBefore)
{
    const Instance &instance = job.instance;
    if (!instance.version.isMariaDb() || instance.gtidBinlogPos == binlogBefore)
        return Done{};
    BATON_CHECK(whileStanding(job, [&]() -> Status {
        const auto logged = MariaDbGtidPosition::parse(instance.gtidBinlogPos).valueOr({});
        const auto applied = MariaDbGtidPosition::parse(instance.gtidExecuted).valueOr({});
        return job.link.execute(
            QStringLiteral("SET GLOBAL gtid_slave_pos = %1").arg(sqlQuoted(applied.merged(logged).toString())));
    }));
    return job.look();
}

} // namespace

StepOutcome fetchFromLogs(ServerJob &job, const Coordinates &from, const StepOptions &options, const Clock &clock,
                          Deadline deadline)
{
    const Received before = appliedBy(job.instance);
    const QString binlogBefore = job.instance.gtidBinlogPos;
    return withoutAcknowledgements(job, [&]() -> StepOutcome {
        const Result<Opening> opening = openingOf(job);
        if (!opening.ok())
            return failed(opening.error());
        if (const Status opened = runAll(job, opening->open); !opened.ok())
            return failed(opened.error());
        const Status fetched = options.fetchFromLogs(from, deadline.left(clock.now()));
        for (const Status &done : {runAll(job, opening->close), job.look(), countAsReplicated(job, binlogBefore)}) {
            if (!done.ok())
                return failed(done.error());
        }
        const Received after = appliedBy(job.instance);
        const qint64 count = countMissing(before, after);
        const QString brought = count == 0
            ? QStringLiteral("the logs gave nothing that %1 had not").arg(job.instance.key.toString())
            : QStringLiteral("fetched %1: %2").arg(transactionsText(count), describeMissing(before, after));
        return fetched.ok() ? StepOutcome{Done{}, brought}
                            : failed(fetched.error().within(count == 0 ? QStringLiteral("not fetched") : brought));
    });
}

} // namespace baton
