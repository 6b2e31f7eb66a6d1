// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/runningplans.h"
#include "server/store/recoveries/planlog.h"
#include "server/store/sql/database.h"

#include <QList>

namespace baton {

enum class PlanState {
    Open, ///< being run, or its process died
    Done,
    Failed, ///< ended without its goal, nothing left to do
    Undone,
    Superseded, ///< replaced at a checkpoint
    Shadow,     ///< recorded only (--noop)
};
QString toString(PlanState state);
Result<PlanState> parsePlanState(const QString &text);

/// A plan that a process left open.
struct UnfinishedPlan {
    QString uid;
    Plan plan;                              ///< the newest revision
    QList<StepRecord> steps;                ///< of all revisions, in the order they began
    Recovery recovery;                      ///< default-constructed when there is no such row (a plan made by hand)
    bool haveRebuildHooksSucceeded = false; ///< as the node that ran them says, which could not record that
};

/// The newest revision of a stored plan, without its content.
struct RecordedPlan {
    QString uid;
    int revision = 0;
    Wall at;
    PlanState state = PlanState::Open;
    bool hasFailedMove = false; ///< a server did not get the source that the plan meant for it
};

/// The process that runs plans.
struct PlanOwner {
    QString host;
    QString token;         ///< random per process start
    bool isService = true; ///< false for a command that works on the backend beside it
};

/// The servers that an open plan keeps other processes from changing.
enum class Holding {
    Servers, ///< those that it names: for all others they are in maintenance, also for orchestrator's commands
    Nothing, ///< none: for a test, which must never hold up a recovery
};

/// baton_plan, baton_step, the processes that run plans, and the servers that plans hold. Step ids are unique within a revision of
/// the plan; a step is known by its id, kind and target. Any thread; each function is one transaction.
///
/// Without an `owner` no process is recorded as running a plan, and none is asked for.
class PlanTable final : public PlanLog
{
public:
    explicit PlanTable(Database &database, std::optional<PlanOwner> owner = std::nullopt)
        : m_database(database)
        , m_owner(std::move(owner))
    {
    }

    /// The first revision; Conflict when the uid has one, or when another plan holds one of its servers. A plan whose `state` is
    /// not Open is a record only. For a change by hand the rules are stricter: meanwhile no other change may move the masters above
    /// its destination, and it does not touch servers that are in maintenance.
    Status savePlan(const QString &uid, const Plan &plan, Wall at, PlanState state = PlanState::Open,
                    Holding holding = Holding::Servers);
    Status replacePlan(const QString &uid, const Plan &plan, Wall at) override;
    Status beginStep(const StepRecord &step) override;
    Status endStep(const StepRecord &step) override;
    Status stillOurs(const QString &uid) override;
    bool isReplicated() const override { return m_database.isReplicated(); }
    Result<Promotion> promotionOver(const InstanceKey &master) override;
    Result<QString> virtualNameOf(const QString &host) override;
    Result<StoredRecord> recordOf(const InstanceKey &server) override;
    Result<StoredCluster> clusterRecord(const QString &id) override;
    Result<QList<Step>> stepsDoneSince(const InstanceKey &server, Wall since) override;
    bool storesRepairs() const override { return !m_storesRepairs || m_storesRepairs(); }
    /// Call it before any plan runs. Without it, repairs are always stored.
    void storeRepairsIf(std::function<bool()> condition) { m_storesRepairs = std::move(condition); }
    /// Ends it, and lets go of its servers.
    Status closePlan(const QString &uid, PlanState state, Wall at);

    Result<Plan> plan(const QString &uid);
    /// The newest plans that are not of that kind, newest first.
    Result<QList<RecordedPlan>> newest(int most, const QString &exceptKind);
    /// The newest revisions by uid, without those that are gone or unreadable.
    Result<QHash<QString, Plan>> plans(const QStringList &uids);
    /// Those of any process.
    Result<QList<Plan>> openPlans();
    /// The same, each with the time of its first revision.
    Result<QList<std::pair<Plan, Wall>>> openPlansSince();
    /// The same with their progress.
    Result<QList<RunningPlan>> runningPlans();
    /// The open plans by which Baton repairs one of these servers.
    Result<QStringList> repairsOf(const QList<InstanceKey> &servers);
    /// Closes the open repairs that hold one of the servers, so that a recovery can begin. Their processes stop at the next statement,
    /// without a rollback. Returns whether there was one.
    Result<bool> interruptRepairs(const QList<InstanceKey> &servers, Wall at);
    /// Whether an open plan of any process makes `server` a master.
    Result<bool> isBeingPromoted(const InstanceKey &server);
    /// Whether a plan has given up making `server` writable after `since`, and no later step has had its lock. That request may still arrive.
    Result<bool> isPromotionInDoubt(const InstanceKey &server, Wall since);
    /// The newest change by hand that succeeded, was not undone, and moved `server` or a replica to or from it; NotFound when there
    /// is none.
    Result<Plan> lastMoveOf(const InstanceKey &server);
    /// When an operator made that server read-only with set-read-only; nothing when Baton has made it writeable since.
    Result<std::optional<Wall>> closedByHand(const InstanceKey &server);
    /// When the newest step began that made `server` writeable in place of another master; nothing when there is none.
    Result<std::optional<Wall>> lastPromotionOf(const InstanceKey &server);
    /// Whether a step has attached `server` to a master since then. A replaced master that was is a replica again: attaching takes
    /// for granted that it has no transactions which its new master lacks.
    Result<bool> wasAttachedSince(const InstanceKey &server, Wall since);
    /// Whether a rebuild of `server` by hooks was started, and the server has been neither attached nor promoted since. The hooks have
    /// then failed, or are still running although the process that started them has died.
    Result<bool> hasUnfinishedRebuild(const InstanceKey &server);
    /// Conflict when a change or a recovery is under way on one of the servers: says whose, since when and for what.
    Status areFree(const QList<InstanceKey> &servers) { return refuseHeld(QStringLiteral(""), servers); }
    /// In the order they began, all revisions.
    Result<QList<StepRecord>> steps(const QString &uid);

    /// Open plans that no other living process runs, oldest first: those of this process, whether they run or not, and those of
    /// dead ones.
    Result<QList<UnfinishedPlan>> unfinished();
    /// Takes over one of those; false when another process was quicker.
    Result<bool> claimPlan(const QString &uid);
    /// For a service that is alone on its backend: plans that an earlier service left can be taken over at once.
    Status freeServicesPlans();

private:
    Status recorded(const QString &uid, Sync sync, const std::function<Status()> &body);
    Status renew(const QString &uid);
    Status own(const QString &uid);
    Status refuseHeld(const QString &uid, const QList<InstanceKey> &servers);
    Status refuseNeeded(const QString &uid, const QList<InstanceKey> &servers);
    Status refuseMaintained(const QList<InstanceKey> &servers);
    Status admit(const QString &uid, const Plan &plan);
    Status hold(const QString &uid, const Plan &plan, Wall at);
    Error taken(const QString &uid);
    QString now() const;
    QString silentSince() const;

    Database &m_database;
    const std::optional<PlanOwner> m_owner;
    std::function<bool()> m_storesRepairs;
};

} // namespace baton
