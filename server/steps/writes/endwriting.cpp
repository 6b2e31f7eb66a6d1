// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/writes/endwriting.h"

#include "model/membership/memberidentity.h"
#include "server/mysql/dialect.h"
#include "server/mysql/servererror.h"
#include "server/steps/sessions/clientsessions.h"
#include "server/steps/sessions/waitingcommits.h"
#include "server/steps/writes/disabledevents.h"

#include <QUuid>
#include <future>

namespace baton {

namespace {

constexpr Duration kMoment = 20ms;

/// A cluster that is deployed again has the same server_ids.
QString conditionFor(const Instance &demoted)
{
    return QUuid::fromString(demoted.serverUuid).isNull()
        ? QStringLiteral("@@GLOBAL.server_id = %1").arg(demoted.serverId)
        : QStringLiteral("@@GLOBAL.server_uuid = '%1'")
              .arg(QUuid::fromString(demoted.serverUuid).toString(QUuid::WithoutBraces));
}

/// Sets read_only only if the server has the demoted master's server_uuid, or else its server_id; on any other server the variable keeps its value.
QString readOnlyIf(const Instance &demoted, const FenceOptions &options)
{
    const bool super = (options.withSuper && dialectFor(demoted.version).superReadOnly) || closesToAll(demoted.version);
    const auto set = [&demoted](const QString &variable) {
        const QString wanted = demoted.serverId == 0
            ? QStringLiteral("1")
            // Both values as words: where the variable is an enumeration (MariaDB 12), numbers are refused beside them.
            : QStringLiteral("IF(%1, 'ON', IF(@@GLOBAL.%2 IN ('0', '1'), ELT(@@GLOBAL.%2 + 1, 'OFF', 'ON'),"
                             " @@GLOBAL.%2))")
                  .arg(conditionFor(demoted), variable);
        return QStringLiteral("; SET GLOBAL %1 = %2").arg(variable, wanted);
    };
    // Both, for the reason that ReplicationWords::setReadOnly() gives.
    return QStringLiteral("SET SESSION lock_wait_timeout = %1").arg(options.patienceSeconds)
        + (super ? set(QStringLiteral("super_read_only")) : QString()) + set(QStringLiteral("read_only"));
}

/// Switches semi-sync off for a moment, because a session that was ended goes on waiting for its acknowledgement inside MySQL, and holds
/// up read_only. It does so only if no client can hear of such a commit any more.
void liftSemiSync(ServerJob &job, const std::future<Status> &pending, const FenceOptions &options,
                  const InTheWay &inTheWay)
{
    const SemiSync &semiSync = job.instance.semiSync;
    if (!job.look().ok() || !dialectFor(job.instance.version).semiSyncHoldsReadOnly || !semiSync.masterEnabled
        || pending.wait_for(200ms) == std::future_status::ready)
        return;
    const bool staysOff = options.hasRejoined && job.instance.isReplica();
    if (const Status released = releaseKilledCommits(job.link, job.instance, options.patienceSeconds, staysOff);
        !released.ok())
        inTheWay(released.error().message);
}

/// Ends the sessions that the pending statement waits for, until it succeeds or gives up. Returns how many were ended.
int clearTheWay(ServerJob &job, const std::future<Status> &pending, const FenceOptions &options,
                const InTheWay &inTheWay)
{
    constexpr Duration kSurelyClosed = 300ms; // then no new commit can begin, even if the server does not show that
    int ended = 0;
    Duration pause = kMoment;
    while (pending.wait_for(pause) != std::future_status::ready) {
        const auto commits = pause < kSurelyClosed ? Unacknowledged::SparedUntilClosed : Unacknowledged::Ended;
        pause = std::min<Duration>(2 * pause, 1s);
        const Result<EndedSessions> sessions = endClientSessions(job.link, job.instance.version, commits);
        if (!sessions.ok())
            continue;
        ended += sessions->ended;
        if (!sessions->remaining.isEmpty())
            inTheWay(nameSessions(sessions->remaining));
        else if (sessions->complete)
            liftSemiSync(job, pending, options, inTheWay);
    }
    return ended;
}

/// MySQL goes on waiting for the lock after its client has gone. The statement could then stop a master that was not replaced after all.
/// Returns whether it was too late for that.
bool endGivenUpStatement(Session &another)
{
    const ServerSessions sessions = sessionsOf(another).valueOr({});
    for (const ServerSession &one : sessions.list) {
        if (one.user == sessions.account && waitsToSetReadOnly(one))
            (void)killSession(another, one.id);
    }
    return saysReadOnly(another);
}

} // namespace

bool saysReadOnly(Session &link)
{
    const Answer answer = link.ask(QStringLiteral("SELECT @@GLOBAL.read_only AS read_only"));
    return !answer.error && !answer.sets.isEmpty() && answer.sets.first().flag(u"read_only");
}

bool closesToAll(const ServerVersion &version)
{
    return dialectFor(version).superReadOnly && version.isAtLeast(5, 7);
}

Result<WritingEnded> endWriting(Session &link, const Instance &demoted, std::unique_ptr<Session> another,
                                const FenceOptions &options, const InTheWay &inTheWay)
{
    BATON_CHECK(link.open());
    ServerJob job(demoted.key, std::move(another));
    job.instance = demoted;
    int ended = 0;
    const auto makeReadOnly = [&](const Instance &server) -> Status {
        std::future<Status> pending = std::async(
            std::launch::async, [&link, statement = readOnlyIf(server, options)] { return link.execute(statement); });
        ended += clearTheWay(job, pending, options, inTheWay);
        const Status done = pending.get();
        // The second connection is open only if the server has responded while the statement waited.
        const bool mayStillWait = !done.ok() && isConnectionError(done.error().native) && job.link.opened();
        return mayStillWait && endGivenUpStatement(job.link) ? Status(Done{}) : done;
    };
    BATON_CHECK(makeReadOnly(demoted));
    bool isCurrent = job.look().ok();
    // The statement has changed nothing on a server with other ids, such as an old master that was restored from a copy.
    if (isCurrent && demoted.serverId != 0 && conditionFor(job.instance) != conditionFor(demoted)) {
        if (!isSameMember(demoted, job.instance))
            return Error{ErrorCode::Conflict,
                         QStringLiteral("another server responds there now (server_id %1), and is left alone")
                             .arg(job.instance.serverId)};
        BATON_CHECK(makeReadOnly(Instance(job.instance)));
        isCurrent = job.look().ok();
    }
    if (!isCurrent && !saysReadOnly(link))
        return Error{ErrorCode::Unreachable, QStringLiteral("it does not confirm that it is read-only")};
    QString text = QStringLiteral("made read-only");
    if (ended > 0)
        text += QStringLiteral("; %1 sessions that kept it from being so were ended").arg(ended);
    if (const Status events = endEvents(job); !events.ok())
        text += QStringLiteral("; a scheduled event is still on: %1").arg(events.error().message);
    return WritingEnded{job.instance, text, true, isCurrent};
}

} // namespace baton
