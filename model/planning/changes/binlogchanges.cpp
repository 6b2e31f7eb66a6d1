// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/singlestep.h"
#include "model/text/simpleduration.h"

namespace baton {

/// Names a replica that may still need binary logs before `file`; empty when none does.
static Phrase needsOlderThan(const Change &change, const Coordinates &file)
{
    for (const ServerPtr &replica : change.fleet.replicasOf(change.server->key())) {
        const Coordinates &executed = replica->instance.replication.executed;
        if (executed.isEmpty() || executed < file || executed == file)
            return executed.isEmpty()
                ? Phrase(u"it is not known how far %1 has applied it").arg(replica->key().toString())
                : Phrase(u"%1 has applied it up to %2").arg(replica->key().toString(), executed.toString());
    }
    return {};
}

/// `mysql-bin` of `mysql-bin.000042`.
QString logStem(const Coordinates &place)
{
    return place.file.section(u'.', 0, -2);
}

Status flushLogs(const Change &change)
{
    say(change, QStringLiteral("Flush the binary logs of %1."));
    BATON_CHECK(answersNow(*change.server));
    const Coordinates now = change.server->instance.binlog;
    const Coordinates until{change.order.value, 0};
    constexpr int kMost = 1000;
    if (!until.isEmpty()
        && (logStem(until) != logStem(now) || until.fileNumber() < now.fileNumber()
            || until.fileNumber() > now.fileNumber() + kMost))
        return cannotPlan(u"binlog-out-of-range",
                          QStringLiteral("%1 writes to %2 now; name that one or a later one, at most %3 further"),
                          {change.name(), now.file, QString::number(kMost)});
    Step &flush = only(change, QStringLiteral("Flush binary logs"), StepKind::FlushLogs,
                       QStringLiteral("The operator requested this change."));
    flush.text = until.file;
    flush.budget = kWriteBudget;
    return Done{};
}

std::optional<Duration> ageOfLogs(const QString &value)
{
    const Result<Duration> age = parseSimpleDuration(value);
    return age.ok() && !value.isEmpty() ? std::optional(*age) : std::nullopt;
}

Status purgeLogs(const Change &change)
{
    say(change, QStringLiteral("Purge binary logs of %1."));
    BATON_CHECK(answersNow(*change.server));
    const QString &asked = change.order.value;
    const std::optional<Duration> age = ageOfLogs(asked);
    // A log that is closed between this plan and its step must be too young to be deleted.
    if (age && *age < 1h)
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("an age of binary logs is 1h or more; to delete younger ones, name a log"), 0};
    const Coordinates now = change.server->instance.binlog;
    // Only the server knows how old its logs are, so an age is checked as if it reached up to the newest.
    const Coordinates first{age || asked == u"latest" ? now.file : asked, 0};
    if (first.isEmpty())
        return Error{ErrorCode::InvalidArgument,
                     Phrase(u"%1 needs the first binary log that is to stay: -binlog %2, or latest")
                         .arg(change.order.command, now.file),
                     0};
    if (logStem(first) != logStem(now) || first.fileNumber() > now.fileNumber())
        return cannotPlan(u"no-such-binlog", QStringLiteral("%1 has no binary log %2; its newest is %3"),
                          {change.name(), first.file, now.file});
    const Phrase needed = change.order.force ? Phrase() : needsOlderThan(change, first);
    if (!needed.isEmpty())
        return cannotPlan(u"binlog-needed", QStringLiteral("a replica may need what is before %1: %2"),
                          {first.file, needed});
    Step &purge = only(change, QStringLiteral("Purge binary logs"), StepKind::PurgeLogs,
                       age ? Phrase(u"Those written to within the last %1 stay.").arg(asked)
                           : Phrase(u"%1 is the first one that stays.").arg(first.file));
    purge.text = age ? asked : first.file;
    purge.budget = kWriteBudget;
    return Done{};
}

} // namespace baton
