// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/lastcommit.h"

#include "model/durability/serverrecord.h"
#include "model/planning/claims.h"
#include "model/planning/failover/restartingreplicas.h"
#include "model/topology/fleetquestions.h"
#include "model/topology/semisyncdefects.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

// ---- Under a policy: the record names the holders.

/// Whether its relay log was deleted, and it has not connected since. A replica begins the second file when it connects.
bool hasNewRelayLog(const Instance &replica)
{
    constexpr qint64 kFirstEvent = 4;
    const Coordinates &applied = replica.replication.relayLog;
    return applied.fileNumber() == 1 && applied.position <= kFirstEvent && hasAppliedAll(replica);
}

/// The list of `last` to which a recorded server belongs. `replica` may be null.
QList<InstanceKey> &listOf(const ServerPtr &replica, const DurabilityRecord &record, const Server &master,
                           LastCommit &last)
{
    if (!replica || !replica->observation.valid())
        return last.unreachable;
    const Instance &instance = replica->instance;
    const AckReplica recorded = record.replicas.value(replica->key());
    const bool keptAtRestart =
        recorded.startedAt != 0 && instance.crashSafety.keepsRelayLog && instance.serverId == recorded.serverId;
    if (!isSameRun(recorded, instance) && !keptAtRestart)
        return last.discarded;
    // If the master has failed before Baton's start, no probe has seen what a deleted relay log had.
    const bool isUnknown =
        master.observation.lastAnswered == kNever && !recorded.mayHaveMoved && hasNewRelayLog(instance);
    if (instance.replication.master == master.key())
        return isUnknown || hasDiscardedCommits(*replica, record) ? last.discarded : last.intact;
    return recorded.mayHaveMoved ? last.departed : last.discarded;
}

/// Sorts the recorded servers, and the reachable replicas that can acknowledge although they are not recorded yet.
void sortRecordedHolders(const Cluster &cluster, const Server &master, const DurabilityRecord &record, LastCommit &last)
{
    for (const InstanceKey &key : record.replicas.keys())
        listOf(findMember(cluster, key), record, master, last) << key;
    for (const ServerPtr &replica : cluster.replicasOf(master.key())) {
        const SemiSync &semiSync = replica->instance.semiSync;
        if (!record.replicas.contains(replica->key()) && replica->observation.valid()
            && (semiSync.replicaEnabled || semiSync.replicaStatus))
            (replica->observation.discardedGtids.isEmpty() ? last.intact : last.discarded) << replica->key();
    }
}

/// Why the master may complete commits that no holder has received.
LossReason masterDoubt(const Server &master, const DurabilityRecord &record, qsizetype holders)
{
    const QString name = master.key().toString();
    if (record.successor.isValid())
        return {u"replaced", Phrase(u"%1 has been replaced by %2").arg(name, record.successor.toString())};
    if (!master.observation.past.lostGtids.isEmpty())
        return {u"lost-gtids", Phrase(u"%1 has lost GTIDs that its replicas have").arg(name)};
    if (record.isRestored)
        return {
            u"restored",
            Phrase(u"Baton's records were restored, and %1 may have been replaced since they were saved").arg(name)};
    if (record.phase == DurabilityPhase::Alone)
        return {u"alone", Phrase(u"%1 commits alone, because no replica could acknowledge").arg(name)};
    const auto unknownClient = [&name] {
        return LossReason{u"unknown-client", Phrase(u"%1 has a semi-sync client that is not in its record").arg(name)};
    };
    if (record.phase != DurabilityPhase::Protected && master.instance.semiSync.clients > holders)
        return unknownClient();
    if (record.phase != DurabilityPhase::Protected)
        return {u"unconfirmed", Phrase(u"it is not confirmed that the replicas have every commit of %1").arg(name)};
    if (master.observation.past.startsWritable)
        return {u"starts-writable",
                Phrase(u"%1 has no read_only in its configuration, so it commits alone after a restart").arg(name)};
    if (const Phrase doubt = binlogNumberDoubt(master); !doubt.isEmpty())
        return {kBinlogNumberRule, doubt};
    // A row of the backend lacks the counters, and so has no startedAt. A candidate with read_only=0 is no master while it has a source.
    const Instance &instance = master.instance;
    if (instance.startedAt == 0 || instance.readOnly || instance.replication.master.isValid()
        || master.observation.lastSeenWall <= record.confirmed)
        return {};
    if (!hasPolicySettings(instance.semiSync) || instance.commits.unacknowledged > record.unacknowledgedCommits)
        return {u"unacknowledged", Phrase(u"%1 may have completed commits without an acknowledgement").arg(name)};
    return instance.semiSync.clients > holders ? unknownClient() : LossReason();
}

