// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainreport.h"
#include "model/planning/failedhooks.h"
#include "server/store/recoveries/recoveryquestions.h"
#include "server/wiring/services.h"

#include <QHostAddress>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

QList<BatonHost> raftHosts(const RaftStatus &status)
{
    QList<BatonHost> hosts;
    for (const QString &member : status.members) {
        const auto greeting = std::ranges::find(status.answering, member, &Greeting::name);
        const bool responds = greeting != status.answering.cend();
        BatonHost host{{InstanceKey::parse(member, 1).valueOr({}).host},
                       member,
                       responds && greeting->isWell,
                       member == status.leader};
        if (responds)
            host.names << greeting->process.host;
        hosts << host;
    }
    return hosts;
}

BatonHosts batonHostsOf(const Services &services, const QString &nodeHost)
{
    const LeaderState state = services.leadership.state();
    const auto places = services.drainPlaces.get();
    // Drains and pending repairs have come with the same release.
    BatonHosts baton{.isRaft = services.raft != nullptr, .allKnowDrains = state.allKnowRepairs};
    if (services.raft)
        baton.nodes = raftHosts(*services.raft->status());
    else
        baton.nodes.append({.names = {nodeHost}, .leads = true});
    for (const Node &node : services.raft ? QList<Node>() : state.available) {
        if (node.mode == u"HttpMode" && node.host != nodeHost)
            baton.nodes.append({{node.host}});
    }
    if (const QString &host = places->sharedBackend; !host.isEmpty())
        baton.backend = BatonHost{{host == u"localhost" || QHostAddress(host).isLoopback() ? nodeHost : host}};
    return withPlaces(baton, *services.watch.fleet(), places->dataCenterPattern);
}

Result<QString> failedHookOf(Services &services, const InstanceKey &master, Wall since)
{
    BATON_TRY(recoveries, RecoveryQuestions(services.database).ofServer(master));
    for (const Recovery &recovery : std::as_const(recoveries)) {
        if (recovery.oldMaster != master || recovery.start < since || !recovery.successful)
            continue;
        BATON_TRY(log, services.recoveries.auditLines(recovery.uid));
        if (const QList<FailedHook> failed = failedHooks(log); !failed.isEmpty())
            return failed.first().text;
    }
    return QString();
}

/// The hosts that may be off: from when their drain was safe until it has ended.
QStringList drainedHosts(const QList<DrainStatus> &drains, const BatonHosts &baton)
{
    QStringList hosts;
    for (const DrainStatus &status : drains) {
        if (status.drain.wasSafe && status.drain.selection.kind == DrainSelection::Kind::Host)
            hosts << status.drain.selection.name;
        for (const BatonHost &node : baton.nodes) {
            if ((status.drain.wasSafe || !node.responds) && isSelected(status.drain.selection, node))
                hosts << node.names;
        }
    }
    return hosts;
}

Status completeDrainView(Services &services, const QString &nodeHost, DrainView &view)
{
    BATON_TRY(plans, services.plans.openPlans());
    view.plans = plans;
    BATON_TRY(jobs, services.jobBook.list());
    for (const Job &job : std::as_const(jobs)) {
        for (const InstanceKey &key : job.isActive() ? job.plan.servers : QList<InstanceKey>())
            view.jobs.insert(key, job.id);
    }
    view.baton = batonHostsOf(services, nodeHost);
    view.brake = services.backendSync.node().brake;
    MasterPublisher &publisher = services.publisher;
    view.wrongRoute = [&publisher](const Cluster &cluster) { return publisher.pendingRoute(cluster); };
    view.isReader = [&publisher](const Cluster &cluster, const InstanceKey &key) {
        return !publisher.isDrained(cluster.master()->key(), key);
    };
    view.obstacleToReads = [&publisher](const Cluster &cluster, const InstanceKey &key) {
        return publisher.obstacleToReads(cluster, key);
    };
    view.failedHook = [&services](const InstanceKey &master, Wall since) {
        return failedHookOf(services, master, since);
    };
    return Done{};
}

} // namespace

DrainPlaces drainPlacesOf(const Settings &settings)
{
    return {QRegularExpression(settings.dataCenterPattern),
            settings.usesSqlite() || settings.raftEnabled ? QString() : settings.mySqlOrchestratorHost};
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): the analyzer loses track of what a std::function owns
DrainBook::Parts Services::drainBookParts(const QString &nodeHost)
{
    return {clock,
            database,
            decisionLog,
            audit,
            nodeHost,
            [this] { return watch.fleet(); },
            [this] { return leadership.state().leads(clock.now()); },
            [this] { return jobBook.rules(); },
            [this, nodeHost] { return batonHostsOf(*this, nodeHost); },
            [this](const ChangeOrder &order) { return changes.preview(order); }};
}

DrainRunner::Parts Services::drainRunnerParts(const QString &nodeHost)
{
    return {clock,
            drainBook,
            changes,
            marking,
            decisionLog,
            nodeHost,
            [this] { return watch.fleet(); },
            [this] { return jobBook.rules(); },
            [this, nodeHost](DrainView &view) { return completeDrainView(*this, nodeHost, view); },
            [this](const QList<InstanceKey> &keys) { watch.awaitSeen(keys, clock.now()); },
            [this] { (void)backendSync.catchUp({}); },
            [this](const QString &member) { return raft ? raft->yieldTo(member) : leadership.reelect(); },
            [this, nodeHost](const QList<DrainStatus> &drains) {
                publisher.setDrainedHosts(drains.isEmpty() ? QStringList()
                                                           : drainedHosts(drains, batonHostsOf(*this, nodeHost)));
            }};
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

QList<ClusterProblem> Services::ownProblems(const QString &nodeHost)
{
    const QList<DrainStatus> drains = drainBook.held();
    QList<ClusterProblem> problems = drainProblems(drains, clock.wall()).value({});
    const auto status = raft ? raft->status() : nullptr;
    if (!status || status->answering.size() >= status->members.size())
        return problems;
    const BatonHosts baton = batonHostsOf(*this, nodeHost);
    const QStringList drained = drainedHosts(drains, baton);
    for (const BatonHost &node : baton.nodes) {
        if (!std::ranges::contains(status->answering, node.member, &Greeting::name)
            && !drained.contains(node.names.first()))
            problems.append(
                {ClusterState::Warning, {u"node-down", {node.member}}, {}, {u"start-server", {node.member}}});
    }
    return problems;
}

} // namespace baton
