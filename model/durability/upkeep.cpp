// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/upkeep.h"

#include "model/durability/eligibility.h"
#include "model/durability/lastcommit.h"
#include "model/topology/drainedservers.h"
#include "model/topology/fleetquestions.h"
#include "model/topology/lastseen.h"
#include "model/topology/roundtrips.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

using Action = DurabilityAction;
using Phase = DurabilityPhase;

/// The rules for a master that has a record. Each returns its step, or none.
class Upkeep
{
public:
    Upkeep(const DurabilityView &view, const DurabilityRecord &record)
        : m_view(view)
        , m_record(record)
        , m_master(view.master.instance)
        , m_name(view.master.key().toString())
        , m_replicas(view.cluster.replicasOf(view.master.key()))
    {
        m_replicas.removeIf([](const ServerPtr &replica) { return !replica->observation.valid(); });
        m_mustGoAlone = isLastAcknowledgerLeaving();
    }

    DurabilityStep next() const
    {
        if (m_view.isBeforePromotion)
            return m_record.isRestored ? DurabilityStep() : endStall();
        if (m_record.isRestored)
            return verifyRestored();
        DurabilityStep waiting;
        for (const auto rule :
             {&Upkeep::followSettings, &Upkeep::noteDoubt, &Upkeep::goAloneBeforehand, &Upkeep::endStall,
              &Upkeep::confirm, &Upkeep::addReplicas, &Upkeep::enableReplica, &Upkeep::switchOn, &Upkeep::noteMaster,
              &Upkeep::disableReplica, &Upkeep::disconnect, &Upkeep::lookAgain}) {
            DurabilityStep step = (this->*rule)();
            if (step.action > Action::Look)
                return step;
            waiting.action = std::max(waiting.action, step.action);
        }
        return waiting;
    }

private:
    DurabilityRecord inPhase(Phase phase) const
    {
        DurabilityRecord record = m_record;
        record.phase = phase;
        return record;
    }

    static DurabilityStep store(const DurabilityRecord &record, const QString &why = {})
    {
        return {Action::Store, record, {}, {}, why};
    }

    bool isStrict() const { return m_record.policy == DurabilityPolicy::Strict; }

    /// Whether its response is newer than the master's.
    bool isFresh(const Server &replica) const
    {
        return m_view.connected && replica.observation.valid()
            && replica.observation.lastComplete >= m_view.master.observation.lastAnswered;
    }

    bool isListed(const InstanceKey &key, quint32 serverId) const
    {
        if (m_view.connected)
            return m_view.connected->contains(serverId);
        const ServerPtr replica = m_view.cluster.find(key);
        return replica && isDirect(*replica) && isAcknowledging(*replica);
    }

    bool isDirect(const Server &server) const { return server.instance.replication.master == m_view.master.key(); }

    static bool hasSemiSync(const Server &replica)
    {
        return replica.instance.semiSync.replicaEnabled || replica.instance.semiSync.replicaStatus;
    }

    /// Whether the master lists the replica, and its connection may be a semi-sync one.
    bool mayBeClient(const InstanceKey &key, const AckReplica &entry) const
    {
        const auto explainsListing = [&](const ServerPtr &one) {
            const bool isAsynchronous =
                !hasSemiSync(*one) && one->instance.replication.ioThread == ThreadState::Running;
            return one->instance.serverId == entry.serverId
                && (one->key() == key ? isAsynchronous : !m_view.cluster.find(key)); // or renamed
        };
        return isListed(key, entry.serverId) && std::ranges::none_of(m_replicas, explainsListing);
    }

    /// Whether it acknowledges, and has received everything that the master had written at its response.
    bool isCaughtUp(const Server &replica) const
    {
        if (!isFresh(replica) || !isAcknowledging(replica) || replica.instance.isStalled()
            || replica.instance.replication.read < m_master.binlog
            || !m_view.master.observation.past.lostGtids.isEmpty())
            return false;
        const std::optional<Received> received = receivedByGtid(replica, m_replicas, &m_view.master);
        return received && countMissing(*received, committedOn(m_master)) == 0;
    }

    bool isWanted(const Server &replica) const
    {
        return mayAcknowledge(replica, m_view.master, m_record, m_view.policy)
            && !(m_mustGoAlone && isLeaving(replica));
    }

