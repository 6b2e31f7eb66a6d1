// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/rebuilding.h"
#include "model/planning/repair/repairplan.h"
#include "server/background/housekeeping/historyimport.h"
#include "server/steps/replication/tending.h"
#include "server/steps/sessions/changelock.h"
#include "server/wiring/services.h"

namespace baton {

namespace {

/// Also true while the jobs are not known.
bool isInActiveJob(const JobBook &book, const InstanceKey &server)
{
    const auto jobs = book.held();
    return !jobs || otherActiveJob(*jobs, {0, {}, {server}}) != 0;
}

std::optional<Status> rebuildOldMaster(Services &services, const InstanceKey &former)
{
    const ServerPtr server = services.watch.fleet()->find(former);
    // In an upgrade, the old master cannot rejoin until its job has restarted it.
    if (!server || !services.hooks.rebuilds(server->instance.version) || isInActiveJob(services.jobBook, former)
        || services.plans.hasUnfinishedRebuild(former).valueOr(true)
        || wasLostByOrchestrator(services.database, former).valueOr(true))
        return std::nullopt;
    const ChangeEnd end =
        services.changes.carryOutIf(automaticOrder(Orderer::RejoinOldMaster, kRebuildCommand.toString(), former),
                                    [&] { return services.admit(AutoAction::Rebuild, former); });
    return end.plan.stages.isEmpty() ? std::nullopt : std::optional(end.status);
}

Result<bool> reviewRepair(Services &services, const InstanceKey &server, Session &link, const QString &nodeHost)
{
    BATON_TRY(stored, services.plans.recordOf(server));
    // A running plan passes through states that would make the repair look obsolete.
    const auto isFree = [&] { return services.plans.areFree({server, stored.record.repair->master}).ok(); };
    if (!stored.record.repair || !services.plans.storesRepairs() || !isFree())
        return false;
    const auto isDue = [&]() -> Result<bool> {
        BATON_TRY(plan, services.changes.preview(automaticOrder(Orderer::Baton, kRepairCommand.toString(), server)));
        return !plan.stages.isEmpty();
    };
    if (Result<bool> due = isDue(); !due.ok() || *due)
        return due;
    // A statement that the plan gave up, such as a STOP REPLICA that waits for the SQL thread, can still make the repair necessary.
    if (const Result<bool> locked = takeChangeLock(link, isFree); !locked.ok()) {
        const bool isHeld = locked.error().code == ErrorCode::Conflict || locked.error().code == ErrorCode::Forbidden;
        return isHeld ? Result<bool>(false) : locked;
    }
    if (Result<bool> due = isDue(); !due.ok() || *due)
        return due;
    if (isFree())
        BATON_CHECK(changeRecords(services.decisionLog, nodeHost, services.clock.wall(), {withRepair(stored, {})}));
    return false;
}

} // namespace

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): the analyzer loses track of what a std::function owns
Repairer::Parts Services::repairParts(const QString &nodeHost)
{
    return {clock,
            [this] { return watch.fleet(); },
            [this](const ChangeOrder &order, const std::function<bool()> &isAdmitted) {
                const ChangeEnd end = changes.carryOutIf(order, isAdmitted);
                const bool isPartlyDone = end.status.ok() && !end.errors.isEmpty();
                return isPartlyDone ? Status(Error{ErrorCode::Conflict, end.errors.join(u"; ")}) : end.status;
            },
            [this](const InstanceKey &former) { return rebuildOldMaster(*this, former); },
            [this](const InstanceKey &replica) { return recoverer.standsReplaced(replica); },
            [this, nodeHost](const InstanceKey &server) {
                constexpr int kTimeoutSeconds = 5; // more than takeChangeLock() waits
                return reviewRepair(*this, server, *connect(server, kTimeoutSeconds), nodeHost);
            },
            [this](const InstanceKey &replica) {
                ServerJob job(replica, quickLink(replica));
                return hasDamagedRelayLog(job);
            }};
}

ClusterKeeper::Parts Services::clusterParts(const QString &nodeHost)
{
    return {clock,
            database,
            watch,
            plans,
            decisionLog,
            nodeHost,
            [this] { (void)backendSync.catchUp({}); },
            [this](const InstanceKey &master) { dispatcher.replaced(master, false); },
            [this](const InstanceKey &master) { recoverer.noteAsMaster(master); },
            [this](const InstanceKey &server) { return quickLink(server); }};
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

void Services::keepClusters()
{
    if (discovers && admit(AutoAction::Durability, {}) && storesClusters())
        clusterKeeper.tick();
}

Result<bool> Services::importHistory(const QString &nodeHost)
{
    BATON_TRY(hasPromotions, importPromotions(database, {plans, decisionLog, clock, nodeHost}));
    BATON_TRY(hasRecoveries, importOrchestratorHistory(database, decisionLog, nodeHost, clock));
    return hasPromotions || hasRecoveries;
}

} // namespace baton