/// Sets `last.needed`, and says why the reachable replicas may not have it.
LossReason gtidDoubt(const Cluster &cluster, const Server &master, const DurabilityRecord &record, LastCommit &last)
{
    const QList<ServerPtr> replicas = cluster.replicasOf(master.key());
    last.needed = receivedFromText(record.required, gtidFormOf(master.instance));
    Received present = receivedFromText({}, last.needed.counting);
    for (const ServerPtr &replica : replicas) {
        if (!replica->observation.valid())
            continue;
        const std::optional<Received> received = receivedByGtid(*replica, replicas, &master);
        const bool isHolder = last.intact.contains(replica->key());
        if (!received && isHolder)
            return {u"no-gtid",
                    Phrase(u"%1 does not report the GTIDs that it has received").arg(replica->key().toString())};
        present = united(present, received.value_or(present));
        if (isHolder)
            last.needed = united(last.needed, *received);
    }
    if (countMissing(present, last.needed) > 0)
        return {u"replicas-behind",
                Phrase(u"no replica has received these commits of %1: %2")
                    .arg(master.key().toString(), describeMissing(present, last.needed))};
    return {};
}

QList<InstanceKey> holdersThatCannotApply(const Cluster &cluster, const Server &master, const LastCommit &last)
{
    const QList<ServerPtr> replicas = cluster.replicasOf(master.key());
    QList<InstanceKey> failed;
    Received available = receivedFromText({}, last.needed.counting);
    for (const ServerPtr &replica : replicas) {
        const Replication &link = replica->instance.replication;
        if (!replica->observation.valid())
            continue;
        if (link.lastSqlErrno == 0 || link.sqlThread == ThreadState::Running)
            available = united(available, receivedByGtid(*replica, replicas, &master).value_or(available));
        else if (last.intact.contains(replica->key()) && !hasAppliedAll(replica->instance))
            failed << replica->key();
    }
    return countMissing(available, last.needed) > 0 ? failed : QList<InstanceKey>();
}

/// They report their GTIDs once they have applied their relay logs.
QList<InstanceKey> stoppedWithoutGtid(const Cluster &cluster, const LastCommit &last)
{
    QList<InstanceKey> stopped = last.intact;
    stopped.removeIf([&cluster](const InstanceKey &key) {
        const ServerPtr server = cluster.find(key);
        const Instance &holder = server->instance;
        return countingOf(holder) != GtidUse::None || hasAppliedAll(holder)
            || holder.replication.sqlThread != ThreadState::Stopped || holder.replication.lastSqlErrno != 0;
    });
    return stopped;
}

