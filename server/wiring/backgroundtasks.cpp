// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/wiring/services.h"

#include "server/config/accountresolver.h"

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

QList<BackgroundTask> Services::backgroundTasks()
{
    using enum TaskNeed;
    const auto admitted = [this](auto &part) { return [this, &part](bool) { part.tick(admit); }; };
    // For tasks that read every server: in a large fleet they run less often, unless there is news.
    const auto routine = [this](std::function<void(bool)> run) {
        return [this, run = std::move(run), interval = RoutineInterval(), news = quint64(0)](bool leads) mutable {
            const quint64 before = std::exchange(news, watch.newsCount());
            if (interval.isDue(watch.fleet()->servers.size(), clock.now()) || news != before)
                run(leads);
        };
    };
    const auto noteFleet = [this](bool) {
        const FleetPtr fleet = watch.fleet();
        silentReplicas.tick(*fleet, clock.now());
        missingReplicas.tick(*fleet, clock.now());
        curves.note(*fleet, clock.now());
    };
    const auto checkClusters = [this, hasRaft = settings.now().raftEnabled](bool leads) {
        checkups.tick(*watch.fleet(), leads || hasRaft);
        readiness.tick(leads);
    };
    const auto publish = [this, hasReaders = settings.now().publishReaders](bool) {
        if (isShadow) // it does not even show the published masters, which are another Baton's
            return;
        const bool decides = admit(AutoAction::Publishing, {});
        publisher.tick(decides);
        if (hasReaders)
            publisher.setReaders(readerKeeper.tick(decides, *watch.fleet(), publisher.publishing().entries));
    };
    // Readers depend on lag, and a follower learns of a new master from the backend: neither is news of the fleet.
    const auto publishIfDue = [publish, seldom = routine(publish), hasReaders = settings.now().publishReaders](
                                  bool leads) mutable { leads && !hasReaders ? seldom(leads) : publish(leads); };
    QList<BackgroundTask> all{
        {u"passwords"_s, Nothing, [this](bool) { checkPasswords(*questionLink.get()); }},
        {u"alerts"_s, Nothing, [this](bool) { notifier.tickFromMemory(nodeState()); }},
        {u"fleet log"_s, Nothing, routine(noteFleet)},
        {u"write checks"_s, Nothing, admitted(writeWatch)},
        {u"webhook events"_s, Backend, asLeader(notifier)},
        {u"publishing"_s, Backend, publishIfDue},
        {u"jobs"_s, Backend, [this](bool) { jobRunner.tick(admit(AutoAction::Job, {})); }},
        {u"blocked recoveries"_s, Backend, [this](bool) { dispatcher.tick(); }},
        {u"reasons"_s, Backend, asLeader(reasons)},
        {u"readiness"_s, Backend, checkClusters},
        {u"analysis history"_s, Backend, asLeader(analyses)},
        {u"topology history"_s, Backend,
         routine([this](bool leads) { topologyRecorder.tick(*watch.fleet(), leads || raft); })},
        {u"names"_s, Backend, routine(asLeader(maintenanceJobs))},
        {u"identities"_s, Backend, [this](bool leads) { identities.tick(leads && leadership.state().isRaft); }},
        {u"retention"_s, Backend, [this](bool) { retention.tick(); }},
        {u"rejoin"_s, Lead, routine(admitted(rejoiner))},
        {u"rejoin of replicas"_s, Lead, routine(admitted(stragglers))},
        {u"IO threads"_s, Lead, routine(admitted(refusedReceivers))},
        {u"semi-sync"_s, Lead, routine(admitted(semiSync))},
        {u"source lists"_s, Lead, routine(admitted(sourceLists))},
        {u"scheduled events"_s, Lead, routine(admitted(eventMover))},
        {u"Pseudo-GTID"_s, Lead, admitted(pseudoGtids)},
    };
    for (BackgroundTask &task : all) {
        task.run = [this, run = std::move(task.run)](bool leads) {
            watch.routinePause().wait();
            run(leads);
        };
    }
    return all;
}

UnrecordedAlerts::NodeState Services::nodeState() const
{
    const NodeFacts node = backendSync.node();
    const LeaderState nodes = leadership.state();
    return {conditionOf(node, isShadow).backendAvailable ? QString() : node.why, nodes.noQuorum,
            nodes.leader && nodes.leader->token != node.token};
}

} // namespace baton