    /// Whether all replicas that could acknowledge are about to be switched off, and an operator has accepted that.
    bool isLastAcknowledgerLeaving() const
    {
        const auto isAccepted = [](const ServerPtr &one) { return allowsUnprotected(*one) && isLeaving(*one); };
        const auto stays = [this](const ServerPtr &one) {
            return !isLeaving(*one) && mayAcknowledge(*one, m_view.master, m_record, m_view.policy)
                && (one->instance.replication.ioThread == ThreadState::Running || m_view.busy.contains(one->key()));
        };
        return !isStrict() && std::ranges::any_of(m_replicas, isAccepted) && std::ranges::none_of(m_replicas, stays);
    }

    AcknowledgerRank rankOf(const Server &replica) const
    {
        return isWanted(replica) ? acknowledgerRank(replica, m_view.master, m_record, m_view.policy) : kBarred;
    }

    AcknowledgerRank lowestRank(const std::function<bool(const Server &)> &among) const
    {
        AcknowledgerRank lowest = kBarred;
        for (const ServerPtr &replica : m_replicas) {
            if (among(*replica))
                lowest = std::min(lowest, rankOf(*replica));
        }
        return lowest;
    }

    bool isFree(const Server &replica) const
    {
        return !m_view.busy.contains(replica.key()) && !m_view.triedLately.contains(replica.key());
    }

    /// The best replica that could acknowledge, and does not. Maintenance gives way if commits would have no replica otherwise.
    ServerPtr spareReplica() const
    {
        const bool isNeeded = lowestRank(isAcknowledging).isBarred || unacknowledgedFor(m_view.master) >= 1s;
        const ServerPtr spare = spareReplica(false);
        return spare || !isNeeded ? spare : spareReplica(true);
    }

    ServerPtr spareReplica(bool isInMaintenance) const
    {
        const auto isSpare = [&](const Server &one) {
            return isFree(one) && one.marks.inMaintenance == isInMaintenance
                && one.instance.replication.ioThread == ThreadState::Running
                && !(one.instance.semiSync.replicaEnabled && one.instance.semiSync.replicaStatus);
        };
        const AcknowledgerRank rank = lowestRank(isSpare);
        const auto found = std::ranges::find_if(
            m_replicas, [&](const ServerPtr &one) { return isSpare(*one) && rankOf(*one) == rank; });
        return rank.isBarred ? nullptr : *found;
    }

    /// The record with this replica. The store makes a new revision even if nothing else changes.
    DurabilityRecord with(const Server &replica) const
    {
        DurabilityRecord record = m_record;
        if (!record.replicas.contains(replica.key()))
            record.replicas.insert(replica.key(), confirmedEntry(replica.instance));
        return record;
    }

    DurabilityStep enable(const Server &replica) const
    {
        DurabilityRecord record = with(replica);
        if (m_record.replicas.contains(replica.key()) && forgetsOnRestart(replica.instance))
            record.replicas[replica.key()].startedAt = 0;
        return {Action::EnableReplica,
                record,
                replica.key(),
                {},
                u"%1 begins to acknowledge for %2"_s.arg(replica.key().toString(), m_name)};
    }

    DurabilityStep goAlone() const
    {
        return {
            Action::GoAlone,
            inPhase(Phase::Alone),
            {},
            {},
            u"%1 commits alone, because no replica can acknowledge. It is not replaced until a replica has caught up"_s
                .arg(m_name)};
    }

    /// Whether more replicas acknowledge than this record has connected.
    bool hasUnknownClient(const DurabilityRecord &record) const
    {
        int known = 0;
        for (const auto &[key, entry] : record.replicas.asKeyValueRange())
            known += int(mayBeClient(key, entry));
        return m_master.semiSync.clients > known;
    }

    /// The record with all known replicas that can acknowledge.
    DurabilityRecord withOutsiders() const
    {
        DurabilityRecord record = m_record;
        for (const ServerPtr &replica : m_view.cluster.replicasOf(m_view.master.key())) {
            const bool isThere = replica->observation.valid() || isListed(replica->key(), replica->instance.serverId);
            if (isThere && hasSemiSync(*replica) && !record.replicas.contains(replica->key()))
                record.replicas.insert(replica->key(), {replica->instance.serverId});
        }
        return record;
    }