LastCommit recordedLastCommit(const Cluster &cluster, const Server &master, const DurabilityRecord &record)
{
    LastCommit last{.isManaged = true, .hasLosslessSettings = record.phase == DurabilityPhase::Protected};
    sortRecordedHolders(cluster, master, record, last);
    const QString name = master.key().toString();
    const LossReason ofGtids = gtidDoubt(cluster, master, record, last);
    last.risk = masterDoubt(
        master, record, last.intact.size() + last.departed.size() + last.unreachable.size() + last.discarded.size());
    last.allowsSecondMaster = !last.risk.text.isEmpty() || !last.unreachable.isEmpty();
    last.remedy = Phrase(u"Bring %1 back").arg(name);
    const auto offer = [&last](const Phrase &remedy) { last.remedy = last.remedy.then(remedy, u", "); };
    const auto isMember = [&cluster](const InstanceKey &key) { return findMember(cluster, key) != nullptr; };
    if (last.risk.text.isEmpty() && !last.discarded.isEmpty()) {
        last.risk = {
            u"relay-log-lost",
            Phrase(
                u"the last commits of %1 may have been only in the relay log of %2, which has restarted, or whose replication was restarted or repointed")
                .arg(name, serverNames(last.discarded))};
    } else if (last.risk.text.isEmpty() && !last.unreachable.isEmpty()
               && std::ranges::none_of(last.unreachable, isMember)) {
        last.risk = {
            u"replica-unreachable",
            Phrase(u"the last commits of %1 may be only on %2, which could acknowledge and has left the cluster")
                .arg(name, serverNames(last.unreachable))};
    } else if (last.risk.text.isEmpty() && !last.unreachable.isEmpty()) {
        last.risk = {u"replica-unreachable",
                     Phrase(u"the last commits of %1 may be only on %2, which can acknowledge and does not respond")
                         .arg(name, serverNames(last.unreachable))};
        offer(Phrase(u"or %1 without a restart, which can delete the relay log; copy that first")
                  .arg(serverNames(last.unreachable)));
    } else if (last.risk.text.isEmpty()) {
        last.risk = ofGtids;
        last.unapplied = holdersThatCannotApply(cluster, master, last);
        if (const QList<InstanceKey> stopped = stoppedWithoutGtid(cluster, last); !stopped.isEmpty())
            offer(Phrase(u"or start the SQL thread of %1").arg(serverNames(stopped)));
        // With both threads stopped, MariaDB discards the relay log when one starts.
        const auto keepsRelayLog = [&cluster](const InstanceKey &key) {
            const ServerPtr holder = cluster.find(key);
            return holder->instance.replication.ioThread != ThreadState::Stopped || !forgetsOnRestart(holder->instance);
        };
        if (!last.unapplied.isEmpty() && std::ranges::all_of(last.unapplied, keepsRelayLog))
            offer(Phrase(u"or remove the cause of the error on %1 and start only its SQL thread")
                      .arg(serverNames(last.unapplied)));
    }
    last.doubt = last.risk.text;
    return last;
}

// ---- Without a policy: the holders are the replicas that had semi-sync enabled when they were last seen.

LossReason settingsRisk(const SemiSync &semiSync)
{
    if (!semiSync.masterEnabled || !semiSync.masterStatus)
        return {u"semi-sync", QStringLiteral("no semi-sync")};
    if (semiSync.masterTimeoutMs < kLosslessTimeoutMs)
        return {u"semi-sync-timeout", QStringLiteral("the semi-sync timeout is less than an hour")};
    if (!semiSync.waitsAfterSync)
        return {u"semi-sync-wait-point", QStringLiteral("semi-sync needs wait_point=AFTER_SYNC and wait_no_slave=ON")};
    return {};
}

/// relay_log_recovery, and MariaDB with GTID, discard at a restart what the replica had acknowledged and not yet applied.
bool hasRestartedAfter(const Server &replica, const Server &master)
{
    // Uptime comes in whole seconds, so the start may be a second earlier or later. A restart that Baton saw counts in case of doubt.
    const std::chrono::seconds uptime(replica.instance.uptimeSeconds + (replica.observation.wasSeenToRestart ? -1 : 1));
    const Wall started = replica.observation.lastSeenWall - uptime;
    return master.observation.lastSeenWall != Wall{} && started > master.observation.lastSeenWall;
}

/// Whether a reachable replica has read as far as the master had written at some time after `since`.
bool isReceivedElsewhere(const Server &master, const QList<ServerPtr> &replicas, Mono since)
{
    const Observation &seen = master.observation;
    for (const LogMark &mark :
         {seen.writtenBefore, seen.written, LogMark{seen.lastComplete, {}, master.instance.binlog}}) {
        const auto hasRead = [&mark](const ServerPtr &one) {
            return one->observation.valid() && !(one->instance.replication.read < mark.binlog);
        };
        if (mark.at > since && std::ranges::any_of(replicas, hasRead))
            return true;
    }
    return false;
}

