// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/plans/clusterrecords.h"

#include "model/planning/failover/restartingreplicas.h"
#include "model/planning/singlemaster.h"
#include "model/planning/topologywalk.h"
#include "model/topology/policy.h"
#include "server/steps/writes/startupreadonly.h"
#include "server/store/raft/storecommands.h"
#include "server/store/tables/serverrecordtable.h"

#include <future>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Result<QList<ClusterChange>> changesOf(PlanLog &plans, const RecordUpdates &updates)
{
    QList<ClusterChange> changes;
    for (const RecordUpdate &update : updates) {
        const bool isSame = update.before && update.after && update.before->id == update.after->id;
        if (update.before) {
            BATON_TRY(stored, plans.clusterRecord(update.before->id));
            if (stored.record != *update.before)
                return Error{ErrorCode::Conflict, u"the cluster's record has just changed"_s};
            changes << ClusterChange{stored, isSame ? update.after : std::nullopt};
        }
        if (update.after && !isSame)
            changes << ClusterChange{{update.after->id}, update.after};
    }
    return changes;
}

/// Nothing is known of what the new master has committed so far.
Result<QList<RecordChange>> passPolicyOn(PlanLog &plans, const InstanceKey &old, const Server &master)
{
    BATON_TRY(from, plans.recordOf(old));
    BATON_TRY(to, plans.recordOf(master.key()));
    if (!from.record.durability)
        return QList{withDurability(to, std::nullopt)};
    DurabilityRecord replaced = *from.record.durability;
    DurabilityRecord record = inheritedRecord(replaced);
    record.confirmed = master.observation.lastSeenWall;
    record.masterStartedAt = master.instance.startedAt;
    replaced.successor = master.key();
    return QList{withDurability(from, replaced), withDurability(to, record)};
}

Result<QList<RecordChange>> dropServerRecords(PlanLog &plans, const ClusterRecord &cluster)
{
    QList<RecordChange> changes;
    for (const InstanceKey &key : cluster.members.keys()) {
        BATON_TRY(stored, plans.recordOf(key));
        changes << RecordChange{stored, {}};
    }
    return changes;
}

/// What a failover stores about the old master and the replicas that it has left below that.
QList<Decision> marksOfReplaced(const ClusterRecordWriter &writer, const InstanceKey &old, const RecordUpdate &update,
                                const FleetSnapshot &fleet, const Policy &policy)
{
    const ServerPtr server = fleet.find(old);
    if (!server || mastersAbove(fleet, old).contains(update.after->master))
        return {};
    const Wall now = writer.clock.wall();
    const Downtime lost{policy.lostDowntimeOwner, kLostInRecovery.toString(), now, now + policy.lostDowntime};
    QList<Decision> marks{decision::beginDowntime(writer.originator, now, old, lost)};
    for (const ServerPtr &replica : fleet.replicasOf(old)) {
        if (replica->key() != update.after->master && (durabilityOf(*server) || !update.after->isAdopted))
            marks << decision::putTag(writer.originator, now, replica->key(), kMissedFailoverTag.toString(),
                                      old.toString());
    }
    return marks;
}

} // namespace

Status ClusterRecordWriter::store(const RecordUpdates &updates) const
{
    BATON_TRY(changes, changesOf(plans, updates));
    return changeRecords(decisions, originator, clock.wall(), {}, changes);
}