    /// Whether a recorded replica should leave, once the master no longer lists it.
    bool isGone(const InstanceKey &key) const
    {
        const ServerPtr replica = m_view.cluster.find(key);
        // A copy can take hours, and the rebuild records the server again before it attaches it.
        if (m_view.busy.contains(key) && !m_view.copied.contains(key))
            return false;
        if (!replica)
            return true;
        const Observation &seen = replica->observation;
        if (!seen.valid())
            return seen.contact != Contact::Never && !m_view.reconnecting.contains(key)
                && (seen.lastComplete == kNever
                    || m_view.now - std::max(seen.lastComplete, seen.failingSince) >= kLeavesAfter);
        return (isFresh(*replica) || !m_view.connected) && (!isDirect(*replica) || !hasSemiSync(*replica));
    }

    bool mayConfirm(const Server &replica) const
    {
        const bool ranBefore = !hasStartedSince(replica, m_view.master.observation.lastComplete)
            || isSameRun(m_view.earlierRuns.value(replica.key()), replica.instance);
        return (!m_view.connected || (isFresh(replica) && ranBefore)) && !m_view.busy.contains(replica.key())
            && replica.observation.discardedGtids.isEmpty() && confirmedEntry(replica.instance).startedAt != 0;
    }

    void takeMasterFacts(DurabilityRecord &record) const
    {
        if (m_master.readOnly)
            return;
        record.confirmed = m_view.master.observation.lastSeenWall;
        record.masterStartedAt = m_master.startedAt;
        record.unacknowledgedCommits = m_master.commits.unacknowledged;
    }

    // ---- The rules

    DurabilityStep followSettings() const
    {
        const ConfiguredDurability wanted = configuredDurability(m_view.cluster, m_view.policy);
        const QString digest = m_view.policy.durability.digest();
        // A filter can cease to match without a change of the key, as when a new master has not got the alias yet.
        const bool isKeyChanged = digest != m_record.settingsDigest;
        DurabilityRecord record = m_record;
        record.settingsDigest = digest;
        record.policy = isKeyChanged || wanted.isNamed ? wanted.policy : m_record.policy;
        record.acrossDataCenters = wanted.acrossDataCenters || (!isKeyChanged && m_record.acrossDataCenters);
        record.failureDomain = std::max(wanted.failureDomain.value_or(FailureDomain::Server),
                                        isKeyChanged ? FailureDomain::Server : m_record.failureDomain);
        const bool isUnmanaged = record.policy == DurabilityPolicy::Unmanaged;
        if ((isUnmanaged && m_view.mayEnd) || m_view.master.isCoMaster || m_view.isForgotten)
            return store(inPhase(Phase::Ending),
                         u"The durability policy of %1 ends. %2"_s.arg(m_name, adviceAfterPolicy(m_master)));
        if (isUnmanaged)
            return {};
        if (record.policy == DurabilityPolicy::Strict && record.phase == Phase::Alone)
            record.phase = Phase::Unconfirmed;
        return record == m_record ? DurabilityStep() : store(record);
    }

    DurabilityStep verifyRestored() const
    {
        const bool completesCommits = !m_master.readOnly
            && (!hasPolicySettings(m_master.semiSync)
                || std::ranges::any_of(m_replicas, [](const ServerPtr &one) { return isAcknowledging(*one); }));
        DurabilityRecord record = m_record;
        record.isRestored = false;
        return completesCommits ? store(record) : followSettings();
    }

    DurabilityStep noteDoubt() const
    {
        if (m_record.phase != Phase::Protected)
            return {};
        if (!m_master.readOnly
            && (!hasPolicySettings(m_master.semiSync)
                || m_master.commits.unacknowledged > m_record.unacknowledgedCommits))
            return store(
                inPhase(Phase::Unconfirmed),
                u"%1 may have completed commits without an acknowledgement. Baton sets semi-sync again"_s.arg(m_name));
        if (hasUnknownClient(withOutsiders()))
            return store(
                inPhase(Phase::Unconfirmed),
                u"%1 has a semi-sync client that is not in its record: a replica that has just left, or another program"_s
                    .arg(m_name));
        return {};
    }

    /// Before the last replica stops acknowledging, so that no commit waits for it.
    DurabilityStep goAloneBeforehand() const
    {
        return m_mustGoAlone && m_master.semiSync.masterEnabled ? goAlone() : DurabilityStep();
    }