void sortObservedHolders(const QList<ServerPtr> &replicas, const Server &master, LastCommit &last)
{
    bool isAnyKept = false;
    for (const ServerPtr &replica : replicas) {
        const Observation &seen = replica->observation;
        const bool isHolder = replica->instance.semiSync.replicaEnabled;
        const bool hasRestarted = seen.valid() && hasRestartedAfter(*replica, master);
        if (isHolder)
            (!seen.valid() ? last.unreachable : hasRestarted ? last.discarded : last.intact) << replica->key();
        // A restart can turn semi-sync off, so the setting does not tell whether the replica acknowledged before. The failover has
        // waited for a replica that a job restarts.
        if (hasRestarted && claimHolder(*replica, ClaimKind::Restart).isEmpty())
            last.allRestarted << replica->key();
        else
            isAnyKept = isAnyKept || (isHolder && seen.valid());
        if (isHolder && !last.awaited.isValid() && isDownForRestart(*replica)
            && !isReceivedElsewhere(master, replicas, std::max(seen.failingSince, seen.lastAnswered)))
            last.awaited = replica->key();
    }
    if (isAnyKept || !last.hasLosslessSettings)
        last.allRestarted.clear();
    const SemiSync &semiSync = master.instance.semiSync;
    if (!semiSync.masterEnabled || !semiSync.masterStatus || last.unreachable.size() < semiSync.waitForReplicaCount)
        last.awaited = {};
}

Phrase observedDoubt(const LastCommit &last, const Server &master, const Cluster &before)
{
    const QString name = master.key().toString();
    const SemiSync &semiSync = master.instance.semiSync;
    if (!semiSync.masterEnabled || !semiSync.masterStatus)
        return Phrase(u"semi-sync was not active on %1, so its last transactions may be on no replica").arg(name);
    if (semiSync.masterTimeoutMs < kLosslessTimeoutMs)
        return Phrase(u"%1 may have fallen back to asynchronous replication: its semi-sync timeout is below one hour")
            .arg(name);
    if (!last.unreachable.isEmpty())
        return Phrase(u"the last transactions may be only on %1, a semi-sync replica that is unreachable")
            .arg(last.unreachable.first().toString());
    if (!last.discarded.isEmpty())
        return Phrase(u"%1, a semi-sync replica, has restarted and may have discarded its relay log")
            .arg(last.discarded.first().toString());
    // Without connected replicas a master may stop waiting (rpl_semi_sync_master_wait_no_slave).
    const auto connected = std::ranges::count_if(last.intact, [&before](const InstanceKey &key) {
        const ServerPtr earlier = before.find(key);
        return earlier && earlier->instance.replication.ioThread != ThreadState::Stopped;
    });
    if (connected < std::max({1, semiSync.clients, semiSync.waitForReplicaCount}))
        return Phrase(u"a semi-sync replica of %1 is stopped, or not known to Baton").arg(name);
    return last.risk.text;
}

LastCommit observedLastCommit(const Cluster &cluster, const Server &master, const Cluster &before)
{
    const SemiSync &semiSync = master.instance.semiSync;
    LastCommit last{.risk = settingsRisk(semiSync)};
    if (const Phrase doubt = binlogNumberDoubt(master); last.risk.text.isEmpty() && !doubt.isEmpty())
        last.risk = {kBinlogNumberRule, doubt};
    last.hasLosslessSettings = last.risk.text.isEmpty();
    sortObservedHolders(cluster.replicasOf(master.key()), master, last);
    // Each commit is on this many replicas, so one fewer may be missing. The master also counts replicas that Baton does not know.
    const int copies = std::max(1, semiSync.waitForReplicaCount);
    const qsizetype reachable = last.intact.size() + last.discarded.size();
    if (last.hasLosslessSettings
        && (reachable == 0 || std::max(last.unreachable.size(), semiSync.clients - reachable) >= copies))
        last.risk.text = QStringLiteral("a semi-sync replica is not reachable");
    last.mayBeOnNoReplica = semiSync.masterEnabled && last.unreachable.size() + last.discarded.size() >= copies;
    last.doubt = observedDoubt(last, master, before);
    return last;
}

} // namespace

