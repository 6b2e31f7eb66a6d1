// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/lastcommit.h"
#include "model/durability/serverrecord.h"
#include "server/core/log.h"
#include "server/mysql/remedies.h"
#include "server/recovery/recoverer.h"
#include "server/steps/replication/waitingsteps.h"

namespace baton {

namespace {

Plan receiverTestPlan(const Cluster &cluster, const InstanceKey &replica, const InstanceKey &master)
{
    Step step;
    step.id = 1;
    step.kind = StepKind::StopReceiver;
    step.target = replica;
    step.why = QStringLiteral("to see whether it can connect to %1 again").arg(master.toString());
    Plan plan;
    plan.kind = kReceiverTestKind;
    plan.clusterName = cluster.name;
    plan.oldMaster = master;
    plan.summary = QStringLiteral("restart the IO thread of %1").arg(replica.toString());
    plan.stages.append(Stage{QStringLiteral("Restart the IO thread"), {step}, false, false});
    return plan;
}

/// The record of the step. The thread that works on the server writes it, and may still do so when the test no longer waits for it: the
/// backend may be slow.
struct Begun {
    std::mutex mutex;
    StepRecord record;
    bool isAwaited = true;
};

/// Stops the receiver once that is recorded. `record` is then as it was stored, and unchanged if the step never began.
Status stopRecorded(ServerJobs &jobs, PlanLog &plans, const Policy &policy, StepRecord &record, bool isManaged)
{
    const auto shared = std::make_shared<Begun>();
    shared->record = record;
    const auto begin = [&plans, &clock = jobs.clock(), shared](const QJsonObject &prior) -> Status {
        const std::lock_guard lock(shared->mutex);
        if (!shared->isAwaited)
            return Error{ErrorCode::Timeout, QStringLiteral("the test was given up"), 0};
        StepRecord begun = shared->record;
        begun.prior = prior;
        begun.state = StepState::Started;
        begun.started = clock.wall();
        BATON_CHECK(plans.beginStep(begun));
        shared->record = begun;
        return Done{};
    };
    StepOptions options{policy, begin};
    if (isManaged) // a failover must be able to end this session, whose START may come late
        options.guard = [](const Instance &) { return false; };
    const Status stopped = runStep(jobs, record.step, options).status;
    const std::lock_guard lock(shared->mutex);
    shared->isAwaited = false;
    record = shared->record;
    return stopped;
}

/// MySQL takes 2 s to stop an IO thread that is connecting to a hung master, and no time once that attempt has timed out. The thread reads
/// its timeout when it starts. Errors are ignored: the ordinary start follows.
void startWithShortTimeout(ServerJobs &jobs, const InstanceKey &replica)
{
    (void)jobs.with<Done>(replica, 5s, [](ServerJob &job) -> Status {
        BATON_CHECK(job.look(Extent::Links));
        const QString timeout = variableWord(dialectFor(job.instance.version)) + QStringLiteral("_net_timeout");
        const QString restore = QStringLiteral("SET GLOBAL %1 = @baton_timeout").arg(timeout);
        BATON_CHECK(job.link.execute(QStringLiteral("SET @baton_timeout = @@GLOBAL.") + timeout));
        // One request, so that the server restores the value even if Baton dies.
        const Status started = job.link.execute(QStringLiteral("SET GLOBAL %1 = 1; %2; DO SLEEP(0.02); %3")
                                                    .arg(timeout, wordsFor(job.instance).startReceiver(), restore));
        return started.ok() ? started : job.link.execute(restore);
    });
}

/// Whether a failover follows at once if this replica cannot connect to its hung MySQL master.
bool isUrgent(const Cluster &cluster, const Server &replica, const Policy &policy)
{
    const ServerPtr master = cluster.find(replica.instance.replication.master);
    return master && master->observation.isSilent() && !replica.instance.version.isMariaDb()
        && lastCommitOf(cluster, *master).risk.text.isEmpty()
        && std::max(policy.failureConfirmation, policy.silentLosslessMasterWait) == Duration::zero();
}

void recordTest(const RecoveryParts &parts, const Plan &plan, StepRecord record, const Status &restarted,
                bool staysStopped)
{
    const InstanceKey &replica = record.step.target;
    record.state = restarted.ok() ? StepState::Undone : StepState::Failed;
    record.ended = parts.clock.wall();
    record.outcome = restarted.ok() ? QStringLiteral("restarted") : QString(restarted.error().message);
    const auto tell = restarted.ok() ? logInfo : logWarning;
    tell(QStringLiteral("IO thread test on %1 for %2: %3")
             .arg(replica.toString(), plan.oldMaster.toString(), record.outcome));
    if (record.started != Wall{}) {
        (void)parts.plans.endStep(record);
        // Upstream's word, so that searches for it find this.
        (void)parts.audit.add({0, record.ended, QStringLiteral("emergently-restart-replication-topology-instance"),
                               replica, plan.clusterName,
                               QStringLiteral("its IO thread, %1: %2").arg(record.step.why, record.outcome)});
    }
    // While the receiver stays stopped, the plan stays open: the next start of Baton tries again to start it.
    if (staysStopped)
        logError(QStringLiteral("The IO thread of %1 stays stopped: %2; start it when its relay log is applied")
                     .arg(replica.toString(), record.outcome));
    else
        (void)parts.plans.closePlan(record.recoveryUid, restarted.ok() ? PlanState::Done : PlanState::Failed,
                                    record.ended);
}

} // namespace

void Recoverer::testReceiver(const Cluster &cluster, const InstanceKey &replica)
{
    const ServerPtr known = cluster.find(replica);
    const Plan plan = receiverTestPlan(cluster, replica, known->instance.replication.master);
    const QString uid = QStringLiteral("%1:%2:%3")
                            .arg(kReceiverTestKind, replica.toString())
                            .arg(m_parts.clock.wall().time_since_epoch().count());
    const PlanClaim claim(m_parts.claims, uid);
    StepRecord record{uid, 0, plan.stages.first().steps.first(), StepState::Planned, {}, {}, {}, {}, {}};
    if (const Status saved = m_parts.plans.savePlan(uid, plan, m_parts.clock.wall(), PlanState::Open, Holding::Nothing);
        !saved.ok()) {
        logError(QStringLiteral("The IO thread of %1 is not restarted as a test: %2")
                     .arg(replica.toString(), saved.error().message));
        noteReceiverTest(replica, saved, false);
        return;
    }
    const std::shared_ptr<ServerJobs> jobs = serverJobs();
    const ServerPtr master = cluster.find(plan.oldMaster);
    Status restarted = stopRecorded(*jobs, m_parts.plans, settings()->policy, record, master && durabilityOf(*master));
    // Nothing was changed if the step never began, or if Baton lacks the right.
    const bool isStopped =
        record.state == StepState::Started && (restarted.ok() || !isMissingPrivilege(restarted.error().native));
    if (isStopped && record.prior.value(u"receiver").toBool() && isUrgent(cluster, *known, settings()->policy))
        startWithShortTimeout(*jobs, replica);
    // A hung master neither accepts nor refuses the login. Waiting for that would delay the failover by a second, and let the IO thread
    // begin another attempt, which the failover's STOP has to wait for.
    QJsonObject prior = record.prior;
    if (master && master->observation.isSilent())
        prior.remove(kWasConnected);
    if (isStopped)
        restarted = undoStep(*jobs, record.step, prior).status;
    noteReceiverTest(replica, restarted, known->instance.replication.ioThread == ThreadState::Running);
    recordTest(m_parts, plan, record, restarted, isStopped && !restarted.ok());
}

void Recoverer::askAfterTest(const Cluster &cluster, const InstanceKey &replica) const
{
    m_parts.watch.awaitSeen({replica}, m_parts.clock.now());
    QList<InstanceKey> others;
    for (const ServerPtr &other : cluster.replicasOf(cluster.find(replica)->instance.replication.master)) {
        if (other->key() != replica)
            others << other->key();
    }
    m_parts.watch.probeSoon(others);
}

std::shared_ptr<ServerJobs> Recoverer::serverJobs()
{
    const std::lock_guard lock(m_mutex);
    m_jobsWanted = m_parts.clock.now();
    if (!m_jobs)
        m_jobs = std::make_shared<ServerJobs>(
            m_parts.clock, m_parts.pool, settings()->link, m_parts.connect,
            [&watch = m_parts.watch](const InstanceKey &server) { return watch.recall(server); });
    return m_jobs;
}

void Recoverer::closeIdle()
{
    constexpr Duration kAwaited = 5s;
    const std::lock_guard lock(m_mutex);
    if (m_jobs && m_parts.clock.now() - m_jobsWanted > kAwaited)
        m_jobs.reset();
}

/// Tells the watch of a test, and returns once the fleet shows it. Otherwise the failure monitor would request the same test again.
void Recoverer::noteReceiverTest(const InstanceKey &replica, const Status &restarted, bool wasConnected) const
{
    const Mono tried = m_parts.clock.now();
    if (restarted.ok())
        m_parts.watch.noteReceiverTest(replica, tried, wasConnected);
    else
        m_parts.watch.noteFailedReceiverTest(replica,
                                             tried + (isMissingPrivilege(restarted.error().native) ? 30s : 2s));
    (void)m_parts.watch.awaitRound(500ms);
}

} // namespace baton