    /// A replica's read position moves only when an event is complete.
    bool isAnyReceiving() const
    {
        const Duration lately = Duration(m_view.policy.durability.aloneAfter) / 2;
        const auto isReceiving = [&](const ServerPtr &one) {
            return isAcknowledging(*one) && one->observation.readUnchangedSince != kNever
                && m_view.now - one->observation.readUnchangedSince < lately;
        };
        return m_master.semiSync.clients > 0
            && (m_view.lastTransfer > m_view.now - lately || std::ranges::any_of(m_replicas, isReceiving));
    }

    DurabilityStep endStall() const
    {
        const Duration stalled = unacknowledgedFor(m_view.master);
        if (stalled == Duration::zero())
            return {};
        const Duration limit = patienceForReplicas(m_view.master, m_replicas, m_view.policy);
        const auto any = [this](auto holds) {
            return std::ranges::any_of(m_replicas, [&](const ServerPtr &one) { return holds(*one); });
        };
        // A replica does not acknowledge what it received before its semi-sync was enabled, or before it reconnected.
        const bool mayRelease =
            m_master.commits.waiting > 0 && stalled >= 1s && m_view.lastHelp <= m_view.now - kReleaseInterval;
        if (mayRelease && (isStrict() || stalled < limit + 1s)
            && any([this](const Server &one) { return isCaughtUp(one); }))
            return {Action::ReleaseCommits};
        if (stalled < limit || isAnyReceiving())
            return {Action::Look};
        const bool hasTimeLeft = stalled < limit + 1s;
        if (const ServerPtr spare = spareReplica(); spare && (hasTimeLeft || isStrict()))
            return enable(*spare);
        // Waiting commits can keep MariaDB from sending its binary log to a replica that has reconnected.
        if (isStrict() && mayRelease && m_master.version.isMariaDb() && any(isAcknowledging))
            return {Action::ReleaseCommits};
        if (isStrict() || m_view.hasSecondMaster)
            return {any(isAcknowledging) ? Action::Look : Action::None};
        if (hasTimeLeft && m_view.lastHelp > m_view.master.observation.unacknowledgedSince + limit)
            return {Action::Look};
        return goAlone();
    }

    /// Once one replica has everything, it does not matter what the others have acknowledged and lost, or taken with them.
    DurabilityStep confirm() const
    {
        if (!hasPolicySettings(m_master.semiSync))
            return {};
        DurabilityStep step = store(withOutsiders());
        DurabilityRecord &record = *step.record;
        record.phase = Phase::Protected;
        for (const InstanceKey &key : record.replicas.keys()) {
            const ServerPtr replica = m_view.cluster.find(key);
            const bool isReachable = replica && replica->observation.valid();
            if (isGone(key) && !mayBeClient(key, record.replicas[key])) {
                record.replicas.remove(key);
                if (isReachable && isDirect(*replica))
                    step.disabled << key;
            } else if (isReachable && isDirect(*replica) && mayConfirm(*replica)) {
                const AckReplica before = std::exchange(record.replicas[key], confirmedEntry(replica->instance));
                if (isSameRun(before.startedAt, replica->instance.startedAt))
                    record.replicas[key].startedAt = before.startedAt;
            }
        }
        const auto staysAcknowledging = [&](const ServerPtr &one) { return isAcknowledging(*one) && mayConfirm(*one); };
        if (record == m_record || hasUnknownClient(record) || std::ranges::none_of(m_replicas, staysAcknowledging))
            return {};
        if (std::ranges::none_of(m_replicas,
                                 [&](const ServerPtr &one) { return staysAcknowledging(one) && isCaughtUp(*one); }))
            return {Action::Look};
        record.required = toGtidText(committedOn(m_master));
        takeMasterFacts(record);
        if (m_record.phase != Phase::Protected || record.replicas.keys() != m_record.replicas.keys())
            step.why =
                u"Commits on %1 wait for one of these replicas: %2"_s.arg(m_name, serverNames(record.replicas.keys()));
        return step;
    }

    DurabilityStep addReplicas() const
    {
        const DurabilityRecord all = withOutsiders();
        const DurabilityRecord record = withDiscardedRelayLogs(m_view.cluster, all).value_or(all);
        return record == m_record ? DurabilityStep() : store(record);
    }

