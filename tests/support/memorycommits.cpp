// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The commits of a server in memory that wait for semi-sync acknowledgements, and what their clients are told.
#include "server/mysql/dialect.h"
#include "tests/support/memoryconnection.h"

namespace baton::test {

using namespace Qt::StringLiterals;

namespace {

/// Removes the first so many commits. Returns those of applications that are still connected.
QStringList release(QList<MemoryServer::Commit> &waiting, qsizetype count)
{
    QStringList told;
    for (const MemoryServer::Commit &commit : waiting.first(count)) {
        if (commit.isOfApplication && !commit.isKilled)
            told << commit.gtid;
    }
    waiting.remove(0, count);
    return told;
}

} // namespace

bool MemoryServer::acceptsWrites(bool ofAdmin) const
{
    const auto stopsWrites = [](const auto &connection) { return connection->waitsToStopWrites(); };
    return runs && !hangs && !diskIsFull && !isLocked && !isOn(ofAdmin ? u"super_read_only"_s : u"read_only"_s)
        && std::ranges::none_of(connections, stopsWrites);
}

void MemoryServer::beginCommit(qint64 session, qint64 group, bool isOfApplication)
{
    commit();
    waiting << Commit{log.last(), session, group, steadyNow(), isOfApplication, awaitsReplicas()};
}

void MemoryServer::noteAcknowledgement(const MemoryServer &replica, const QStringList &received)
{
    const auto newest = std::find_if(waiting.rbegin(), waiting.rend(),
                                     [&received](const Commit &one) { return received.contains(one.gtid); });
    std::for_each(newest, waiting.rend(), [&replica](Commit &one) { one.acknowledgedBy.insert(replica.serverId); });
    hasTimedOut = false;
}

std::optional<SteadyTime> MemoryServer::commitTimeout() const
{
    constexpr qint64 kLongest = qint64(365) * 24 * 3600 * 1000;
    if (waiting.isEmpty() || hangs)
        return std::nullopt;
    const auto timeout = variables.find(QString::fromLatin1(semiSyncWords(!isMariaDb()).masterTimeout));
    const quint64 milliseconds = timeout == variables.end() ? kLongest : timeout->second.toULongLong();
    return waiting.first().since + std::chrono::milliseconds(std::min<quint64>(milliseconds, kLongest));
}

QStringList MemoryServer::completeCommits()
{
    if (!runs)
        waiting.clear();
    if (waiting.isEmpty() || hangs)
        return {};
    const auto isAcknowledged = [needed = size_t(std::max(1, awaitedReplicas()))](const Commit &one) {
        return one.acknowledgedBy.size() >= needed;
    };
    const qsizetype acknowledged = std::ranges::find_if_not(std::as_const(waiting), isAcknowledged) - waiting.cbegin();
    acknowledgedCommits += acknowledged;
    QStringList told = release(waiting, acknowledged);
    const std::optional<SteadyTime> timeout = commitTimeout();
    hasTimedOut = awaitsReplicas() && (hasTimedOut || (timeout && steadyNow() >= *timeout));
    if (awaitedReplicas() > 0)
        return told;
    unacknowledgedCommits += std::ranges::count(std::as_const(waiting), true, &Commit::isSemiSync);
    return told + release(waiting, waiting.size());
}

QStringList MemoryServer::killCommit(qint64 session)
{
    const auto killed = std::ranges::find(waiting, session, &Commit::session);
    if (killed == waiting.end())
        return {};
    killed->isKilled = true;
    if (!isMariaDb() || killed != waiting.begin())
        return {};
    const auto size = std::ranges::count(std::as_const(waiting), killed->group, &Commit::group);
    unacknowledgedCommits += size;
    return release(waiting, size);
}

GtidSet MemoryServer::committed() const
{
    GtidSet visible = executed;
    for (const Commit &one : waiting)
        visible = visible.subtracted(setOf(one.gtid));
    return visible;
}

} // namespace baton::test
