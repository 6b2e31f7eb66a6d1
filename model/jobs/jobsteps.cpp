// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/jobs/jobsteps.h"

#include "model/durability/lastcommit.h"
#include "model/durability/serverrecord.h"
#include "model/planning/changes/changes.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/switchover/masterswitch.h"
#include "model/planning/topologywalk.h"
#include "model/topology/drainedservers.h"
#include "model/topology/lastseen.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A job does nothing while a check fails, and pauses if that lasts this long.
constexpr Duration kDoubtPatience = 30s;
/// A hook whose end was not recorded may still run, and restart its server once more.
constexpr Duration kUptimeAfterLostHook = 30s;
constexpr qsizetype kMostJobCommands = 3;

Job stopped(Job job, JobState state, const QString &why)
{
    job.state = state;
    job.stop = JobStop::None;
    job.status = why;
    // A server that has not been restarted yet goes back into service.
    if (job.progress.phase == TaskPhase::Draining || job.progress.phase == TaskPhase::Drained)
        job.progress.phase = TaskPhase::Checking;
    return job;
}

Job failed(Job job, const QString &why)
{
    job.hasFailed = job.stop != JobStop::Abort && job.order.kind == JobKind::Switchover;
    job.isPausedByFault = job.stop == JobStop::None && job.order.kind == JobKind::RollingRestart;
    const bool aborts = job.stop == JobStop::Abort || job.order.kind == JobKind::Switchover;
    return stopped(job, aborts ? JobState::Aborted : JobState::Paused, why);
}

Job entered(Job job, TaskPhase phase, Wall now)
{
    job.progress.phase = phase;
    job.progress.since = now;
    job.status.clear();
    return job;
}

Job withTaskDone(Job job, Wall now)
{
    job.plan.tasks[job.position()].ended = now;
    job.progress = {};
    return entered(std::move(job), TaskPhase::Checking, now);
}

JobStep waitFor(Job job, const QString &why, Duration limit, const JobView &view)
{
    if (view.now - job.progress.since > limit)
        return {failed(job, why)};
    job.status = why;
    return {job};
}

Job dropped(Job job)
{
    job.hasFailed = true;
    const QString why = job.status.isEmpty() ? u"Baton had no leader"_s : job.status;
    return stopped(job, JobState::Dropped, u"it could not start within its window: "_s + why);
}

/// The server that has replaced the master which a scheduled switchover was to relieve; invalid if there is none, or if the switchover is
/// not about to start. It would otherwise move the master a second time, possibly back.
InstanceKey replacementOfMaster(const Job &job, const JobView &view)
{
    const bool isAboutToStart = job.order.kind == JobKind::Switchover && !job.hasEnded() && view.now >= job.order.at
        && job.position() == 0 && job.progress.phase == TaskPhase::Checking;
    const ClusterPtr cluster = isAboutToStart ? view.fleet.findCluster(job.order.cluster) : nullptr;
    const ServerPtr head = cluster ? cluster->master() : nullptr;
    const ServerPtr master = head ? masterInOffice(view.fleet, head->key()).valueOr({}) : nullptr;
    return master && master->key() != job.plan.master ? master->key() : InstanceKey{};
}

JobStep startIfDue(Job job, const JobView &view)
{
    if (view.now < job.order.at)
        return {job};
    if (view.now > job.order.at + job.order.window)
        return {dropped(job)};
    const Result<JobPlan> plan = planJob(view.fleet, job.order, view.rules);
    const ServerPtr named = view.fleet.find(job.order.destination);
    if (view.otherActive != 0) {
        job.status = u"job %1 is active in this cluster"_s.arg(view.otherActive);
    } else if (!plan.ok()) {
        job.status = plan.error().message;
    } else if (named && named->marks.downtime && named->marks.downtime->begin > job.created) {
        job.status = u"%1 has been put into downtime since the job was scheduled"_s.arg(named->key().toString());
    } else if (named && isInDrain(*named)) {
        job.status = u"%1 is drained"_s.arg(named->key().toString());
    } else if (plan->lacksCandidate && !job.plan.lacksCandidate) {
        job.status = u"while a server restarts, no replica could take over from the master"_s;
    } else {
        const QStringList warnings = job.plan.tasks == plan->tasks ? job.plan.warnings : plan->warnings;
        job.plan = *plan;
        job.plan.warnings = warnings;
        job.state = JobState::Running;
        job = entered(job, TaskPhase::Checking, view.now);
    }
    return {job};
}

