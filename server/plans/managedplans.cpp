// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a runner keeps the records of the cluster, and of its masters under a durability policy.
#include "model/gtid/divergence.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/repair/leftovers.h"
#include "server/core/log.h"
#include "server/plans/clusterrecords.h"
#include "server/plans/planrunner.h"
#include "server/steps/writes/writegate.h"
#include "server/store/tables/clusterrecordtable.h"
#include "server/store/tables/serverrecordtable.h"

namespace baton {

using namespace Qt::StringLiterals;

/// Under a policy, the step RecordAcknowledgers has done that. A candidate that somebody has repointed may have another master by now.
Status PlanRunner::recordPromotion()
{
    const Plan &plan = m_result.plan;
    if (replacesMaster(plan) && isRepointedBetween(m_done, plan.successor))
        return Error{ErrorCode::Conflict,
                     u"somebody has changed the source of %1 meanwhile"_s.arg(plan.successor.toString())};
    if (!replacesMaster(plan) || !plan.masterChange.isEmpty() || plan.clusterId.isEmpty())
        return Done{};
    // If the backend is down already, nothing is sent to it, so the rollback need not wait for it.
    BATON_CHECK(m_records.plans.clusterRecord(plan.clusterId));
    m_mayHaveRecordedPromotion = true;
    return durability().storeMasterChange(m_uid, plan);
}

/// For a plan that has failed without a rollback of the record. The adoption that follows takes the alias from the old master.
Status PlanRunner::notePredecessor()
{
    BATON_TRY(stored, m_records.plans.clusterRecord(m_result.plan.clusterId));
    if (!stored.record || stored.record->plan != m_uid)
        return Done{};
    ClusterRecord record = *stored.record;
    record.predecessor = m_result.plan.oldMaster;
    return ClusterRecordWriter{m_records.plans, m_records.decisions, m_records.clock, m_records.originator}.store(
        {{std::make_shared<const ClusterRecord>(*stored.record), record}});
}

/// Whether the only server in doubt is one from which the plan has let its candidate fetch, and which neither that nor Baton can reach.
static bool isDeadDonor(ServerJobs &jobs, const CurrentMaster &current, const QList<StepRecord> &steps)
{
    const auto fetchesFromIt = [&current](const StepRecord &one) {
        return one.step.kind == StepKind::Fetch && one.step.target == current.master
            && current.promoted == QList{one.step.other};
    };
    if (std::ranges::none_of(steps, fetchesFromIt) || askPeer(jobs, {current.promoted.first()}).ok())
        return false;
    const Result<Instance> candidate = askPeer(jobs, {current.master});
    return candidate.ok() && candidate->replication.ioThread != ThreadState::Running;
}

/// The server that somebody else may have made the master; invalid if there is none. Asks the servers, unless it has just done so.
/// Without the backend, a rollback runs only for a moment after the plan's last record.
InstanceKey PlanRunner::unplannedMaster()
{
    const Mono asked = m_records.clock.now();
    if (asked < m_masterTrustedUntil)
        return {};
    const Plan &plan = m_result.plan;
    const std::optional<ClusterRecord> record = m_records.plans.clusterRecord(plan.clusterId).valueOr({}).record;
    if (!record)
        return {};
    if (record->plan != m_uid && plan.epoch < record->masterEpoch)
        return record->master;
    const CurrentMaster current = askCurrentMaster(m_jobs, *record, plan.isChange() ? InstanceKey() : plan.oldMaster);
    // Until the promotion, the recorded master is a replica of the old one, to which a rollback leads anyway, or of its donor.
    const bool isOnlyRecorded = record->plan == m_uid && !m_result.pastNoReturn
        && (current.promoted == QList{plan.oldMaster} || isDeadDonor(m_jobs, current, m_former + m_done));
    // A replica that a failover's rollback gives back could let the old master commit beside the other one.
    const bool isInTheWay = plan.isChange() ? current.promoted.contains(plan.successor) : !current.promoted.isEmpty();
    if (!isOnlyRecorded && (!current.isSettled() || isInTheWay))
        return current.promoted.value(0, current.master);
    // A member that hangs must not delay each step.
    m_masterTrustedUntil = m_records.clock.now() + 200ms + (m_records.clock.now() - asked);
    return {};
}

bool PlanRunner::isMasterAsPlanned()
{
    if (const InstanceKey other = m_isAbandoned ? InstanceKey() : unplannedMaster(); other.isValid())
        abandonFor(other);
    return !m_isAbandoned;
}

/// A failover stops the IO threads before its checkpoint. After slow hooks, those may be the threads of another master's replicas.
bool PlanRunner::isReplacedDuring(const StepRecord &done)
{
    const Plan &plan = m_result.plan;
    if (done.step.kind != StepKind::RunHooks || done.took < 500ms || m_result.pastNoReturn || plan.isChange()
        || !replacesMaster(plan))
        return false;
    const InstanceKey other = unplannedMaster();
    if (!other.isValid() || other == plan.oldMaster)
        return false;
    m_result.errors.append(u"somebody has promoted %1 while %2 ran"_s.arg(other.toString(), done.step.hooks));
    note(m_result.errors.last());
    return true;
}

void PlanRunner::abandonFor(const InstanceKey &master)
{
    m_isAbandoned = true;
    m_result.errors.append(u"the rest is not rolled back, because %1 may be the master now"_s.arg(master.toString()));
    note(m_result.errors.last());
}

/// If Baton cannot reach the candidate, only its replicas show that somebody has promoted it. The rollback then ends.
bool PlanRunner::hasCommitsOfCandidate(const InstanceKey &replica)
{
    const InstanceKey &candidate = m_result.plan.successor;
    const auto isOnCandidate = [&candidate](const StepRecord &one) {
        return one.step.target == candidate && one.prior.contains(u"gtids");
    };
    const auto last = std::find_if(m_done.crbegin(), m_done.crend(), isOnCandidate);
    const std::optional<ClusterRecord> record =
        m_records.plans.clusterRecord(m_result.plan.clusterId).valueOr({}).record;
    if (last == m_done.crend() || !record || m_result.plan.isSwitch())
        return false;
    Instance received = askPeer(m_jobs, {replica}).valueOr({});
    received.serverId = record->members.value(candidate).serverId;
    received.serverUuid = record->members.value(candidate).uuid;
    if (!hasCommittedSince(received, last->prior[u"gtids"].toString()) || askPeer(m_jobs, {candidate}).ok())
        return false;
    abandonFor(candidate);
    return true;
}

/// For a rollback, and for a promotion that is resumed. If the master has restarted, somebody may have promoted a server that is out of reach.
StepOutcome PlanRunner::mayMakeWritable(const InstanceKey &server)
{
    const std::optional<ClusterRecord> cluster =
        m_records.plans.clusterRecord(m_result.plan.clusterId).valueOr({}).record;
    const ServerRecord record = m_records.plans.recordOf(server).valueOr({}).record;
    const Status confirmed =
        cluster && cluster->master == server && record.durability ? askForMajority(m_jobs, *cluster, record) : Done{};
    if (confirmed.ok())
        return {Done{}, {}};
    return {Error{ErrorCode::Refused, confirmed.error().message}, confirmed.error().message};
}

/// The members that were further down than the old master's replicas. They count as masters only without their source.
static QList<Peer> peersFurtherDown(const Plan &plan, const ClusterRecord &record)
{
    QList<Peer> peers;
    for (const auto &[key, member] : record.members.asKeyValueRange()) {
        if (member.wasReplicating && member.source != plan.oldMaster && key != plan.oldMaster
            && !std::ranges::contains(plan.peers, key, &Peer::key))
            peers << Peer{.key = key, .wasWritableReplica = true};
    }
    return peers;
}

/// If a plan has stalled, somebody may have ended the outage on a server that the plan does not change, or on the old master of a
/// switchover. Asking those always would lengthen every outage.
QList<Peer> PlanRunner::peersFor(const Step &step) const
{
    constexpr int kUsualRoundTrips = 20;
    const Plan &plan = m_result.plan;
    const auto isLongAgo = [&](const StepRecord &one) {
        return (!plan.isSwitch() || (changesReadOnly(one.step.kind) && one.step.target == plan.oldMaster))
            && m_records.clock.wall() - one.ended > 500ms + kUsualRoundTrips * m_jobs.roundTripTo(step.target);
    };
    if (step.kind != StepKind::SetWriteable || !replacesMaster(plan) || std::ranges::none_of(m_done, isLongAgo))
        return plan.peers;
    const std::optional<ClusterRecord> record = m_records.plans.clusterRecord(plan.clusterId).valueOr({}).record;
    QList<Peer> peers = plan.peers + peersFurtherDown(plan, record.value_or(ClusterRecord()));
    if (!plan.isSwitch())
        return peers;
    // While the candidate is silent too, Baton itself may be cut off, and the old master's silence shows nothing.
    const bool isCutOff = !askPeer(m_jobs, {.key = step.target, .mustRespond = true}).ok();
    return peers + QList{Peer{.key = plan.oldMaster, .mustRespond = isCutOff}};
}

/// Comes first in a rollback. Otherwise both servers could have the record of a master.
bool PlanRunner::withdrawMasterChange(const QList<StepRecord> &done)
{
    const auto records = [](const StepRecord &one) { return one.step.kind == StepKind::RecordAcknowledgers; };
    if (m_isAbandoned || (!m_mayHaveRecordedPromotion && std::ranges::none_of(done, records)))
        return true;
    const Status withdrawn = durability().withdrawMasterChange(m_uid, m_result.plan);
    if (withdrawn.ok())
        return true;
    m_handedOver = true;
    m_result.errors.append(
        u"nothing was rolled back: %1; the leader does it when the backend is back"_s.arg(withdrawn.error().message));
    logError(m_result.errors.last());
    return false;
}

DurabilityGuard PlanRunner::guardOfUndo(const Step &undone) const
{
    if (m_result.plan.managedMasters.isEmpty())
        return {};
    return [records = durability(), uid = m_uid, plan = m_result.plan, undone](const Instance &target) -> Result<bool> {
        // Asked while this session has the server's lock: a later owner of the plan ends the session before it relies on the server.
        if (const Status ours = records.plans.stillOurs(uid); !ours.ok() && ours.error().code == ErrorCode::Forbidden)
            return ours.error();
        // While its copy was tried, the server may have left the record, and its master may have been replaced.
        if (plan.order.command == kRebuildCommand && undone.kind == StepKind::DetachMasterHost) {
            Step attach = undone;
            attach.kind = StepKind::Attach;
            attach.other = plan.moves.first().from;
            BATON_CHECK(records.prepare(plan, attach, target, false));
        }
        return records.needsSemiSync(target.key);
    };
}

} // namespace baton
