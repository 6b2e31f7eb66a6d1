// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/wiring/services.h"

#include "server/background/housekeeping/factrecording.h"
#include "server/config/accountresolver.h"
#include "server/core/log.h"

namespace baton {

using namespace Qt::StringLiterals;

static void checkPasswords(const LinkOptions &link)
{
    if (link.accountResolver)
        link.accountResolver->check(link.accounts);
}

static auto asLeader(auto &part)
{
    return [&part](bool leads) { part.tick(leads); };
}

using TaskRun = std::function<void(bool leads)>;

/// For a task that reads every server: in a large fleet it runs less often, unless there is news or a new server. A failover would
/// otherwise have to store the record of a new cluster first.
static TaskRun asRoutine(const Watch &watch, const Clock &clock, TaskRun run)
{
    return [&watch, &clock, run = std::move(run), interval = RoutineInterval(),
            seen = std::pair<quint64, qsizetype>()](bool leads) mutable {
        const qsizetype servers = watch.fleet()->servers.size();
        const auto before = std::exchange(seen, {watch.newsCount(), servers});
        if (interval.isDue(servers, clock.now()) || seen != before)
            run(leads);
    };
}

static QList<BackgroundTask> yieldingTo(const RoutinePause &pause, QList<BackgroundTask> tasks)
{
    for (BackgroundTask &task : tasks) {
        task.run = [&pause, run = std::move(task.run)](bool leads) {
            pause.wait();
            run(leads);
        };
    }
    return tasks;
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): the analyzer loses track of what a std::function owns
static TaskRun publishing(Services &services)
{
    const bool hasReaders = services.settings.now().publishReaders;
    const TaskRun publish = [&services, hasReaders](bool) {
        if (services.isShadow) // it does not even show the published masters, which are another Baton's
            return;
        MasterPublisher &publisher = services.publisher;
        const bool decides = services.admit(AutoAction::Publishing, {});
        publisher.tick(decides);
        if (hasReaders)
            publisher.setReaders(
                services.readerKeeper.tick(decides, *services.watch.fleet(), publisher.publishing().entries));
    };
    // Readers depend on lag, and a follower learns of a new master from the backend: neither is news of the fleet.
    const TaskRun seldom = asRoutine(services.watch, services.clock, publish);
    return [publish, seldom, hasReaders](bool leads) { (leads && !hasReaders ? seldom : publish)(leads); };
}

static TaskRun recordingFacts(Services &services)
{
    return [&services](bool) {
        // A failure is reported with the backend's or the quorum's state, and the next round tries again.
        if (services.admit(AutoAction::Durability, {}))
            (void)FactRecording{services.database, services.decisionLog, services.backendSync.node().hostname}.record(
                *services.watch.fleet(), services.leadership.state().nodesWithoutRecords.isEmpty(),
                services.clock.wall());
    };
}

static TaskRun reportingFromMemory(Services &services, const std::function<UnrecordedAlerts::NodeState()> &state)
{
    return [&services, state](bool) {
        services.notifier.tickFromMemory(state());
        if (const NodeFacts node = services.backendSync.node();
            !conditionOf(node, services.isShadow).backendAvailable) {
            services.readiness.noteBackendUnavailable();
            services.assessments.tick(services.watched, node);
        }
    };
}

static void recordAssessments(Services &services, bool leads)
{
    if (!leads || services.settings.now().policy.noop)
        return services.assessmentRecorder.pause();
    const Status recorded =
        services.assessmentRecorder.record({services.monitor.findings({}), services.readiness.all(),
                                            services.checkups.results(), services.failoverTrials.found()});
    if (!recorded.ok())
        logWarning(u"The assessments cannot be stored for commands: %1"_s.arg(recorded.error().message));
}

static TaskRun checkingClusters(Services &services)
{
    const TaskRun assess = asRoutine(services.watch, services.clock, [&services](bool) {
        services.watch.routinePause().wait();
        services.assessments.tick(services.watched, services.backendSync.node());
    });
    return [&services, assess, hasRaft = services.settings.now().raftEnabled](bool leads) {
        services.checkups.tick(*services.watch.fleet(), leads || hasRaft);
        services.readiness.tick(leads);
        assess(leads);
        recordAssessments(services, leads);
    };
}

QList<BackgroundTask> Services::backgroundTasks()
{
    using enum TaskNeed;
    const auto admitted = [this](auto &part) { return [this, &part](bool) { part.tick(admit); }; };
    const auto routine = [this](TaskRun run) { return asRoutine(watch, clock, std::move(run)); };
    const auto noteFleet = [this](bool) {
        const FleetPtr fleet = watch.fleet();
        silentReplicas.tick(*fleet, clock.now());
        missingReplicas.tick(*fleet, clock.now());
        curves.note(*fleet, clock.now());
    };
    QList<BackgroundTask> all{
        {u"passwords"_s, Nothing, [this](bool) { checkPasswords(*questionLink.get()); }},
        {u"alerts"_s, Nothing, reportingFromMemory(*this, [this] { return nodeState(); })},
        {u"fleet log"_s, Nothing, routine(noteFleet)},
        {u"write checks"_s, Nothing, admitted(writeWatch)},
        {u"webhook events"_s, Backend, asLeader(notifier)},
        {u"publishing"_s, Backend, publishing(*this)},
        {u"jobs"_s, Backend, [this](bool) { jobRunner.tick(admit(AutoAction::Job, {})); }},
        {u"drains"_s, Backend, [this](bool) { drainRunner.tick(admit(AutoAction::Job, {})); }},
        {u"blocked recoveries"_s, Backend, [this](bool) { dispatcher.tick(); }},
        {u"reasons"_s, Backend, asLeader(reasons)},
        {u"readiness"_s, Backend, checkingClusters(*this)},
        {u"analysis history"_s, Backend, asLeader(analyses)},
        {u"topology history"_s, Backend,
         routine([this](bool leads) { topologyRecorder.tick(*watch.fleet(), leads || raft); })},
        {u"names"_s, Backend, routine(asLeader(maintenanceJobs))},
        {u"identities"_s, Backend, [this](bool leads) { identities.tick(leads && leadership.state().isRaft); }},
        {u"retention"_s, Backend, [this](bool) { retention.tick(); }},
        {u"repairs"_s, Lead, routine(admitted(repairer))},
        {u"durability"_s, Lead, admitted(durability)},
        {u"cluster records"_s, Lead, routine([this](bool) { keepClusters(); })},
        {u"server records"_s, Lead, routine(recordingFacts(*this))},
        {u"source lists"_s, Lead, routine(admitted(sourceLists))},
        {u"scheduled events"_s, Lead, routine(admitted(eventMover))},
        {u"Pseudo-GTID"_s, Lead, admitted(pseudoGtids)},
    };
    return yieldingTo(watch.routinePause(), std::move(all));
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

UnrecordedAlerts::NodeState Services::nodeState() const
{
    const NodeFacts node = backendSync.node();
    const LeaderState nodes = leadership.state();
    return {conditionOf(node, isShadow).backendAvailable ? QString() : node.why, nodes.noQuorum,
            nodes.leader && nodes.leader->token != node.token};
}

} // namespace baton