/// Whether a failover, or somebody's switchover, has made another server the master.
bool hasOtherMaster(const Job &job, const FleetSnapshot &fleet)
{
    return std::any_of(job.plan.servers.cbegin(), job.plan.servers.cend(), [&](const InstanceKey &key) {
        const ServerPtr server = fleet.find(key);
        if (!server || !server->observation.valid())
            return false;
        const Instance &instance = server->instance;
        if (key == job.plan.master)
            return instance.isReplica() && instance.readOnly;
        // The detached old master may have started writable.
        const bool isOldMaster = key == job.drained && job.progress.wasDetached && fleet.replicasOf(key).isEmpty();
        return !instance.isReplica() && !instance.readOnly && !isOldMaster;
    });
}

/// Otherwise a failover may be promoting the restarted server, which must then be left alone.
bool hasWorkingMaster(const Job &job, const FleetSnapshot &fleet)
{
    const ServerPtr master = fleet.find(job.plan.master);
    return master && master->observation.valid() && !master->instance.readOnly && !hasOtherMaster(job, fleet);
}

JobStep beginTask(Job job, const JobView &view)
{
    const JobTask task = job.plan.tasks.at(job.position());
    if (job.order.kind == JobKind::Switchover && view.now > job.order.at + job.order.window)
        return {dropped(job)};
    if (!task.isSwitchover()) {
        if (const Status safe = checkMayRestart(view.fleet, job, task.server, view.rules); !safe.ok())
            return waitFor(job, safe.error().message, kDoubtPatience, view);
        job.drained = task.server;
    }
    job.plan.tasks[job.position()].began = view.now;
    if (!task.isSwitchover())
        return {entered(job, TaskPhase::Draining, view.now)};
    return {entered(job, TaskPhase::Switching, view.now), JobEffect::Switchover, switchoverOf(job.order, task)};
}

JobStep drainServer(const Job &job, const Server &server, const JobView &view)
{
    if (!view.claimError.isEmpty())
        return waitFor(job, view.claimError, kDoubtPatience, view);
    if (!server.marks.downtime)
        return {job, JobEffect::BeginDowntime, {{}, server.key()}};
    if (!view.isDrained)
        return waitFor(job, u"a proxy or store still has it as a reader; see /api/v2/masters"_s, kDoubtPatience, view);
    return {entered(job, TaskPhase::Drained, view.now)};
}

/// Under a durability policy: why the restart of this server would keep the master from being replaced. Empty if it would not, or if
/// waiting does not help.
Phrase whyRestartEndsProtection(const FleetSnapshot &fleet, const InstanceKey &masterKey, const InstanceKey &server)
{
    const ServerPtr master = fleet.find(masterKey);
    if (!master || !durabilityOf(*master))
        return {};
    if (durabilityOf(*master)->phase == DurabilityPhase::Alone)
        return master->instance.semiSync.masterEnabled ? u"commits still wait for it"_s : QString();
    const LastCommit last = lastCommitOf(clusterAround(fleet, masterKey), *master);
    if (!last.discarded.isEmpty())
        return last.doubt;
    return last.doubt.isEmpty() && (last.intact + last.departed).contains(server) ? u"it still acknowledges commits"_s
                                                                                  : QString();
}

JobStep restartServer(Job job, const Server &server, const JobView &view)
{
    const Duration drainTime = view.rules.publishesReaders ? view.rules.drainTime : Duration::zero();
    if (!view.claimError.isEmpty())
        return waitFor(job, view.claimError, drainTime + kDoubtPatience, view);
    if (!server.marks.downtime)
        return {job, JobEffect::BeginDowntime, {{}, server.key()}};
    if (const Status safe = checkMayRestart(view.fleet, job, server.key(), view.rules); !safe.ok())
        return waitFor(job, safe.error().message, drainTime + kDoubtPatience, view);
    if (const Phrase why = whyRestartEndsProtection(view.fleet, job.plan.master, server.key()); !why.isEmpty())
        return waitFor(job, why, drainTime + kDoubtPatience, view);
    if (view.now - job.progress.since < drainTime)
        return {job};
    const Instance &instance = server.instance;
    TaskProgress &progress = job.progress;
    progress.restarted = view.now;
    progress.mayRepeat = progress.hasHookEnded = false;
    progress.version = instance.version.text();
    if (QString &first = job.plan.tasks[job.position()].versionBefore; first.isEmpty())
        first = progress.version;
    progress.wasReadOnly = instance.readOnly;
    progress.wasSuperReadOnly = instance.superReadOnly;
    progress.wasDetached = !instance.isReplica();
    progress.wasSemiSyncMaster = instance.semiSync.masterEnabled;
    const ServerPtr master = view.fleet.find(job.plan.master);
    progress.wasSemiSyncReplica = instance.semiSync.replicaEnabled && !(master && durabilityOf(*master));
    return {entered(job, TaskPhase::Restarting, view.now), JobEffect::Restart, {{}, server.key()}};
}