LastCommit lastCommitOf(const Cluster &cluster, const Server &master, const Cluster *before)
{
    const DurabilityRecord *record = durabilityOf(master);
    return record ? recordedLastCommit(cluster, master, *record)
                  : observedLastCommit(cluster, master, before ? *before : cluster);
}

bool hasDiscardedCommits(const Server &replica, const DurabilityRecord &record)
{
    const QString &discarded = replica.observation.discardedGtids;
    if (discarded.isEmpty() || !record.replicas.value(replica.key()).mayHaveMoved)
        return !discarded.isEmpty();
    const GtidUse form = gtidFormOf(replica.instance);
    return countMissing(receivedFromText(record.required, form), receivedFromText(discarded, form)) > 0;
}

GtidUse gtidFormOf(const Instance &server)
{
    return server.version.isMariaDb() ? GtidUse::MariaDb : GtidUse::MySql;
}

Received committedOn(const Instance &master)
{
    Received all = receivedFromText(master.gtidExecuted, gtidFormOf(master));
    all.set = all.set.subtracted(GtidSet::parse(master.gtidPurged).valueOr({}));
    return all;
}

Received receivedFromText(const QString &gtids, GtidUse form)
{
    if (form == GtidUse::MariaDb)
        return {GtidUse::MariaDb, {}, MariaDbGtidPosition::parse(gtids).valueOr({}), {}};
    return {GtidUse::MySql, GtidSet::parse(gtids).valueOr({}), {}, {}};
}

QString toGtidText(const Received &received)
{
    return received.counting == GtidUse::MariaDb ? received.position.toString() : received.set.toString();
}

std::optional<Received> receivedByGtid(const Server &replica, const QList<ServerPtr> &siblings, const Server *master)
{
    const Received received = receivedBy(replica, siblings, master);
    if (received.counting != GtidUse::None)
        return received.readable ? std::optional(received) : std::nullopt;
    // A MariaDB that replicates by coordinates reports a GTID only once it has applied it.
    if (replica.instance.version.isMariaDb() && hasAppliedAll(replica.instance))
        return receivedFromText(replica.instance.gtidExecuted, GtidUse::MariaDb);
    return std::nullopt;
}

bool isRelayLogElsewhere(const FleetSnapshot &fleet, const InstanceKey &master, const InstanceKey &replica)
{
    const ServerPtr source = fleet.find(master);
    const ServerPtr own = fleet.find(replica);
    if (!source || !own || !source->observation.valid() || goneFrom(source->instance, own->instance) > 0)
        return false;
    const QList<ServerPtr> replicas = fleet.replicasOf(master);
    QList<ServerPtr> others = replicas;
    others.removeIf([&own](const ServerPtr &one) { return one == own || !one->instance.semiSync.replicaEnabled; });
    const Received needed = receivedBy(*own, replicas, source.get());
    return others.isEmpty() || std::ranges::any_of(others, [&](const ServerPtr &one) {
               return one->observation.valid() && countMissing(receivedBy(*one, replicas, source.get()), needed) == 0;
           });
}

ServerPtr findMember(const Cluster &cluster, const InstanceKey &key)
{
    const auto relative = std::ranges::find(cluster.relatives, key, &Server::key);
    const ServerPtr inTree = cluster.find(key);
    return inTree || relative == cluster.relatives.cend() ? inTree : *relative;
}

QString serverNames(const QList<InstanceKey> &keys)
{
    QStringList names;
    for (const InstanceKey &key : keys)
        names << key.toString();
    return names.join(u", ");
}

} // namespace baton