/// The record comes last. Until it is stored, the next attempt finds the same update, and repeats the rest.
Status ClusterRecordWriter::changeMaster(const RecordUpdate &update, const FleetSnapshot &fleet,
                                         const Policy &policy) const
{
    BATON_TRY(changes, changesOf(plans, {update}));
    const InstanceKey &old = update.before->master, &master = update.after->master;
    const bool isAdoption = update.kind == RecordUpdate::Kind::Adoption;
    const Wall now = clock.wall();
    QList<Decision> marks;
    QStringList formerly;
    for (const InstanceKey &key : {old, update.before->predecessor}) {
        if (!key.isValid() || key == master)
            continue;
        formerly << key.toString();
        if (isAdoption)
            marks << marksOfReplaced(*this, key, update, fleet, policy);
    }
    for (const InstanceKey &key : isAdoption ? QList{master} : update.after->members.keys())
        marks << decision::endDowntime(originator, now, key, kLostInRecovery.toString());
    // It still has its former names if the plan that was to replace it has not ended, or if this is a second attempt.
    const ClusterPtr tree = fleet.clusterOf(master);
    const QStringList kept = tree && tree->name == master.toString() ? tree->formerNames : QStringList();
    if (!formerly.isEmpty())
        marks << decision::renameCluster(originator, now, master.toString(), {formerly, kept, {}, {}});
    for (const Decision &mark : std::as_const(marks))
        BATON_CHECK(statusOf(decisions.submit(mark)));
    if (isAdoption && old == master) // the plan has passed the policy on
        return changeRecords(decisions, originator, now, {}, changes);
    BATON_TRY(servers,
              isAdoption ? passPolicyOn(plans, old, *fleet.find(master)) : dropServerRecords(plans, *update.before));
    return changeRecords(decisions, originator, now, servers, changes);
}

static QList<ServerPtr> askMembers(ServerJobs &jobs, const ClusterRecord &record, const QList<InstanceKey> &members,
                                   const InstanceKey &down)
{
    const auto look = [](ServerJob &job) -> Result<Instance> {
        BATON_CHECK(job.look());
        return job.instance;
    };
    const auto ask = [&](const InstanceKey &key) {
        const Result<Instance> now =
            key == down ? Error{ErrorCode::Unreachable, {}} : jobs.with<Instance>(key, 1s, look);
        Server server;
        server.instance = now.valueOr({});
        server.instance.key = key;
        server.everSeen = now.ok();
        server.observation.contact = now.ok() ? Contact::Answered : Contact::Unreachable;
        if (now.ok())
            server.observation.lastSeenWall = std::max(jobs.clock().wall(), record.changed + 1us);
        return std::make_shared<const Server>(std::move(server));
    };
    std::vector<std::future<ServerPtr>> responses;
    for (const InstanceKey &key : members)
        responses.push_back(std::async(std::launch::async, ask, key));
    QList<ServerPtr> servers;
    for (std::future<ServerPtr> &response : responses)
        servers << response.get();
    return servers;
}

CurrentMaster askCurrentMaster(ServerJobs &jobs, const ClusterRecord &record, const InstanceKey &down)
{
    const Mono asked = jobs.clock().now();
    QList<ServerPtr> servers = askMembers(jobs, record, record.members.keys(), down);
    // A member that hangs has let the other responses grow old.
    if (jobs.clock().now() - asked >= 1s) {
        const auto responding = std::ranges::stable_partition(servers, std::logical_not(), &Server::everSeen);
        QList<InstanceKey> keys;
        std::ranges::transform(responding, std::back_inserter(keys), &Server::key);
        std::ranges::copy(askMembers(jobs, record, keys, {}), responding.begin());
    }
    const auto ask = [&jobs](const Server &server) {
        const auto query = [version = server.instance.version](ServerJob &job) -> Result<bool> {
            return wasMadeWritable(job.link, version);
        };
        return jobs.with<bool>(server.key(), 1s, query).valueOr(false);
    };
    return currentMaster(withRestartedMembers(record, servers, ask), servers);
}

Status askForMajority(ServerJobs &jobs, const ClusterRecord &record, const ServerRecord &ofMaster)
{
    Cluster cluster;
    cluster.record = std::make_shared<const ClusterRecord>(record);
    cluster.servers = askMembers(jobs, record, {record.master}, {});
    Server master = *cluster.servers.first();
    master.marks.record = SharedRecord(ofMaster);
    master.observation.lastSeenWall = jobs.clock().wall(); // one that does not respond may be restarting
    if (checkMajority(cluster, master).ok())
        return Done{};
    cluster.servers = askMembers(jobs, record, record.members.keys(), {});
    return checkMajority(cluster, master);
}

} // namespace baton