/// `8.4` stands for 8.4.2, but not for 8.40.
bool isOfVersion(const ServerVersion &version, const QString &expected)
{
    const QString &text = version.text();
    return expected.isEmpty()
        || (text.startsWith(expected) && !text.mid(expected.size()).append(u'.').front().isDigit());
}

/// Only an operator's resume repeats a restart: the hook of an earlier leader may still run.
JobStep awaitRestart(Job job, const Server &server, const JobView &view)
{
    constexpr Duration kRounding = 2s;
    const Wall started = lastStartOf(server);
    if (!server.observation.valid())
        return waitFor(job, u"it does not respond"_s, view.rules.timeout, view);
    if (started < job.progress.restarted - kRounding)
        return job.progress.mayRepeat ? restartServer(job, server, view)
                                      : waitFor(job, u"it has not been restarted"_s, view.rules.timeout, view);
    const bool mayBeOver = job.progress.hasHookEnded || job.progress.mayRepeat
        || std::chrono::seconds(server.instance.uptimeSeconds) >= kUptimeAfterLostHook;
    if (!mayBeOver)
        return waitFor(job, u"the hook of the last leader may still run"_s, view.rules.timeout, view);
    const ServerVersion &version = server.instance.version;
    job.plan.tasks[job.position()].versionAfter = version.text();
    if (const QString &expected = job.order.expectedVersion; !isOfVersion(version, expected))
        return job.progress.mayRepeat
            ? restartServer(job, server, view)
            : JobStep{failed(job, u"%1 runs %2, and not %3"_s.arg(server.key().toString(), version.text(), expected))};
    if (std::is_gt(ServerVersion::compareMajor(version, ServerVersion::parse(job.progress.version))))
        job.upgradedTo = version.text();
    const ServerPtr source =
        job.progress.wasDetached ? view.fleet.find(job.plan.master) : masterOf(view.fleet, server.key());
    job.progress.target = source ? source->instance.binlog : Coordinates();
    job.progress.commands.clear();
    return {entered(job, TaskPhase::CatchingUp, view.now)};
}

/// The command that restores something which the restart has lost; empty if there is none.
QString restoringCommand(const TaskProgress &before, const Instance &instance)
{
    const SemiSync &semiSync = instance.semiSync;
    const bool hasGainedSemiSync = semiSync.masterEnabled && !before.wasSemiSyncMaster;
    // First, because an SQL thread that waits for an acknowledgement blocks read_only.
    if (hasGainedSemiSync && instance.isReplica())
        return u"disable-semi-sync-master"_s;
    if ((before.wasReadOnly && !instance.readOnly) || (before.wasSuperReadOnly && !instance.superReadOnly))
        return kCloseCommand.toString();
    if (before.wasDetached && !instance.isReplica())
        return kRejoinCommand.toString();
    if (!semiSync.replicaEnabled && before.wasSemiSyncReplica)
        return u"enable-semi-sync-replica"_s;
    const bool isStopped =
        instance.replication.ioThread == ThreadState::Stopped || instance.replication.sqlThread == ThreadState::Stopped;
    return isStopped ? u"start-replica"_s : QString();
}

JobStep runCommand(Job job, const QString &command, const InstanceKey &server)
{
    ChangeOrder order{command, server, command == kRejoinCommand ? job.plan.master : InstanceKey{}};
    const QString key = order.toString();
    if (command == kCloseCommand && job.progress.wasSuperReadOnly)
        order.value = kWithSuperReadOnly;
    if (job.progress.commands.count(key) >= kMostJobCommands)
        return {failed(job, u"%1 did not help: %2"_s.arg(key, job.status))};
    job.progress.commands << key;
    return {job, JobEffect::Change, order};
}

