// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changewriter.h"

#include "model/gtid/transactions.h"
#include "model/planning/acknowledgersteps.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/changes/skippedtags.h"
#include "model/planning/channels.h"
#include "model/planning/enforcedsemisync.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/failover/donors.h"
#include "model/planning/failover/restartingreplicas.h"
#include "model/planning/repair/repairplan.h"
#include "model/planning/topologywalk.h"
#include "model/topology/fleetquestions.h"

namespace baton {

Result<ServerPtr> ChangeWriter::known(const InstanceKey &key) const
{
    if (const ServerPtr server = m_fleet.find(key))
        return server;
    return notDiscovered(m_fleet, key);
}

void ChangeWriter::note(const MethodChoice &choice)
{
    if (m_plan.method != MoveMethod::None)
        return;
    m_plan.method = choice.method;
    m_plan.otherMethods = choice.others;
}

void ChangeWriter::place(const Server &server, const InstanceKey &master)
{
    m_plan.moves << Move{server.key(), m_fleet.keyOf(server.instance.replication.master), master};
    placeBelow(m_fleet, server.key(), master);
}

Step &ChangeWriter::pointTo(const Server &server, const InstanceKey &master, OnFailure onFailure)
{
    Step &step = m_writer.step(StepKind::PointTo, server.key(), QStringLiteral("It replicates from there."), onFailure);
    step.other = master;
    // An order to point a replica to the master that it has already means that it should replicate.
    const bool has = m_fleet.keyOf(server.instance.replication.master) == master;
    step.starts = has ? Threads::Both : threadsLeftRunning(server);
    if (step.starts == Threads::None && server.observation.past.wasInterrupted)
        step.text = kResetsDamagedRelayLog;
    return step;
}

Status ChangeWriter::move(const QList<InstanceKey> &servers, const InstanceKey &master, MethodsAllowed allowed,
                          Unable unable)
{
    BATON_TRY(parent, known(master));
    QMap<MoveMethod, QList<ServerPtr>> together; // in one order: the plan's hash depends on it
    QList<ServerPtr> byCoordinates;
    Phrases obstacles;
    for (const InstanceKey &key : servers) {
        BATON_TRY(server, known(key));
        Status may = mayMoveBelow(m_fleet, *server, *parent, m_policy);
        MethodChoice choice;
        if (may.ok()) {
            choice = chooseMethod(m_fleet, *server, *parent, m_policy, allowed);
            const bool severalSteps =
                choice.method == MoveMethod::None && allowed == MethodsAllowed::Any && !server->instance.usesGtid();
            if (severalSteps)
                choice.method = MoveMethod::Coordinates;
            if (choice.method == MoveMethod::None)
                may = cannotPlan(u"cannot-move", QStringLiteral("%1 cannot continue below %2. %3"),
                                 {key.toString(), parent->key().toString(), choice.obstacle()});
        }
        if (!may.ok()) {
            if (unable == Unable::EndsIt)
                return may;
            obstacles << may.error().message;
            continue;
        }
        note(choice);
        (choice.method == MoveMethod::Coordinates ? byCoordinates : together[choice.method]) << server;
    }
    if (together.isEmpty() && byCoordinates.isEmpty())
        return cannotPlan(u"nothing-moves", QStringLiteral("%1"), {obstacles.join(QStringLiteral("; "))});
    for (const Phrase &obstacle : std::as_const(obstacles))
        m_plan.warn(u"not-moved", QStringLiteral("left where it is: %1"), {obstacle});
    for (const QList<ServerPtr> &moved : together.values() + QList<QList<ServerPtr>>{byCoordinates})
        inheritSkippedTag(*this, moved, *parent);
    for (auto it = together.cbegin(); it != together.cend(); ++it)
        moveAtOnce(it.value(), parent->key(), it.key(), unable);
    for (const ServerPtr &server : std::as_const(byCoordinates)) {
        const Status moved = moveByCoordinates(*server, parent->key());
        if (!moved.ok())
            return moved;
    }
    return Done{};
}

/// Before a move by GTID, which deletes the relay logs: the new master must have everything that is in them.
void ChangeWriter::secureReceived(const QList<ServerPtr> &servers, const InstanceKey &master, OnFailure onFailure)
{
    m_writer.stage(QStringLiteral("Stop IO threads"));
    for (const ServerPtr &server : servers) {
        Step &stop =
            m_writer.step(StepKind::StopReceiver, server->key(),
                          QStringLiteral("What it has received must not change any more."), onFailure, kStopBudget);
        // From a dead master the rest of a transaction never comes.
        const ServerPtr present = masterOf(m_fleet, server->key());
        if (present && present->observation.valid())
            stop.text = kWholeTransactions;
    }
    m_writer.stage(QStringLiteral("Apply what it has received"));
    for (const ServerPtr &server : servers) {
        if (server->instance.version.isMariaDb() && !server->instance.usesGtid())
            m_writer
                .step(StepKind::Drain, server->key(),
                      QStringLiteral("By coordinates it reports no GTIDs but those that it has applied."), onFailure,
                      m_policy.drainTimeout)
                .text = receivedGtidsOf(*server);
    }
    m_writer.stage(QStringLiteral("Wait for the new source"));
    for (const ServerPtr &server : servers) {
        Step &wait = m_writer.step(
            StepKind::AwaitReceived, server->key(),
            QStringLiteral("The move discards its relay log, so the new source must have those transactions."),
            onFailure, m_policy.drainTimeout);
        wait.other = master;
        wait.text = server->instance.replication.retrievedGtid;
    }
}

/// Whether a replica knows its master by another name than it would be given now. Changing the name deletes the relay log, as a move does.
static bool getsAnotherName(const Server &replica, const ServerPtr &master, const Policy &policy)
{
    const QString &given = replica.instance.replication.masterGiven.host;
    if (!master || given.isEmpty())
        return false;
    const bool isVirtual = !master->marks.virtualName.isEmpty() && policy.virtualNames != VirtualNames::Ignored;
    return given != (isVirtual ? master->marks.virtualName : master->key().host);
}

void ChangeWriter::moveAtOnce(const QList<ServerPtr> &servers, const InstanceKey &master, MoveMethod method,
                              Unable unable)
{
    const OnFailure onFailure = unable == Unable::IsLeft ? OnFailure::LeaveTarget : OnFailure::Abort;
    QList<ServerPtr> moved = servers;
    moved.removeIf([&](const ServerPtr &server) {
        return m_fleet.keyOf(server->instance.replication.master) == master
            && !getsAnotherName(*server, m_fleet.find(master), m_policy);
    });
    m_writer.endSemiSyncWaits(moved);
    if (method == MoveMethod::Gtid)
        secureReceived(moved, master, onFailure);
    if (method == MoveMethod::PseudoGtid || method == MoveMethod::SameLog) {
        m_writer.stage(QStringLiteral("Stop replication"));
        for (const ServerPtr &server : method == MoveMethod::SameLog ? moved : servers)
            m_writer.step(StepKind::StopReplication, server->key(),
                          QStringLiteral("The position at which it continues must not move."), onFailure);
    }
    m_writer.stage(QStringLiteral("Move"));
    for (const ServerPtr &server : servers) {
        Step &step = pointTo(*server, master, onFailure);
        if (method == MoveMethod::PseudoGtid) {
            constexpr Duration kSearch = 1min; // a failover waits for its servers
            step.kind = StepKind::Match;
            step.why = QStringLiteral("It continues where its binary log and that of its new master are the same.");
            step.budget = kSearch;
        }
        if (method == MoveMethod::SameLog)
            step.by = server->key();
        place(*server, master);
    }
    m_writer.stage(QStringLiteral("End its downtime"));
    for (const ServerPtr &server : servers) {
        if (isLostInRecovery(server->marks) && !hasOwnDowntime(server->marks))
            m_writer.step(StepKind::EndDowntime, server->key(), QStringLiteral("It can take over again."),
                          OnFailure::Continue);
        if (hasMissedFailover(*server))
            m_writer
                .step(StepKind::DeleteTag, server->key(), QStringLiteral("It can take over again."),
                      OnFailure::Continue)
                .text = kMissedFailoverTag.toString();
    }
}

/// Moves a replica step by step: up to the nearest master that it shares with its destination, then down.
Status ChangeWriter::moveByCoordinates(const Server &moved, const InstanceKey &master)
{
    const InstanceKey common = commonMaster(m_fleet, moved.key(), master);
    if (!common.isValid())
        return cannotPlan(
            u"no-common-source",
            QStringLiteral("%1 and %2 have no master in common, and without GTID nothing else shows where %1 "
                           "would continue"),
            {moved.key().toString(), master.toString()});
    const QList<InstanceKey> own = mastersAbove(m_fleet, moved.key());
    QList<InstanceKey> way = own.mid(1, own.indexOf(common));
    if (common != master) {
        QList<InstanceKey> down{master};
        for (const InstanceKey &key : mastersAbove(m_fleet, master)) {
            if (key == common)
                break;
            down.prepend(key);
        }
        way << down;
    }
    for (const InstanceKey &next : std::as_const(way)) {
        BATON_TRY(server, known(moved.key()));
        BATON_TRY(parent, known(next));
        BATON_CHECK(mayMoveBelow(m_fleet, *server, *parent, m_policy));
        const MethodChoice choice = chooseMethod(m_fleet, *server, *parent, m_policy);
        if (choice.method == MoveMethod::None)
            return next == master
                ? cannotPlan(u"cannot-move", QStringLiteral("%1 cannot continue below %2. %3"),
                             {moved.key().toString(), next.toString(), choice.obstacle()})
                : cannotPlan(u"cannot-move-through",
                             QStringLiteral("%1 cannot continue below %2, on its way to %3. %4"),
                             {moved.key().toString(), next.toString(), master.toString(), choice.obstacle()});
        if (fleet().keyOf(masterOf(m_fleet, server->key())->instance.replication.master) == next)
            stepUp(*server, next);
        else
            stepBelow(*server, next);
    }
    return Done{};
}

void ChangeWriter::stepUp(const Server &server, const InstanceKey &master)
{
    const InstanceKey present = m_fleet.keyOf(server.instance.replication.master);
    m_writer.stage(QStringLiteral("Stop its master's replication"));
    m_writer.step(StepKind::StopReplication, present,
                  QStringLiteral("Its position matches that of its replica only while it is stopped."),
                  OnFailure::Abort);
    m_writer.stage(QStringLiteral("Wait until both are at the same position"));
    Step &align =
        m_writer.step(StepKind::Align, server.key(), QStringLiteral("It applies everything that its master has."),
                      OnFailure::Abort, m_policy.drainTimeout);
    align.other = align.by = present;
    m_writer.stage(QStringLiteral("Move up"));
    pointTo(server, master, OnFailure::Abort).by = present;
    m_writer.stage(QStringLiteral("Start again"));
    m_writer.step(StepKind::StartReplication, present, QStringLiteral("It was stopped for the move."),
                  OnFailure::Abort);
    place(server, master);
}

void ChangeWriter::stepBelow(const Server &server, const InstanceKey &sibling)
{
    m_writer.stage(QStringLiteral("Stop both"));
    for (const InstanceKey &key : {server.key(), sibling})
        m_writer.step(StepKind::StopReplication, key, QStringLiteral("Both must be at the same position."),
                      OnFailure::Abort);
    m_writer.stage(QStringLiteral("Wait until both are at the same position"));
    for (const auto &[key, other] : {std::pair(server.key(), sibling), std::pair(sibling, server.key())}) {
        m_writer
            .step(StepKind::Align, key,
                  QStringLiteral("The replica that is behind applies what the other one has applied."),
                  OnFailure::Abort, m_policy.drainTimeout)
            .other = other;
    }
    m_writer.stage(QStringLiteral("Move below"));
    pointTo(server, sibling, OnFailure::Abort).by = sibling;
    m_writer.stage(QStringLiteral("Start again"));
    m_writer.step(StepKind::StartReplication, sibling, QStringLiteral("It was stopped for the move."),
                  OnFailure::Abort);
    place(server, sibling);
}

void ChangeWriter::stopReceiving(const InstanceKey &key)
{
    m_writer.stage(QStringLiteral("Stop IO threads"));
    m_writer
        .step(StepKind::StopReceiver, key, QStringLiteral("What it has received must not change any more."),
              OnFailure::Abort, kStopBudget)
        .text = kWholeTransactions;
}

void ChangeWriter::applyReceived(const Server &server)
{
    m_writer.stage(QStringLiteral("Apply what it has received"));
    m_writer
        .step(StepKind::Drain, server.key(), QStringLiteral("It would be lost with its relay log."), OnFailure::Abort,
              m_policy.drainTimeout)
        .text = receivedGtidsOf(server);
}

Status ChangeWriter::detach(const InstanceKey &key)
{
    BATON_TRY(server, known(key));
    BATON_CHECK(answersNow(*server));
    const Replication &link = server->instance.replication;
    if (!server->instance.isReplica())
        return cannotPlan(u"no-source", QStringLiteral("%1 has no master to be detached from"), {key.toString()});
    if (link.master.isDetached())
        return cannotPlan(u"already-detached", QStringLiteral("%1 is detached already"), {key.toString()});
    const ServerPtr master = masterOf(m_fleet, key);
    const bool canFetchAgain = master && answersNow(*master).ok() && server->instance.usesGtid();
    stopReceiving(key);
    if (canFetchAgain) {
        m_writer.stage(QStringLiteral("Make sure that nothing is lost"));
        Step &wait =
            m_writer.step(StepKind::AwaitReceived, key,
                          QStringLiteral("What it has not applied goes with its relay log, and must be fetched "
                                         "again when it is attached."),
                          OnFailure::Abort, m_policy.drainTimeout);
        wait.other = master->key();
        m_plan.stays << master->key();
    } else {
        if (link.sqlDelay > 0 && !hasAppliedAll(server->instance))
            return cannotPlan(
                u"delayed",
                QStringLiteral("%1 is delayed by %2 s on purpose and has not applied everything that it has "
                               "received, which would be lost"),
                {key.toString(), QString::number(link.sqlDelay)});
        applyReceived(*server);
    }
    m_writer.stage(QStringLiteral("Detach"));
    Step &detach =
        m_writer.step(StepKind::DetachMasterHost, key,
                      QStringLiteral("Its master's name becomes one that does not exist."), OnFailure::Abort);
    if (canFetchAgain)
        detach.other = master->key();
    const InstanceKey detached{QStringLiteral("//%1").arg(link.master.host), link.master.port};
    m_plan.moves << Move{key, link.master, detached};
    return Done{};
}

Status ChangeWriter::attach(const InstanceKey &key, const InstanceKey &replica)
{
    BATON_TRY(server, known(key));
    BATON_TRY(master, known(replica));
    BATON_CHECK(answersNow(*server));
    BATON_CHECK(answersNow(*master));
    BATON_CHECK(canReplicateFrom(*server, *master, m_policy));
    BATON_CHECK(knowsItsPlace(server->instance, master->instance));
    m_plan.method = MoveMethod::CoMaster;
    m_writer.stage(QStringLiteral("Replicate both ways"));
    m_writer
        .step(StepKind::Attach, key, QStringLiteral("What is written on the other one comes here from now on."),
              OnFailure::Abort)
        .other = replica;
    place(*server, replica);
    return Done{};
}

Step &ChangeWriter::attachFormerMaster(const Server &former, const InstanceKey &master, OnFailure onFailure)
{
    if (former.instance.semiSync.masterEnabled) {
        // As a semi-sync master its applier would wait for the acknowledgements of replicas that it no longer has.
        m_writer.stage(QStringLiteral("Disable semi-sync as master"));
        Step &off = m_writer.step(StepKind::ChangeSemiSync, former.key(),
                                  QStringLiteral("No replica will acknowledge what it applies."), OnFailure::Continue);
        off.text = QStringLiteral("master off");
        off.other = master;
    }
    place(former, master);
    m_writer.stage(QStringLiteral("Attach as a replica"));
    Step &attach =
        m_writer.step(StepKind::Attach, former.key(), QStringLiteral("It replicates from the master."), onFailure);
    attach.other = master;
    return attach;
}

Status ChangeWriter::separate(const InstanceKey &key)
{
    BATON_TRY(server, known(key));
    BATON_CHECK(answersNow(*server));
    stopReceiving(key);
    applyReceived(*server);
    m_writer.stage(QStringLiteral("Reset replication"));
    m_writer.step(StepKind::ResetReplication, key, QStringLiteral("It has no master any more."), OnFailure::Abort);
    place(*server, {});
    return Done{};
}

Status ChangeWriter::reattach(const InstanceKey &key)
{
    BATON_TRY(server, known(key));
    BATON_CHECK(answersNow(*server));
    const InstanceKey detached = server->instance.replication.master;
    if (!detached.isDetached())
        return cannotPlan(u"not-detached", QStringLiteral("%1 is not detached"), {key.toString()});
    BATON_CHECK(checkIsNotPartlyRebuilt(*server));
    const InstanceKey master = detached.reattached();
    if (mastersAbove(m_fleet, master).contains(key))
        return cannotPlan(u"replication-loop",
                          QStringLiteral("%1 replicates from %2 now: that would be a replication loop"),
                          {master.toString(), key.toString()});
    m_writer.stage(QStringLiteral("Attach again"));
    m_writer.step(StepKind::ReattachMasterHost, key, QStringLiteral("It continues from its former master."),
                  OnFailure::Abort);
    m_plan.stays << master;
    m_plan.moves << Move{key, detached, master};
    return Done{};
}

/// The handshake of a replica takes about 20 round trips, and no client waits for a server that returns to its cluster.
static void allowSlowHandshakes(Plan &plan)
{
    constexpr Duration kRejoinBudget = 15s;
    const ChangeOrder &order = plan.order;
    const bool isAutomaticMove = (order.command == u"relocate" && order.orderer != Orderer::Person)
        || plan.kind == kDeadIntermediateKind || plan.kind == kDeadMemberKind;
    if (order.command != kRejoinCommand && order.command != kRepairCommand && !isAutomaticMove)
        return;
    for (Stage &stage : plan.stages) {
        for (Step &step : stage.steps) {
            if ((step.kind == StepKind::Attach || step.kind == StepKind::PointTo) && step.budget == kChangeBudget)
                step.budget = kRejoinBudget;
        }
    }
}

void ChangeWriter::finish()
{
    allowSlowHandshakes(m_plan);
    m_writer.dropEmptyStages();
    nameChannels(m_plan, [this](const InstanceKey &key) { return m_fleet.find(key); });
    nameManagedMasters(m_plan, [this](const InstanceKey &key) { return m_fleet.find(key); });
    enforceSemiSync(m_plan, m_fleet, m_policy);
    const QList<InstanceKey> targets = [this] {
        QList<InstanceKey> keys;
        for (const Stage &stage : std::as_const(m_plan.stages)) {
            for (const Step &step : stage.steps)
                keys << step.target;
        }
        return keys;
    }();
    for (const Move &move : std::as_const(m_plan.moves)) {
        if (!move.to.isValid())
            continue;
        for (const InstanceKey &key : QList<InstanceKey>{move.to} + mastersAbove(m_fleet, move.to)) {
            if (!targets.contains(key) && !m_plan.stays.contains(key))
                m_plan.stays << key;
        }
    }
}

} // namespace baton
