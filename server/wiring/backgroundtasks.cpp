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
    return {
        {u"passwords"_s, Nothing, [this](bool) { checkPasswords(*questionLink.get()); }},
        {u"alerts"_s, Nothing, [this](bool) { notifier.tickFromMemory(nodeState()); }},
        {u"fleet log"_s, Nothing, noteFleet},
        {u"write checks"_s, Nothing, admitted(writeWatch)},
        {u"webhook events"_s, Backend, asLeader(notifier)},
        {u"publishing"_s, Backend, publish},
        {u"jobs"_s, Backend, [this](bool) { jobRunner.tick(admit(AutoAction::Job, {})); }},
        {u"blocked recoveries"_s, Backend, [this](bool) { dispatcher.tick(); }},
        {u"reasons"_s, Backend, asLeader(reasons)},
        {u"readiness"_s, Backend, checkClusters},
        {u"analysis history"_s, Backend, asLeader(analyses)},
        {u"topology history"_s, Backend, [this](bool leads) { topologyRecorder.tick(*watch.fleet(), leads || raft); }},
        {u"names"_s, Backend, asLeader(maintenanceJobs)},
        {u"identities"_s, Backend, [this](bool leads) { identities.tick(leads && leadership.state().isRaft); }},
        {u"retention"_s, Backend, [this](bool) { retention.tick(); }},
        {u"rejoin"_s, Lead, admitted(rejoiner)},
        {u"rejoin of replicas"_s, Lead, admitted(stragglers)},
        {u"IO threads"_s, Lead, admitted(refusedReceivers)},
        {u"semi-sync"_s, Lead, admitted(semiSync)},
        {u"source lists"_s, Lead, admitted(sourceLists)},
        {u"scheduled events"_s, Lead, admitted(eventMover)},
        {u"Pseudo-GTID"_s, Lead, admitted(pseudoGtids)},
    };
}

UnrecordedAlerts::NodeState Services::nodeState() const
{
    const NodeFacts node = backendSync.node();
    const LeaderState nodes = leadership.state();
    return {conditionOf(node, isShadow).backendAvailable ? QString() : node.why, nodes.noQuorum,
            nodes.leader && nodes.leader->token != node.token};
}

} // namespace baton
