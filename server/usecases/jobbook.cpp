// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/jobbook.h"

#include "model/json/jsontext.h"
#include "model/planning/plan/plan.h"
#include "model/planning/switchover/masterswitch.h"
#include "server/core/log.h"
#include "server/mysql/heldrights.h"
#include "server/mysql/session.h"
#include "server/steps/writes/startupreadonly.h"
#include "server/store/tables/keyvaluetable.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

static QList<Job> newestFirst(QList<Job> jobs)
{
    std::sort(jobs.begin(), jobs.end(), [](const Job &a, const Job &b) { return a.id > b.id; });
    return jobs;
}

static Error unknownJob(qint64 id)
{
    return {ErrorCode::NotFound, u"there is no job %1; the command jobs lists them"_s.arg(id)};
}

qint64 otherActiveJob(const QList<Job> &jobs, const Job &job)
{
    for (const Job &other : jobs) {
        if (other.id != job.id && other.isActive()
            && (other.order.cluster == job.order.cluster || other.plan.servers.contains(job.plan.master)))
            return other.id;
    }
    return 0;
}

/// The refusal of a new job because of job `id`. `whileItRuns` has a place for the id.
static Error busyWith(const QList<Job> &jobs, qint64 id, const QString &whileItRuns)
{
    const Job &other = *std::ranges::find(jobs, id, &Job::id);
    if (!other.hasEnded())
        return cannotPlan(u"job-runs", whileItRuns, {QString::number(id)});
    return cannotPlan(u"job-still-ending",
                      u"job %1 has ended, and has not yet put %2 back into service; try again in a moment"_s,
                      {QString::number(id), other.drained.toString()});
}

static Status checkMayRunRestart(Session &session, const InstanceKey &server)
{
    const QString grant = missingGrant(session, u"SHUTDOWN"_s);
    if (grant.isEmpty())
        return Done{};
    return cannotPlan(u"no-shutdown-privilege",
                      u"Baton lacks the SHUTDOWN privilege to restart %1; set %2, or run on the master: %3"_s,
                      {server.toString(), kRestartHooks.toString(), grant});
}

JobBook::JobBook(Parts parts, const JobRules &rules)
    : m_parts(std::move(parts))
    , m_rules(std::make_shared<const JobRules>(rules))
{
}

void JobBook::follow(bool leads)
{
    if (!leads)
        m_held.set(nullptr);
    // The caller must not wait for a write.
    else if (const std::unique_lock lock(m_mutex, std::try_to_lock); lock.owns_lock())
        (void)load(); // BackendSync reports a backend that is down
}

Result<JobBook::Rows> JobBook::read()
{
    BATON_TRY(texts, KeyValueTable(m_parts.database).valuesUnder(kJobsUnder.toString()));
    Rows rows;
    for (const auto &[key, text] : texts.asKeyValueRange())
        rows.insert(key, jobFrom(jsonFrom(text)));
    return rows;
}

Status JobBook::load()
{
    if (!m_parts.leads()) {
        m_held.set(nullptr);
        return Error{ErrorCode::Conflict,
                     u"only the leader takes jobs; send this to the node whose /api/leader-check succeeds"_s};
    }
    if (held() && m_parts.clock.now() < m_nextRead)
        return Done{};
    BATON_TRY(rows, read());
    m_nextRead = m_parts.clock.now() + 1h;
    m_rows = rows;
    m_held.set(std::make_shared<const QList<Job>>(newestFirst(m_rows.values())));
    return Done{};
}

Result<QList<Job>> JobBook::list()
{
    if (const auto jobs = held())
        return *jobs;
    BATON_TRY(rows, read());
    return newestFirst(rows.values());
}

Result<Job> JobBook::find(qint64 id)
{
    BATON_TRY(jobs, list());
    const auto found = std::find_if(jobs.cbegin(), jobs.cend(), [id](const Job &job) { return job.id == id; });
    return found == jobs.cend() ? Result<Job>(unknownJob(id)) : *found;
}