    DurabilityStep enableReplica() const
    {
        const ServerPtr spare = spareReplica();
        if (!spare)
            return {};
        const AcknowledgerRank rank = rankOf(*spare);
        const AcknowledgerRank working = lowestRank(isAcknowledging);
        // While commits flow, these wait for endStall(): until then, a replica in a safer place has every commit.
        if (rank.isLastResort() && working.isBarred && m_record.phase == Phase::Protected)
            return {};
        // A replica that lags leaves above the limit, and returns below half of it. With a stopped SQL thread it may only seem to keep
        // up, because leaving has discarded its relay log.
        const bool isWellAhead = spare->instance.replication.sqlThread != ThreadState::Stopped
            && keepsUp(*spare, m_view.policy.reasonableLagSeconds / 2);
        return rank > working || (rank == working && !isWellAhead) ? DurabilityStep() : enable(*spare);
    }

    DurabilityStep switchOn() const
    {
        if (hasPolicySettings(m_master.semiSync))
            return {};
        const auto any = [this](auto holds) {
            return std::ranges::any_of(m_replicas, [&](const ServerPtr &one) { return isWanted(*one) && holds(*one); });
        };
        if (isStrict() || (m_master.readOnly && m_record.phase != Phase::Alone)
            || any([this](const Server &one) { return isCaughtUp(one); }))
            return {Action::SwitchOn};
        if (any(isAcknowledging))
            return {Action::Look};
        return m_record.phase == Phase::Alone ? DurabilityStep() : goAlone();
    }

    DurabilityStep noteMaster() const
    {
        const bool isCounterReset = m_master.commits.unacknowledged < m_record.unacknowledgedCommits;
        if (m_master.readOnly || m_master.startedAt == 0
            || (isSameRun(m_record.masterStartedAt, m_master.startedAt) && !isCounterReset))
            return {};
        DurabilityRecord record = m_record;
        takeMasterFacts(record);
        return store(record);
    }

    DurabilityStep disableReplica() const
    {
        const AcknowledgerRank working = lowestRank(isAcknowledging);
        const AcknowledgerRank caughtUp = lowestRank([this](const Server &one) { return isCaughtUp(one); });
        DurabilityStep waiting;
        for (const ServerPtr &replica : m_replicas) {
            if (!hasSemiSync(*replica) || !isFree(*replica) || replica->marks.inMaintenance)
                continue;
            // Priorities and data centres are unknown for a moment after Baton's start, which must not leave the master without replicas.
            const QString &place = replica->instance.dataCenter;
            const bool isBarred = !whyUnfit(*replica, m_view.policy).isEmpty() || (m_mustGoAlone && isLeaving(*replica))
                || (isStrict() && m_record.acrossDataCenters && !place.isEmpty() && place == m_master.dataCenter);
            if (isBarred || caughtUp < rankOf(*replica))
                return {Action::DisableReplica,
                        with(*replica),
                        replica->key(),
                        {},
                        u"%1 stops acknowledging for %2"_s.arg(replica->key().toString(), m_name)};
            if (working < rankOf(*replica))
                waiting.action = Action::Look;
        }
        return waiting;
    }

    /// The master lists a replica that has died, or whose host has, until a write to its connection fails. One that lives reconnects.
    DurabilityStep disconnect() const
    {
        for (const auto &[key, entry] : m_record.replicas.asKeyValueRange()) {
            if (isGone(key) && (!m_view.connected || mayBeClient(key, entry)) && !m_view.triedLately.contains(key))
                return {Action::Disconnect, std::nullopt, key};
        }
        return {};
    }

    DurabilityStep lookAgain() const
    {
        // Replicas are probed less often than the master, whose count may be the first sign of a change.
        const auto acknowledging =
            std::ranges::count_if(m_replicas, [](const ServerPtr &one) { return isAcknowledging(*one); });
        const bool hasChanged = !m_view.connected && acknowledging != m_master.semiSync.clients;
        return {hasChanged ? Action::Look : Action::None};
    }

    static constexpr Duration kReleaseInterval = 3s;

    const DurabilityView &m_view;
    const DurabilityRecord &m_record;
    const Instance &m_master;
    const QString m_name;
    QList<ServerPtr> m_replicas; ///< the reachable direct ones
    bool m_mustGoAlone = false;
};

