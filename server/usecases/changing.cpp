// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/changing.h"

#include "model/jobs/job.h"
#include "model/planning/changes/changes.h"
#include "model/planning/changes/lastacknowledger.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/repair/repairplan.h"
#include "model/planning/singlemaster.h"
#include "model/planning/switchover/heldtraffic.h"
#include "model/planning/switchover/hooksnotundone.h"
#include "model/planning/switchover/masterswitch.h"
#include "model/planning/topologywalk.h"
#include "model/topology/readonlyrights.h"
#include "server/core/log.h"
#include "server/plans/clusterrecords.h"
#include "server/plans/repairrecords.h"
#include "server/recovery/recoveryrecord.h"
#include "server/recovery/traffichold.h"
#include "server/steps/checks/freshlook.h"
#include "server/steps/sessions/clientsessions.h"
#include "server/steps/writes/disabledevents.h"
#include "server/usecases/changedelegate.h"
#include "server/usecases/clonechecks.h"
#include "server/usecases/concernedservers.h"
#include "server/usecases/missingaccounts.h"

#include <QUuid>

namespace baton {

namespace {

QString failureText(const QStringList &errors, bool undone)
{
    const QString why = errors.isEmpty()
        ? QStringLiteral("it was interrupted; the log of the leader shows what is left to do")
        : errors.join(QStringLiteral("; "));
    if (!undone)
        return why;
    return why
        + (hooksNotUndoneIn(errors).isEmpty() ? QStringLiteral(". Everything was rolled back")
                                              : QStringLiteral(". Everything else was rolled back"));
}

/// A rollback does not stop the threads again, which go on trying to connect.
bool staysStarted(const Plan &plan)
{
    return plan.order.command == u"start-replica";
}

/// Clients compute the hash themselves, and those of version 0.9.0 leave out the moves.
bool hasHash(const Plan &plan, const QString &hash)
{
    Plan withoutMoves = plan;
    withoutMoves.moves.clear();
    return hash == plan.hash() || hash == withoutMoves.hash();
}

/// A plan is stored before any server is touched: when storing fails, nothing was done.
Error nothingDone(const Error &error)
{
    return error.code == ErrorCode::Storage
        ? error.within(QStringLiteral("nothing is done while the backend is unavailable"))
        : error;
}

/// A change may be impossible only because a job works on its servers, so the refusal names that job.
Error withClaim(const ChangeParts &parts, const ChangeOrder &order, const Error &refusal)
{
    const Status free = parts.serverClaims.checkUnclaimed({order.server, order.destination}, order.claimHolder);
    return free.ok() ? refusal
                     : Error{refusal.code, refusal.message.then(free.error().message, u". "), 0, refusal.reason};
}

constexpr Duration kWaitForRepairs = 20s;

/// A person's order waits for Baton's own repairs of these servers, which are short. Returns whether the servers are free then.
bool outwaitsRepairs(const ChangeParts &parts, const ChangeOrder &order, const QList<InstanceKey> &servers,
                     const Deadline &deadline)
{
    if (order.orderer != Orderer::Person)
        return false;
    while (!parts.plans.repairsOf(servers).valueOr({}).isEmpty() && !deadline.passed(parts.clock.now()))
        std::this_thread::sleep_for(50ms);
    return parts.plans.areFree(servers).ok();
}

/// The end of a change, as the first request for it was told.
Error failureOf(const Execution &execution, bool isRolledBack)
{
    const Error error{ErrorCode::Conflict, failureText(execution.errors, isRolledBack), 0, execution.reason};
    return error.reason.code().isEmpty()
        ? error.because(isRolledBack ? QStringView(u"rolled-back") : u"failed", execution.errors)
        : error;
}

ChangeEnd endOf(const RequestedChange &change)
{
    ChangeEnd end{Done{}, change.plan, false, {}, change.errors, change.recovery, {}, change.isForGood};
    for (const Move &move : change.plan.moves) {
        if (change.state == PlanState::Done && !end.moved.contains(move.server))
            end.moved << move.server;
    }
    const bool movedNobody = change.plan.moves.isEmpty() && !change.errors.isEmpty() && !change.plan.successor.isValid()
        && !change.isForGood;
    if (change.state != PlanState::Done || movedNobody || hasHangingCommits(change.recovery))
        end.status =
            Error{ErrorCode::Conflict,
                  failureText(change.errors, change.state == PlanState::Undone && !staysStarted(change.plan)), 0};
    return end;
}

/// Which sessions would be in the way of a switch now, and which accounts could write to the old master after it.
Phrases warningsOfMaster(ServerJobs &jobs, const InstanceKey &master, bool isForced, bool movesEvents)
{
    constexpr Duration kLook = 2s;
    const auto warnings = jobs.with<Phrases>(master, kLook, [=](ServerJob &job) -> Result<Phrases> {
        BATON_CHECK(job.look());
        const ServerVersion &version = job.instance.version;
        BATON_TRY(writers, writersInTheWay(job.link, version));
        Phrases texts;
        for (const QString &writer : std::as_const(writers.texts))
            texts << (isForced ? Phrase(u"will be disconnected: %1") : Phrase(u"in the way now: %1")).arg(writer);
        for (const QString &account : accountsIgnoringReadOnly(job.link, version).valueOr({}))
            texts << warnOfAccount(account, job.instance);
        QStringList events;
        for (const ScheduledEvent &event :
             movesEvents ? QList<ScheduledEvent>() : scheduledEvents(job.link).valueOr({})) {
            if (event.isOn)
                events << event.title();
        }
        if (!events.isEmpty())
            texts << QStringLiteral("these scheduled events will run nowhere, unless you set MoveEventsToNewMaster: %1")
                         .arg(nameSessions(events));
        return texts;
    });
    return warnings.valueOr({});
}

/// A former master may replicate from a new one that the backend does not know yet. Adds that one, so that it is asked.
/// `stored`: the former master before it was asked. Returns whether a server was added.
bool addUnknownSuccessor(FleetSnapshot &fleet, const ServerPtr &stored, PlanLog &plans)
{
    const InstanceKey source = stored ? fleet.find(stored->key())->instance.replication.master : InstanceKey{};
    if (!source.isValid() || fleet.find(source))
        return false;
    if (stored->instance.replication.master.isValid()
        && plans.promotionOver(stored->key()).valueOr({}).successor != source)
        return false;
    Server successor;
    successor.instance.key = source;
    successor.clusterName = stored->clusterName;
    fleet.servers.insert(source, std::make_shared<const Server>(std::move(successor)));
    return true;
}

} // namespace

TopologyChanges::TopologyChanges(ChangeParts parts, const LinkOptions &link, const Policy &policy)
    : m_parts(std::move(parts))
    , m_settings(std::make_shared<const Settings>(Settings{link, policy}))
{
}

void TopologyChanges::reconfigure(const LinkOptions &link)
{
    m_settings.set(std::make_shared<const Settings>(Settings{link, m_settings.get()->policy}));
}

void TopologyChanges::reconfigure(const Policy &policy)
{
    m_settings.set(std::make_shared<const Settings>(Settings{m_settings.get()->link, policy}));
}

Result<Plan> TopologyChanges::planFor(const FleetSnapshot &fleet, const ChangeOrder &order, const Policy &policy)
{
    const auto planned = [&]() -> Result<Plan> {
        const bool isAutomatic = order.orderer != Orderer::Person;
        if (isAutomatic && order.command == kReconnectCommand)
            return planReconnect(fleet, order, policy);
        if (isAutomatic && order.command == kRepairCommand) {
            BATON_TRY(repair, pendingRepairOf(m_parts.plans, order.server));
            return planRepair(fleet, order, policy, repair);
        }
        if (order.command != kUndoCommand)
            return planChange(fleet, order, withRebuildMethod(policy, m_parts.hooks, fleet.find(order.server)));
        BATON_TRY(last, m_parts.plans.lastMoveOf(fleet.keyOf(order.server)));
        return planUndo(fleet, last, order, policy);
    };
    if (const ServerPtr server = order.orderer == Orderer::Person ? nullptr : fleet.find(order.server))
        BATON_CHECK(checkMayActOn(clusterAround(fleet, server->key()), *server));
    BATON_TRY(plan, planned());
    QStringList proxies;
    if (m_parts.traffic && plan.isSwitch()) {
        for (const HoldingProxy &proxy : m_parts.traffic->proxiesOf(plan.oldMaster))
            proxies << proxy.name;
    }
    return withHeldTraffic(withoutIdleHooks(std::move(plan), hooksFor(m_parts, order)), proxies, policy);
}

/// Plans on the present state of all servers concerned. Each new look may concern more servers, so it goes on until all were asked.
Result<Plan> TopologyChanges::planNow(ServerJobs &jobs, const ChangeOrder &order, const Policy &policy)
{
    FleetSnapshot fleet = *m_parts.fleet();
    const ServerPtr stored = fleet.find(order.server);
    QSet<InstanceKey> asked;
    const ChangeCommand *command = changeCommand(order.command);
    // undo may be about any server. A repair does not wait for those that are down.
    const bool withNeighbours =
        command ? command->scope != ChangeCommand::Scope::Server : order.orderer == Orderer::Person;
    Result<Plan> plan = planFor(fleet, order, policy);
    while (true) {
        QList<InstanceKey> concerned =
            plan.ok() ? serversOf(*plan) + plan->stays + accountHoldersOf(*plan) : QList<InstanceKey>();
        concerned << fleet.keyOf(order.server) << fleet.keyOf(order.destination);
        if (withNeighbours)
            concerned << neighboursOf(fleet, order.server);
        if (plan.ok()
            && (order.orderer == Orderer::Person ? order.command == u"set-writeable" : !plan->stages.isEmpty()))
            concerned << possibleMasters(fleet, order.server);
        // It may respond again: MySQL blocks probes for up to a second while it switches semi-sync off.
        if (!plan.ok() && plan.error().reason.code() == u"unreachable" && order.orderer == Orderer::Person)
            concerned << InstanceKey::parse(plan.error().reason.args().value(0)).valueOr({});
        concerned.removeIf([&](const InstanceKey &key) { return asked.contains(key) || !fleet.find(key); });
        if (concerned.isEmpty())
            return plan.ok() ? withCloneChecked(jobs, *plan, fleet) : plan;
        lookAt(jobs, concerned, fleet, asked);
        if (order.command == u"set-writeable" && addUnknownSuccessor(fleet, stored, m_parts.plans))
            lookAt(jobs, {masterOf(fleet, order.server)->key()}, fleet, asked);
        plan = planFor(fleet, order, policy);
    }
}

Result<Plan> TopologyChanges::preview(const ChangeOrder &order)
{
    const auto settings = m_settings.get();
    ServerJobs jobs(m_parts.clock, m_parts.pool, settings->link, m_parts.connect);
    BATON_TRY(plan, planNow(jobs, order, settings->policy));
    const FleetPtr fleet = m_parts.fleet();
    for (const InstanceKey &key : changedBy(plan)) {
        const ServerPtr server = fleet->find(key);
        if (server && server->marks.inMaintenance)
            plan.warn(u"in-maintenance",
                      QStringLiteral("%1 is in maintenance; end that first: `baton end-maintenance %1`"),
                      {key.toString()});
    }
    if (const Status free = m_parts.serverClaims.check(plan); !free.ok() && free.error().code == ErrorCode::Conflict)
        plan.warn(free.error());
    const QStringList accounts = missingAccounts(jobs, plan, *fleet, settings->policy);
    if (!accounts.isEmpty() && (order.command == kRejoinCommand || donorOf(plan, StepKind::Clone).isValid()))
        return cannotPlan(u"no-replication-account", QStringLiteral("%1"), {accounts.first()});
    plan.leavesDetached = !accounts.isEmpty();
    plan.warnOfEach(u"no-replication-account", accounts);
    addSavingForecast(m_parts, jobs, plan, settings->policy);
    if (plan.isSwitch())
        plan.warnOfEach(u"old-master-in-use",
                        warningsOfMaster(jobs, plan.oldMaster, isForced(order), settings->policy.movesEvents));
    if (holdsTraffic(plan))
        plan.warnOfEach(u"sessions-will-not-drain", trafficWarnings(*m_parts.traffic, plan.oldMaster));
    return plan;
}

/// Waits for the end of a change that another request began; an error when the end cannot be found out.
Result<ChangeEnd> TopologyChanges::awaitEnd(const QString &uid, Duration longest)
{
    constexpr Duration kPause = 100ms;
    constexpr Duration kBackendAway = 30s;
    Mono heard = m_parts.clock.now();
    const Deadline deadline{heard + longest};
    while (!m_stopping && !deadline.passed(m_parts.clock.now())) {
        const Result<RequestedChange> change = m_parts.requests.changeOf(uid);
        const Mono now = m_parts.clock.now();
        if (change.ok() && change->state != PlanState::Open) {
            m_parts.lookAgain(changedBy(change->plan));
            return endOf(*change);
        }
        if (change.ok())
            heard = now;
        else if (change.error().code != ErrorCode::Storage || now - heard > kBackendAway)
            return change.error();
        std::this_thread::sleep_for(kPause);
    }
    return Error{ErrorCode::Conflict,
                 QStringLiteral("this change is still under way; repeat the request to get its result"), 0};
}

std::optional<ChangeEnd> TopologyChanges::earlierEnd(const ChangeRequest &request)
{
    const auto uid = m_parts.requests.planOf(request);
    if (!uid.ok())
        return ChangeEnd{nothingDone(uid.error())};
    if (!*uid)
        return std::nullopt;
    // After two minutes the client gets status 504 and asks again, so waiting longer would only occupy a thread.
    constexpr Duration kLongerThanRequest = 130s;
    Result<ChangeEnd> awaited = awaitEnd(**uid, kLongerThanRequest);
    if (!awaited.ok())
        return ChangeEnd{awaited.error()};
    ChangeEnd end = std::move(awaited).value();
    end.repeated = true;
    // The request may have got another plan meanwhile.
    if (!end.status.ok() && m_parts.requests.planOf(request).valueOr(*uid) != *uid)
        return earlierEnd(request);
    // Without an id, the same text after a failure may be a new attempt.
    if (end.status.ok() || end.isForGood || !request.id.isEmpty())
        return end;
    const Status released = m_parts.requests.release(request, **uid);
    return released.ok() ? std::nullopt : std::optional(ChangeEnd{released.error()});
}

ChangeEnd TopologyChanges::toldAgain(const ChangeRequest &request, const Error &why)
{
    return earlierEnd(request).value_or(ChangeEnd{why});
}

Result<InstanceKey> TopologyChanges::successorOf(const InstanceKey &master, const Error &why)
{
    BATON_TRY(uid, m_parts.requests.takeoverFrom(master, m_parts.clock.wall() - RequestTable::kRepeatedWithin));
    if (!uid)
        return why;
    BATON_TRY(end, awaitEnd(*uid));
    return end.recovery.successful && end.recovery.successor.isValid() ? Result<InstanceKey>(end.recovery.successor)
                                                                       : why;
}

ChangeEnd TopologyChanges::carryOut(const ChangeOrder &order, const QString &confirmed, const ChangeRequest &request)
{
    if (std::optional<ChangeEnd> earlier = earlierEnd(request))
        return *std::move(earlier);
    ChangeEnd end = unlessStopping([&] { return planAndRun(order, confirmed, request, [] { return true; }); });
    // When nothing was begun, another node may have received the same request first.
    const bool isBegun = !end.plan.stages.isEmpty() && !end.outdated;
    return isBegun ? end : earlierEnd(request).value_or(end);
}

ChangeEnd TopologyChanges::carryOutIf(const ChangeOrder &order, const std::function<bool()> &isAdmitted)
{
    return unlessStopping([&] { return planAndRun(order, {}, {}, isAdmitted); });
}

ChangeEnd TopologyChanges::unlessStopping(const std::function<ChangeEnd()> &change)
{
    {
        const std::lock_guard lock(m_mutex);
        if (m_stopping)
            return {Error{ErrorCode::Conflict, QStringLiteral("Baton is being stopped"), 0}};
        ++m_running;
    }
    ChangeEnd end = change();
    const std::lock_guard lock(m_mutex);
    --m_running;
    m_ended.notify_all();
    return end;
}

ChangeEnd TopologyChanges::planAndRun(const ChangeOrder &order, const QString &confirmed, const ChangeRequest &request,
                                      const std::function<bool()> &isAdmitted)
{
    constexpr int kTries = 3;
    const auto settings = m_settings.get();
    ServerJobs jobs(m_parts.clock, m_parts.pool, settings->link, m_parts.connect);
    Result<Plan> plan = planNow(jobs, order, settings->policy);
    const Deadline patience{m_parts.clock.now() + kWaitForRepairs};
    for (int attempt = 1;; ++attempt) {
        if (!isAdmitted())
            return {Error{ErrorCode::Conflict, QStringLiteral("a blocker has been set since it was planned"), 0}};
        const auto plansAgain = [&](const QList<InstanceKey> &busy) {
            if (attempt == kTries || !outwaitsRepairs(m_parts, order, busy, patience))
                return false;
            plan = planNow(jobs, order, settings->policy);
            return true;
        };
        if (!plan.ok()) {
            if (plan.error().code == ErrorCode::InvalidArgument)
                return {plan.error()};
            const QList<InstanceKey> named{order.server, order.destination};
            const Status free = m_parts.plans.areFree(named);
            if (!free.ok() && plansAgain(named))
                continue;
            return {free.ok() ? withClaim(m_parts, order, plan.error()) : free.error()};
        }
        constexpr qsizetype kHashSize = 64;
        if (!confirmed.isEmpty() && confirmed.size() != kHashSize)
            return {Error{
                ErrorCode::InvalidArgument,
                QStringLiteral("\"%1\" is no plan's hash: take the whole one that the plan shows").arg(confirmed), 0}};
        if (!confirmed.isEmpty() && !hasHash(*plan, confirmed))
            return {
                Error{
                    ErrorCode::Conflict,
                    Phrase(u"the topology has changed since the plan was made. Now it would be: %1").arg(plan->summary),
                    0},
                *plan, true};
        if (settings->policy.noop)
            return {Error{ErrorCode::Conflict,
                          Phrase(u"Baton runs with --noop and changes nothing. It would: %1").arg(plan->summary), 0}};
        if (plan->stages.isEmpty()) // nothing is left to do
            return {Done{}, *plan};
        // Without an account, every attempt of a repair would fail and fill the audit, and a clone would delete the data in vain.
        if (order.command == kRepairCommand || donorOf(*plan, StepKind::Clone).isValid()) {
            if (const QStringList why = missingAccounts(jobs, *plan, *m_parts.fleet(), settings->policy);
                !why.isEmpty())
                return {cannotPlan(u"no-replication-account", QStringLiteral("%1"), {why.first()})};
        }
        if (const Status free = m_parts.serverClaims.check(*plan); !free.ok())
            return {nothingDone(free.error())};
        if (const Status tried = tryRebuildHooks(m_parts.hooks, *plan, m_parts.nodeHost, m_stopping); !tried.ok())
            return {tried, *plan};
        if (plan->successor.isValid() && !plan->isSwitch())
            (void)m_parts.plans.interruptRepairs(serversOf(*plan), m_parts.clock.wall()); // if not, savePlan() refuses
        const QString uid = plan->successor.isValid()
            ? newRecoveryUid(m_parts.clock.wall())
            : QStringLiteral("change:%1").arg(QUuid::createUuid().toString(QUuid::WithoutBraces));
        PlanClaim claim(m_parts.claims, uid);
        const auto save = [&] { return m_parts.plans.savePlan(uid, *plan, m_parts.clock.wall()); };
        if (const Status saved = m_parts.requests.begin(request, uid, save); !saved.ok()) {
            if (saved.error().code == ErrorCode::Conflict && plansAgain(serversOf(*plan) + plan->stays))
                continue;
            return {nothingDone(saved.error())};
        }
        // The stored plan keeps other changes away from these servers. Plan again, since one may have moved or claimed them just before.
        Result<Plan> again = planNow(jobs, plan->order, settings->policy);
        if (again.ok() && again->hash() == plan->hash() && again->stays == plan->stays
            && m_parts.serverClaims.check(*again).ok() && isAdmitted()) {
            ChangeEnd end = run(jobs, claim, uid, *again, settings->policy, !confirmed.isEmpty());
            (void)m_parts.requests.end(request);
            return end;
        }
        (void)m_parts.requests.release(request, uid);
        (void)m_parts.plans.closePlan(uid, PlanState::Undone, m_parts.clock.wall());
        plan = std::move(again);
        if (attempt == kTries)
            return {Error{ErrorCode::Conflict,
                          QStringLiteral("the topology keeps changing, so nothing was done; try again in a moment"),
                          0}};
    }
}

void TopologyChanges::stop()
{
    std::unique_lock lock(m_mutex);
    m_stopping = true;
    m_ended.wait(lock, [this] { return m_running == 0; });
}

ChangeEnd TopologyChanges::run(ServerJobs &jobs, PlanClaim &claim, const QString &uid, const Plan &plan,
                               const Policy &policy, bool isConfirmed)
{
    m_parts.events.publish(event::ChangeBegun{uid, plan});
    logInfo(QStringLiteral("%1 asks for \"%2\": %3").arg(plan.order.by, plan.order.toString(), plan.summary));
    const ServerPtr subject = m_parts.fleet()->find(plan.order.server);
    const bool wasLost = plan.order.command == kRejoinCommand && subject && isLostInRecovery(subject->marks);
    TakeoverEnd ended;
    ChangeDelegate delegate(m_parts, uid, plan, jobs, policy, m_stopping);
    if (plan.successor.isValid())
        ended = replaceMaster(m_parts, jobs, uid, plan, policy, m_stopping, isConfirmed);
    else
        ended.execution = execute(m_parts, jobs, uid, plan, policy, delegate);
    const Execution &execution = ended.execution;
    delegate.restoreTag(execution);
    ChangeEnd end{Done{}, plan, false, {}, execution.errors, ended.recovery, execution.outage};
    if (execution.plan.successor != plan.successor) // a failover has chosen again
        end.plan = execution.plan;
    end.analysis = ended.analysis;
    end.offEvents = execution.offEvents;
    end.remarks = execution.remarks + QStringList{execution.offEvents, delegate.savingResult()};
    for (const QString &warning : plan.warnings) {
        if (plan.warningReasons.value(warning).code() == u"not-fenced-writer")
            end.remarks << warning;
    }
    // These do what Baton would refuse by itself.
    if (plan.order.command == u"set-writeable" || (endsAcknowledging(plan.order) && !plan.managedMasters.isEmpty()))
        end.remarks << plan.warnings;
    end.remarks.removeAll(QString());
    for (QString &remark : end.remarks) { // the API and the audit show the summary
        remark += remark.endsWith(u'.') ? QString() : QStringLiteral(".");
        end.plan.summary = end.plan.summary + u' ' + remark;
    }
    for (const Move &move : plan.moves) {
        if (execution.successful && !execution.left.contains(move.server) && !end.moved.contains(move.server))
            end.moved << move.server;
    }
    const bool movesOnly = !plan.moves.isEmpty() && !plan.successor.isValid();
    if (execution.handedOver)
        end.status =
            Error{ErrorCode::Conflict,
                  (execution.errors + QStringList{QStringLiteral("another process goes on with it")}).join(u"; ")}
                .because(u"handed-over", execution.errors);
    else if (movesOnly ? end.moved.isEmpty() : !execution.successful)
        end.status = failureOf(execution, execution.undone && !staysStarted(plan));
    else if (hasHangingCommits(ended.recovery))
        end.status =
            Error{ErrorCode::Conflict, failureText(execution.errors, false)}.because(u"commits-wait", execution.errors);
    // Undo takes back what was done, not what was planned.
    if (!execution.handedOver && !execution.left.isEmpty()) {
        Plan done = plan;
        done.moves.removeIf([&execution](const Move &move) { return execution.left.contains(move.server); });
        if (const Status kept = m_parts.plans.replacePlan(uid, done, m_parts.clock.wall()); !kept.ok())
            logError(QStringLiteral("Cannot record which servers were moved by \"%1\": %2")
                         .arg(plan.summary, kept.error().message));
    }
    // Its downtime may have ended while it seemed to replicate.
    if (wasLost && execution.undone && !plan.moves.isEmpty())
        markLost(plan.order.server, policy, m_parts.nodeHost, m_parts.decisions, m_parts.clock.wall());
    // The new master may be dead. Its failover can begin once this plan is closed, and must know which replicas have moved.
    if (execution.successful && plan.successor.isValid() && !execution.errors.isEmpty())
        m_parts.lookAgain(changedBy(plan));
    if (end.status.ok() && plan.order.command == u"set-writeable" && plan.order.orderer == Orderer::Person)
        end.status = noteNamedMaster(jobs, plan.order.server, policy);
    if (!execution.handedOver)
        close(uid, ended);
    record(end);
    m_parts.lookAgain(changedBy(plan));
    m_parts.events.publish(event::ChangeEnded{uid, end.plan, end.status.ok(), execution.undone, execution.errors});
    end.status = delegate.withHookOutput(end.status);
    if (!execution.handedOver)
        return end;
    jobs.endSessions(); // one may hold a lock that the other process waits for
    claim.release();    // with raft this process may be the next leader, too
    return awaitEnd(uid).valueOr(end);
}

/// With set-writeable, a person ends a doubt about the master.
Status TopologyChanges::noteNamedMaster(ServerJobs &jobs, const InstanceKey &server, const Policy &policy)
{
    FleetSnapshot fleet = *m_parts.fleet();
    QSet<InstanceKey> asked;
    lookAt(jobs, possibleMasters(fleet, server) << server, fleet, asked);
    const ServerPtr named = fleet.find(server);
    const std::optional<RecordUpdate> update =
        named ? updateAfterNaming(clusterAround(fleet, named->key()), *named, m_parts.clock.wall()) : std::nullopt;
    const ClusterRecordWriter writer{m_parts.plans, m_parts.decisions, m_parts.clock, m_parts.nodeHost};
    const Status stored = update ? writer.changeMaster(*update, fleet, policy) : Status(Done{});
    return stored.ok()
        ? stored
        : stored.error().within(
            QStringLiteral("%1 is writable, but not recorded as the master; try again").arg(server.toString()));
}

/// The leading node would take back a plan that stays open.
void TopologyChanges::close(const QString &uid, const TakeoverEnd &end)
{
    const auto record = [&]() -> Status {
        BATON_CHECK(storeMissedSteps(m_parts.plans, end.execution));
        if (end.record.isEmpty())
            return m_parts.plans.closePlan(uid, stateAfter(end.execution), m_parts.clock.wall());
        const Outcome outcome = submitInOrder(m_parts.decisions, end.record);
        return outcome.applied() ? Status(Done{}) : Error{ErrorCode::Storage, outcome.message, 0};
    };
    constexpr int kTries = 20;
    Status closed = record();
    for (int attempt = 1; !closed.ok() && attempt < kTries && !m_stopping; ++attempt) {
        logError(QStringLiteral("Cannot record the end of \"%1\": %2")
                     .arg(end.execution.plan.summary, closed.error().message));
        std::this_thread::sleep_for(500ms);
        closed = record();
    }
}

void TopologyChanges::record(const ChangeEnd &end)
{
    const Plan &plan = end.plan;
    const QString problems = end.status.ok() ? end.errors.join(u"; ") : QString(end.status.error().message);
    const QString text = problems.isEmpty() ? QString(plan.summary)
        : end.status.ok() || end.recovery.successful
        ? QStringLiteral("partly done: %1 But: %2").arg(plan.summary, problems)
        : QStringLiteral("not done: %1 %2").arg(plan.summary, problems);
    const AuditEntry entry{0,
                           m_parts.clock.wall(),
                           plan.order.command,
                           plan.order.server,
                           plan.clusterName,
                           plan.order.by.isEmpty() ? text
                                                   : QStringLiteral("%1 By %2").arg(text, authorText(plan.order.by))};
    if (const Status noted = m_parts.audit.add(entry); !noted.ok())
        logError(QStringLiteral("Cannot add \"%1\" to the audit: %2").arg(plan.summary, noted.error().message));
}

} // namespace baton