Result<Job> JobBook::preview(const JobOrder &order) const
{
    const Wall now = std::chrono::floor<std::chrono::milliseconds>(m_parts.clock.wall());
    const bool isScheduled = order.at != Wall{};
    if (isScheduled && (order.at < now - 1min || order.at > now + std::chrono::days(366)))
        return Error{ErrorCode::InvalidArgument,
                     u"%1 is not within the next year; it is %2 now"_s.arg(toIsoText(order.at), toIsoText(now))};
    const FleetPtr fleet = m_parts.fleet();
    BATON_TRY(plan, planJob(*fleet, order, *rules()));
    for (const JobTask &one : std::as_const(plan.tasks)) {
        if (!one.isSwitchover() && !rules()->hasRestartHooks && m_parts.connect)
            BATON_CHECK(checkMayRunRestart(*m_parts.connect(one.server), one.server));
    }
    const auto task = std::ranges::find_if(plan.tasks, &JobTask::isSwitchover);
    if (task != plan.tasks.end() && m_parts.previewChange) {
        const Plan switchover = m_parts.previewChange(switchoverOf(order, *task)).valueOr({});
        if (switchover.leavesDetached && order.kind == JobKind::RollingRestart)
            return cannotPlan(u"job-cannot-finish", u"the job could not finish: %1"_s,
                              {switchover.warnings.join(u"; ")});
        QStringList warnings = switchover.warnings;
        for (QString &warning : warnings)
            warning.prepend(order.switchesBack ? u"in the first switchover, "_s : QString());
        plan.warnings = warnings + plan.warnings;
    }
    // Once read_only was changed at run time, a server no longer tells what its my.cnf has.
    if (task != plan.tasks.end() && order.kind == JobKind::RollingRestart
        && !(m_parts.connect
             && startsReadOnly(*m_parts.connect(plan.master), fleet->find(plan.master)->instance.version)))
        plan.warnings
            << u"Baton cannot read the my.cnf of %1; without read_only=ON there, it accepts writes beside the new master after its restart"_s
                   .arg(plan.master.toString());
    Job job{0, order, plan, isScheduled ? JobState::Scheduled : JobState::Running};
    job.created = job.progress.since = now;
    return job;
}

Result<Job> JobBook::submit(const JobOrder &order, const QString &confirmed)
{
    const Result<Job> previewed = preview(order); // it queries servers, for which no running job must wait
    const std::lock_guard lock(m_mutex);
    BATON_CHECK(load());
    const QList<Job> jobs = newestFirst(m_rows.values());
    for (const Job &earlier : jobs) {
        if (order.requestId.isEmpty() || earlier.order.requestId != order.requestId)
            continue;
        // Jobs of earlier versions have no text.
        const QString &text = earlier.order.requestText;
        if (earlier.order.kind == order.kind && (text.isEmpty() || text == order.requestText))
            return earlier;
        return Error{ErrorCode::InvalidArgument,
                     u"the id \"%1\" was given to job %2 already; nothing is done. Make a new one for each"_s.arg(
                         order.requestId, QString::number(earlier.id))};
    }
    if (rules()->policy.noop)
        return cannotPlan(u"shadow-mode", u"Baton runs with --noop and changes nothing"_s);
    if (const qint64 other = otherActiveJob(jobs, {0, order, {}}); other != 0 && order.at == Wall{})
        return busyWith(jobs, other, u"job %1 is active in this cluster; wait for it, or run: `baton abort-job %1`"_s);
    BATON_TRY(job, Result<Job>(previewed));
    if (const qint64 other = otherActiveJob(jobs, job); other != 0 && order.at == Wall{})
        return busyWith(jobs, other, u"job %1 is active on these servers; wait for it, or run: `baton abort-job %1`"_s);
    if (!confirmed.isEmpty() && confirmed != job.plan.hash())
        return cannotPlan(u"plan-changed", u"the plan is no longer the confirmed one; see it again with -dry-run"_s);
    if (confirmed.isEmpty() && job.plan.lacksCandidate)
        return cannotPlan(u"needs-confirmation",
                          u"while a server restarts, no replica could take over from the master. To accept that, "
                          "confirm the plan that -dry-run shows"_s);
    job.id = jobs.value(0).id + 1;
    BATON_TRY(key, freeKey(job.id));
    return store(key, job);
}

