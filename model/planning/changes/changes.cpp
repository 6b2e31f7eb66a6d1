// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"

#include "model/durability/serverrecord.h"
#include "model/gtid/transactions.h"
#include "model/planning/binlogengine.h"
#include "model/planning/changes/clusterfence.h"
#include "model/planning/changes/lastacknowledger.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/changes/serverchanges.h"
#include "model/planning/channels.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/failover/orderedrecovery.h"
#include "model/planning/plan/planwriter.h"
#include "model/planning/repair/repairplan.h"
#include "model/planning/switchover/masterswitch.h"
#include "model/planning/topologywalk.h"
#include "model/topology/fleetquestions.h"

#include <QRegularExpression>
#include <algorithm>
#include <iterator>

namespace baton {

namespace {

using Unable = ChangeWriter::Unable;

Result<ServerPtr> masterOfServer(const Change &change)
{
    if (ServerPtr master = masterOf(change.fleet, change.server->key()))
        return master;
    const InstanceKey &named = change.server->instance.replication.master;
    return named.host.isEmpty() ? cannotPlan(u"no-source", QStringLiteral("%1 has no master"), {change.name()})
                                : cannotPlan(u"unknown-source", QStringLiteral("the master of %1, %2, is not known"),
                                             {change.name(), named.toString()});
}

/// The master of its master.
Result<InstanceKey> grandmasterOf(const Change &change)
{
    BATON_TRY(master, masterOfServer(change));
    const InstanceKey above = change.fleet.keyOf(master->instance.replication.master);
    if (above.isValid())
        return above;
    return cannotPlan(u"no-tier-above",
                      QStringLiteral("%1 replicates from %2, which has no master itself: there is no tier above"),
                      {change.name(), master->key().toString()});
}

/// The replicas of `master` that match the order's pattern, without `except`.
Result<QList<InstanceKey>> replicasMeant(const Change &change, const InstanceKey &master, const InstanceKey &except)
{
    const QRegularExpression pattern(change.order.pattern);
    if (!pattern.isValid())
        return Error{ErrorCode::InvalidArgument,
                     Phrase(u"-pattern is not a regular expression: %1").arg(pattern.errorString())};
    const QList<ServerPtr> replicas = change.fleet.replicasOf(master);
    QList<InstanceKey> keys;
    for (const ServerPtr &replica : replicas) {
        if (replica->key() != except && pattern.match(replica->key().toString()).hasMatch())
            keys << replica->key();
    }
    if (!keys.isEmpty())
        return keys;
    return Error{ErrorCode::NotFound,
                 change.order.pattern.isEmpty()
                     ? (replicas.isEmpty() ? Phrase(u"%1 has no replicas") : Phrase(u"%1 has no other replicas"))
                           .arg(master.toString())
                     : Phrase(u"%1 has no replica that matches %2").arg(master.toString(), change.order.pattern)};
}

Status moveBelowOther(const Change &change, const InstanceKey &master)
{
    return change.writer.move({change.server->key()}, master, change.methods, Unable::EndsIt);
}

/// Moves the servers in `meant` below `master`. If there are none, the plan has no steps and says why; that is no error.
Status moveAll(const Change &change, const Result<QList<InstanceKey>> &meant, const InstanceKey &master)
{
    if (meant.ok())
        return change.writer.move(*meant, master, change.methods, Unable::IsLeft);
    if (meant.error().code != ErrorCode::NotFound)
        return meant.error();
    BATON_TRY(known, change.writer.known(master));
    change.writer.chooseDestination(known->key());
    change.writer.plan().summary = Phrase(u"Nothing to do: %1.").arg(meant.error().message);
    return Done{};
}

Status moveReplicas(const Change &change, const InstanceKey &master)
{
    return moveAll(change, replicasMeant(change, change.server->key(), master), master);
}

Status relocate(const Change &change)
{
    return moveBelowOther(change, change.destination);
}

Status relocateReplicas(const Change &change)
{
    return moveReplicas(change, change.destination);
}

Status moveUp(const Change &change)
{
    BATON_TRY(above, grandmasterOf(change));
    return moveBelowOther(change, above);
}

Status moveUpReplicas(const Change &change)
{
    BATON_TRY(master, masterOfServer(change));
    return moveReplicas(change, master->key());
}

Status moveBelow(const Change &change)
{
    BATON_TRY(master, masterOfServer(change));
    BATON_TRY(sibling, change.writer.known(change.destination));
    if (change.fleet.keyOf(sibling->instance.replication.master) != master->key())
        return cannotPlan(u"not-siblings", QStringLiteral("%1 and %2 are not siblings: they replicate from %3 and %4"),
                          {change.name(), sibling->key().toString(), master->key().toString(),
                           sibling->instance.replication.master.toString()});
    return moveBelowOther(change, change.destination);
}

Status rematch(const Change &change)
{
    BATON_TRY(master, masterOfServer(change));
    return moveBelowOther(change, master->key());
}

Status repoint(const Change &change)
{
    return change.destination.isValid() ? moveBelowOther(change, change.destination) : rematch(change);
}

Status repointReplicas(const Change &change)
{
    return moveReplicas(change, change.destination.isValid() ? change.destination : change.server->key());
}

Status takeSiblings(const Change &change)
{
    BATON_TRY(master, masterOfServer(change));
    return moveAll(change, replicasMeant(change, master->key(), change.server->key()), change.server->key());
}

Status takeMaster(const Change &change)
{
    BATON_TRY(master, masterOfServer(change));
    BATON_TRY(above, grandmasterOf(change));
    BATON_CHECK(moveBelowOther(change, above));
    BATON_CHECK(change.writer.move({master->key()}, change.server->key(), change.methods, Unable::EndsIt));
    change.writer.stages().stage(QStringLiteral("Hooks"));
    change.writer.stages().hooks(QStringLiteral("PostTakeMasterProcesses"), QStringLiteral("They have changed places."),
                                 OnFailure::Continue);
    return Done{};
}

Status makeCoMaster(const Change &change)
{
    BATON_TRY(master, masterOfServer(change));
    const QString masterName = master->key().toString();
    const InstanceKey above = change.fleet.keyOf(master->instance.replication.master);
    if (above == change.server->key())
        return cannotPlan(u"already-co-master", QStringLiteral("instance %1 is already co master of %2"),
                          {change.name(), masterName});
    if (change.fleet.find(above))
        return cannotPlan(u"has-source", QStringLiteral("%1 replicates from %2, and can have one master only"),
                          {masterName, above.toString()});
    if (durabilityOf(*master))
        return cannotPlan(
            u"co-master-under-policy",
            QStringLiteral(
                "co-masters cannot have a durability policy; first set Durability to unmanaged for the cluster of %1"),
            {masterName});
    if (!change.server->instance.readOnly)
        return cannotPlan(
            u"writable",
            QStringLiteral(
                "%1 accepts writes; make it read-only first, to avoid split brain: SET GLOBAL read_only = ON"),
            {change.name()});
    return change.writer.attach(master->key(), change.server->key());
}

Status makeLocalMaster(const Change &change)
{
    BATON_TRY(master, masterOfServer(change));
    BATON_TRY(above, grandmasterOf(change));
    const Result<QList<InstanceKey>> siblings = replicasMeant(change, master->key(), change.server->key());
    BATON_CHECK(moveBelowOther(change, above));
    return siblings.ok() ? change.writer.move(*siblings, change.server->key(), change.methods, Unable::IsLeft)
                         : Status(Done{});
}

/// The replica that would be promoted stays, and the others go below it. Which one that is may change with every transaction, so the plan's
/// order names it from here on.
Status regroup(const Change &change)
{
    if (change.destination.isValid()) {
        return moveReplicas(change, change.destination);
    }
    const QList<Candidate> ranked =
        rankCandidates(clusterAround(change.fleet, change.server->key()), change.server->key(), change.policy);
    if (ranked.isEmpty())
        return Error{ErrorCode::NotFound, Phrase(u"%1 has no replicas").arg(change.name())};
    if (!ranked.first().eligible)
        return cannotPlan(u"no-candidate", QStringLiteral("no replica of %1 may be a master: %2"),
                          {change.name(), ranked.first().why});
    // A replica with a stopped applier and transactions to apply would keep the others waiting.
    const auto moves = [](const Candidate &one) {
        const Instance &instance = one.server->instance;
        return one.eligible && (instance.replication.sqlThread == ThreadState::Running || hasAppliedAll(instance));
    };
    const auto best = std::find_if(ranked.cbegin(), ranked.cend(), moves);
    if (best == ranked.cend())
        return cannotPlan(u"not-replicating", QStringLiteral("replication does not run on %1"),
                          {ranked.first().server->key().toString()});
    const InstanceKey leader = best->server->key();
    change.writer.chooseDestination(leader);
    return moveReplicas(change, leader);
}

/// Binlog servers all have the same log. The one that has most of it stays, and the others go below it.
Status regroupBinlogServers(const Change &change)
{
    QList<ServerPtr> servers = change.fleet.replicasOf(change.server->key());
    servers.removeIf([](const ServerPtr &one) { return !one->instance.isBinlogServer() || !answersNow(*one).ok(); });
    if (servers.size() < 2)
        return Error{ErrorCode::NotFound,
                     Phrase(u"%1 has fewer than two binlog servers as replicas").arg(change.name()), 0};
    const auto leader =
        std::max_element(servers.cbegin(), servers.cend(), [](const ServerPtr &one, const ServerPtr &other) {
            return one->instance.replication.read < other->instance.replication.read;
        });
    const InstanceKey first = change.destination.isValid() ? change.destination : (*leader)->key();
    QList<InstanceKey> others;
    for (const ServerPtr &one : std::as_const(servers)) {
        if (one->key() != first)
            others << one->key();
    }
    change.writer.chooseDestination(first);
    return change.writer.move(others, first, change.methods, Unable::IsLeft);
}

Status detach(const Change &change)
{
    BATON_CHECK(checkSourceHasRelayLog(change.fleet, change.server->instance));
    return change.writer.detach(change.server->key());
}

Status reattach(const Change &change)
{
    const InstanceKey source = change.fleet.keyOf(change.server->instance.replication.master.reattached());
    const ServerPtr successor = successorOf(change.fleet, source);
    if (successor && durabilityOf(*successor) && !mastersAbove(change.fleet, source).contains(successor->key()))
        return cannotPlan(
            u"source-replaced",
            QStringLiteral(
                "%2 was replaced by %3, and %1 could acknowledge its commits. Use `baton rejoin %1 --to %3`"),
            {change.name(), source.toString(), successor->key().toString()});
    return change.writer.reattach(change.server->key());
}

Status switchMaster(const Change &change)
{
    return writeSwitch(change.writer, change.fleet, change.order, change.policy);
}

Status replaceDead(const Change &change, const InstanceKey &failed)
{
    BATON_TRY(plan, planOrderedRecovery(change.fleet, change.order, failed, change.policy, PlanPhase::Whole));
    change.writer.plan() = std::move(plan);
    return Done{};
}

Status recover(const Change &change)
{
    BATON_CHECK(looksDead(change.fleet, *change.server));
    return replaceDead(change, change.server->key());
}

Status replaceMaster(const Change &change)
{
    BATON_TRY(master, masterInOffice(change.fleet, change.server->key()));
    // A command that is typed twice must not replace the new master as well.
    if (master->key() != change.server->key() && !change.destination.isValid())
        return cannotPlan(u"not-master",
                          QStringLiteral("%1 is not the master of its cluster; to replace %2: `baton %3 %2`"),
                          {change.name(), master->key().toString(), change.order.command});
    return answersNow(*master).ok() ? switchMaster(change) : replaceDead(change, master->key());
}

/// A replica takes over from its master, which is dead.
Status makeMaster(const Change &change)
{
    BATON_TRY(master, masterOfServer(change));
    const ServerPtr above = masterOf(change.fleet, master->key());
    if (above && masterOf(change.fleet, above->key()) != master)
        return cannotPlan(u"has-source", QStringLiteral("%1 replicates from %2; this recovery is for masters"),
                          {master->key().toString(), above->key().toString()});
    BATON_CHECK(looksDead(change.fleet, *master));
    ChangeOrder order = change.order;
    order.destination = change.server->key();
    BATON_TRY(plan, planOrderedRecovery(change.fleet, order, master->key(), change.policy, PlanPhase::Whole));
    change.writer.plan() = std::move(plan);
    return Done{};
}

using Destination = ChangeCommand::Destination;
using Scope = ChangeCommand::Scope;
/// Writes the steps of the command of that name.
struct ChangePlanner {
    QStringView command;
    Status (*write)(const Change &change);
    MethodsAllowed methods = MethodsAllowed::Any;
};
constexpr auto kByGtid = MethodsAllowed::GtidOnly;
constexpr auto kByPseudoGtid = MethodsAllowed::PseudoGtidOnly;
constexpr auto kSameLogToo = MethodsAllowed::SameLogToo;
constexpr ChangePlanner kChangePlanners[]{
    {u"relocate", relocate},
    {u"relocate-replicas", relocateReplicas},
    {u"move-up", moveUp},
    {u"move-up-replicas", moveUpReplicas},
    {u"move-below", moveBelow},
    {u"move-equivalent", relocate},
    {u"move-gtid", relocate, kByGtid},
    {u"move-replicas-gtid", relocateReplicas, kByGtid},
    {u"match", relocate, kByPseudoGtid},
    {u"match-up", moveUp, kByPseudoGtid},
    {u"rematch", rematch, kByPseudoGtid},
    {u"match-replicas", relocateReplicas, kByPseudoGtid},
    {u"match-up-replicas", moveUpReplicas, kByPseudoGtid},
    {u"repoint", repoint, kSameLogToo},
    {u"repoint-replicas", repointReplicas, kSameLogToo},
    {u"take-siblings", takeSiblings},
    {u"take-master", takeMaster},
    {u"make-co-master", makeCoMaster},
    {u"make-local-master", makeLocalMaster},
    {u"regroup-replicas", regroup},
    {u"regroup-replicas-gtid", regroup, kByGtid},
    {u"regroup-replicas-pgtid", regroup, kByPseudoGtid},
    {u"regroup-replicas-bls", regroupBinlogServers, kSameLogToo},
    {u"detach-replica-master-host", detach},
    {u"reattach-replica-master-host", reattach},
    {kSwitchCommand, switchMaster},
    {kSwitchAutoCommand, switchMaster},
    {kForceFailoverCommand, replaceMaster},
    {kForceTakeoverCommand, replaceMaster},
    {kRecoverCommand, recover},
    {kRecoverLiteCommand, recover},
    {u"make-master", makeMaster},
    {kRejoinCommand, rejoin},
    {kRebuildCommand, rebuild},
    {u"fence", fenceCluster},
    {u"unfence", unfenceCluster},
    {u"start-replica", startReplica},
    {u"stop-replica", stopReplica},
    {u"stop-replica-nice", stopReplicaNicely},
    {u"restart-replica", restartReplica},
    {u"reset-replica", resetReplica},
    {u"skip-query", skipQuery},
    {u"enable-gtid", enableGtid},
    {u"disable-gtid", disableGtid},
    {u"delay-replication", delayReplication},
    {u"gtid-errant-reset-master", eraseErrant},
    {u"gtid-errant-inject-empty", injectEmpty},
    {u"flush-binary-logs", flushLogs},
    {u"purge-binary-logs", purgeLogs},
    {kCloseCommand, makeReadOnly},
    {u"set-writeable", makeWriteable},
    {u"enable-semi-sync-master", changeSemiSync},
    {u"disable-semi-sync-master", changeSemiSync},
    {u"enable-semi-sync-replica", changeSemiSync},
    {u"disable-semi-sync-replica", changeSemiSync},
    {u"kill-query", endStatement},
    {u"kill-session", endSession},
};

/// `Move db3:3306 from db1:3306 below db2:3306.`
Phrase sentence(const Plan &plan)
{
    if (!plan.summary.isEmpty())
        return plan.summary;
    const Move &first = plan.moves.first();
    if (first.to.isDetached())
        return Phrase(u"Detach %1 from %2.").arg(first.server.toString(), first.from.toString());
    if (first.from.host.isEmpty())
        return Phrase(u"Make %1 and %2 co-masters: %1 replicates from %2 too.")
            .arg(first.server.toString(), first.to.toString());
    if (first.to.host.isEmpty())
        return Phrase(u"Stop %1 replicating from %2.").arg(first.server.toString(), first.from.toString());
    if (first.from.isDetached())
        return Phrase(u"Attach %1 to %2 again.").arg(first.server.toString(), first.to.toString());
    Phrases parts;
    for (qsizetype i = 0; i < plan.moves.size();) {
        const Move &move = plan.moves.at(i);
        QStringList names;
        for (; i < plan.moves.size() && plan.moves.at(i).to == move.to && plan.moves.at(i).from == move.from; ++i)
            names << plan.moves.at(i).server.toString();
        constexpr int kNamed = 3;
        const Phrase who =
            names.size() > kNamed ? Phrase(u"%1 replicas").arg(names.size()) : Phrase(names.join(QStringLiteral(", ")));
        parts << (move.from == move.to
                      ? Phrase(u"%1 below %2 as before").arg(who, move.to.toString())
                      : Phrase(u"%1 from %2 below %3").arg(who, move.from.toString(), move.to.toString()));
    }
    return Phrase(u"Move %1.").arg(parts.join(QStringLiteral(", then ")));
}

/// The fleet as the order's plan has to see it. A move of a server with several masters concerns the channel that leads into its new
/// master's tree; an order about a server's replicas concerns their channels into that server's tree.
FleetSnapshot seenFor(const FleetSnapshot &fleet, const ChangeOrder &order, Scope scope)
{
    const ServerPtr destination = scope == Scope::Server ? fleet.find(order.destination) : nullptr;
    const ServerPtr server = destination ? destination : fleet.find(order.server);
    return server ? seenFrom(fleet, server->clusterName) : fleet;
}

/// Warns of errant transactions on the new masters, and of those that do not replicate.
void warn(const FleetSnapshot &fleet, Plan &plan)
{
    QList<InstanceKey> told;
    for (const Move &move : std::as_const(plan.moves)) {
        const ServerPtr master = fleet.find(move.to);
        if (!master || told.contains(move.to))
            continue;
        told << move.to;
        const Replication &link = master->instance.replication;
        const bool staysReplica = !changedBy(plan).contains(move.to) && link.master.isValid() && move.from != move.to;
        if (staysReplica && (link.ioThread == ThreadState::Stopped || link.sqlThread == ThreadState::Stopped))
            plan.warn(
                u"stopped-source",
                QStringLiteral("%1 does not replicate, so its new replicas get no new writes, and the move of one that "
                               "is ahead of it fails"),
                {move.to.toString()});
        if (master->instance.gtidErrant.isEmpty())
            continue;
        // MariaDB replicas continue after the highest sequence number that they have, so they may skip errant transactions below it.
        plan.warn(u"errant-source",
                  master->instance.version.isMariaDb()
                      ? QStringLiteral("%1 has transactions of its own, which its new replicas may lack: %2")
                      : QStringLiteral("%1 has transactions of its own, which its new replicas will get: %2"),
                  {move.to.toString(), master->instance.gtidErrant});
    }
}

/// Where the command implies the destination, a destination that is named too must be the same.
Status goesThere(const Plan &plan, const InstanceKey &named)
{
    const InstanceKey place = plan.moves.isEmpty() ? plan.order.destination : plan.moves.last().to;
    if (place == named)
        return Done{};
    return cannotPlan(
        u"other-destination", QStringLiteral("%1 goes to %2, not to %3; for that: `baton %4 %5 --to %3`"),
        {plan.order.command, place.toString(), named.toString(),
         plan.order.command.endsWith(u"-replicas") ? QStringLiteral("relocate-replicas") : QStringLiteral("relocate"),
         plan.order.server.toString()});
}

} // namespace

Plan begunFor(const FleetSnapshot &fleet, const ChangeOrder &order)
{
    const ClusterPtr cluster = fleet.clusterOf(order.server);
    Plan plan = planBegun(cluster ? *cluster : Cluster(), kChangeKind);
    plan.order = order;
    return plan;
}

Result<Plan> planChange(const FleetSnapshot &known, const ChangeOrder &order, const Policy &policy)
{
    const ChangeCommand *command = changeCommand(order.command);
    const auto planner = std::find_if(std::begin(kChangePlanners), std::end(kChangePlanners),
                                      [&](const ChangePlanner &one) { return one.command == order.command; });
    if (!command || planner == std::end(kChangePlanners))
        return Error{ErrorCode::InvalidArgument, Phrase(u"%1 changes no topology").arg(order.command)};
    if (command->destination == Destination::Needed && !order.destination.isValid())
        return Error{ErrorCode::InvalidArgument,
                     Phrase(u"%1 needs a destination (--to, or -d): the new master").arg(order.command)};
    const FleetSnapshot fleet = seenFor(known, order, command->scope);
    Plan plan = begunFor(fleet, order);
    ChangeWriter writer(fleet, policy, plan);
    BATON_TRY(server, writer.known(order.server));
    BATON_CHECK(
        planner->write({fleet, order, policy, server, fleet.keyOf(order.destination), planner->methods, writer}));
    if (command->destination == Destination::Implied && order.destination.isValid())
        BATON_CHECK(goesThere(plan, fleet.keyOf(order.destination)));
    for (const InstanceKey &key : {server->key(), fleet.keyOf(order.destination)}) {
        const ClusterPtr cluster = fleet.clusterOf(key);
        if (cluster && (plan.isSwitch() || !plan.moves.isEmpty() || order.command == kRejoinCommand))
            BATON_CHECK(checkBinlogsAreFiles(*cluster));
    }
    BATON_CHECK(keepCommitsFlowing(plan, fleet, policy));
    writer.finish();
    plan.summary = sentence(plan);
    warn(fleet, plan);
    return plan;
}

/// Takes back a switch: the former master takes over again.
static Status switchBack(ChangeWriter &writer, const FleetSnapshot &fleet, const Plan &done, const Policy &policy)
{
    BATON_TRY(master, masterInOffice(fleet, done.successor));
    if (master->key() != done.successor)
        return cannotPlan(u"undo-other-master", QStringLiteral("\"%1\" cannot be rolled back: %2 is the master by now"),
                          {done.summary, master->key().toString()});
    return writeSwitch(writer, fleet, {kSwitchAutoCommand.toString(), done.successor, done.oldMaster}, policy);
}

Result<Plan> planUndo(const FleetSnapshot &known, const Plan &done, const ChangeOrder &order, const Policy &policy)
{
    if (policy.rejoinOldMaster && (done.order.command == kRejoinCommand || done.order.command == kRebuildCommand))
        return cannotPlan(
            u"undo-rejoin",
            QStringLiteral(
                "the last change of %1 was its rejoin, and without that it would get no writes. To take it out of the cluster: `baton reset-replica %1`"),
            {done.order.server.toString()});
    const ServerPtr place = done.moves.isEmpty() ? nullptr : known.find(done.moves.last().to);
    const FleetSnapshot fleet = place ? seenFrom(known, place->clusterName) : known;
    Plan plan = begunFor(fleet, order);
    ChangeWriter writer(fleet, policy, plan);
    if (done.isSwitch())
        BATON_CHECK(switchBack(writer, fleet, done, policy));
    for (auto move = done.isSwitch() ? done.moves.crend() : done.moves.crbegin(); move != done.moves.crend(); ++move) {
        BATON_TRY(server, writer.known(move->server));
        const InstanceKey now = writer.fleet().keyOf(server->instance.replication.master);
        if (now != move->to)
            return cannotPlan(u"undo-other-source",
                              QStringLiteral("\"%1\" cannot be rolled back: %2 replicates from %3 by now"),
                              {done.summary, move->server.toString(),
                               now.host.isEmpty() ? QStringLiteral("no server") : now.toString()});
        if (move->to.isDetached())
            BATON_CHECK(writer.reattach(move->server));
        else if (move->from.isDetached())
            BATON_CHECK(writer.detach(move->server));
        else if (move->from.host.isEmpty())
            BATON_CHECK(writer.separate(move->server));
        else if (move->to.host.isEmpty())
            BATON_CHECK(writer.attach(move->server, move->from));
        else if (move->from != move->to)
            BATON_CHECK(writer.move({move->server}, move->from, MethodsAllowed::Any, Unable::EndsIt));
    }
    if (plan.moves.isEmpty())
        return cannotPlan(u"undo-no-move",
                          QStringLiteral("\"%1\" changed no server's master, so there is nothing to roll back"),
                          {done.summary});
    BATON_CHECK(keepCommitsFlowing(plan, fleet, policy));
    writer.finish();
    plan.summary = sentence(plan);
    warn(fleet, plan);
    return plan;
}

} // namespace baton