/// Lag ends by itself, but errant transactions do not.
Duration patienceWith(const Server &replica, const JobRules &rules)
{
    return replica.instance.gtidErrant.isEmpty() ? rules.timeout : std::min(rules.timeout, kDoubtPatience);
}

JobStep catchUp(const Job &job, const Server &server, const JobView &view)
{
    const Instance &instance = server.instance;
    const Duration limit = view.rules.timeout;
    if (!server.observation.valid())
        return waitFor(job, u"it does not respond"_s, limit, view);
    if (!hasWorkingMaster(job, view.fleet))
        return waitFor(job, u"the master does not respond, or is read-only"_s, limit, view);
    const ServerPtr source = masterOf(view.fleet, server.key());
    if (instance.replication.lastSqlErrno != 0)
        return {failed(job, u"its SQL thread has stopped with error %1"_s.arg(instance.replication.lastSqlErrno))};
    if (source && std::is_lt(ServerVersion::compareMajor(instance.version, source->instance.version)))
        return {failed(job, u"it is older than its source %1"_s.arg(source->key().toString()))};
    const QString command = restoringCommand(job.progress, instance);
    if (!command.isEmpty())
        return runCommand(job, command, server.key());
    if (const Status healthy = checkReplicaIsHealthy(server, view.rules); !healthy.ok())
        return waitFor(job, healthy.error().message, patienceWith(server, view.rules), view);
    if (instance.replication.read < job.progress.target)
        return waitFor(job, u"it has not received all binlogs yet"_s, limit, view);
    for (const ServerPtr &replica : view.fleet.replicasOf(server.key())) {
        const Status healthy = checkReplicaIsHealthy(*replica, view.rules);
        // It would wait for its connect_retry.
        const ChangeOrder reconnect{u"restart-replica"_s, replica->key()};
        if (replica->instance.replication.ioThread == ThreadState::Other
            && !job.progress.commands.contains(reconnect.toString()))
            return runCommand(job, reconnect.command, reconnect.server);
        if (!healthy.ok())
            return waitFor(job, healthy.error().message, patienceWith(*replica, view.rules), view);
    }
    return {withTaskDone(job, view.now)};
}

JobStep stepOfTask(const Job &job, const JobView &view)
{
    const JobTask &task = job.plan.tasks.at(job.position());
    const TaskPhase phase = job.progress.phase;
    if (phase == TaskPhase::Switching)
        return {job, JobEffect::FindSwitchover, {{}, task.server}};
    if (job.stop != JobStop::None && phase < TaskPhase::Restarting)
        return {failed(job, u"on request"_s)};
    const ServerPtr server = view.fleet.find(task.server);
    if (!server)
        return {failed(job, u"%1 is no longer known"_s.arg(task.server.toString()))};
    switch (phase) {
    case TaskPhase::Draining: return drainServer(job, *server, view);
    case TaskPhase::Drained: return restartServer(job, *server, view);
    case TaskPhase::Restarting: return awaitRestart(job, *server, view);
    case TaskPhase::CatchingUp: return catchUp(job, *server, view);
    default: return beginTask(job, view);
    }
}

} // namespace

QString commandForWritable(const Job &job, const FleetSnapshot &fleet)
{
    const ServerPtr server = fleet.find(job.drained);
    if (!server || !server->observation.valid() || !job.progress.wasReadOnly || server->instance.readOnly
        || !hasWorkingMaster(job, fleet))
        return {};
    const ChangeOrder order{restoringCommand(job.progress, server->instance), job.drained};
    return job.progress.commands.count(order.toString()) < kMostJobCommands ? order.command : QString();
}

JobStep nextStep(const Job &job, const JobView &view)
{
    if (const QString command = commandForWritable(job, view.fleet); !command.isEmpty())
        return runCommand(job, command, job.drained);
    if (job.drained.isValid() && (job.hasEnded() || job.progress.phase == TaskPhase::Checking))
        return {job, JobEffect::EndDowntime, {{}, job.drained}};
    if (const InstanceKey master = replacementOfMaster(job, view); master.isValid())
        return {stopped(job, JobState::Dropped,
                        u"%1 has replaced %2 as the master since it was scheduled"_s.arg(master.toString(),
                                                                                         job.plan.master.toString()))};
    const bool isUnderWay = job.state == JobState::Running || job.state == JobState::Paused;
    if (isUnderWay && job.position() < job.plan.tasks.size() && job.progress.phase != TaskPhase::Switching
        && hasOtherMaster(job, view.fleet))
        return {stopped(job, JobState::Aborted, u"%1 is no longer the master"_s.arg(job.plan.master.toString()))};
    if (job.state == JobState::Scheduled)
        return startIfDue(job, view);
    if (job.state != JobState::Running)
        return {job};
    if (job.position() == job.plan.tasks.size())
        return {stopped(job, JobState::Done, job.leftUndone.join(u' '))};
    return stepOfTask(job, view);
}

