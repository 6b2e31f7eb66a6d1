// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/unfinishedtransaction.h"

#include "model/gtid/transactions.h"
#include "server/steps/sessions/clientsessions.h"

#include <algorithm>
#include <thread>

namespace baton {

namespace {

/// Whether a session is a busy applier thread: not a receiver, nor an applier that waits for more.
bool isBusyApplier(const ServerSession &one)
{
    return one.user == u"system user" && one.command != u"Daemon" && one.command != u"Slave_IO" && !one.state.isEmpty()
        && !one.state.contains(u"has read all relay log", Qt::CaseInsensitive)
        && !one.state.startsWith(u"Waiting for an event from Coordinator", Qt::CaseInsensitive)
        && !one.state.startsWith(u"Waiting for work from SQL thread", Qt::CaseInsensitive);
}

/// MySQL 5.7: whether a worker has begun a transaction. Coordinates alone do not tell: they lag until the next checkpoint.
bool hasOpenTransaction(ServerJob &job)
{
    const Answer answer = job.link.ask(QStringLiteral("SELECT @@GLOBAL.gtid_owned AS owned; "
                                                      "SHOW GLOBAL STATUS LIKE 'Ongoing_anonymous_transaction_count'"));
    return answer.sets.size() == 2
        && (!answer.sets.first().text(u"owned").isEmpty() || answer.sets.last().number(u"Value") > 0);
}

/// The session of the coordinator whose receiver was stopped, or lost its master, within a transaction.
/// MySQL 5.7 does not show a partly received transaction, so there any open one counts.
std::optional<qint64> coordinatorOfUnfinished(ServerJob &job)
{
    const Replication &link = job.instance.replication;
    const ServerVersion &version = job.instance.version;
    const bool showsQueueing = dialectFor(version).rights == RightsFamily::MySql8;
    // Coordinates are cheap to compare, and differ whenever something is left over.
    const bool mayHold = !version.isMariaDb() && version.isAtLeast(5, 7) && link.ioThread != ThreadState::Running
        && link.sqlThread == ThreadState::Running && link.read != link.executed;
    if (!mayHold || (!showsQueueing && !hasOpenTransaction(job)))
        return std::nullopt;
    const Answer answer = job.link.ask(
        QStringLiteral(
            "SELECT thread.PROCESSLIST_ID AS coordinator FROM performance_schema.replication_connection_status "
            "AS receiver JOIN performance_schema.replication_applier_status_by_coordinator AS applier "
            "ON applier.CHANNEL_NAME = receiver.CHANNEL_NAME JOIN performance_schema.threads AS thread "
            "ON thread.THREAD_ID = applier.THREAD_ID WHERE receiver.CHANNEL_NAME = %1 "
            "AND receiver.SERVICE_STATE <> 'ON'%2")
            .arg(sqlQuoted(link.channel),
                 showsQueueing ? QStringLiteral(" AND receiver.QUEUEING_TRANSACTION <> ''") : QString()));
    if (answer.error || answer.sets.isEmpty() || answer.sets.first().isEmpty())
        return std::nullopt;
    return answer.sets.first().number(u"coordinator");
}

} // namespace

Result<bool> areAppliersIdle(ServerJob &job)
{
    if (!job.instance.replication.applierHasReadAll)
        return false;
    BATON_TRY(sessions, sessionsOf(job.link));
    return std::none_of(sessions.list.cbegin(), sessions.list.cend(), isBusyApplier);
}

bool holdsUnfinished(ServerJob &job)
{
    return coordinatorOfUnfinished(job).has_value();
}

Status dropUnfinished(ServerJob &job)
{
    const std::optional<qint64> coordinator = coordinatorOfUnfinished(job);
    // While it applies whole transactions, it stops after one of them.
    const bool hasOnlyThat =
        coordinator && (job.instance.usesGtid() ? hasAppliedAll(job.instance) : areAppliersIdle(job).valueOr(false));
    if (!hasOnlyThat)
        return Done{};
    const Status killed = job.link.execute(QStringLiteral("KILL %1").arg(*coordinator));
    if (!killed.ok())
        return killed.error().within(
            QStringLiteral("the SQL thread of %1 waits for the rest of a transaction for a minute, unless Baton's "
                           "account has SYSTEM_USER there")
                .arg(job.instance.key.toString()));
    // A STOP that comes before the coordinator has ended makes it wait after all.
    constexpr int kLooks = 400;
    for (int looks = 0; looks < kLooks && job.instance.replication.sqlThread == ThreadState::Running; ++looks) {
        std::this_thread::sleep_for(5ms);
        BATON_CHECK(job.look());
    }
    return Done{};
}

} // namespace baton
