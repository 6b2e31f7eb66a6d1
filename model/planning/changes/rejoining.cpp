// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/rejoining.h"

#include "model/gtid/divergence.h"
#include "model/gtid/gtidset.h"
#include "model/gtid/transactions.h"
#include "model/membership/clusterrecord.h"
#include "model/planning/completehistory.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/repair/repairplan.h"
#include "model/planning/topologywalk.h"
#include "model/topology/fedmasters.h"
#include "model/topology/skippedtransactions.h"

namespace baton {

namespace {

Result<ServerPtr> newMaster(const Change &change)
{
    if (change.destination.isValid())
        return change.writer.known(change.destination);
    if (const ServerPtr successor = successorOfMaster(change.fleet, *change.server))
        return successor;
    if (const ServerPtr successor = successorOf(change.fleet, change.server->key()))
        return successor;
    // Somebody has reset a replica that a failover had given up. Baton does not rejoin that one by itself.
    const ClusterPtr tree = change.fleet.clusterOf(change.server->key());
    if (change.order.orderer == Orderer::Person && isLostInRecovery(change.server->marks) && tree
        && !hasRecordedMaster(*tree))
        return change.writer.known(tree->record->master);
    return cannotPlan(
        u"no-successor",
        QStringLiteral(
            "no server is known to have taken over from %1; name the new master: `baton rejoin %1 --to HOST:PORT`"),
        {change.name()});
}

/// An error when `master` gets its data from `former`. A successor that hooks have promoted may still name its old master: it takes
/// writes and receives nothing, so that link does not count.
Status checkMakesNoRing(const FleetSnapshot &fleet, const InstanceKey &former, const InstanceKey &master)
{
    ServerPtr below = fleet.find(master);
    for (const InstanceKey &above : mastersAbove(fleet, master)) {
        if (!below || (!below->instance.readOnly && below->instance.replication.ioThread == ThreadState::Stopped))
            break;
        if (above == former)
            return cannotPlan(
                u"replication-loop",
                QStringLiteral("%1 replicates from %2, directly or through others: that would be a replication loop"),
                {master.toString(), former.toString()});
        below = fleet.find(above);
    }
    return Done{};
}

/// How many transactions that `former` lacks are not in the binary logs of `master`. MySQL would refuse the rejoin by itself.
qint64 countUnlogged(const Instance &master, const Instance &former)
{
    // A MariaDB with an empty log accepts any position, and replication breaks at its first write.
    if (master.gtidReplicaPos && master.gtidBinlogState.isEmpty()) {
        const auto has = MariaDbGtidPosition::parse(former.gtidExecuted).valueOr({});
        return qint64(has.countMissingFrom(MariaDbGtidPosition::parse(*master.gtidReplicaPos).valueOr({})));
    }
    return master.gtidLogStart ? goneFrom(master, former) : 0;
}

/// Whether a former master without any transaction was replaced in that state, and `master` still has all binary logs.
bool hasNeverWritten(const FleetSnapshot &fleet, const Server &former, const Instance &master)
{
    const Instance &own = former.instance;
    return own.gtidExecuted.isEmpty() && own.gtidBinlogState.isEmpty() && !former.observation.past.wasWiped
        && countingBetween(own, master) != GtidUse::None && goneFrom(master, own) == 0
        && successorOf(fleet, former.key()) != nullptr;
}

/// MySQL counts a commit as executed only once it is acknowledged, but a copy of its files has it. If the replica has later ones than
/// those that wait, the master refuses it.
ServerPtr withWaitingCommits(const ServerPtr &master, const Instance &copy)
{
    const Instance &instance = master->instance;
    if (instance.commits.waiting == 0 || !instance.supportsMySqlGtid())
        return master;
    Server committed = *master;
    const GtidSet copied = GtidSet::parse(copy.gtidExecuted).valueOr({}).onlyUuid(instance.serverUuid);
    committed.instance.gtidExecuted = GtidSet::parse(instance.gtidExecuted).valueOr({}).united(copied).toString();
    return std::make_shared<const Server>(std::move(committed));
}

} // namespace

Status checkHasNothingOfItsOwn(const Instance &former, const ServerPtr &master)
{
    const QString name = former.key.toString();
    const QString above = master->key().toString();
    // Without a GTID position it would begin with the oldest transaction that its master still has.
    const std::optional<Divergence> own =
        former.gtidExecuted.isEmpty() ? std::nullopt : divergenceFrom({withWaitingCommits(master, former)}, former);
    if (former.gtidExecuted.isEmpty() && countingBetween(former, master->instance) != GtidUse::None)
        return cannotPlan(
            u"needs-rebuild",
            QStringLiteral(
                "%1 has no transactions, and the binary logs of %2 may not hold all its data: `baton rebuild %1`"),
            {name, above});
    if (!own)
        return cannotPlan(
            u"needs-rebuild",
            QStringLiteral(
                "without GTIDs Baton cannot tell whether %1 has more than %2: rebuild it from there: `baton rebuild %1`"),
            {name, above});
    if (own->count > 0)
        return cannotPlan(
            u"needs-rebuild",
            former.supportsMySqlGtid()
                ? QStringLiteral(
                    "%1 has transactions that %2 lacks, %3 in all: %4. A rebuild deletes them, and says first whether "
                    "it can save them: `baton rebuild %1`; or, if their changes may stay on %1 alone: `baton gtid-errant-inject-empty %1`")
                : QStringLiteral(
                    "%1 has transactions that %2 lacks, %3 in all: %4. A rebuild deletes them, and says first whether "
                    "it can save them: `baton rebuild %1`"),
            {name, above, QString::number(own->count), own->gtids, transactionsText(own->count)});
    return Done{};
}

InstanceKey accountHolder(const FleetSnapshot &fleet, const ServerPtr &master, const InstanceKey &attached)
{
    for (const ServerPtr &replica : fleet.replicasOf(master->key())) {
        if (replica->key() != attached && answersNow(*replica).ok())
            return replica->key();
    }
    return master->key();
}

/// The master of the cluster that was once named after `former`. Several clusters may have had that name: a successor that was replaced
/// itself may be left alone in one. The largest cluster counts.
ServerPtr successorOf(const FleetSnapshot &fleet, const InstanceKey &former)
{
    ServerPtr best;
    qsizetype most = 0;
    const ClusterPtr own = fleet.clusterOf(former);
    for (const ClusterPtr &known : fleet.clusters) {
        if (own && known->record && (!own->record || familyOf(*own->record) != familyOf(*known->record)))
            continue; // it is no member there
        for (const ClusterPtr &cluster : known->formerNamesWithin.isEmpty() ? QList{known} : withFedTrees(known)) {
            const ServerPtr master = cluster->master();
            if (!master || master->key() == former || cluster->servers.size() <= most
                || !cluster->formerNames.contains(former.toString()))
                continue;
            most = cluster->servers.size();
            best = fleet.find(master->key()); // as it was seen last: clusters may be older
        }
    }
    return best;
}

ServerPtr successorOfMaster(const FleetSnapshot &fleet, const Server &replica)
{
    const InstanceKey &above = replica.instance.replication.master;
    const ServerPtr successor =
        above.isValid() && !above.isDetached() ? successorOf(fleet, fleet.keyOf(above)) : nullptr;
    // A former master that follows its successor hands on all new writes, so its replicas are not cut off.
    const bool isCutOff = successor && successor->key() != replica.key()
        && !mastersAbove(fleet, replica.key()).contains(successor->key());
    return isCutOff ? successor : nullptr;
}

/// The rejoin of a replica that still replicates from a master that was replaced.
static Status rejoinReplica(const Change &change, const ServerPtr &master)
{
    const InstanceKey key = change.server->key();
    BATON_CHECK(answersNow(*master));
    BATON_CHECK(checkHasNothingOfItsOwn(change.server->instance, master));
    return change.writer.move({key}, master->key(), change.methods, ChangeWriter::Unable::EndsIt);
}

Status rejoin(const Change &change)
{
    const Server &former = *change.server;
    const QString name = change.name();
    BATON_CHECK(answersNow(former));
    if (isPartlyRebuilt(former)) {
        if (change.order.orderer != Orderer::Person)
            return cannotPlan(u"skipped", QStringLiteral("%1"), {skippedText(former)});
        change.writer.plan().warn(u"skipped", QStringLiteral("%1"), {skippedText(former)});
    }
    if (const InstanceKey &above = former.instance.replication.master; above.isValid() && !above.isDetached()) {
        if (successorOfMaster(change.fleet, former)) {
            BATON_TRY(master, newMaster(change));
            return rejoinReplica(change, master);
        }
        if (mayHaveDamagedRelayLog(former.instance))
            return restartFromSource(change);
        return cannotPlan(u"has-source", QStringLiteral("%1 replicates from %2 already"), {name, above.toString()});
    }
    BATON_TRY(master, newMaster(change));
    BATON_CHECK(answersNow(*master));
    BATON_CHECK(checkMakesNoRing(change.fleet, former.key(), master->key()));
    BATON_CHECK(canReplicateFrom(former, *master, change.policy));
    Server fenced = former;
    fenced.instance.readOnly = true; // the plan makes it so, and `master` does not get what it writes
    BATON_CHECK(checkHasOwnTransactions(fenced, master->instance));
    if (!hasNeverWritten(change.fleet, former, master->instance))
        BATON_CHECK(checkHasNothingOfItsOwn(former.instance, master));
    if (const qint64 gone = countUnlogged(master->instance, former.instance); gone > 0)
        return cannotPlan(
            u"needs-rebuild",
            QStringLiteral("%2 has purged %3 that %1 lacks. Name a server that has them (--to), or rebuild "
                           "it: `baton rebuild %1`"),
            {name, master->key().toString(), transactionsText(gone)});
    if (const Phrase doubt = doubtAboutLogs(master->instance, former.instance); !doubt.isEmpty())
        return cannotPlan(u"rejoin-in-doubt", QStringLiteral("%1"), {doubt});
    BATON_CHECK(knowsItsPlace(former.instance, master->instance));
    PlanWriter &stages = change.writer.stages();
    stages.stage(QStringLiteral("Stop writes"));
    if (!former.instance.readOnly)
        stages.step(StepKind::EndWriting, former.key(), QStringLiteral("The new master accepts the writes."),
                    OnFailure::Abort);
    Step &attach = change.writer.attachFormerMaster(former, master->key(), OnFailure::Abort);
    attach.by = accountHolder(change.fleet, master, former.key());
    stages.stage(QStringLiteral("End its downtime"));
    stages.step(StepKind::EndDowntime, former.key(), QStringLiteral("It can take over again."), OnFailure::Continue);
    change.writer.plan().summary = (successorOf(change.fleet, former.key())
                                        ? Phrase(u"Rejoin %1 as a replica of %2, which has taken over from it.")
                                        : Phrase(u"Rejoin %1 as a replica of %2."))
                                       .arg(name, master->key().toString());
    return Done{};
}

} // namespace baton
