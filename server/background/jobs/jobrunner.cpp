// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/jobs/jobrunner.h"

#include "model/topology/drainedservers.h"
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

constexpr QStringView kJobHolder = u"job ";

static QString holderOfJob(qint64 id)
{
    return kJobHolder.toString() + QString::number(id);
}

/// A rolling restart attaches the old master itself, or pauses.
static QStringList leftUndoneBy(const JobStep &step, const ChangeEnd &end)
{
    if (!end.status.ok() || step.effect == JobEffect::Change)
        return {};
    QStringList sentences = end.remarks;
    if (step.job.order.switchesBack && step.job.position() + 1 < step.job.plan.tasks.size())
        sentences.removeAll(end.offEvents);
    for (const QString &error :
         step.job.order.kind == JobKind::Switchover || step.job.position() + 1 == step.job.plan.tasks.size()
             ? end.errors
             : QStringList())
        sentences << error + u'.';
    return sentences;
}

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
    QSet<qint64> ids;
    for (const Job &job : *jobs) {
        if (hasWork(job, wall()))
            ids.insert(job.id);
    }
    // A claim outlives its job if the last leader died before releasing it, or if it comes from a backup.
    const FleetPtr fleet = m_parts.fleet();
    for (const ServerPtr &server : fleet->servers) {
        if (const QString holder = claimHolder(*server, ClaimKind::Restart); !holder.isEmpty())
            ids.insert(holder.mid(kJobHolder.size()).toLongLong());
    }
    const std::lock_guard lock(m_mutex);
    for (const qint64 id : ids - m_busy) {
        m_busy.insert(id);
        m_pool.post([this, id] {
            while (!isStopping() && advance(id)) {
            }
            (void)updateClaim(id); // the next tick tries again
            const std::lock_guard done(m_mutex);
            m_busy.remove(id);
        });
    }
}

/// Takes the claim that the stored job needs, and releases any other that it has.
Status JobRunner::updateClaim(qint64 id)
{
    const auto jobs = m_parts.book.held();
    if (!jobs)
        return Error{ErrorCode::Conflict, u"this node is not the leader"_s};
    const auto job = std::ranges::find(*jobs, id, &Job::id);
    const Claim claim{job == jobs->cend() ? InstanceKey{} : claimedServer(*job), ClaimKind::Restart, holderOfJob(id)};
    BATON_CHECK(updateUnprotectedTag(claim, claim.server.isValid() && job->order.allowsUnprotected));
    BATON_CHECK(m_parts.claims.releaseAll(claim.kind, claim.holder, claim.server));
    return claim.server.isValid() ? m_parts.claims.take(claim) : Status(Done{});
}

/// Only the claimed server of a job that allows it has kUnprotectedTag.
Status JobRunner::updateUnprotectedTag(const Claim &claim, bool isAllowed)
{
    const FleetPtr fleet = m_parts.fleet();
    const Tag tag{.name = kUnprotectedTag.toString(), .value = claim.holder, .hasValue = true};
    for (const ServerPtr &server : fleet->servers) {
        const bool isWanted = isAllowed && server->key() == claim.server;
        if (isWanted && !allowsUnprotected(*server))
            BATON_CHECK(m_parts.marking.putTag(claim.holder, server->key(), tag));
        else if (!isWanted && tagValueOf(*server, kUnprotectedTag) == claim.holder)
            BATON_CHECK(m_parts.marking.untag(claim.holder, server->key(), tag));
    }
    return Done{};
}

bool JobRunner::advance(qint64 id)
{
    if (!storeResult(id))
        return false;
    const Result<Job> found = m_parts.book.find(id);
    if (!found.ok())
        return false;
    const Status claimed = updateClaim(id);
    if (found->state != JobState::Paused)
        m_parts.lookAgain(found->plan.servers);
    const auto rules = m_parts.book.rules();
    const bool isDrained = !rules->publishesReaders || m_parts.isDrained(found->plan.master, found->drained);
    JobStep step;
    Job before;
    // Decided while the book is locked, so that neither an operator's request nor the start of another job is missed.
    const Result<Job> stored = m_parts.book.update(id, [&](const Job &job) -> Result<Job> {
        const auto jobs = m_parts.book.held();
        if (!jobs || job.drained != found->drained || job.state != found->state)
            return Error{ErrorCode::Conflict, u"the job has changed"_s};
        before = job;
        step = nextStep(job,
                        {*m_parts.fleet(), *rules, wall(), isDrained, otherActiveJob(*jobs, job),
                         claimed.ok() ? Phrase() : claimed.error().message});
        return step.job;
    });
    if (!stored.ok())
        return false;
    if (step.effect == JobEffect::None)
        return before.progress.phase != step.job.progress.phase || before.state != step.job.state;
    QString hookOutput;
    const ChangeEnd end = carryOut(step, hookOutput);
    if (!end.status.ok())
        logWarning(u"Job %1: %2"_s.arg(QString::number(id), end.status.error().message));
    // The next leader finds out what became of a change, but it cannot learn a hook's exit code.
    if (isStopping() && !end.status.ok() && step.effect != JobEffect::Restart)
        return false;
    {
        const std::lock_guard lock(m_mutex);
        m_unstored.insert(id, {step, end.status, !end.plan.stages.isEmpty(), hookOutput, leftUndoneBy(step, end)});
    }
    // A server that has started writable must not stay so until the next tick.
    return storeResult(id) && end.status.ok()
        && (step.effect == JobEffect::Restart || step.order.command == u"disable-semi-sync-master");
}

