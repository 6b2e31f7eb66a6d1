// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/afterplan.h"
#include "model/durability/eligibility.h"
#include "model/durability/lastcommit.h"
#include "model/durability/masterchange.h"
#include "model/membership/relatives.h"
#include "model/planning/repair/leftovers.h"
#include <algorithm>

namespace baton {

namespace {

using ServersByKey = QMap<InstanceKey, Server>;

void setThreads(Instance &replica, Threads running)
{
    Replication &link = replica.replication;
    const auto stateOf = [running](Threads thread) {
        return running == Threads::Both || running == thread ? ThreadState::Running : ThreadState::Stopped;
    };
    link.ioThread = stateOf(Threads::Receiver);
    link.sqlThread = stateOf(Threads::Applier);
    replica.lagSeconds.reset();
    if (running != Threads::Both)
        return;
    replica.lagSeconds = 0;
    link.lastIoErrno = link.lastSqlErrno = 0;
    link.lastIoError = link.lastSqlError = QString();
    link.stall = Stall::None;
}

void follow(Instance &replica, const Instance &source, const Step &step)
{
    Replication &link = replica.replication;
    if (step.kind == StepKind::Attach)
        link.gtidUse = countingBetween(replica, source);
    link.master = link.masterGiven = step.other;
    link.masterUuid = source.serverUuid;
    link.read = link.executed = source.binlog;
    setThreads(replica, step.starts);
}

/// No default, so that a new kind of step has to be considered here.
void applyToServer(const Step &step, const Instance &other, Server &server)
{
    using enum StepKind;
    if (ServerRecord record = *server.marks.record; record.repair) {
        record.repair = withoutOverridden(*record.repair, {step});
        server.marks.record = SharedRecord(record);
    }
    Instance &is = server.instance;
    // clang-format off
    switch (step.kind) {
    case StopReceiver: is.replication.ioThread = ThreadState::Stopped; break;
    case StopReplication: setThreads(is, Threads::None); break;
    case StartReplication: setThreads(is, step.starts); break;
    case ResetReplication: is.replication = {}; break;
    case Match: case PointTo: case Attach: follow(is, other, step); break;
    case DetachMasterHost: is.replication.master.host.prepend(u"//"); break;
    case ReattachMasterHost: is.replication.master = is.replication.master.reattached(); break;
    case MakeReadOnly: case SetReadOnly: case EndWriting: is.readOnly = true; break;
    case SetWriteable: is.readOnly = is.superReadOnly = is.offlineMode = false; break;
    case EnableSemiSync:
        is.semiSync.masterEnabled = is.semiSync.masterStatus = step.text != kIfAcknowledged;
        is.semiSync.waitForReplicaCount = std::max(1, step.text.toInt());
        break;
    case ChangeSemiSync:
        if (step.text.startsWith(u"master"))
            is.semiSync.masterEnabled = is.semiSync.masterStatus = step.text.endsWith(u" on");
        else
            is.semiSync.replicaEnabled = step.text.endsWith(u" on");
        break;
    case ChangeGtidUse: is.replication.gtidUse = step.text == u"on" ? gtidFormOf(is) : GtidUse::None; break;
    case SetDelay: is.replication.sqlDelay = step.text.toLongLong(); break;
    case EraseErrant: case InjectEmpty: case AwaitCopy: is.gtidErrant.clear(); break;
    case PutTag: server.marks.tags.insert(step.text.section(u'=', 0, 0), step.text.section(u'=', 1)); break;
    case DeleteTag: server.marks.tags.remove(step.text); break;
    case BeginDowntime: server.marks.downtime = Downtime{{}, step.text, {}, {}}; break;
    case EndDowntime: server.marks.downtime.reset(); break;
    case RunHooks: case Drain: case Fetch: case FetchFromLogs: case AwaitWriters: case FlushLogs: case Clone: case AwaitReceived:
    case Align: case SkipTransaction: case PurgeLogs: case EndStatement: case EndSession: case ReleaseCommits: case HoldTraffic:
    case ReleaseTraffic: case RenameCluster: case RecordAcknowledgers: case Checkpoint: break;
    }
    // clang-format on
}

ServersByKey withStepsApplied(const Plan &plan, const Cluster &cluster, const FleetSnapshot &fleet)
{
    ServersByKey servers;
    QList<ClusterPtr> others;
    for (const InstanceKey &key : changedBy(plan)) {
        if (const ClusterPtr other = cluster.find(key) ? nullptr : fleet.clusterOf(key))
            others << other;
    }
    for (const ClusterPtr &tree : others << std::make_shared<const Cluster>(cluster)) {
        for (const ServerPtr &server : tree->servers)
            servers.insert(server->key(), *server);
    }
    for (const Stage &stage : plan.stages) {
        for (const Step &step : stage.steps) {
            const auto target = servers.find(step.kind == StepKind::InjectEmpty ? plan.order.server : step.target);
            if (target != servers.end() && (!step.channel || step.channel == target->instance.replication.channel))
                applyToServer(step, servers.value(step.other).instance, *target);
        }
    }
    return servers;
}

bool receivesFrom(const Server &replica, const InstanceKey &source)
{
    const Replication &link = replica.instance.replication;
    return replica.observation.valid() && link.master == source && link.ioThread == ThreadState::Running;
}

/// The servers were probed at different moments, so their positions must not be compared.
void catchUp(Instance &replica, const Instance &master)
{
    replica.gtidExecuted = replica.replication.retrievedGtid = master.gtidExecuted;
    replica.gtidBinlogPos = master.gtidBinlogPos;
    replica.gtidBinlogState = master.gtidBinlogState;
    replica.gtidInherited = master.gtidInherited;
    if (replica.gtidReplicaPos)
        replica.gtidReplicaPos = master.gtidExecuted;
}

QList<ServerPtr> acknowledgersAmong(QList<ServerPtr> servers, const Server &master, const DurabilityRecord &record,
                                    const Policy &policy)
{
    servers.removeIf([&master](const ServerPtr &one) { return !receivesFrom(*one, master.key()); });
    return bestAcknowledgers(servers, master, record, policy);
}

QList<ServerPtr> sharedServers(const ServersByKey &servers)
{
    QList<ServerPtr> shared;
    for (const Server &server : servers)
        shared << std::make_shared<const Server>(server);
    return shared;
}

/// What DurabilityKeeper does next, if the plan changes the master or who can acknowledge.
void keepPolicy(ServersByKey &servers, Server &master, const Cluster &before, const Policy &policy)
{
    const ServerPtr former = before.master();
    const DurabilityRecord *record = durabilityOf(*former);
    if (!record || !master.observation.valid() || master.instance.isReplica() || record->isRestored)
        return;
    const QList<ServerPtr> chosen = acknowledgersAmong(sharedServers(servers), master, *record, policy);
    if (master.key() == former->key()
        && std::ranges::equal(chosen, acknowledgersAmong(before.servers, *former, *record, policy), {}, &Server::key,
                              &Server::key))
        return;
    DurabilityRecord next = recordForSuccessor(*record, master, chosen);
    for (Server &server : servers) {
        server.instance.semiSync.replicaEnabled = next.replicas.contains(server.key());
        server.observation.discardedGtids.clear();
        server.marks.record = SharedRecord(ServerRecord{&server == &master ? std::optional(next) : std::nullopt});
    }
    SemiSync &semiSync = master.instance.semiSync;
    semiSync.masterEnabled = semiSync.masterStatus = next.phase != DurabilityPhase::Alone;
    semiSync.waitsAfterSync = semiSync.isAfterSync = semiSync.waitsWithoutReplicas = true;
    semiSync.masterTimeoutMs = kPolicySemiSync.timeoutMs;
    semiSync.waitForReplicaCount = kPolicySemiSync.waitCount;
}

/// The master's count may include clients that Baton does not know. Those stay.
void countSemiSyncClients(ServersByKey &servers, Server &master, const Cluster &before)
{
    int &clients = master.instance.semiSync.clients;
    for (const ServerPtr &replica : before.replicasOf(master.key()))
        clients -= clients > 0 && isAcknowledging(*replica) ? 1 : 0;
    for (Server &server : servers) {
        SemiSync &semiSync = server.instance.semiSync;
        semiSync.replicaStatus =
            semiSync.replicaEnabled && server.instance.replication.ioThread == ThreadState::Running;
        clients += semiSync.replicaStatus && receivesFrom(server, master.key()) ? 1 : 0;
    }
    if (master.instance.semiSync.lacksReplicas())
        return;
    master.instance.commits.waiting = 0;
    master.observation.semiSyncStuckSince = master.observation.unacknowledgedSince = kNever;
    if (master.observation.writeTrouble.hindrance == WriteHindrance::Acknowledgement)
        master.observation.writeTrouble = {};
}

void placeServers(ServersByKey &servers)
{
    QHash<InstanceKey, ServerPtr> shared;
    for (const ServerPtr &server : sharedServers(servers))
        shared.insert(server->key(), server);
    const QHash<InstanceKey, Placement> places = placeAll(shared);
    for (Server &server : servers) {
        const Placement place = places.value(server.key());
        std::tie(server.clusterName, server.depth, server.isCoMaster) =
            std::tie(place.clusterName, place.depth, place.isCoMaster);
    }
}

} // namespace

ClusterPtr clusterChangedBy(const Plan &plan, const FleetSnapshot &fleet)
{
    const InstanceKey destination = plan.moves.isEmpty() ? InstanceKey() : plan.moves.last().to;
    // The remedy for a split brain leaves the cluster to the other master.
    const InstanceKey remaining =
        plan.order.command == u"set-read-only" ? otherWriterBeside(fleet, plan.order.server) : InstanceKey();
    for (const InstanceKey &key : {plan.oldMaster, destination, remaining, plan.order.server}) {
        if (ClusterPtr cluster = fleet.clusterOf(key); cluster && cluster->master())
            return cluster;
    }
    return nullptr;
}

FleetSnapshot fleetAfter(const Plan &plan, const Cluster &cluster, const FleetSnapshot &fleet, const Policy &policy)
{
    ServersByKey servers = withStepsApplied(plan, cluster, fleet);
    placeServers(servers);
    const InstanceKey former = cluster.master()->key();
    Server &master = servers[plan.oldMaster == former && servers.contains(plan.successor) ? plan.successor : former];
    for (const InstanceKey &key : changedBy(plan)) {
        if (const auto server = servers.find(key); server != servers.end() && server->instance.isReplicating())
            catchUp(server->instance, master.instance);
    }
    keepPolicy(servers, master, cluster, policy);
    countSemiSyncClients(servers, master, cluster);

    FleetSnapshot after;
    Cluster tree = cluster;
    tree.name = master.clusterName;
    if (tree.name != cluster.name)
        tree.formerNames.prepend(cluster.name);
    tree.servers = sharedServers(servers);
    for (const ServerPtr &server : std::as_const(tree.servers))
        after.servers.insert(server->key(), server);
    tree.servers.removeIf([&tree](const ServerPtr &one) { return one->clusterName != tree.name; });
    tree.otherMasters.removeIf([&](const InstanceKey &other) {
        return tree.find(other) || (servers.contains(other) && servers[other].instance.readOnly);
    });
    tree.relatives.removeIf([&after](const ServerPtr &other) { return after.servers.contains(other->key()); });
    tree.record = nullptr; // the plan may end its epoch
    after.clusters.insert(tree.name, std::make_shared<const Cluster>(tree));
    return after;
}

} // namespace baton
