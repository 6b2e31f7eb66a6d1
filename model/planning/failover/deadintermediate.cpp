// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/deadintermediate.h"

#include "model/planning/binlogengine.h"
#include "model/planning/changes/changewriter.h"
#include "model/planning/topologywalk.h"
#include "model/topology/drainedservers.h"
#include "model/topology/groups.h"
#include "model/topology/skippedtransactions.h"

#include <algorithm>
#include <tuple>

namespace baton {

namespace {

/// A fleet of this cluster only. The failed server counts as unreachable, even if it answers Baton while its replicas cannot reach it.
FleetSnapshot fleetOf(const Cluster &cluster, const InstanceKey &failed)
{
    FleetSnapshot fleet;
    fleet.clusters.insert(cluster.name, std::make_shared<const Cluster>(cluster));
    for (const ServerPtr &server : cluster.servers)
        fleet.servers.insert(server->key(), server);
    if (const ServerPtr known = fleet.find(failed); known && known->observation.valid()) {
        Server away = *known;
        away.observation.contact = Contact::Unreachable;
        away.observation.errorText = QStringLiteral("its replicas cannot connect to it");
        fleet.servers.insert(failed, std::make_shared<const Server>(std::move(away)));
    }
    return fleet;
}

/// Whether Baton may put replicas below a server by itself. Not below a multi-source replica, which hands on the writes of other trees too.
bool mayTakeReplicas(const Server &server, const Policy &policy)
{
    return answersNow(server).ok() && !server.instance.isMultiSource() && !isInDrain(server)
        && server.marks.promotionRule != PromotionRule::MustNot
        && !hostMatches(policy.promotionIgnoreHosts, server.key());
}

/// The possible new masters, best first: members of the same group, or the failed server's master and the other replicas of that one.
QList<ServerPtr> newMasters(const FleetSnapshot &fleet, const Cluster &cluster, const Server &failed,
                            const Policy &policy)
{
    const ServerPtr above = masterOf(fleet, failed.key());
    const bool isMember = failed.instance.group.isMember() || (failed.instance.belongsToGroup() && !above);
    QList<ServerPtr> found;
    for (const ServerPtr &server : cluster.servers) {
        const Instance &instance = server->instance;
        const bool isNear = isMember
            ? instance.group.id() == failed.instance.group.id() && instance.group.isOnline()
            : above && (server == above || fleet.keyOf(instance.replication.master) == above->key());
        // The failed server's master may take them whatever marks it has: they got all their data from it before.
        if (server->key() != failed.key() && isNear && (server == above || mayTakeReplicas(*server, policy)))
            found << server;
    }
    const auto order = [&](const ServerPtr &server) {
        const Instance &instance = server->instance;
        const bool isAbove = server == above;
        const bool isBusy = server->marks.downtime || server->marks.inMaintenance;
        const bool isBehind = !isAbove && !isMember
            && (!instance.isReplicating() || instance.replication.sqlDelay > 0
                || instance.lagSeconds.value_or(0) > policy.reasonableLagSeconds);
        return std::tuple(!isAbove && hasSkipped(*server), isBusy || isBehind,
                          instance.dataCenter != failed.instance.dataCenter, isAbove,
                          instance.physicalEnvironment != failed.instance.physicalEnvironment,
                          server->marks.promotionRule, -fleet.replicasOf(server->key()).size(), server->key());
    };
    std::sort(found.begin(), found.end(),
              [&](const ServerPtr &one, const ServerPtr &other) { return order(one) < order(other); });
    return found;
}

Status canGoBelow(const FleetSnapshot &fleet, const Server &replica, const Server &master, const Policy &policy)
{
    BATON_CHECK(mayMoveBelow(fleet, replica, master, policy));
    const MethodChoice choice = chooseMethod(fleet, replica, master, policy);
    if (choice.method != MoveMethod::None)
        return Done{};
    return cannotPlan(u"cannot-move", QStringLiteral("%1 cannot continue below %2. %3"),
                      {replica.key().toString(), master.key().toString(), choice.obstacle()});
}

/// Which replica goes below which master, and what is in the way for those that cannot be placed.
class Placing
{
public:
    Placing(const FleetSnapshot &fleet, const Policy &policy) : m_fleet(fleet), m_policy(policy) {}

