// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/switchover/masterswitch.h"

#include "model/durability/eligibility.h"
#include "model/durability/masterchange.h"
#include "model/gtid/missingtransactions.h"
#include "model/planning/acknowledgersteps.h"
#include "model/planning/changes/clusterfence.h"
#include "model/planning/channels.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/singlemaster.h"
#include "model/planning/switchover/switchcandidates.h"
#include "model/planning/topologywalk.h"
#include "model/topology/drainedservers.h"
#include "model/topology/groups.h"
#include "model/topology/replicationfilters.h"
#include "model/topology/roundtrips.h"
#include "model/topology/skippedtransactions.h"

#include <algorithm>

namespace baton {

namespace {

using Unable = ChangeWriter::Unable;

/// The sessions that keep a master from being read-only are found and ended within a moment; many of them take longer.
constexpr Duration kEndWritingBudget = 10s;

struct Handover {
    const Policy &policy;
    ServerPtr master;
    ServerPtr successor;
    bool isPair;       ///< the master replicates from its successor already
    bool startsMaster; ///< the old master replicates at once
    bool forced;
    bool mayCommitAlone; ///< under `lossless`, the successor needs no replica that acknowledges
    /// Replicas whose acknowledgements the master's commits wait for. They are moved below the successor after the master's last write and
    /// before the successor's first.
    QList<InstanceKey> needed{};
};

/// Whether a replica acknowledges, which it only does while its receiver runs.
bool acknowledges(const Server &server)
{
    return server.instance.semiSync.replicaEnabled && server.observation.valid()
        && server.instance.replication.ioThread == ThreadState::Running;
}

/// How many acknowledgements the commits of the old master wait for, and those of its successor; 0 for none.
int wantedAcknowledgements(const Handover &h)
{
    const SemiSync &semiSync = h.master->instance.semiSync;
    return semiSync.masterEnabled ? std::max(1, semiSync.waitForReplicaCount) : 0;
}

/// Siblings that stay below the master until it takes no more writes, because its commits wait for that many acknowledgements.
QList<InstanceKey> neededByMaster(const Handover &h, const QList<ServerPtr> &siblings)
{
    qsizetype needed = wantedAcknowledgements(h);
    if (acknowledges(*h.successor))
        --needed;
    QList<InstanceKey> kept;
    for (const ServerPtr &sibling : siblings) {
        if (kept.size() < needed && acknowledges(*sibling))
            kept << sibling->key();
    }
    return kept;
}

/// Moves the other replicas below the successor. Those in downtime, drained ones that are down and multi-source replicas may be left
/// behind. If any other one cannot be moved there is no switch, unless it is forced.
Status moveSiblings(ChangeWriter &writer, const Handover &h, const QList<ServerPtr> &siblings)
{
    QList<InstanceKey> all;
    QList<InstanceKey> ifPossible;
    for (const ServerPtr &sibling : siblings) {
        const bool mayStay = h.forced || sibling->marks.downtime || sibling->instance.isMultiSource()
            || (isInDrain(*sibling) && !sibling->observation.valid());
        (mayStay ? ifPossible : all) << sibling->key();
    }
    const InstanceKey successor = h.successor->key();
    if (!all.isEmpty())
        BATON_CHECK(writer.move(all, successor, MethodsAllowed::Any, Unable::EndsIt));
    for (const InstanceKey &key : std::as_const(ifPossible)) {
        if (const Status moved = writer.move({key}, successor, MethodsAllowed::Any, Unable::IsLeft); !moved.ok())
            writer.plan().warn(u"not-moved", QStringLiteral("left where it is: %1"), {moved.error().message});
    }
    return Done{};
}

/// Lets the successor catch up while the master still takes writes. That keeps the time without writes short, and shows early if its
/// applier fails.
void writeCatchingUp(PlanWriter &stages, const Handover &h)
{
    constexpr Duration kLongest = 1min;
    const Duration lag = std::chrono::seconds(h.successor->instance.lagSeconds.value_or(0));
    stages.stage(QStringLiteral("Catch up while writes go on"));
    // The replicas that are to acknowledge its first write catch up as well, since they follow it while writes are stopped.
    for (const InstanceKey &key : QList<InstanceKey>{h.successor->key()} + h.needed) {
        Step &align = stages.step(StepKind::Align, key,
                                  QStringLiteral("Nobody can write while it applies the rest, so little must be left."),
                                  OnFailure::Abort, h.policy.drainTimeout + std::min(lag, kLongest));
        align.other = align.by = h.master->key();
        align.text = kThatFar;
    }
}

void writePreparation(PlanWriter &stages, const Handover &h)
{
    const InstanceKey successor = h.successor->key();
    stages.stage(QStringLiteral("Prepare the new master"));
    stages
        .step(StepKind::FlushLogs, successor,
              QStringLiteral("Its replicas find their position sooner in a new binary log."), OnFailure::Continue)
        .text = durabilityOf(*h.master) ? kUnlessJustStarted : QString();
    writeCatchingUp(stages, h);
    if (!h.forced) {
        stages.stage(QStringLiteral("Wait for open transactions"));
        constexpr Duration kPatience = 10s;
        stages.step(StepKind::AwaitWriters, h.master->key(),
                    QStringLiteral("Long transactions and DDL statements would be interrupted."), OnFailure::Abort,
                    kPatience);
        // The successor may need as long for that work as the master did.
        writeCatchingUp(stages, h);
        // Hooks come after all checks, because Baton cannot undo them. They may take the master out of a proxy.
        stages.stage(QStringLiteral("Hooks before the switchover"));
        stages.hooks(QStringLiteral("PreGracefulTakeoverProcesses"), QStringLiteral("Hooks may refuse the switchover."),
                     OnFailure::Abort);
    }
    stages.stage(QStringLiteral("Hooks before the switchover"));
    stages.hooks(QStringLiteral("OnFailureDetectionProcesses"), QStringLiteral("The master is going to change."),
                 OnFailure::Continue);
    // After all that may refuse, because a rollback does not bring the downtime back.
    stages.stage(QStringLiteral("End its downtime"));
    stages.step(StepKind::EndDowntime, successor,
                QStringLiteral("A downtime would keep Baton from replacing the new master if it fails."),
                OnFailure::Continue);
}

/// How many replicas acknowledge the successor's commits, by the topology as it is planned so far.
int countAcknowledging(const ChangeWriter &writer, const Handover &h)
{
    const QList<ServerPtr> following = writer.fleet().replicasOf(h.successor->key());
    return int(std::count_if(following.cbegin(), following.cend(), [&](const ServerPtr &one) {
        return one->key() != h.master->key() && acknowledges(*one);
    }));
}

/// Whether the old master will acknowledge, since it takes over the successor's part in semi-sync.
bool willAcknowledge(const Handover &h)
{
    return h.isPair ? acknowledges(*h.master) : h.startsMaster && acknowledges(*h.successor);
}

/// Whether the successor's commits wait for acknowledgements as the old master's did; a warning where they cannot.
bool keepsSemiSync(ChangeWriter &writer, const Handover &h, int following)
{
    const int wanted = wantedAcknowledgements(h);
    if (wanted == 0)
        return false;
    const bool isAvailable = h.successor->instance.semiSync.available;
    if (isAvailable && following + int(willAcknowledge(h)) >= wanted)
        return true;
    const QString successor = h.successor->key().toString();
    if (isAvailable)
        writer.plan().warn(
            u"semi-sync-stays-off",
            QStringLiteral("semi-sync stays off on %1: too few replicas that acknowledge replicate from it"),
            {successor});
    else
        writer.plan().warn(
            u"no-semi-sync",
            QStringLiteral("semi-sync stays off on %1: it lacks a plugin, the master's or the replica's"), {successor});
    return false;
}

void writeStop(PlanWriter &stages, const Handover &h)
{
    const InstanceKey master = h.master->key();
    stages.stage(QStringLiteral("Stop writes"));
    Step &stop = h.forced
        ? stages.step(StepKind::EndWriting, master,
                      QStringLiteral("From here on nobody can write; sessions that are in the way are ended."),
                      OnFailure::Abort, kEndWritingBudget)
        : stages.step(StepKind::SetReadOnly, master, QStringLiteral("From here on nobody can write."),
                      OnFailure::Abort);
    stop.other = h.successor->key();
}

/// Under a durability policy: chooses the replicas that acknowledge for the successor, and plans both records.
Result<AcknowledgerChoice> planAcknowledgers(ChangeWriter &writer, const Handover &h)
{
    const DurabilityRecord &record = *durabilityOf(*h.master);
    const InstanceKey successor = h.successor->key();
    QList<ServerPtr> replicas = writer.fleet().replicasOf(successor);
    for (const InstanceKey &key : h.needed)
        replicas << writer.fleet().find(key);
    replicas.removeIf([](const ServerPtr &one) {
        return one->observation.valid() && one->instance.replication.ioThread != ThreadState::Running;
    });
    if (h.startsMaster && canReplicateFrom(*h.master, *h.successor, h.policy).ok())
        replicas << h.master;
    const AcknowledgerChoice choice = chooseForSuccessor(replicas, *h.successor, record, h.policy);
    if (!choice.isAnyChosen && (!h.mayCommitAlone || record.policy == DurabilityPolicy::Strict))
        return cannotPlan(
            u"successor-lacks-acknowledger",
            QStringLiteral("no replica could acknowledge the commits of %1, which the durability policy %2 requires%3"),
            {successor.toString(), toString(record.policy),
             h.startsMaster
                 ? (record.policy == DurabilityPolicy::Strict
                        ? Phrase()
                        : Phrase(u"; with baton switchover --allow-unprotected it commits alone until one can"))
                 : Phrase(u"; %1 also starts replication on the old master").arg(kSwitchAutoCommand)});
    MasterChange change{record, choice.record};
    change.from.successor = successor;
    Plan &plan = writer.plan();
    plan.managedMasters = {h.master->key(), successor};
    plan.masterChange = toJson(change);
    plan.warnOfEach(u"protection-changes", warningsOfMasterChange(plan));
    return choice;
}

Status writeHandover(ChangeWriter &writer, const Handover &h)
{
    PlanWriter &stages = writer.stages();
    std::optional<AcknowledgerChoice> choice;
    if (durabilityOf(*h.master)) {
        BATON_TRY(chosen, planAcknowledgers(writer, h));
        choice = chosen;
    }
    const InstanceKey master = h.master->key();
    const InstanceKey successor = h.successor->key();
    const int wanted = wantedAcknowledgements(h);
    const int early = countAcknowledging(writer, h);
    const bool keeps = !choice && keepsSemiSync(writer, h, early + int(h.needed.size()));
    const auto enableSemiSync = [&] {
        stages
            .step(StepKind::EnableSemiSync, successor,
                  QStringLiteral("The old master waited for acknowledgements; so must the new master."),
                  OnFailure::Abort)
            .text = QString::number(wanted);
    };
    // The old master has no source yet, so its replica side can be enabled while writes go on.
    const bool attachesFirst = choice && waitsForOldMaster(writer.plan());
    if (attachesFirst)
        writeAcknowledgerChoice(stages, {.enabled = choice->enabled}, OnFailure::Abort);
    // The successor's replication is stopped only after its promotion: nothing comes from a master that takes no writes, and stopping it
    // may take longer than all the rest.
    writeStop(stages, h);
    // With semi-sync the successor's applier waits for acknowledgements, too. So semi-sync is only switched on here if enough replicas
    // follow already. MariaDB 10.5 asks for no acknowledgement of a commit that is under way at that moment, and waits for one.
    const ServerVersion &version = h.successor->instance.version;
    const bool isEarly = early >= wanted && (!version.isMariaDb() || version.isAtLeast(10, 11));
    if (keeps && isEarly)
        enableSemiSync();
    stages.stage(QStringLiteral("Catch up"));
    Step &align = stages.step(StepKind::Align, successor, QStringLiteral("It applies everything that its master has."),
                              OnFailure::Abort, h.policy.drainTimeout);
    align.other = align.by = master;
    if (choice)
        writeRecordStep(stages, master, successor);
    // A replica that got the successor's first writes through the old master would not acknowledge them to the successor.
    if (!h.needed.isEmpty())
        BATON_CHECK(writer.move(h.needed, successor, MethodsAllowed::Any, Unable::EndsIt));
    if (choice)
        writeAcknowledgerChoice(stages, attachesFirst ? AcknowledgerChoice{.disabled = choice->disabled} : *choice,
                                OnFailure::Abort);
    stages.stage(QStringLiteral("Pre-failover hooks"));
    stages.hooks(QStringLiteral("PreFailoverProcesses"), QStringLiteral("Hooks may refuse the switchover."),
                 OnFailure::Abort);
    if (keeps && !isEarly) {
        stages.stage(QStringLiteral("Keep semi-sync"));
        enableSemiSync();
    }
    if (choice) {
        stages.stage(QStringLiteral("Detach"));
        stages.step(StepKind::DetachMasterHost, successor,
                    QStringLiteral("If it fails once it is the master, it must not be taken for a replica."),
                    OnFailure::Abort);
    }
    if (attachesFirst) {
        writer.place(*h.master, successor);
        stages.stage(QStringLiteral("Attach as a replica"), true);
        Step &attach = stages.step(
            StepKind::Attach, master,
            QStringLiteral("It is the only server that will acknowledge, so it connects before the first write."),
            OnFailure::Abort);
        attach.other = successor;
        attach.text = kBeforePromotion;
    }
    stages.stage(QStringLiteral("Promote"), true);
    stages.step(StepKind::SetWriteable, successor, QStringLiteral("It is the master from here on."), OnFailure::Abort);
    return Done{};
}

void attachMaster(ChangeWriter &writer, const Handover &h)
{
    Plan &plan = writer.plan();
    // Co-masters stay so, unless the master only has its source because an earlier plan could not reset that.
    const std::optional<PendingRepair> &repair = h.master->marks.record->repair;
    if (h.isPair && !(repair && repair->source == InstanceKey()))
        return;
    PlanWriter &stages = writer.stages();
    const InstanceKey master = h.master->key();
    const InstanceKey successor = h.successor->key();
    const Status may = canReplicateFrom(*h.master, *h.successor, h.policy);
    if (!may.ok()) {
        plan.warn(u"left-detached", QStringLiteral("%1 stays read-only and without a master: %2"),
                  {master.toString(), may.error().message});
    } else if (waitsForOldMaster(plan)) {
        stages.stage(QStringLiteral("Disable semi-sync as master"));
        Step &off = stages.step(StepKind::ChangeSemiSync, master,
                                QStringLiteral("No replica will acknowledge what it applies."), OnFailure::Continue);
        off.text = QStringLiteral("master off");
        off.other = successor;
    } else {
        writer.attachFormerMaster(*h.master, successor, OnFailure::LoseTarget).starts =
            h.startsMaster ? Threads::Both : Threads::None;
        if (!h.startsMaster)
            plan.warn(u"left-stopped",
                      QStringLiteral("%1 will point to %2 and not replicate until somebody starts its "
                                     "replication there; %3 starts it by itself"),
                      {master.toString(), successor.toString(), kSwitchAutoCommand.toString()});
    }
    writer.place(*h.successor, {});
    stages.stage(QStringLiteral("Reset replication"));
    stages.step(StepKind::ResetReplication, successor, QStringLiteral("It has no master any more."),
                OnFailure::Continue);
}

void writeAftermath(PlanWriter &stages, const Handover &h, const QList<ServerPtr> &siblings)
{
    stages.stage(QStringLiteral("Tag drained replicas that are down"));
    for (const ServerPtr &sibling : siblings) {
        if (isInDrain(*sibling) && !sibling->observation.valid())
            stages
                .step(StepKind::PutTag, sibling->key(),
                      QStringLiteral("Baton moves it below the new master when it is back."), OnFailure::Continue)
                .text = kMissedSwitchoverTag.toString() + u'=' + h.master->key().toString();
    }
    stages.stage(QStringLiteral("Move the alias"));
    stages
        .step(StepKind::RenameCluster, h.master->key(), QStringLiteral("Alias and domain follow the new master."),
              OnFailure::Continue)
        .other = h.successor->key();
    QStringList lists{QStringLiteral("PostMasterFailoverProcesses"), QStringLiteral("PostFailoverProcesses")};
    if (!h.forced)
        lists << QStringLiteral("PostGracefulTakeoverProcesses");
    for (const QString &list : std::as_const(lists)) {
        stages.stage(QStringLiteral("Hooks after the switchover"));
        stages.hooks(list, QStringLiteral("The master has changed."), OnFailure::Continue);
    }
}

/// The time without writes: some round trips to both servers, and the connection of a replica that the first commit waits for.
Duration expectedOutage(const Handover &h, const Plan &plan)
{
    const Duration work = plan.masterChange.isEmpty() ? 10ms : 35ms;
    constexpr Duration kMove = 50ms;
    constexpr int kRoundTrips = 12;
    const Duration roundTrip = longestRoundTrip({h.master, h.successor});
    constexpr int kAttachRoundTrips = 20;
    const int connecting = !h.needed.isEmpty() ? kLoginRoundTrips + kHandshakeRoundTrips
        : waitsForOldMaster(plan)              ? kAttachRoundTrips
                                               : 0;
    return work + (connecting > 0 ? kMove : Duration::zero()) + (kRoundTrips + connecting) * roundTrip;
}

/// Notes the fate of each replica, once all moves are written.
void accountForCandidates(Plan &plan, const QList<Candidate> &ranked)
{
    for (qsizetype i = 0; i < ranked.size(); ++i) {
        const Candidate &one = ranked.at(i);
        const InstanceKey &key = one.server->key();
        const bool moved =
            std::any_of(plan.moves.cbegin(), plan.moves.cend(), [&](const Move &move) { return move.server == key; });
        const ReplicaFate fate = key == plan.successor ? ReplicaFate::Promoted
            : moved                                    ? ReplicaFate::Reattached
                                                       : ReplicaFate::Left;
        plan.replicas << ReplicaAccount{key, fate, one.eligible ? int(i) + 1 : 0, one.why, 0};
    }
}

/// For a successor that has left out data of the master, which only a forced command accepts.
Status acceptIncomplete(Plan &plan, const Handover &h, const Phrase &lacks)
{
    if (!h.forced)
        return cannotPlan(u"needs-force",
                          QStringLiteral("%1. To promote it all the same: `baton force-master-takeover %2 --to %3`"),
                          {lacks, h.master->key().toString(), h.successor->key().toString()});
    plan.warnOfEach(u"candidate-lacks", {lacks});
    plan.unknownLoss = lacks;
    return Done{};
}

Status checkHasAllData(Plan &plan, const Handover &h, const FleetSnapshot &fleet, const QList<Candidate> &ranked)
{
    const ServerPtr &master = h.master, &successor = h.successor;
    if (hasOtherFiltersThanMaster(clusterAround(fleet, master->key()), *successor))
        BATON_CHECK(acceptIncomplete(plan, h,
                                     Phrase(u"%1 lacks the data that its replication filters leave out (%2)")
                                         .arg(successor->key().toString(), successor->instance.replication.filters)));
    if (filtersOutWrites(*successor, *master, ranked))
        BATON_CHECK(
            acceptIncomplete(plan, h, Phrase(u"%1: %2").arg(successor->key().toString(), filterText(*successor))));
    if (hasSkipped(*successor) && durabilityOf(*master))
        BATON_CHECK(acceptIncomplete(plan, h, skippedText(*successor)));
    else if (hasSkipped(*successor))
        plan.unknownLoss = skippedText(*successor);
    if (hasResumedWithoutOwn(*successor, master->instance))
        BATON_CHECK(acceptIncomplete(
            plan, h,
            Phrase(u"%1 may have come back from an older copy: its binlog lacks transactions that it once wrote")
                .arg(successor->key().toString())));
    return Done{};
}

void describeSwitch(Plan &plan, const Handover &h)
{
    if (isInDrain(*h.successor))
        plan.warn(u"drained-candidate", QStringLiteral("%1 is drained, and somebody may switch it off at any moment"),
                  {h.successor->key().toString()});
    if (const Marks &marks = h.successor->marks; marks.downtime && hasOwnDowntime(marks))
        plan.warn(u"ends-downtime", QStringLiteral("%1 is in a downtime of %2 (%3), which the switchover ends"),
                  {h.successor->key().toString(), marks.downtime->owner, marks.downtime->reason});
    if (h.forced && !h.successor->instance.gtidErrant.isEmpty() && !h.successor->instance.version.isMariaDb())
        plan.warn(u"errant-candidate", QStringLiteral("%1 has transactions of its own, which go to every server: %2"),
                  {h.successor->key().toString(), h.successor->instance.gtidErrant});
    const auto following = std::count_if(plan.replicas.cbegin(), plan.replicas.cend(),
                                         [](const ReplicaAccount &one) { return one.fate == ReplicaFate::Reattached; });
    const Phrase others = following == 1 ? Phrase(u"one other replica replicates from")
                                         : Phrase(u"%1 other replicas replicate from").arg(following);
    plan.summary = Phrase(u"Make %1 the master in place of %2, which is up; %3 it.")
                       .arg(h.successor->key().toString(), h.master->key().toString(), others);
}

} // namespace

bool isForced(const ChangeOrder &order)
{
    return order.command == kForceFailoverCommand || order.command == kForceTakeoverCommand;
}

Result<ServerPtr> masterInOffice(const FleetSnapshot &fleet, const InstanceKey &server)
{
    const Cluster cluster = clusterAround(fleet, server);
    QList<ServerPtr> masters;
    for (const ServerPtr &one : cluster.servers) {
        const ServerPtr above = masterOf(fleet, one->key());
        const bool isPair = above && masterOf(fleet, above->key()) == one;
        if (isPair || one->instance.replication.master.host.isEmpty())
            masters << one;
    }
    // A group counts as one master: the member that was named, or else its head.
    if (!masters.isEmpty() && masters.first()->instance.belongsToGroup())
        return masters.contains(fleet.find(server)) ? fleet.find(server) : cluster.master();
    if (masters.size() > 1)
        masters.removeIf([](const ServerPtr &one) { return one->instance.readOnly; });
    if (masters.size() == 1)
        return masters.first();
    const ServerPtr root = cluster.master();
    if (const InstanceKey feeder = root ? feederOf(cluster, *root) : InstanceKey{};
        masters.isEmpty() && feeder.isValid())
        return cannotPlan(u"unknown-source",
                          QStringLiteral("%1 replicates from %2, which Baton does not know. End that first "
                                         "(`baton reset-replica %1`), and set it up on the new master afterwards"),
                          {root->key().toString(), feeder.toString()});
    QStringList names;
    for (const ServerPtr &one : std::as_const(masters))
        names << one->key().toString();
    return masters.isEmpty()
        ? cannotPlan(u"no-master", QStringLiteral("no server in the cluster of %1 is its master"), {server.toString()})
        : cannotPlan(u"several-masters", QStringLiteral("the cluster of %1 has more than one master: %2"),
                     {server.toString(), names.join(QStringLiteral(", "))});
}

Status writeSwitch(ChangeWriter &writer, const FleetSnapshot &fleet, const ChangeOrder &order, const Policy &policy)
{
    Plan &plan = writer.plan();
    BATON_TRY(master, masterInOffice(fleet, order.server));
    BATON_CHECK(checkOutsideGroup(master->instance));
    BATON_CHECK(answersNow(*master));
    BATON_CHECK(notFenced(*master));
    BATON_CHECK(checkHoldsNoBackend(*master, policy));
    BATON_CHECK(checkIsMaster(clusterAround(fleet, master->key()), *master));

    const bool forced = isForced(order);
    if (master->marks.inMaintenance && !forced)
        return cannotPlan(u"in-maintenance",
                          QStringLiteral("%1 is in maintenance; end that first: `baton end-maintenance %1`"),
                          {master->key().toString()});
    const InstanceKey wanted = fleet.keyOf(order.destination);
    BATON_TRY(ranked, switchCandidates(fleet, master->key(), wanted, policy));
    BATON_TRY(successor, chooseSwitchCandidate(ranked, *master, order, wanted, policy));
    const bool isPair = fleet.keyOf(master->instance.replication.master) == successor->key();
    QList<ServerPtr> siblings = fleet.replicasOf(master->key());
    siblings.removeIf([&](const ServerPtr &one) { return one == successor; });
    const bool startsMaster = isPair || order.command != kSwitchCommand;
    Handover h{policy, master, successor, isPair, startsMaster, forced, forced || order.value == kAllowUnprotected};
    h.needed = neededByMaster(h, siblings);
    plan.oldMaster = master->key();
    plan.successor = successor->key();
    plan.successorAlias = successor->instance.alias;
    plan.unknownLoss = QString(); // the candidate catches up with a read-only master
    plan.peers = peersOf(clusterAround(fleet, master->key()), master->key());
    BATON_CHECK(checkHasAllData(plan, h, fleet, ranked));
    if (plan.order.command == order.command)
        writer.chooseDestination(successor->key());

    siblings.removeIf([&](const ServerPtr &one) { return h.needed.contains(one->key()); });
    BATON_CHECK(moveSiblings(writer, h, siblings));
    writePreparation(writer.stages(), h);
    BATON_CHECK(writeHandover(writer, h));
    attachMaster(writer, h);
    writeAftermath(writer.stages(), h, siblings);

    plan.outage = expectedOutage(h, plan);
    accountForCandidates(plan, ranked);
    describeSwitch(plan, h);
    return Done{};
}

} // namespace baton