InstanceKey claimedServer(const Job &job)
{
    return job.state == JobState::Running && job.progress.phase != TaskPhase::Checking ? job.drained : InstanceKey{};
}

bool isPromotedMeanwhile(const Job &job, const FleetSnapshot &fleet)
{
    const ServerPtr server = fleet.find(job.drained);
    return server && !job.progress.wasDetached && !server->instance.isReplica() && !server->instance.readOnly;
}

Job afterEffect(Job job, JobEffect effect, const Status &result, bool hasBegun, Wall now)
{
    const bool isSwitchover = effect == JobEffect::Switchover || effect == JobEffect::FindSwitchover;
    if (effect == JobEffect::Restart)
        job.progress.hasHookEnded = true;
    if (effect == JobEffect::EndDowntime && result.ok())
        job.drained = {};
    if (isSwitchover && result.ok()) {
        job.plan.master = job.plan.tasks.at(job.position()).newMaster;
        return withTaskDone(job, now);
    }
    if (result.ok() || job.state != JobState::Running)
        return job;
    job.status = result.error().message;
    if (result.error().code == ErrorCode::Storage || effect == JobEffect::Change) // it is tried again
        return job;
    // Forbidden: the server has refused RESTART, so it runs as before.
    if (effect == JobEffect::Restart && result.error().code == ErrorCode::Forbidden
        && job.plan.tasks.at(job.position()).versionAfter.isEmpty())
        job.progress.phase = TaskPhase::Drained;
    if (!isSwitchover)
        return failed(job, job.status);
    job.progress.phase = TaskPhase::Checking;
    job.progress.attempt += int(hasBegun);
    // One that was interrupted gets a second attempt. A scheduled one that was refused is tried until its window ends.
    const bool isRetried = effect == JobEffect::FindSwitchover ? !hasBegun || job.progress.attempt == 1
                                                               : !hasBegun && job.order.kind == JobKind::Switchover;
    return isRetried ? job : failed(job, job.status);
}

Result<Job> afterControl(Job job, JobControl control, const QString &by, Wall now)
{
    const bool isRunning = job.state == JobState::Running;
    if (control == JobControl::Abort && std::exchange(job.hasFailed, false))
        return job;
    if (control == JobControl::Abort && !job.hasEnded()) {
        if (!isRunning)
            return stopped(job, JobState::Aborted, u"by %1"_s.arg(authorText(by)));
        // A switchover has a time limit of its own, and the job must tell what became of it.
        if (job.stop == JobStop::Abort && claimedServer(job).isValid())
            return stopped(job, JobState::Aborted,
                           u"by %1, without waiting for %2"_s.arg(authorText(by), job.drained.toString()));
        job.stop = JobStop::Abort;
        return job;
    }
    if (control == JobControl::Pause && job.order.kind == JobKind::RollingRestart
        && (isRunning || job.state == JobState::Paused)) {
        job.stop = isRunning ? JobStop::Pause : JobStop::None;
        return job;
    }
    if (control != JobControl::Resume || !(isRunning || job.state == JobState::Paused))
        return Error{ErrorCode::Conflict,
                     u"job %1 is a %2 that is %3%4"_s.arg(QString::number(job.id), toString(job.order.kind),
                                                          toString(job.state),
                                                          job.hasEnded() ? QString() : u"; abort-job cancels it"_s)};
    job.stop = JobStop::None;
    if (isRunning)
        return job;
    job.state = JobState::Running;
    job.progress.mayRepeat = true;
    job.hookOutput.clear();
    // The operator may have changed the server, so it is judged anew.
    return entered(job, job.progress.phase == TaskPhase::CatchingUp ? TaskPhase::Restarting : job.progress.phase, now);
}

} // namespace baton