Result<QString> JobBook::freeKey(qint64 id) const
{
    if (m_rows.size() < kMostJobs)
        return kJobsUnder + u"id-%1"_s.arg(id);
    QString oldest;
    for (const auto &[key, job] : m_rows.asKeyValueRange()) {
        if (job.hasEnded() && !job.isActive() && (oldest.isEmpty() || job.changed < m_rows.value(oldest).changed))
            oldest = key;
    }
    if (oldest.isEmpty())
        return cannotPlan(u"too-many-jobs", u"%1 jobs are open, which is the limit; abort one"_s,
                          {QString::number(kMostJobs)});
    return oldest;
}

Result<Job> JobBook::control(qint64 id, JobControl control, const QString &by)
{
    BATON_TRY(job,
              update(id, [&](const Job &before) { return afterControl(before, control, by, m_parts.clock.wall()); }));
    const QString verb = control == JobControl::Pause ? u"pause"_s
        : control == JobControl::Resume               ? u"resume"_s
                                                      : u"abort"_s;
    audit(job, job.plan.master, u"Job %1: %2 asks to %3 it."_s.arg(QString::number(id), authorText(by), verb));
    return job;
}

Result<Job> JobBook::update(qint64 id, const std::function<Result<Job>(const Job &)> &change)
{
    const std::lock_guard lock(m_mutex);
    BATON_CHECK(load());
    const auto row = std::find_if(m_rows.cbegin(), m_rows.cend(), [id](const Job &job) { return job.id == id; });
    if (row == m_rows.cend())
        return unknownJob(id);
    BATON_TRY(job, change(*row));
    return job == *row ? Result<Job>(job) : store(row.key(), job);
}

Result<Job> JobBook::store(const QString &key, Job job)
{
    const Job before = m_rows.value(key);
    const bool isNew = before.id != job.id;
    const bool hasNewState = isNew || before.state != job.state;
    job.changed = m_parts.clock.wall();
    if (hasNewState && (job.hasEnded() || job.state == JobState::Paused)) {
        for (const Job &other : std::as_const(m_rows))
            job.noticeNumber = std::max(job.noticeNumber, other.noticeNumber + 1);
    }
    const Outcome outcome =
        m_parts.decisions.submit(decision::putKeyValues(m_parts.nodeHost, job.changed, {{key, jsonText(toJson(job))}}));
    if (!outcome.applied()) {
        m_held.set(nullptr); // the backend tells whether it was stored after all
        return Error{ErrorCode::Storage, outcome.message};
    }
    m_rows.insert(key, job);
    if (held())
        m_held.set(std::make_shared<const QList<Job>>(newestFirst(m_rows.values())));
    if (hasNewState)
        audit(job, job.plan.master,
              publicJson(job)[u"line"].toString() + (isNew ? u". By "_s + authorText(job.order.by) : QString()));
    return job;
}

void JobBook::audit(const Job &job, const InstanceKey &server, const QString &text)
{
    const ClusterPtr cluster = m_parts.fleet()->clusterOf(server);
    const QString type = job.order.kind == JobKind::Switchover ? u"schedule-switchover"_s : toString(job.order.kind);
    if (const Status added = m_parts.audit.add(
            {0, m_parts.clock.wall(), type, server, cluster ? cluster->name : job.order.cluster, text});
        !added.ok())
        logError(u"Cannot add \"%1\" to the audit: %2"_s.arg(text, added.error().message));
}

} // namespace baton
