// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/sessions/waitingcommits.h"

#include "server/mysql/dialect.h"
#include "server/steps/replication/tending.h"
#include "server/steps/sessions/changelock.h"
#include "server/steps/sessions/clientsessions.h"

#include <thread>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

bool isDumpThread(const ServerSession &one)
{
    return one.command.startsWith(u"Binlog Dump");
}

/// A session in a commit group can show many states, so only those count as safe that no committing session has.
bool mayBeCommitting(const ServerSession &one)
{
    static const QStringList kReading{u"Sending data"_s, u"Writing to net"_s, u"User sleep"_s,
                                      u"Creating sort index"_s};
    const bool reads = one.statement.startsWith(u"SELECT", Qt::CaseInsensitive) && kReading.contains(one.state);
    return !one.isServersOwn() && one.command != u"Sleep" && one.command != u"Killed" && !reads
        && one.user != u"unauthenticated user";
}

/// A condition for failUnless().
QString sessionIs(qint64 id, const QString &condition)
{
    return u"EXISTS (SELECT 1 FROM information_schema.PROCESSLIST WHERE ID = %1 AND %2)"_s.arg(QString::number(id),
                                                                                               condition);
}

} // namespace

bool waitsBehindCommits(StepKind kind)
{
    using enum StepKind;
    return kind == FlushLogs || kind == PurgeLogs || kind == InjectEmpty || kind == ReleaseCommits;
}

Status releaseKilledCommits(Session &session, const Instance &master, int patienceSeconds, bool staysOff)
{
    BATON_CHECK(checkNoXProtocolClient(session, master.version));
    BATON_TRY(sessions, sessionsOf(session));
    const auto fence = std::ranges::find_if(sessions.list, waitsToSetReadOnly);
    if (fence == sessions.list.end())
        return Done{};
    for (const ServerSession &one : std::as_const(sessions.list)) {
        const bool commits = awaitsAcknowledgement(one) || one.state == u"waiting for handler commit";
        if (commits && mayBeCommitting(one))
            BATON_CHECK(killSession(session, one.id));
    }
    // Once the SET has timed out, new clients commit. Baton may be suspended or its request delayed for longer than that, so the server
    // checks that the SET still waits and has time left. It also switches semi-sync on again without Baton.
    constexpr int kMarginSeconds = 2;
    const QString stillWaits = sessionIs(fence->id,
                                         u"STATE LIKE 'Waiting for%lock' AND TIME <= "_s
                                             + QString::number(std::max(1, patienceSeconds - kMarginSeconds)));
    const bool sourceWords = master.semiSync.sourceWords;
    QStringList request{failUnless(stillWaits), ReplicationWords::setSemiSyncMaster(sourceWords, false),
                        u"DO SLEEP(0.25)"_s};
    if (staysOff)
        request << failUnless(u"@@GLOBAL.read_only = 0"_s);
    request << ReplicationWords::setSemiSyncMaster(sourceWords, true);
    (void)session.execute(request.join(u"; "));
    return Done{};
}

QString failIfAwaitsAcknowledgement(qint64 id)
{
    return failUnless(sessionIs(id, u"STATE LIKE 'Waiting for semi-sync%'"_s) + u" = 0"_s);
}

Status requestAcknowledgement(ServerJob &job)
{
    BATON_TRY(sessions, sessionsOf(job.link));
    qint64 newestRequest = 0, newestDumpThread = 0;
    for (const ServerSession &one : std::as_const(sessions.list)) {
        if (isRequestOfBaton(one))
            newestRequest = std::max(newestRequest, one.id);
        else if (isDumpThread(one))
            newestDumpThread = std::max(newestDumpThread, one.id);
    }
    // Each request keeps a connection until it is acknowledged. Only a replica that has reconnected since needs another one.
    return newestRequest > newestDumpThread ? Status(Done{}) : releaseCommits(job).status;
}

Result<int> unblockBinaryLog(ServerJob &job)
{
    BATON_TRY(sessions, sessionsOf(job.link));
    const QList<ServerSession> &all = sessions.list;
    const auto leader = std::ranges::find_if(all, awaitsAcknowledgement);
    if (leader == all.end() || leader->isServersOwn() || leader->seconds < 2)
        return 0;
    const auto hasReconnected = [&leader](const ServerSession &one) {
        return isDumpThread(one) && one.seconds >= 1 && one.seconds <= leader->seconds;
    };
    const auto isBlockedRequest = [](const ServerSession &one) {
        return isRequestOfBaton(one) && one.seconds >= 1 && !awaitsAcknowledgement(one);
    };
    if (std::ranges::none_of(all, hasReconnected) || std::ranges::none_of(all, isBlockedRequest))
        return 0;
    // The leader waits for its whole group, whose other clients get OK when it ends. So it is killed last, and only after all others.
    int killed = 0;
    for (const ServerSession &one : all) {
        const bool isOwnQuery = one.user == sessions.account && one.seconds == 0;
        if (one.id == leader->id || !mayBeCommitting(one) || isRequestOfBaton(one) || isOwnQuery)
            continue;
        BATON_CHECK(killSession(job.link, one.id));
        ++killed;
    }
    BATON_CHECK(killSession(job.link, leader->id));
    return killed + 1;
}

Result<bool> isSendingEvent(ServerJob &job)
{
    BATON_TRY(sessions, sessionsOf(job.link));
    return std::ranges::any_of(sessions.list, [](const ServerSession &one) {
        return isDumpThread(one) && (one.state == u"Writing to net" || one.state == u"Sending to client");
    });
}

Result<bool> isReceivingData(ServerJob &job)
{
    constexpr Duration kWatchFor = 250ms;
    constexpr qint64 kLeastBytes = 25'000;
    const auto bytesReceived = [&job]() -> Result<qint64> {
        const Answer answer = job.link.ask(u"SHOW GLOBAL STATUS LIKE 'Bytes_received'"_s);
        return answer.error ? Result<qint64>(*answer.error) : answer.sets.value(0).number(u"Value");
    };
    BATON_TRY(before, bytesReceived());
    std::this_thread::sleep_for(kWatchFor);
    BATON_TRY(after, bytesReceived());
    return after - before >= kLeastBytes;
}

} // namespace baton
