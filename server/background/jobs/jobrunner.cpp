// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/jobs/jobrunner.h"

#include "server/core/log.h"
#include "server/mysql/servererror.h"
#include "server/usecases/marking.h"

namespace baton {

using namespace Qt::StringLiterals;

/// A new leader first probes the servers and publishes the masters, without which a switchover would hold no traffic.
constexpr Duration kLeaderSettles = 5s;
/// It outlasts a pause over a weekend.
constexpr Duration kRestartDowntime = 72h;
/// Within the 90 s after which systemd kills Baton.
constexpr Duration kHookGraceAtStop = 60s;

static bool hasWork(const Job &job, Wall now)
{
    if (job.state == JobState::Scheduled)
        return now >= job.order.at;
    return job.isActive();
}

void JobRunner::noteLeaderChange()
{
    m_parts.book.follow(false);
    m_leadsSince = m_parts.clock.now();
}

/// Jobs are stored with milliseconds, and are compared with what was stored.
Wall JobRunner::wall() const
{
    return std::chrono::floor<std::chrono::milliseconds>(m_parts.clock.wall());
}

void JobRunner::tick(bool leads)
{
    m_parts.book.follow(leads);
    const Mono now = m_parts.clock.now();
    const auto jobs = m_parts.book.held();
    if (!leads || !jobs || now - m_leadsSince.load() < kLeaderSettles || m_parts.book.rules()->policy.noop)
        return;
    const std::lock_guard lock(m_mutex);
    for (const Job &job : *jobs) {
        if (!hasWork(job, wall()) || m_busy.contains(job.id))
            continue;
        m_busy.insert(job.id);
        m_pool.post([this, id = job.id] {
            while (!isStopping() && advance(id)) {
            }
            const std::lock_guard done(m_mutex);
            m_busy.remove(id);
        });
    }
}

bool JobRunner::advance(qint64 id)
{
    const Result<Job> found = m_parts.book.find(id);
    if (!found.ok())
        return false;
    if (found->state != JobState::Paused)
        m_parts.lookAgain(found->plan.servers);
    const auto rules = m_parts.book.rules();
    const bool isDrained = !rules->publishesReaders || m_parts.isDrained(found->plan.master, found->drained);
    JobStep step;
    Job before;
    // Decided while the book is locked, so that neither an operator's request nor the start of another job is missed.
    const Result<Job> stored = m_parts.book.update(id, [&](const Job &job) -> Result<Job> {
        const auto jobs = m_parts.book.held();
        if (!jobs || job.drained != found->drained)
            return Error{ErrorCode::Conflict, u"the job has changed"_s};
        before = job;
        step = nextStep(job, {*m_parts.fleet(), *rules, wall(), isDrained, otherActiveJob(*jobs, job)});
        return step.job;
    });
    if (!stored.ok())
        return false;
    if (step.effect == JobEffect::None)
        return before.progress.phase != step.job.progress.phase || before.state != step.job.state;
    const ChangeEnd end = carryOut(step);
    if (!end.status.ok())
        logWarning(u"Job %1: %2"_s.arg(QString::number(id), end.status.error().message));
    if (isStopping() && !end.status.ok()) // the next leader finds out what became of it
        return false;
    (void)m_parts.book.update(id, [&](const Job &job) -> Result<Job> {
        // Another leader may have gone on meanwhile.
        const bool isSameStep = job.position() == step.job.position() && job.progress == step.job.progress;
        return isSameStep ? afterEffect(job, step.effect, end.status, !end.plan.stages.isEmpty(), wall()) : job;
    });
    // A server that has started writable must not stay so until the next tick.
    return end.status.ok() && (step.effect == JobEffect::Restart || step.order.command == u"disable-semi-sync-master");
}

ChangeEnd JobRunner::carryOut(const JobStep &step)
{
    const Job &job = step.job;
    const InstanceKey &server = step.order.server;
    const QString reason = u"rolling restart, job %1"_s.arg(job.id);
    ChangeOrder order = step.order;
    order.by = u"%1 (job %2)"_s.arg(job.order.by, QString::number(job.id));
    switch (step.effect) {
    case JobEffect::BeginDowntime:
        return {m_parts.marking.beginDowntime(job.order.by, server, job.order.by, reason, kRestartDowntime)};
    case JobEffect::EndDowntime: {
        const ServerPtr known = m_parts.fleet()->find(server);
        if (known && known->marks.downtime && known->marks.downtime->reason != reason)
            return {};
        const Result<bool> ended = m_parts.marking.endDowntime(job.order.by, server);
        return {ended.ok() ? Status(Done{}) : ended.error()};
    }
    case JobEffect::Restart: return {restart(job, server)};
    case JobEffect::Change: return m_parts.changes.carryOut(order, {}, {});
    case JobEffect::Switchover:
    case JobEffect::FindSwitchover: {
        // By this id, the next leader gets the result of the same switchover instead of running another.
        const QString id = u"job-%1-%2-%3-%4"_s.arg(job.id)
                               .arg(job.created.time_since_epoch() / 1s)
                               .arg(job.position())
                               .arg(job.progress.attempt);
        return step.effect == JobEffect::Switchover
            ? m_parts.changes.carryOut(order, {}, {id, id})
            : m_parts.changes.toldAgain({id, id}, {ErrorCode::NotFound, u"Baton was interrupted"_s});
    }
    case JobEffect::None: break;
    }
    return {};
}

Status JobRunner::restart(const Job &job, const InstanceKey &server)
{
    m_parts.book.audit(job, server, u"Job %1: restarting %2."_s.arg(QString::number(job.id), server.toString()));
    if (!m_parts.hooks.hasHooks(kRestartHooks.toString())) {
        const std::unique_ptr<Session> session = m_parts.connect(server);
        BATON_CHECK(session->open());
        const Status done = session->execute(u"RESTART"_s);
        if (done.ok() || isConnectionError(done.error().native))
            return Done{};
        return done.error().within(
            u"RESTART needs the SHUTDOWN privilege and a supervisor such as systemd; or set %1"_s.arg(kRestartHooks));
    }
    HookFacts facts;
    facts.finding.facts.key = facts.restarted = server;
    facts.finding.facts.clusterName = job.plan.master.toString();
    facts.finding.facts.clusterAlias = job.order.cluster;
    facts.command = toString(job.order.kind);
    facts.nodeHost = m_parts.nodeHost;
    const auto mustEnd = [this, &job, &server] {
        const ServerPtr known = m_parts.fleet()->find(server);
        const bool isPromoted =
            known && !job.progress.wasDetached && !known->instance.isReplica() && !known->instance.readOnly;
        if (isPromoted)
            return u"a failover has promoted %1"_s.arg(server.toString());
        const bool isOverdue = isStopping() && m_parts.clock.now() - m_stoppingSince.load() > kHookGraceAtStop;
        return isOverdue ? u"Baton is being stopped"_s : QString();
    };
    const HookPatience patience{std::chrono::duration_cast<std::chrono::milliseconds>(m_parts.book.rules()->timeout),
                                mustEnd};
    const auto note = [&job](const QString &line) { logInfo(u"Job %1: %2"_s.arg(QString::number(job.id), line)); };
    return m_parts.hooks.run(kRestartHooks.toString(), facts, true, note, patience);
}

} // namespace baton