/// A policy begins only with a replica that can acknowledge, so that it does not stop the commits of a standalone server.
DurabilityStep beginPolicy(const DurabilityView &view)
{
    const ConfiguredDurability wanted = configuredDurability(view.cluster, view.policy);
    if (wanted.policy == DurabilityPolicy::Unmanaged || !view.mayBegin || view.isForgotten || view.isBeforePromotion
        || view.master.instance.readOnly || isLostInRecovery(view.master.marks)
        || !whyNoPolicy(view.cluster, view.master, view.policy).isEmpty())
        return {};
    DurabilityRecord record{wanted.policy, wanted.acrossDataCenters, view.policy.durability.digest()};
    const auto canAcknowledge = [&](const ServerPtr &replica) {
        return replica->observation.valid() && replica->instance.isReplicating()
            && mayAcknowledge(*replica, view.master, record, view.policy);
    };
    if (std::ranges::none_of(view.cluster.replicasOf(view.master.key()), canAcknowledge))
        return {};
    record.failureDomain = wanted.failureDomain.value_or(FailureDomain::Server);
    record.formerSettings = SemiSyncSettings::of(view.master.instance.semiSync);
    for (const ServerPtr &server : view.cluster.servers)
        record.formerReplicas.insert(server->key(), server->instance.semiSync.replicaEnabled);
    QString why =
        u"The durability policy %1 begins for %2"_s.arg(toString(wanted.policy), view.master.key().toString());
    if (record.formerSettings.waitCount > kPolicySemiSync.waitCount)
        why += u". Its commits now wait for one replica instead of %1"_s.arg(record.formerSettings.waitCount);
    return {Action::Store, record, {}, {}, why};
}

} // namespace

DurabilityStep nextDurabilityStep(const DurabilityView &view)
{
    const std::optional<DurabilityRecord> &record = view.master.marks.record->durability;
    if (!record)
        return beginPolicy(view);
    // If that server has been promoted, the adoption passes the policy on.
    if (record->successor.isValid() || (view.isBeforePromotion && record->phase == Phase::Ending)
        || isInUnprovenRing(view.master, view.cluster.find(view.master.instance.replication.master)))
        return {};
    return record->phase == Phase::Ending ? DurabilityStep{Action::Restore} : Upkeep(view, *record).next();
}

Duration patienceForReplicas(const Server &master, const QList<ServerPtr> &replicas, const Policy &policy)
{
    constexpr Duration kLocal = 10ms; // a few more milliseconds could cost a whole round of probes
    Duration roundTrip = master.observation.shortestRoundTrip;
    for (const ServerPtr &replica : replicas)
        roundTrip =
            std::max(roundTrip, replica->observation.valid() ? replica->observation.shortestRoundTrip : Duration());
    return policy.durability.aloneAfter + (roundTrip < kLocal ? Duration::zero() : kHandshakeRoundTrips * roundTrip);
}

QString replicaSideOf(const Instance &server)
{
    return server.semiSync.sourceWords ? u"rpl_semi_sync_replica_enabled"_s : u"rpl_semi_sync_slave_enabled"_s;
}

QString adviceAfterPolicy(const Instance &master)
{
    return u"If the cluster keeps semi-sync, put %1=ON back into my.cnf on all its servers, because a replica that restarts does not acknowledge otherwise"_s
        .arg(replicaSideOf(master));
}

Duration unacknowledgedFor(const Server &master)
{
    const Observation &seen = master.observation;
    return seen.unacknowledgedSince == kNever || seen.lastAnswered <= seen.unacknowledgedSince
        ? Duration::zero()
        : seen.lastAnswered - seen.unacknowledgedSince;
}

std::optional<DurabilityRecord> withDiscardedRelayLogs(const Cluster &cluster, const DurabilityRecord &record)
{
    DurabilityRecord changed = record;
    for (auto entry = changed.replicas.begin(); entry != changed.replicas.end(); ++entry) {
        const ServerPtr replica = cluster.find(entry.key());
        if (replica && hasDiscardedCommits(*replica, record))
            entry->startedAt = 0;
    }
    return changed == record ? std::nullopt : std::optional(changed);
}

QList<ServerPtr> acknowledgersOfReplaced(const Cluster &cluster, const Server &master)
{
    const DurabilityRecord *record = durabilityOf(master);
    if (!record || !record->successor.isValid() || master.instance.readOnly)
        return {};
    QList<ServerPtr> replicas = cluster.replicasOf(master.key());
    replicas.removeIf([](const ServerPtr &replica) {
        return !replica->instance.semiSync.replicaEnabled && !replica->instance.semiSync.replicaStatus;
    });
    return replicas;
}

} // namespace baton
