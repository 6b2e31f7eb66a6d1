// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/serverjobs.h"

#include "model/topology/multisource.h"
#include "server/mysql/servererror.h"
#include "server/steps/sessions/changelock.h"

namespace baton {

void PermittedSession::forgetPrefetched()
{
    m_takesLockNext = false;
    m_toPrefetch.clear();
    m_prefetched.clear();
}

static Error givenUp()
{
    return {ErrorCode::Timeout, QStringLiteral("its time limit has passed")};
}

void PermittedSession::giveUp()
{
    m_isGivenUp = true;
    m_cancel();
}

Answer PermittedSession::ask(const QString &statements)
{
    if (m_isGivenUp)
        return {{}, givenUp()};
    if (m_prefetchedOn == m_session->opened() && m_prefetched.contains(statements))
        return m_prefetched.value(statements);
    const bool isAlone = !m_takesLockNext && m_toPrefetch.isEmpty();
    Answer answer = isAlone ? m_session->ask(statements) : askCombined(statements);
    m_askedWithLock = holdsLock() ? std::optional(std::chrono::steady_clock::now()) : std::nullopt;
    return answer;
}

/// One request with the lock, the queries to prefetch, and `statements`. The server skips everything after a statement that it refuses.
Answer PermittedSession::askCombined(const QString &statements)
{
    const QStringList lock = std::exchange(m_takesLockNext, false) ? takeChangeLockOrFail() : QStringList();
    const QList<QStringList> queries = std::exchange(m_toPrefetch, {});
    QStringList request = lock;
    for (const QStringList &query : queries)
        request << query;
    Answer answer = m_session->ask((request + QStringList{statements}).join(u"; "));
    m_prefetched.clear();
    m_prefetchedOn = m_session->opened();
    const bool isLost = answer.error && (answer.error->code != ErrorCode::Refused || !m_prefetchedOn);
    if (isLost && answer.sets.size() < request.size())
        return {{}, answer.error};
    if (!lock.isEmpty()) {
        if (answer.sets.size() < lock.size() || !answer.sets.first().flag(u"is_taken")) {
            const Status locked = beginExclusive();
            return locked.ok() ? m_session->ask(statements) : Answer{{}, locked.error()};
        }
        m_exclusive = m_lockedOn = m_prefetchedOn;
        answer.sets.remove(0, lock.size());
    }
    for (const QStringList &query : queries) {
        if (answer.sets.size() < query.size())
            return m_session->ask(statements);
        m_prefetched.insert(query.join(u"; "), {answer.sets.first(query.size()), {}});
        answer.sets.remove(0, query.size());
    }
    return answer;
}

bool PermittedSession::isLastReadCurrent() const
{
    return m_askedWithLock && opened() && *opened() <= *m_askedWithLock
        && std::chrono::steady_clock::now() - *m_askedWithLock < roundTrip() / 4;
}

Status PermittedSession::execute(const QString &statement)
{
    forgetPrefetched();
    m_askedWithLock.reset();
    if (m_permit)
        BATON_CHECK(m_permit());
    if (m_isGivenUp || std::chrono::steady_clock::now() > m_limit.load())
        return givenUp();
    if (m_exclusive && m_exclusive != m_session->opened())
        return Error{ErrorCode::Unreachable,
                     QStringLiteral("the connection was lost, and with it the lock baton-change"), 0};
    return m_session->execute(statement);
}

Status PermittedSession::beginExclusive(const std::function<bool()> &mayEndHolder)
{
    forgetPrefetched();
    m_exclusive.reset();
    BATON_TRY(isTaken, takeChangeLock(*this, mayEndHolder));
    m_lacksUserLocks = !isTaken;
    if (isTaken)
        m_exclusive = m_lockedOn = m_session->opened();
    return Done{};
}

Status PermittedSession::releaseLock()
{
    m_exclusive.reset();
    const auto lockedOn = std::exchange(m_lockedOn, {});
    return lockedOn && lockedOn == m_session->opened() ? releaseChangeLock(*this) : Status(Done{});
}

Status ServerJob::look(Extent extent)
{
    memory.extent = extent;
    const bool wasOpen = link.opened().has_value();
    ProbeResult result = probe(link, memory, instance);
    // An idle connection may have been closed meanwhile.
    if (wasOpen && !result.answered && result.error && isConnectionError(result.error->native))
        result = probe(link, memory, instance);
    if (result.answered)
        instance = channel ? seenThrough(result.instance, *channel) : result.instance;
    if (result.complete)
        return Done{};
    return result.error.value_or(Error{ErrorCode::Internal, QStringLiteral("incomplete response"), 0});
}

Status ServerJob::lookWithLock(Extent extent)
{
    link.takeLockInNextRequest();
    BATON_CHECK(look(extent));
    if (link.holdsLock() || link.lacksUserLocks())
        return Done{};
    // The look has had to reconnect. Its result counts only if the lock came first.
    BATON_CHECK(link.beginExclusive());
    return look(extent);
}

std::shared_ptr<ServerJob> ServerJobs::take(const InstanceKey &key, Work kind)
{
    const std::lock_guard lock(m_mutex);
    m_inUse << key;
    const bool onlyReads = kind != Work::Step && m_reserved.contains(key);
    auto &free = onlyReads ? m_freeToRead : m_free;
    const std::shared_ptr<ServerJob> job = free.contains(key) ? free.take(key) : newJob(key);
    job->onlyReads = onlyReads;
    job->channel.reset();
    job->isUnderPolicy = job->needsSemiSync = false;
    job->link.endExclusive();
    job->link.forgetPrefetched();
    job->link.permitBy(m_permit);
    return job;
}

void ServerJobs::reserve(const QList<InstanceKey> &keys)
{
    const std::lock_guard lock(m_mutex);
    m_reserved << keys;
}

void ServerJobs::unreserve(const QList<InstanceKey> &keys)
{
    const std::lock_guard lock(m_mutex);
    for (const InstanceKey &key : keys) {
        m_reserved.removeOne(key);
        m_freeToRead.remove(key);
    }
}

void ServerJobs::permitBy(PermittedSession::Permit permit)
{
    const std::lock_guard lock(m_mutex);
    m_permit = std::move(permit);
}

std::shared_ptr<ServerJob> ServerJobs::newJob(const InstanceKey &key) const
{
    const auto job = std::make_shared<ServerJob>(key, m_connect(key, m_options));
    job->memory = forAnotherConnection(m_recall(key));
    return job;
}

void ServerJobs::connectAhead(const InstanceKey &key)
{
    std::unique_lock lock(m_mutex);
    if (m_free.contains(key) || m_inUse.contains(key))
        return;
    const std::shared_ptr<ServerJob> job = newJob(key);
    std::promise<void> opened;
    job->opening = opened.get_future();
    m_free.insert(key, job);
    lock.unlock();
    (void)job->link.open();
    opened.set_value();
}

Duration ServerJobs::roundTripTo(const InstanceKey &key)
{
    const std::lock_guard lock(m_mutex);
    const std::shared_ptr<ServerJob> idle = m_free.value(key);
    return idle ? idle->link.roundTrip() : m_connect(key, m_options)->roundTrip();
}

void ServerJobs::give(const InstanceKey &key, const std::shared_ptr<ServerJob> &job)
{
    const std::lock_guard lock(m_mutex);
    m_inUse.removeOne(key);
    if (job)
        (job->onlyReads ? m_freeToRead : m_free).insert(key, job);
}

void ServerJobs::endSessions()
{
    const std::lock_guard lock(m_mutex);
    m_free.clear();
}

} // namespace baton