    /// Tries `masters` in their order.
    void place(const ServerPtr &replica, const QList<ServerPtr> &masters)
    {
        for (const ServerPtr &master : masters) {
            const Status can = canGoBelow(m_fleet, *replica, *master, m_policy);
            if (can.ok()) {
                m_below[master->key()] << replica->key();
                m_placed << replica;
                m_obstacles.remove(replica->key());
                return;
            }
            if (!m_obstacles.contains(replica->key()))
                m_obstacles.insert(replica->key(), can.error().message);
        }
        if (masters.isEmpty())
            m_obstacles.insert(replica->key(), QStringLiteral("no other server could take it"));
    }
    const QMap<InstanceKey, QList<InstanceKey>> &below() const { return m_below; }
    QList<ServerPtr> placed() const { return m_placed; }
    Phrase obstacle(const InstanceKey &replica) const { return m_obstacles.value(replica); }

private:
    const FleetSnapshot &m_fleet;
    const Policy &m_policy;
    QMap<InstanceKey, QList<InstanceKey>> m_below;
    QList<ServerPtr> m_placed;
    QHash<InstanceKey, Phrase> m_obstacles;
};

/// If the failed server lives, the replicas that are still connected to it need no other master, unless it has left its group.
QList<ServerPtr> cutOffReplicas(const Cluster &cluster, const Server &failed)
{
    QList<ServerPtr> replicas = cluster.replicasOf(failed.key());
    if (failed.observation.valid() && !failed.instance.belongsToGroup())
        replicas.removeIf(
            [](const ServerPtr &one) { return one->instance.replication.ioThread == ThreadState::Running; });
    return replicas;
}

/// What a replica lacks may be in the binary logs of other replicas only, so those that have a place are tried as masters, too.
void placeBelowSiblings(Placing &placing, const QList<ServerPtr> &replicas)
{
    const QList<ServerPtr> placed = placing.placed();
    QList<ServerPtr> holders = placed;
    holders.removeIf([](const ServerPtr &one) { return one->instance.isMultiSource(); });
    for (const ServerPtr &replica : replicas) {
        if (!placed.contains(replica) && !holders.isEmpty())
            placing.place(replica, holders);
    }
}

/// Notes the fate of each replica. An error when none has a place.
Status accountForReplicas(Plan &plan, const Placing &placing, const QList<ServerPtr> &replicas)
{
    const QString failed = plan.oldMaster.toString();
    QStringList obstacles;
    for (const ServerPtr &replica : replicas) {
        const QString obstacle = placing.obstacle(replica->key());
        plan.replicas << ReplicaAccount{
            replica->key(), obstacle.isEmpty() ? ReplicaFate::Reattached : ReplicaFate::Left, 0, obstacle, 0};
        if (!obstacle.isEmpty())
            obstacles << obstacle;
    }
    if (placing.below().isEmpty())
        return replicas.isEmpty()
            ? cannotPlan(u"no-replicas", QStringLiteral("%1 has no replicas that need another master"), {failed})
            : cannotPlan(u"no-new-source", QStringLiteral("no replica of %1 can be given another master: %2"),
                         {failed, obstacles.join(QStringLiteral("; "))});
    for (const QString &obstacle : std::as_const(obstacles))
        plan.warn(u"not-moved", QStringLiteral("left where it is: %1"), {obstacle});
    return Done{};
}

/// `placed`: the replicas that need no sibling as their master.
Status writeMoves(ChangeWriter &writer, const Placing &placing, const QList<ServerPtr> &placed)
{
    // Replicas that become masters of others are moved first.
    for (const bool first : {true, false}) {
        for (auto it = placing.below().cbegin(); it != placing.below().cend(); ++it) {
            const bool isReplica = std::any_of(placed.cbegin(), placed.cend(),
                                               [&](const ServerPtr &one) { return one->key() == it.key(); });
            if (isReplica != first)
                BATON_CHECK(writer.move(it.value(), it.key(), MethodsAllowed::Any, ChangeWriter::Unable::IsLeft));
        }
    }
    return Done{};
}

void writeLookAgain(PlanWriter &writer)
{
    writer.stage(QStringLiteral("Pre-failover hooks"));
    writer.hooks(QStringLiteral("PreFailoverProcesses"), QStringLiteral("Hooks may refuse the failover."),
                 OnFailure::Abort);
    writer.lookAgain(QStringLiteral("Which servers can take its replicas is only certain now."));
}

void writeHooks(PlanWriter &writer)
{
    writer.stage(QStringLiteral("Post-failover hooks"), true);
    writer.hooks(QStringLiteral("PostIntermediateMasterFailoverProcesses"),
                 QStringLiteral("Its replicas have other masters."), OnFailure::Continue);
    writer.finalHooks();
}

/// `Give the replicas of im:3306 other masters: 1 below m:3306, 2 below s:3306; left where they are: 0.`
Phrase summaryOf(const Plan &plan, const QMap<InstanceKey, QList<InstanceKey>> &below)
{
    Phrases parts;
    for (auto it = below.cbegin(); it != below.cend(); ++it)
        parts << Phrase(u"%1 below %2").arg(QString::number(it->size()), it.key().toString());
    const auto left = std::count_if(plan.replicas.cbegin(), plan.replicas.cend(),
                                    [](const ReplicaAccount &one) { return one.fate == ReplicaFate::Left; });
    return Phrase(u"Give the replicas of %1 other masters: %2; left where they are: %3.")
        .arg(plan.oldMaster.toString(), parts.join(QStringLiteral(", ")), QString::number(left));
}

} // namespace

Result<Plan> planDeadIntermediate(const Cluster &cluster, const InstanceKey &failed, const Policy &policy,
                                  PlanPhase phase, const FailoverTerms &terms)
{
    BATON_CHECK(checkBinlogsAreFiles(cluster));
    const ServerPtr server = cluster.find(failed);
    if (!server)
        return Error{ErrorCode::NotFound,
                     Phrase(u"%1 is not known in cluster %2").arg(failed.toString(), cluster.name)};
    if (server->observation.valid() && server->instance.group.isOnline())
        return cannotPlan(u"group-member", QStringLiteral("%1 is online in its group"), {failed.toString()});
    if (feederOf(cluster, *server).isValid()
        && !server->instance.belongsToGroup()) // no other server of its tree has the data that it replicated
        return planDeadMaster(cluster, failed, policy, phase, terms);
    const FleetSnapshot fleet = fleetOf(cluster, failed);
    QList<ServerPtr> masters = newMasters(fleet, cluster, *server, policy);
    if (terms.successor.isValid()) {
        masters = {fleet.find(terms.successor)};
        if (!masters.first())
            return cannotPlan(u"other-cluster", QStringLiteral("%1 is not in the cluster of %2"),
                              {terms.successor.toString(), failed.toString()});
    }
    const QList<ServerPtr> replicas = cutOffReplicas(cluster, *server);
    if (replicas.contains(fleet.find(terms.successor)))
        BATON_CHECK(checkOutsideGroup(server->instance));
    Placing placing(fleet, policy);
    for (const ServerPtr &replica : replicas)
        placing.place(replica, masters);
    const QList<ServerPtr> placed = placing.placed();
    if (!terms.successor.isValid())
        placeBelowSiblings(placing, replicas);

    Plan plan = planBegun(cluster, server->instance.belongsToGroup() ? kDeadMemberKind : kDeadIntermediateKind);
    plan.oldMaster = failed;
    BATON_CHECK(accountForReplicas(plan, placing, replicas));
    ChangeWriter writer(fleet, policy, plan);
    if (phase == PlanPhase::Whole)
        writeLookAgain(writer.stages());
    BATON_CHECK(writeMoves(writer, placing, placed));
    const auto &below = placing.below();
    plan.successor = std::max_element(below.cbegin(), below.cend(), [](const auto &one, const auto &other) {
                         return one.size() < other.size();
                     }).key();
    plan.successorAlias = fleet.find(plan.successor)->instance.alias;
    writeHooks(writer.stages());
    writer.finish();
    plan.summary = summaryOf(plan, below);
    return plan;
}

} // namespace baton
