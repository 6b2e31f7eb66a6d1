// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/serverjobs.h"

#include "model/topology/multisource.h"
#include "server/mysql/servererror.h"

namespace baton {

static QString lockQuestion(int seconds)
{
    return QStringLiteral("SELECT GET_LOCK('baton-change', %1) AS is_taken, IS_USED_LOCK('baton-change') AS holder")
        .arg(seconds);
}

void PermittedSession::forgetAlong()
{
    m_along.clear();
    m_responses.clear();
}

/// Ends in an error unless this session has got the lock: 2 is no value of autocommit. NULL would switch it off.
static QString lockOrFail()
{
    return lockQuestion(0)
        + QStringLiteral("; SET SESSION autocommit = IF(IS_USED_LOCK('baton-change') = CONNECTION_ID(), 1, 2)");
}

Answer PermittedSession::ask(const QString &statements)
{
    if (m_respondedOn == m_session->opened() && m_responses.contains(statements))
        return m_responses.value(statements);
    Answer answer = m_along.isEmpty() ? m_session->ask(statements) : askWithAlong(statements);
    m_askedWithLock = holdsLock() ? std::optional(std::chrono::steady_clock::now()) : std::nullopt;
    return answer;
}

Answer PermittedSession::askWithAlong(const QString &statements)
{
    const QStringList along = std::exchange(m_along, {});
    Answer answer = m_session->ask((along + QStringList{statements}).join(u"; "));
    m_responses.clear();
    m_respondedOn = m_session->opened();
    for (const QString &question : along) {
        const qsizetype count = question.count(u"; ") + 1;
        const bool isMissing = answer.sets.size() < count;
        if (isMissing && answer.error && (answer.error->code != ErrorCode::Refused || !m_respondedOn))
            return {{}, answer.error};
        if (question == lockOrFail() && (isMissing || !answer.sets.first().flag(u"is_taken"))) {
            const Status locked = beginExclusive();
            return locked.ok() ? m_session->ask(statements) : Answer{{}, locked.error()};
        }
        // The server has skipped everything after a question that it refused.
        if (isMissing)
            return m_session->ask(statements);
        if (question == lockOrFail())
            m_exclusive = m_respondedOn;
        m_responses.insert(question, {answer.sets.first(count), {}});
        answer.sets.remove(0, count);
    }
    return answer;
}

void PermittedSession::askForLockAlong()
{
    m_along.prepend(lockOrFail());
}

bool PermittedSession::hasJustAskedWithLock() const
{
    return m_askedWithLock && opened() && *opened() <= *m_askedWithLock
        && std::chrono::steady_clock::now() - *m_askedWithLock < roundTrip() / 4;
}

Status PermittedSession::execute(const QString &statement)
{
    forgetAlong();
    m_askedWithLock.reset();
    if (m_permit)
        BATON_CHECK(m_permit());
    if (m_exclusive && m_exclusive != m_session->opened())
        return Error{ErrorCode::Unreachable,
                     QStringLiteral("the connection was lost, and with it the lock baton-change"), 0};
    return m_session->execute(statement);
}

Status PermittedSession::beginExclusive(const std::function<bool()> &mayEndHolder)
{
    constexpr int kNoSuchThread = 1094;
    forgetAlong();
    const auto take = [this](int seconds) { return m_session->ask(lockQuestion(seconds)); };
    const bool wasOpen = m_session->opened().has_value();
    Answer answer = take(0);
    if (wasOpen && answer.error
        && isConnectionError(answer.error->native)) // an idle connection may have been closed meanwhile
        answer = take(0);
    if (!answer.error && !answer.sets.first().flag(u"is_taken")) {
        if (mayEndHolder && !mayEndHolder())
            return Error{ErrorCode::Forbidden, QStringLiteral("a plan holds the lock baton-change"), 0};
        const Status ended = execute(QStringLiteral("KILL %1").arg(answer.sets.first().number(u"holder")));
        if (!ended.ok() && ended.error().native != kNoSuchThread)
            return ended.error().within(QStringLiteral("another session holds the lock baton-change"));
        answer = take(2);
    }
    if (answer.error)
        return *answer.error;
    if (!answer.sets.first().flag(u"is_taken"))
        return Error{ErrorCode::Conflict,
                     QStringLiteral("session %1 holds the lock baton-change, and does not end")
                         .arg(answer.sets.first().number(u"holder")),
                     0};
    m_exclusive = m_session->opened();
    return Done{};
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

std::shared_ptr<ServerJob> ServerJobs::take(const InstanceKey &key)
{
    const std::lock_guard lock(m_mutex);
    m_inUse << key;
    const std::shared_ptr<ServerJob> job = m_free.contains(key) ? m_free.take(key) : newJob(key);
    job->channel.reset();
    job->needsSemiSync = false;
    job->link.endExclusive();
    job->link.forgetAlong();
    job->link.permitBy(m_permit);
    return job;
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

void ServerJobs::give(const InstanceKey &key, std::shared_ptr<ServerJob> job)
{
    const std::lock_guard lock(m_mutex);
    m_inUse.removeOne(key);
    if (job)
        m_free.insert(key, std::move(job));
}

void ServerJobs::endSessions()
{
    const std::lock_guard lock(m_mutex);
    m_free.clear();
}

} // namespace baton
