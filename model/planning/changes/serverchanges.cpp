// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/serverchanges.h"

#include "model/durability/serverrecord.h"
#include "model/gtid/divergence.h"
#include "model/gtid/gtidset.h"
#include "model/gtid/transactions.h"
#include "model/membership/currentmaster.h"
#include "model/membership/relatives.h"
#include "model/planning/changes/clusterfence.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/changes/singlestep.h"
#include "model/planning/changes/skippedtags.h"
#include "model/planning/completehistory.h"
#include "model/planning/failover/donors.h"
#include "model/planning/failover/masterrepair.h"
#include "model/planning/repair/repairplan.h"
#include "model/planning/singlemaster.h"
#include "model/planning/switchover/masterswitch.h"
#include "model/planning/topologywalk.h"
#include "model/topology/groups.h"
#include "model/topology/restoredservers.h"

namespace baton {

namespace {

/// An error unless the server answers and is a replica.
Status checkReplicates(const Change &change)
{
    BATON_CHECK(answersNow(*change.server));
    if (change.server->instance.isReplica())
        return Done{};
    return cannotPlan(u"no-source", QStringLiteral("%1 is not a replica"), {change.name()});
}

Step &stopThreads(const Change &change, const Phrase &why)
{
    return only(change, QStringLiteral("Stop replication"), StepKind::StopReplication, why);
}

/// Starts replication again if it ran before.
void startAgain(const Change &change)
{
    if (threadsLeftRunning(*change.server) == Threads::Both)
        only(change, QStringLiteral("Start replication"), StepKind::StartReplication,
             QStringLiteral("It ran before, too."));
}

Status checkAppliesAtOnce(const Change &change)
{
    const qint64 delay = change.server->instance.replication.sqlDelay;
    if (delay == 0 || hasAppliedAll(change.server->instance))
        return Done{};
    return cannotPlan(u"delayed",
                      QStringLiteral("%1 is delayed by %2 s on purpose, and would have to apply everything now"),
                      {change.name(), QString::number(delay)});
}

/// Warns if commits on the master would hang without the acknowledgements of this replica.
void warnOfMissingAcknowledgements(const Change &change)
{
    const ServerPtr master = masterOf(change.fleet, change.server->key());
    if (!master || !master->instance.semiSync.masterEnabled || !change.server->instance.semiSync.replicaEnabled
        || durabilityOf(*master)) // see keepCommitsFlowing()
        return;
    const SemiSync &semiSync = master->instance.semiSync;
    const int needed = std::max(1, semiSync.waitForReplicaCount);
    if (semiSync.clients - 1 < needed)
        change.writer.plan().warn(
            u"semi-sync-will-wait",
            QStringLiteral(
                "commits on %1 will wait, because too few semi-sync replicas are left (needed: %2, left: %3)"),
            {master->key().toString(), QString::number(needed), QString::number(std::max(0, semiSync.clients - 1))});
}

/// Stops the receiver, and applies everything received.
Status applyReceived(const Change &change)
{
    BATON_CHECK(checkReplicates(change));
    BATON_CHECK(checkAppliesAtOnce(change));
    const Replication &link = change.server->instance.replication;
    if (link.sqlThread == ThreadState::Stopped && link.lastSqlErrno != 0 && !hasAppliedAll(change.server->instance))
        return cannotPlan(u"sql-error",
                          QStringLiteral("%1 cannot apply what it has received: %2. Fix that, or skip the transaction: "
                                         "`baton skip-query %1`"),
                          {change.name(), link.lastSqlError});
    warnOfMissingAcknowledgements(change);
    only(change, QStringLiteral("Stop IO threads"), StepKind::StopReceiver,
         QStringLiteral("What it has received must not change any more."))
        .text = kWholeTransactions;
    Step &drain = only(change, QStringLiteral("Apply what it has received"), StepKind::Drain,
                       QStringLiteral("Nothing is left to be applied when it stops."));
    drain.text = receivedGtidsOf(*change.server);
    drain.budget = change.policy.drainTimeout;
    return Done{};
}

/// An error if transactions would be lost because changing a replica's link deletes its relay logs: those not applied must come again from
/// the master.
Status checkCanReceiveAgain(const Change &change)
{
    const ServerPtr master = masterOf(change.fleet, change.server->key());
    if (hasAppliedAll(change.server->instance) || (master && answersNow(*master).ok()))
        return Done{};
    return cannotPlan(
        u"relay-log-needed",
        QStringLiteral(
            "%1 has received what it has not applied, and its master is unreachable and cannot send it again"),
        {change.name()});
}

/// MariaDB deletes the relay logs of a replica that uses GTID when it starts after both threads were stopped.
Status checkMayStartAnew(const Change &change, bool isRestart)
{
    const Instance &instance = change.server->instance;
    if (instance.replication.gtidUse != GtidUse::MariaDb || hasAppliedAll(instance))
        return Done{};
    const Status may = checkCanReceiveAgain(change);
    const bool keepsReceiving = !isRestart && instance.replication.ioThread == ThreadState::Running;
    if (may.ok())
        return keepsReceiving ? may : checkSourceHasRelayLog(change.fleet, instance);
    if (instance.replication.ioThread == ThreadState::Stopped && forgetsOnRestart(instance))
        return cannotPlan(
            u"start-discards-relay-log",
            QStringLiteral("%1; do not start a thread there, because MariaDB would discard it. A failover applies it"),
            {may.error().message});
    return cannotPlan(u"relay-log-unapplied", QStringLiteral("%1; START SLAVE SQL_THREAD there applies it"),
                      {may.error().message});
}

Result<qint64> numberGiven(const Change &change, const QString &what)
{
    bool isNumber = false;
    const qint64 number = change.order.value.toLongLong(&isNumber);
    if (isNumber && number >= 0)
        return number;
    return Error{ErrorCode::InvalidArgument, Phrase(u"%1 needs %2").arg(change.order.command, what), 0};
}

/// The server that took over from this one, if a recovery replaced it and it does not replicate since; else null.
ServerPtr formerly(const Change &change)
{
    const bool isAlone = isLostInRecovery(change.server->marks) && !change.server->instance.isReplica();
    return isAlone ? successorOf(change.fleet, change.server->key()) : nullptr;
}

/// The server's errant transactions. An error when it has none, or does not use the GTIDs of MySQL.
Result<GtidSet> errantOf(const Change &change)
{
    const Instance &instance = change.server->instance;
    const auto refuse = [&](const Phrase &why) {
        return cannotPlan(u"not-applicable", QStringLiteral("%1 will not operate on %2: %3"),
                          {change.order.command, change.name(), why});
    };
    BATON_CHECK(answersNow(*change.server));
    if (!instance.supportsMySqlGtid())
        return refuse(QStringLiteral("it does not use the GTIDs of MySQL"));
    // A replaced master that does not replicate has no gtidErrant, so it is compared with its successor.
    const ServerPtr successor = formerly(change);
    const std::optional<Divergence> own = successor ? divergenceFrom({successor}, instance) : std::nullopt;
    BATON_TRY(errant, GtidSet::parse(own ? own->gtids : instance.gtidErrant));
    if (errant.isEmpty())
        return refuse(QStringLiteral("it has no errant transactions"));
    return errant;
}

Status changeGtidUse(const Change &change, bool on)
{
    say(change, on ? QStringLiteral("Let %1 replicate by GTID.") : QStringLiteral("Let %1 replicate by coordinates."));
    BATON_CHECK(checkReplicates(change));
    const Instance &instance = change.server->instance;
    if (instance.usesGtid() == on)
        return cannotPlan(u"gtid-unchanged", QStringLiteral("%1"),
                          {on ? Phrase(u"%1 uses GTID already").arg(change.name())
                              : Phrase(u"%1 does not use GTID").arg(change.name())});
    const bool has = instance.version.isMariaDb() || instance.supportsMySqlGtid();
    if (on && !has)
        return cannotPlan(u"no-gtid", QStringLiteral("%1 has no GTIDs: gtid_mode is off"), {change.name()});
    BATON_CHECK(applyReceived(change));
    stopThreads(change, QStringLiteral("Its replication settings are changed."));
    only(change, QStringLiteral("Change its replication settings"), StepKind::ChangeGtidUse,
         on ? QStringLiteral("It names what it has, and gets the rest.")
            : QStringLiteral("It continues from its position in its master's binary log."))
        .text = on ? QStringLiteral("on") : QStringLiteral("off");
    startAgain(change);
    return Done{};
}

/// The master that took over from this server and takes writes, if this server replicates from it; else null. Also null for co-masters,
/// since both may be meant to take writes.
ServerPtr followedSuccessor(const Change &change)
{
    const InstanceKey &key = change.server->key();
    // Just after a switch the cluster is still known by its old master's name.
    const bool isOldName = change.server->clusterName == key.toString();
    const ServerPtr successor = isOldName ? masterOf(change.fleet, key) : successorOf(change.fleet, key);
    const bool follows = successor && mastersAbove(change.fleet, key).contains(successor->key())
        && !mastersAbove(change.fleet, successor->key()).contains(key);
    return follows && !successor->instance.readOnly ? successor : nullptr;
}

} // namespace

Status startReplica(const Change &change)
{
    say(change, QStringLiteral("Start the replication of %1."));
    BATON_CHECK(checkReplicates(change));
    BATON_CHECK(checkIsNotPartlyRebuilt(*change.server));
    if (change.server->instance.replication.sqlThread == ThreadState::Stopped)
        BATON_CHECK(checkMayStartAnew(change, false));
    only(change, QStringLiteral("Start replication"), StepKind::StartReplication,
         QStringLiteral("The operator requested this change."))
        .text = kUntilItApplies;
    return Done{};
}

Status stopReplica(const Change &change)
{
    say(change, QStringLiteral("Stop the replication of %1."));
    BATON_CHECK(checkReplicates(change));
    warnOfMissingAcknowledgements(change);
    stopThreads(change, QStringLiteral("The operator requested this change."));
    return Done{};
}

Status stopReplicaNicely(const Change &change)
{
    say(change, QStringLiteral("Stop the replication of %1 once it has applied what it has received."));
    BATON_CHECK(applyReceived(change));
    stopThreads(change, QStringLiteral("The operator requested this change."));
    return Done{};
}

Status restartReplica(const Change &change)
{
    BATON_CHECK(checkMayStartAnew(change, true));
    BATON_CHECK(stopReplica(change));
    BATON_CHECK(startReplica(change));
    say(change, QStringLiteral("Stop and start the replication of %1."));
    return Done{};
}

Status resetReplica(const Change &change)
{
    say(change, QStringLiteral("Run RESET REPLICA ALL on %1."));
    BATON_CHECK(applyReceived(change));
    only(change, QStringLiteral("Reset replication"), StepKind::ResetReplication,
         QStringLiteral("It has no master any more."));
    change.writer.plan().warn(
        u"resets-replication",
        QStringLiteral("RESET REPLICA ALL deletes its replication account and its binlog position on %1, "
                       "so this cannot be undone"),
        {change.server->instance.replication.master.toString()});
    return Done{};
}

Status skipQuery(const Change &change)
{
    BATON_CHECK(checkReplicates(change));
    const Replication &link = change.server->instance.replication;
    if (link.sqlThread != ThreadState::Stopped || link.lastSqlErrno == 0)
        return cannotPlan(
            u"nothing-to-skip",
            QStringLiteral("the SQL thread of %1 has not stopped by an error, so there is nothing to skip"),
            {change.name()});
    BATON_CHECK(checkCanReceiveAgain(change));
    tagAsSkipped(change);
    only(change, QStringLiteral("Skip"), StepKind::SkipTransaction,
         Phrase(u"Its SQL thread stopped there: %1").arg(link.lastSqlError));
    change.writer.plan().warn(u"skips", QStringLiteral("%1 will lack what it skips, the rest of that transaction too"),
                              {change.name()});
    change.writer.plan().unknownLoss = QStringLiteral("Baton does not know which rows the skipped transaction changes");
    BATON_CHECK(startReplica(change));
    // The transaction stays skipped, whether replication then runs or not.
    change.writer.plan().stages.last().steps.last().onFailure = OnFailure::Continue;
    say(change, QStringLiteral("Let %1 skip the transaction that it stopped at."));
    return Done{};
}

Status enableGtid(const Change &change)
{
    return changeGtidUse(change, true);
}

Status disableGtid(const Change &change)
{
    return changeGtidUse(change, false);
}

Status delayReplication(const Change &change)
{
    BATON_CHECK(checkReplicates(change));
    BATON_TRY(seconds, numberGiven(change, QStringLiteral("a delay in seconds (-duration 10m, or 0s for none)")));
    BATON_CHECK(checkCanReceiveAgain(change));
    BATON_CHECK(checkSourceHasRelayLog(change.fleet, change.server->instance));
    change.writer.plan().summary = Phrase(u"Delay %1 by %2 s.").arg(change.name(), change.order.value);
    stopThreads(change, QStringLiteral("Its replication settings are changed."));
    only(change, QStringLiteral("Change its replication settings"), StepKind::SetDelay,
         seconds == 0 ? Phrase(u"It applies everything at once.")
                      : Phrase(u"It applies everything %1 s late.").arg(seconds))
        .text = QString::number(seconds);
    startAgain(change);
    return Done{};
}

Status eraseErrant(const Change &change)
{
    say(change, QStringLiteral("Remove the errant transactions of %1 with RESET MASTER."));
    BATON_TRY(errant, errantOf(change));
    const QList<ServerPtr> replicas = change.fleet.replicasOf(change.server->key());
    if (!replicas.isEmpty())
        return cannotPlan(u"binlogs-have-readers",
                          QStringLiteral("%1 will not operate on %2: it has replicas, which read its binary logs (%3)"),
                          {change.order.command, change.name(), replicas.first()->key().toString()});
    if (change.server->instance.isReplica())
        stopThreads(change, QStringLiteral("Nothing may be written meanwhile."));
    Step &erase = only(change, QStringLiteral("RESET MASTER (deletes all binlogs)"), StepKind::EraseErrant,
                       Phrase(u"No replica will ask for %1 any more.").arg(errant.toString()));
    erase.text = errant.toString();
    erase.budget = kWriteBudget;
    if (change.server->instance.isReplica())
        startAgain(change);
    change.writer.plan().warn(u"deletes-binlogs",
                              QStringLiteral("all binary logs of %1 are deleted; its data stay as they are, "
                                             "what these transactions changed included"),
                              {change.name()});
    return Done{};
}

Status injectEmpty(const Change &change)
{
    say(change, QStringLiteral("Inject empty transactions on the master for the errant transactions of %1."));
    BATON_TRY(errant, errantOf(change));
    const ServerPtr successor = formerly(change);
    BATON_TRY(master, masterInOffice(change.fleet, successor ? successor->key() : change.server->key()));
    BATON_CHECK(answersNow(*master));
    constexpr int kMost = 10'000;
    if (errant.count() > kMost)
        return cannotPlan(
            u"too-many-errant",
            QStringLiteral("%1 has %2 errant transactions, and more than %3 are too many to be written one by one; "
                           "gtid-errant-reset-master erases them"),
            {change.name(), QString::number(errant.count()), QString::number(kMost)});
    change.writer.stages().stage(QStringLiteral("Inject empty transactions"));
    Step &inject = change.writer.stages().step(StepKind::InjectEmpty, master->key(),
                                               QStringLiteral("Every server gets them, and no data change."),
                                               OnFailure::Abort, kWriteBudget);
    inject.text = errant.toString();
    change.writer.plan().warn(
        u"errant-rows-stay",
        QStringLiteral("what these transactions changed on %1 stays there, and its replication stops "
                       "where others use the same keys: compare its data with its master's"),
        {change.name()});
    return Done{};
}

Status makeReadOnly(const Change &change)
{
    say(change, QStringLiteral("Make %1 read-only."));
    BATON_CHECK(answersNow(*change.server));
    only(change, QStringLiteral("Stop writes"), StepKind::SetReadOnly,
         QStringLiteral("The operator requested this change."))
        .text = change.order.value == kWithSuperReadOnly ? kWithSuperReadOnly : QString();
    if (change.server->instance.isReplica() || change.server->instance.readOnly)
        return Done{};
    if (const InstanceKey other = otherWriterBeside(change.fleet, change.server->key()); other.isValid()) {
        change.writer.plan().warn(u"other-master-stays", QStringLiteral("applications can then write only to %1"),
                                  {other.toString()});
    } else {
        change.writer.plan().outage = kUntilEnded;
        change.writer.plan().warn(
            u"stops-writes",
            QStringLiteral("nobody can write until somebody allows it again: `baton set-writeable %1`"),
            {change.name()});
    }
    return Done{};
}

/// An operator who makes an unverified server writable says that it is a master.
void endDoubt(const Change &change)
{
    only(change, QStringLiteral("Forget it"), StepKind::DeleteTag, QStringLiteral("It may accept writes again.")).text =
        kUnverifiedTag.toString();
    const ServerPtr other = change.fleet.find(newMasterAtBackup(change.server->marks));
    if (other && !other->instance.readOnly)
        change.writer.plan().warn(
            u"writable-since-restore",
            QStringLiteral("%1 had replaced %2 when the restored backup was made, and is writable too"),
            {other->key().toString(), change.name()});
}

static Status checkMayBeWritable(const Change &change)
{
    BATON_CHECK(notFenced(*change.server));
    if (isLostInRecovery(change.server->marks) && hasOwnDowntime(change.server->marks))
        return cannotPlan(
            u"replaced-in-recovery",
            QStringLiteral(
                "%1 was replaced in a recovery, and two masters would accept writes. If it is to be used "
                "again all the same, end its downtime, and then lost-in-recovery: `baton end-downtime %1`, twice"),
            {change.name()});
    if (isLostInRecovery(change.server->marks))
        return cannotPlan(
            u"replaced-in-recovery",
            QStringLiteral("%1 was replaced in a recovery, and two masters would accept writes. If it is to be used "
                           "again all the same, end its downtime first: `baton end-downtime %1`"),
            {change.name()});
    const ServerPtr successor = followedSuccessor(change);
    if (successor && !successor->observation.valid())
        return cannotPlan(
            u"successor-unreachable",
            QStringLiteral("%1 was the master before %2, which does not respond and may accept writes. To replace "
                           "%2: `baton recover %2`"),
            {change.name(), successor->key().toString()});
    if (successor)
        return cannotPlan(
            u"successor-writable",
            QStringLiteral(
                "%1 was the master before %2, which accepts writes, and two masters would. To make it the "
                "master again, switch over to it: `baton graceful-master-takeover-auto %2 --to %1`; to use it apart, "
                "reset its replication first: `baton reset-replica %1`"),
            {change.name(), successor->key().toString()});
    return Done{};
}

/// A server whose replication was reset has none of the later transactions of its cluster.
void warnOfMissingTransactions(const Change &change, const Cluster &cluster)
{
    const ServerPtr master = change.server->depth == 0 ? change.fleet.find(masterLeftBy(cluster)) : nullptr;
    const qint64 missing = master ? divergenceFrom({change.server}, master->instance).value_or(Divergence()).count : 0;
    if (missing > 0)
        change.writer.plan().warn(u"lacks-transactions",
                                  QStringLiteral("%1 lacks transactions of its former master %2, at least %3"),
                                  {change.name(), master->key().toString(), QString::number(missing)});
}

Status makeWriteable(const Change &change)
{
    const Cluster cluster = clusterAround(change.fleet, change.server->key());
    const CurrentMaster current = currentMaster(cluster);
    const bool endsDoubt = change.order.orderer == Orderer::Person && !current.isSettled()
        && (current.promoted.isEmpty() || !change.server->instance.replication.master.isValid())
        && (current.promoted.isEmpty() ? QList{current.master} : current.promoted).contains(change.server->key());
    BATON_CHECK(endsDoubt ? notFenced(*change.server) : checkMayBeWritable(change));
    if (change.fleet.replicasOf(change.server->key()).isEmpty()) // otherwise somebody has made it a master
        BATON_CHECK(checkIsNotPartlyRebuilt(*change.server));
    const Status isOnlyMaster = endsDoubt ? Status(Done{}) : checkMayActOn(cluster, *change.server);
    if (change.order.orderer != Orderer::Person) {
        BATON_CHECK(checkIsMaster(cluster, *change.server));
        BATON_CHECK(checkMajority(cluster, *change.server));
        change.writer.plan().peers = peersOf(cluster, change.server->key());
    } else if (!isOnlyMaster.ok()) {
        change.writer.plan().warn(isOnlyMaster.error());
    } else {
        for (const InstanceKey &other : otherWriters(cluster))
            change.writer.plan().warn(
                u"split-brain", QStringLiteral("%1 accepts writes too, so there will be two masters (split brain)"),
                {other.toString()});
    }
    if (const Status complete = checkHasSentTransactions(cluster, *change.server); !complete.ok()) {
        if (change.order.orderer != Orderer::Person)
            return complete;
        change.writer.plan().warn(complete.error());
    }
    warnOfMissingTransactions(change, cluster);
    if (endsDoubt && current.doubt == MasterDoubt::LacksTransactions)
        change.writer.plan().warn(u"lacks-transactions",
                                  QStringLiteral("%1 lacks transactions that %2 has, or has had"),
                                  {change.name(), current.cause.toString()});
    if (const Phrase why = whyLossIsHidden(cluster, *change.server); !why.isEmpty())
        change.writer.plan().unknownLoss = why;
    if (const Status outside = checkOutsideGroup(change.server->instance); !outside.ok())
        change.writer.plan().warn(outside.error());
    say(change, QStringLiteral("Make %1 writable."));
    BATON_CHECK(answersNow(*change.server));
    writeSemiSyncRestore(change.writer.stages(), cluster, *change.server);
    only(change, QStringLiteral("Allow writes"), StepKind::SetWriteable,
         QStringLiteral("The operator requested this change."));
    if (change.order.orderer == Orderer::Person && isUnverified(change.server->marks))
        endDoubt(change);
    for (const InstanceKey &above : mastersAbove(change.fleet, change.server->key())) {
        if (const ServerPtr master = change.fleet.find(above);
            master && master != change.server && !master->instance.readOnly)
            change.writer.plan().warn(
                u"source-writable",
                !master->observation.valid()
                    ? QStringLiteral("its master %1 does not respond, and may still accept writes")
                    : QStringLiteral("its master %1 accepts writes as well: what is written on %2 is only there"),
                {master->key().toString(), change.name()});
    }
    return Done{};
}

Status changeSemiSync(const Change &change)
{
    BATON_CHECK(answersNow(*change.server));
    const SemiSync &semiSync = change.server->instance.semiSync;
    if (!semiSync.available)
        return cannotPlan(u"no-semi-sync", QStringLiteral("%1 has no semi-sync: install its plugin"), {change.name()});
    const bool on = change.order.command.startsWith(u"enable");
    const bool ofMaster = change.order.command.endsWith(u"master");
    // A replica must be able to end its own waiting, which would block its SQL thread.
    const ServerPtr source = masterOf(change.fleet, change.server->key());
    const ServerPtr master = source ? source : change.server;
    if (const DurabilityRecord *record = durabilityOf(*master); record && (!source || !ofMaster))
        return cannotPlan(
            u"semi-sync-managed",
            QStringLiteral(
                "Baton manages semi-sync for %1, because its cluster has the durability policy %2. To keep a replica from "
                "acknowledging, give it priority 0 with DetectSemiSyncEnforcedQuery; to manage semi-sync yourself, set Durability to unmanaged"),
            {master->key().toString(), toString(record->policy)});
    if (!ofMaster && forgetsOnRestart(change.server->instance))
        BATON_CHECK(checkSourceHasRelayLog(change.fleet, change.server->instance));
    if (!on && !ofMaster)
        warnOfMissingAcknowledgements(change);
    change.writer.plan().summary =
        Phrase(u"Switch semi-sync of %1 as %2 %3.")
            .arg(change.name(), QStringView(ofMaster ? u"master" : u"replica"), QStringView(on ? u"on" : u"off"));
    only(change, QStringLiteral("Semi-sync"), StepKind::ChangeSemiSync,
         ofMaster ? QStringLiteral("As master: whether commits wait for acknowledgements.")
                  : QStringLiteral("As replica: whether it acknowledges what it receives."))
        .text = QStringLiteral("%1 %2").arg(ofMaster ? u"master" : u"replica", on ? u"on" : u"off");
    if (on && ofMaster && semiSync.clients < std::max(1, semiSync.waitForReplicaCount))
        change.writer.plan().warn(
            u"too-few-semi-sync-replicas",
            QStringLiteral(
                "commits will wait, because there are too few semi-sync replicas (connected: %1, needed: %2)"),
            {QString::number(semiSync.clients), QString::number(std::max(1, semiSync.waitForReplicaCount))});
    return Done{};
}

Status endStatement(const Change &change)
{
    say(change, QStringLiteral("Kill a statement on %1."));
    BATON_CHECK(answersNow(*change.server));
    BATON_TRY(session, numberGiven(change, QStringLiteral("the number of a session: -session 12")));
    only(change, QStringLiteral("Kill a statement"), StepKind::EndStatement,
         Phrase(u"What session %1 runs is interrupted.").arg(session))
        .text = QString::number(session);
    return Done{};
}

Status endSession(const Change &change)
{
    say(change, QStringLiteral("Kill a session on %1."));
    BATON_CHECK(answersNow(*change.server));
    BATON_TRY(session, numberGiven(change, QStringLiteral("the number of a session: -session 12")));
    only(change, QStringLiteral("Kill a session"), StepKind::EndSession,
         Phrase(u"Session %1 is ended, and its open transaction is rolled back.").arg(session))
        .text = QString::number(session);
    return Done{};
}

} // namespace baton