/// False while the backend does not have the result of the job's last step. The job must not go on without it.
bool JobRunner::storeResult(qint64 id)
{
    std::unique_lock lock(m_mutex);
    if (!m_unstored.contains(id))
        return true;
    const StepResult result = m_unstored.take(id);
    lock.unlock();
    const JobStep &step = result.step;
    const Result<Job> stored = m_parts.book.update(id, [&](Job job) -> Result<Job> {
        // Another leader may have gone on meanwhile.
        if (job.position() != step.job.position() || job.progress != step.job.progress)
            return job;
        if (step.effect == JobEffect::Restart && !result.status.ok()) {
            job.hookOutput = result.hookOutput;
            // A pause would be reported, although nobody can resume the job.
            if (job.state == JobState::Running && isPromotedMeanwhile(job, *m_parts.fleet()))
                job.stop = JobStop::Abort;
        }
        job.leftUndone << result.leftUndone;
        job.leftUndone.removeDuplicates();
        return afterEffect(job, step.effect, result.status, result.hasBegun, wall());
    });
    lock.lock();
    if (!stored.ok() && stored.error().code != ErrorCode::NotFound)
        m_unstored.insert(id, result);
    return stored.ok();
}

ChangeEnd JobRunner::carryOut(const JobStep &step, QString &hookOutput)
{
    const Job &job = step.job;
    const InstanceKey &server = step.order.server;
    const QString reason = kRestartReason.toString() + QString::number(job.id);
    ChangeOrder order = step.order;
    order = orderedByHolder(order, job.order.by, holderOfJob(job.id));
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
    case JobEffect::Restart: return {restart(job, server, hookOutput)};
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

Status JobRunner::restart(const Job &job, const InstanceKey &server, QString &hookOutput)
{
    m_parts.book.audit(job, server, u"Job %1: restarting %2."_s.arg(QString::number(job.id), server.toString()));
    if (!m_parts.hooks.hasHooks(kRestartHooks.toString())) {
        const std::unique_ptr<Session> session = m_parts.connect(server);
        BATON_CHECK(session->open());
        const Status done = session->execute(u"RESTART"_s);
        if (done.ok() || isConnectionError(done.error().native))
            return Done{};
        return Error{ErrorCode::Forbidden, done.error().message, done.error().native}.within(
            u"RESTART needs the SHUTDOWN privilege and a supervisor such as systemd; or set %1"_s.arg(kRestartHooks));
    }
    HookFacts facts;
    facts.finding.facts.key = facts.restarted = server;
    facts.finding.facts.clusterName = job.plan.master.toString();
    facts.finding.facts.clusterAlias = job.order.cluster;
    facts.command = toString(job.order.kind);
    facts.nodeHost = m_parts.nodeHost;
    const HookPatience patience{std::chrono::duration_cast<std::chrono::milliseconds>(m_parts.book.rules()->timeout),
                                [this, &job, next = kNever]() mutable {
                                    if (m_parts.clock.now() >= next) {
                                        closeIfWritable(job);
                                        next = m_parts.clock.now() + 1s;
                                    }
                                    return whyHookMustStop(job);
                                }};
    const auto note = [&job](const QString &line) { logInfo(u"Job %1: %2"_s.arg(QString::number(job.id), line)); };
    return m_parts.hooks.run(kRestartHooks.toString(), facts, true, note, patience, &hookOutput);
}

/// The hook may go on for long after its server has started.
void JobRunner::closeIfWritable(const Job &job)
{
    const QString command = commandForWritable(job, *m_parts.fleet());
    if (!command.isEmpty()) // the steps after the hook try again
        (void)m_parts.changes.carryOut(orderedByHolder({command, job.drained}, job.order.by, holderOfJob(job.id)), {},
                                       {});
}

/// A failover that only repoints the server is no reason: a hook that is killed half way may leave its server down.
QString JobRunner::whyHookMustStop(const Job &job) const
{
    if (isPromotedMeanwhile(job, *m_parts.fleet()))
        return u"a failover has promoted %1"_s.arg(job.drained.toString());
    const auto jobs = m_parts.book.held();
    if (jobs && std::ranges::any_of(*jobs, [&job](const Job &one) { return one.id == job.id && one.hasEnded(); }))
        return u"the job was aborted"_s;
    const bool isOverdue = isStopping() && m_parts.clock.now() - m_stoppingSince.load() > kHookGraceAtStop;
    return isOverdue ? u"Baton is being stopped"_s : QString();
}

} // namespace baton
