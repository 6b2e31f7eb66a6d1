// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/deadmaster.h"

#include "model/analysis/facts.h"
#include "model/durability/lastcommit.h"
#include "model/durability/masterchange.h"
#include "model/membership/clusterrecord.h"
#include "model/planning/acknowledgersteps.h"
#include "model/planning/binlogengine.h"
#include "model/planning/changes/clusterfence.h"
#include "model/planning/channels.h"
#include "model/planning/claims.h"
#include "model/planning/completehistory.h"
#include "model/planning/enforcedsemisync.h"
#include "model/planning/failover/logservers.h"
#include "model/planning/failover/losschecks.h"
#include "model/planning/failover/replicafates.h"
#include "model/planning/failover/restartingreplicas.h"
#include "model/planning/failover/strayreplicas.h"
#include "model/planning/mixedlinks.h"
#include "model/planning/plan/plantexts.h"
#include "model/planning/plan/planwriter.h"
#include "model/planning/repair/repairplan.h"
#include "model/planning/singlemaster.h"
#include "model/topology/fedmasters.h"
#include "model/topology/groups.h"
#include "model/topology/replicationfilters.h"
#include "model/topology/restoredservers.h"
#include "model/topology/skippedtransactions.h"

namespace baton {

namespace {

/// A hung master uses up the whole budget. With lossless semi-sync it acknowledges no write once the IO threads are stopped, so it gets less.
Duration fenceBudget(const FailoverCase &c)
{
    return c.failed->observation.isSilent() && c.last.risk.text.isEmpty() ? 50ms : 300ms;
}

/// An IO thread that waits for disk space does not stop in time, and receives nothing meanwhile.
Duration stopBudgetOf(const Instance &replica)
{
    return replica.replication.stall == Stall::DiskFull ? Duration(300ms) : kStopBudget;
}

Phrase reasonsOf(const QList<Candidate> &candidates)
{
    Phrases reasons;
    for (const Candidate &candidate : candidates)
        reasons << Phrase(u"%1: %2").arg(candidate.server->key().toString(), candidate.why);
    return reasons.join(QStringLiteral("; "));
}

Result<Candidate> chooseSuccessor(const FailoverCase &c)
{
    const InstanceKey &mustPromote = c.terms.successor;
    const QString failed = c.failed->key().toString();
    if (c.candidates.isEmpty())
        return cannotPlan(u"no-replicas", QStringLiteral("%1 has no replicas that could take over"), {failed});
    if (!mustPromote.isValid()) {
        if (c.candidates.first().eligible)
            return c.candidates.first();
        return cannotPlan(u"no-candidate", QStringLiteral("no replica of %1 can take over: %2"),
                          {failed, reasonsOf(c.candidates)});
    }
    for (const Candidate &candidate : c.candidates) {
        if (candidate.server->key() != mustPromote)
            continue;
        if (candidate.eligible)
            return candidate;
        return cannotPlan(u"unfit-candidate", QStringLiteral("%1 cannot take over from %2: %3"),
                          {mustPromote.toString(), failed, candidate.why});
    }
    return cannotPlan(u"not-direct-replica", QStringLiteral("%1 is not a direct replica of %2"),
                      {mustPromote.toString(), failed});
}

/// Whether the successor has every acknowledged transaction, because the master lives but cannot write, and the successor's receiver was
/// connected to it. Further transactions that such a master reports are not written yet (seen on MariaDB 10.11 with a full disk).
bool hasGotEverything(const FailoverCase &c)
{
    const ServerPtr before = c.terms.before ? c.terms.before->find(c.successor->key()) : c.successor;
    return writeTroubleOf(*c.failed) && before && before->instance.replication.ioThread == ThreadState::Running
        && !before->instance.isStalled();
}

/// Whether the dead master's binary logs are read first, so that the loss is only known afterwards. Not without GTID, since the successor
/// could not tell what it got from them.
bool readsLogs(const FailoverCase &c)
{
    return c.policy.hasHooksToFetch && (!c.last.isManaged || c.terms.acceptsLoss) && c.policy.applyPromotion
        && c.received.counting != GtidUse::None && !writeTroubleOf(*c.failed)
        && !c.terms.lessons.askedForLogs.contains(c.successor->key()) && checkKeepsGtids(*c.failed).ok();
}

/// Without GTID the other replicas cannot be moved below the successor. Then it is better to change nothing than to lose them silently.
Status checkSiblingsCanFollow(const FailoverCase &c)
{
    if (c.received.counting != GtidUse::None || c.successor->instance.version.isMariaDb() || c.policy.pseudoGtid
        || c.terms.acceptsLoss)
        return Done{};
    QStringList stranded;
    for (const ServerPtr &replica : c.replicas) {
        if (replica != c.successor && isReachable(*replica) && !replica->instance.isMultiSource())
            stranded << replica->key().toString();
    }
    if (stranded.isEmpty())
        return Done{};
    return cannotPlan(
        u"strands-replicas",
        QStringLiteral("%1 replicates without GTID, so %2 could not be attached to it; set up GTID replication, or "
                       "Pseudo-GTID (PseudoGTIDPattern), or promote it without them: `baton recover %3`"),
        {c.successor->key().toString(), stranded.join(QStringLiteral(", ")), c.failed->key().toString()});
}

Status checkApplied(const FailoverCase &c, PlanPhase phase)
{
    if (phase != PlanPhase::AfterCheckpoint || !c.policy.failPromotionIfNotApplied
        || hasAppliedAll(c.successor->instance))
        return Done{};
    return cannotPlan(
        u"candidate-not-applied",
        QStringLiteral("%1 has not applied everything it received (FailMasterPromotionIfSQLThreadNotUpToDate)"),
        {c.successor->key().toString()});
}

/// Whether the tree takes no writes itself: its root only hands on what it replicates from a master outside the cluster.
bool isOnlyFed(const FailoverCase &c)
{
    return !isExternallyFedMaster(c.cluster, *c.failed) && feederOf(c.cluster, *c.failed).isValid();
}

/// In such a tree a successor is useless unless it can replicate from that master, too.
Status checkFeed(const FailoverCase &c)
{
    return isOnlyFed(c) && !feedObstacle(c).isEmpty()
        ? cannotPlan(u"channels-left", QStringLiteral("%1"), {feedsLeftToPeople(c).first()})
        : Status(Done{});
}

void writeLookAgain(PlanWriter &writer, const FailoverCase &c)
{
    writer.stage(QStringLiteral("Pre-failover hooks"));
    writer.hooks(QStringLiteral("PreFailoverProcesses"), QStringLiteral("Hooks may refuse the failover."),
                 OnFailure::Abort);
    writer.stage(QStringLiteral("Stop IO threads and fence"));
    for (const ServerPtr &replica : c.replicas) {
        if (isReachable(*replica)) {
            writer.step(StepKind::StopReceiver, replica->key(),
                        QStringLiteral("What it has received must not change any more."), OnFailure::LoseTarget,
                        stopBudgetOf(replica->instance));
        }
    }
    // A master that lives but cannot write is made read-only right before the promotion, whatever its writes wait for.
    if (!writeTroubleOf(*c.failed))
        writer.step(StepKind::MakeReadOnly, c.failed->key(),
                    QStringLiteral("If it is still up, it must not accept writes."), OnFailure::Continue,
                    fenceBudget(c));
    writer.stage(QStringLiteral("Apply"));
    for (const ServerPtr &replica : replicasToCount(c.cluster, c.failed->key()))
        writer
            .step(StepKind::Drain, replica->key(),
                  QStringLiteral("What it has received by coordinates can be compared once it is applied."),
                  OnFailure::Continue, c.policy.drainTimeout)
            .text = receivedGtidsOf(*replica);
    writer.lookAgain(QStringLiteral("Which replica has received most is only certain now."));
}

/// Points the successor to the failed master's own master outside the cluster. It uses the account that it has for the failed master,
/// since both masters often have the same one.
void writeFeeding(PlanWriter &writer, const FailoverCase &c, OnFailure onFailure)
{
    writer
        .step(StepKind::PointTo, c.successor->key(), QStringLiteral("It gets what the failed server got from there."),
              onFailure)
        .other = feederOf(c.cluster, *c.failed);
}

/// The successor applies what it has received, and what only the donor has.
void writeCatchingUp(PlanWriter &writer, const FailoverCase &c)
{
    writer.stage(QStringLiteral("Apply the relay log"));
    if (c.last.isManaged)
        writeRecordStep(writer, c.failed->key(), c.successor->key());
    const auto drain = [&](const Server &server, const Phrase &why) {
        writer.step(StepKind::Drain, server.key(), why, OnFailure::ChooseAnother, c.policy.drainTimeout).text =
            receivedGtidsOf(server);
    };
    drain(*c.successor, QStringLiteral("Everything received must be applied before it accepts writes."));
    if (c.donor) {
        drain(*c.donor, QStringLiteral("It can send only what it has applied."));
        const bool isBehind = countMissing(receivedBy(*c.successor, c.replicas, c.failed.get()), c.received) > 0;
        writer.stage(QStringLiteral("Fetch what the new master lacks"));
        Step &fetch = writer.step(
            StepKind::Fetch, c.successor->key(),
            isBehind ? QStringLiteral("What only others have received must not be lost.")
                     : QStringLiteral("It drops a transaction that the dead master had only begun to send."),
            OnFailure::ChooseAnother, c.policy.drainTimeout);
        fetch.other = c.donor->key();
        if (ServerVersion::compareMajor(c.successor->instance.version, c.donor->instance.version) < 0)
            fetch.text = kFromNewerVersion;
    }
}

void writeSuccessorStop(PlanWriter &writer, const FailoverCase &c)
{
    writer.stage(QStringLiteral("Stop the new master's replication"));
    const bool waits = !c.donor && lacksRest(c.successor->instance);
    // MySQL 5.7 does not tell of such a transaction, and rolling a large one back takes long.
    const Instance &successor = c.successor->instance;
    const bool mayRollBack = successor.version.majorText() == u"5.7" && !successor.sqlThreadUpToDate();
    // A forecast cannot know whether the master will die within a transaction. Without a sibling, only a KILL shortens that wait.
    const bool isOnlyReplica = successor.version.isMySqlFamily() && successor.version.isAtLeast(5, 7)
        && std::ranges::none_of(c.replicas,
                                [&c](const ServerPtr &one) { return one != c.successor && isReachable(*one); });
    Step &stop = writer.step(
        StepKind::StopReplication, c.successor->key(),
        waits ? QStringLiteral("It may wait a minute for a transaction that the dead master had only begun to send.")
              : QStringLiteral("A master does not replicate."),
        OnFailure::ChooseAnother,
        waits || mayRollBack || isOnlyReplica ? kStopWithoutRest + kChangeBudget : kChangeBudget);
    // A backup is spared if another replica can take over without loss and without this one's help.
    const bool hasAlternative =
        !c.terms.successor.isValid() && std::ranges::any_of(c.candidates, [&c](const Candidate &one) {
            return one.eligible && one.missing == 0 && one.server != c.successor;
        });
    if (!hasAlternative && successor.version.isMySqlFamily() && successor.version.isAtLeast(8))
        stop.text = kEndsBackup;
}

void writeReadingOfLogs(PlanWriter &writer, const FailoverCase &c)
{
    writer.stage(QStringLiteral("Read the dead master's logs"));
    Step &fetch = writer.step(StepKind::FetchFromLogs, c.successor->key(),
                              QStringLiteral("What only the dead master had written must not be lost."),
                              OnFailure::Continue, c.policy.fetchTimeout + kAroundFetching);
    fetch.other = c.failed->key();
    fetch.by = c.donor ? c.donor->key() : c.successor->key();
    writer.lookAgain(QStringLiteral("What is lost is only certain now."));
}

void writePromotion(PlanWriter &writer, const Plan &plan, const FailoverCase &c)
{
    const InstanceKey successor = c.successor->key();
    writeCatchingUp(writer, c);
    writeSuccessorStop(writer, c);
    if (readsLogs(c))
        writeReadingOfLogs(writer, c);
    if (isOnlyFed(c)) {
        writer.stage(QStringLiteral("Replicate from the external source"), true);
        writeFeeding(writer, c, OnFailure::Abort);
        return;
    }
    if (!c.policy.applyPromotion) {
        if (c.policy.detachPromoted && !c.donor) {
            writer.stage(QStringLiteral("Detach the new master"));
            writer.step(
                StepKind::DetachMasterHost, successor,
                QStringLiteral("It must not continue from the old master (MasterFailoverDetachReplicaMasterHost)."),
                OnFailure::Continue);
        }
        return;
    }
    if (keepsSemiSync(plan, c)) {
        writer.stage(QStringLiteral("Keep semi-sync"));
        writer
            .step(StepKind::EnableSemiSync, successor,
                  QStringLiteral("The failed master waited for acknowledgements; so must the new master."),
                  OnFailure::Continue)
            .text = QString::number(std::max(1, c.failed->instance.semiSync.waitForReplicaCount));
    }
    writer.stage(QStringLiteral("Promote"), true);
    writer.step(StepKind::SetWriteable, successor, QStringLiteral("It is the master from here on."), OnFailure::Abort);
}

void writeFollowing(PlanWriter &writer, const InstanceKey &key, const FailoverCase &c,
                    OnFailure onFailure = OnFailure::LoseTarget)
{
    Step &step = writer.step(StepKind::PointTo, key, QStringLiteral("It replicates from the new master."), onFailure);
    step.other = c.successor->key();
    step.starts = threadsOf(key, c);
    step.text = lostDelayOf(key, c);
    if (isMatched(*c.cluster.find(key), c)) {
        constexpr Duration kSearch = 1min;
        step.kind = StepKind::Match;
        step.why = QStringLiteral("It continues where its binary log and that of its new master are the same.");
        step.budget = kSearch;
    }
}

/// The records of both masters. Every replica that can acknowledge for the new master is in the old one's record as well, because a
/// rollback points it back.
MasterChange planMasterChange(const FailoverCase &c, const AcknowledgerChoice &choice)
{
    const DurabilityRecord &record = *durabilityOf(*c.failed);
    MasterChange change{record, choice.record, !c.terms.acceptsLoss, c.received.counting};
    change.to.required = toGtidText(c.received);
    change.from.successor = c.successor->key();
    change.from.required = toGtidText(united(c.last.needed, c.received));
    for (const ServerPtr &replica : c.replicas) {
        if (replica == c.successor || c.last.intact.contains(replica->key())
            || change.to.replicas.contains(replica->key()))
            change.from.replicas.insert(replica->key(), confirmedEntry(replica->instance))->mayHaveMoved = true;
    }
    return change;
}

/// Under a durability policy. A stopped IO thread starts again with its server, so every replica that can acknowledge gets another
/// source before the promotion. Returns those that replicate from the new master by then.
QList<InstanceKey> writeFencedPromotion(PlanWriter &writer, Plan &plan, const FailoverCase &c)
{
    const InstanceKey successor = c.successor->key();
    const QList<InstanceKey> reattached = keysWith(plan, ReplicaFate::Reattached);
    QList<ServerPtr> receiving = c.cluster.replicasOf(successor), early;
    for (const InstanceKey &key : reattached) {
        if (const Threads threads = threadsOf(key, c); threads == Threads::Both || threads == Threads::Receiver)
            receiving << c.cluster.find(key);
    }
    const AcknowledgerChoice choice = chooseForSuccessor(receiving, *c.successor, *durabilityOf(*c.failed), c.policy);
    const MasterChange change = planMasterChange(c, choice);
    plan.managedMasters = {c.failed->key(), successor};
    plan.masterChange = toJson(change);
    QList<InstanceKey> repointed;
    for (const InstanceKey &key : reattached) {
        if (change.from.replicas.contains(key) && !keepsMore(*c.cluster.find(key), c)) {
            repointed << key;
            early << c.cluster.find(key);
        }
    }

    writeCatchingUp(writer, c);
    writeSuccessorStop(writer, c);
    if (readsLogs(c))
        writeReadingOfLogs(writer, c);
    writer.endSemiSyncWaits(early);
    writeAcknowledgerChoice(writer, choice, OnFailure::Continue);
    const OnFailure orAbort = change.needsProof ? OnFailure::Abort : OnFailure::Continue;
    for (const InstanceKey &key : c.last.departed) {
        if (const ServerPtr server = findMember(c.cluster, key); !c.replicas.contains(server))
            writeDepartureCheck(writer, *server, choice, orAbort);
    }
    writer.stage(QStringLiteral("Take the replicas from the old master"));
    const OnFailure onFailure = change.needsProof ? OnFailure::Abort : OnFailure::LoseTarget;
    for (const ServerPtr &replica : c.replicas) {
        if (repointed.contains(replica->key()))
            writeFollowing(writer, replica->key(), c, onFailure);
        else if (replica == c.successor || (change.from.replicas.contains(replica->key()) && isReachable(*replica)))
            writer.step(StepKind::DetachMasterHost, replica->key(),
                        QStringLiteral("It must not acknowledge for the old master again, even after a restart."),
                        orAbort);
    }
    writer.stage(QStringLiteral("Promote"), true);
    writer.step(StepKind::SetWriteable, successor, QStringLiteral("It is the master from here on."), OnFailure::Abort);
    return repointed;
}

/// `repointed`: replicas that need no further step.
void writeReattachment(PlanWriter &writer, const Plan &plan, const FailoverCase &c, const QList<InstanceKey> &repointed)
{
    const InstanceKey successor = c.successor->key();
    QList<InstanceKey> remaining = keysWith(plan, ReplicaFate::Reattached);
    remaining.removeIf([&repointed](const InstanceKey &key) { return repointed.contains(key); });
    QList<ServerPtr> following;
    for (const InstanceKey &key : std::as_const(remaining))
        following << c.cluster.find(key);
    writer.endSemiSyncWaits(following);
    writer.stage(QStringLiteral("Stop replication"));
    for (const InstanceKey &key : std::as_const(remaining)) {
        if (isMatched(*c.cluster.find(key), c))
            writer.step(StepKind::StopReplication, key,
                        QStringLiteral("The position that is looked for must not move."), OnFailure::LoseTarget);
    }
    writer.stage(QStringLiteral("Re-attach"), !c.policy.applyPromotion);
    if (isOnlyFed(c)) {
        // It replicates from the master outside already.
    } else if (feederOf(c.cluster, *c.failed).isValid() && feedObstacle(c).isEmpty() && c.policy.applyPromotion) {
        writeFeeding(writer, c, OnFailure::Continue);
    } else if (c.policy.applyPromotion || c.donor) {
        writer.step(StepKind::ResetReplication, successor,
                    c.donor ? QStringLiteral(
                        "It stops replicating from the server that it fetched from, which is now its replica.")
                            : QStringLiteral("Its replication from the dead master is reset."),
                    OnFailure::Continue);
    }
    QList<InstanceKey> later;
    for (const InstanceKey &key : std::as_const(remaining)) {
        if (keepsMore(*c.cluster.find(key), c))
            later << key;
        else
            writeFollowing(writer, key, c);
    }
    // They come last, so that no other replica waits for them.
    writer.stage(QStringLiteral("Apply what no other server has"));
    for (const InstanceKey &key : std::as_const(later)) {
        writer
            .step(StepKind::Drain, key, QStringLiteral("It would be lost with its relay log."), OnFailure::LoseTarget,
                  c.policy.drainTimeout)
            .text = receivedGtidsOf(*c.cluster.find(key));
    }
    writer.stage(QStringLiteral("Re-attach"), !c.policy.applyPromotion);
    for (const InstanceKey &key : std::as_const(later))
        writeFollowing(writer, key, c);
}

void writeAccount(PlanWriter &writer, const Plan &plan, const FailoverCase &c)
{
    const QString reason = kLostInRecovery.toString();
    const InstanceKey successor = c.successor->key();
    // If hooks do the promotion and no replica has to move, no earlier step is final.
    const auto isFinal = [](const Stage &stage) { return stage.pointOfNoReturn && !stage.steps.isEmpty(); };
    writer.stage(QStringLiteral("Update downtimes"), std::ranges::none_of(plan.stages, isFinal));
    writer.step(StepKind::BeginDowntime, c.failed->key(), QStringLiteral("It was replaced."), OnFailure::Continue)
        .text = reason;
    for (const InstanceKey &key : keysWith(plan, ReplicaFate::Lost)) {
        const ServerPtr lost = c.cluster.find(key);
        // A multi-source replica of another cluster stays watched there as before.
        if (lost && lost->clusterName == c.cluster.name)
            writer
                .step(StepKind::BeginDowntime, key, QStringLiteral("It could not replicate from the new master."),
                      OnFailure::Continue)
                .text = reason;
        if (lost && (isDownForRestart(*lost) || (durabilityOf(*c.failed) && !isReachable(*lost))))
            writer
                .step(StepKind::PutTag, key, QStringLiteral("Baton moves it below the new master when it is back."),
                      OnFailure::Continue)
                .text = kMissedFailoverTag.toString() + u'=' + c.failed->key().toString();
        if (c.policy.detachLostReplicas && lost && isReachable(*lost) && !holdsBackTransactions(lost->instance)) {
            writer.step(StepKind::DetachMasterHost, key,
                        QStringLiteral("It must not continue from the old master should that return "
                                       "(DetachLostReplicasAfterMasterFailover)."),
                        OnFailure::Continue);
        }
    }
    writer.step(StepKind::EndDowntime, successor,
                QStringLiteral("A downtime would keep Baton from replacing the new master if it fails."),
                OnFailure::Continue);
    // Alias and domain move to the new master only once the dead one is marked as replaced.
    writer.stage(QStringLiteral("Move the alias"));
    writer
        .step(StepKind::RenameCluster, c.failed->key(), QStringLiteral("Alias and domain follow the new master."),
              OnFailure::Continue)
        .other = successor;
    writer.stage(QStringLiteral("Post-failover hooks"));
    writer.hooks(QStringLiteral("PostMasterFailoverProcesses"), QStringLiteral("The master has changed."),
                 OnFailure::Continue);
    writer.finalHooks();
}

Plan writePlan(const FailoverCase &c, PlanPhase phase)
{
    Plan plan = planBegun(c.cluster,
                          isOnlyFed(c)                           ? kDeadIntermediateKind
                              : coMasterOf(c.cluster, *c.failed) ? kDeadCoMasterKind
                                                                 : kDeadMasterKind);
    // An earlier failover has given the names to a candidate that may have returned below the failed master.
    if (c.cluster.record)
        plan.formerClusterNames += c.cluster.formerNamesWithin.value(c.cluster.record->master.toString());
    plan.oldMaster = c.failed->key();
    plan.successor = c.successor->key();
    plan.successorAlias = c.successor->instance.alias;
    plan.replicas = accountReplicas(c);
    plan.peers = peersOf(c.cluster, c.failed->key());
    plan.knownLoss = std::max(c.lost, c.more.transactions);
    if (!isOnlyFed(c))
        plan.unknownLoss = c.last.isManaged ? whyUnproven(c) : c.last.doubt;
    if (plan.unknownLoss == QString() || !checkKeepsGtids(*c.failed).ok())
        plan.unknownLoss = whyLossIsHidden(c.cluster, *c.failed);
    if (hasSkipped(*c.successor))
        plan.unknownLoss = skippedText(*c.successor);
    if (hasOtherFiltersThanMaster(c.cluster, *c.successor))
        plan.unknownLoss = Phrase(u"%1 lacks the data that its replication filters leave out (%2)")
                               .arg(c.successor->key().toString(), c.successor->instance.replication.filters);

    PlanWriter writer(plan);
    if (phase == PlanPhase::Whole)
        writeLookAgain(writer, c);
    if (c.last.isManaged) {
        const QList<InstanceKey> repointed = writeFencedPromotion(writer, plan, c);
        writeReattachment(writer, plan, c, repointed);
    } else {
        writePromotion(writer, plan, c);
        writeReattachment(writer, plan, c, {});
    }
    writeAccount(writer, plan, c);
    writer.dropEmptyStages();
    nameChannels(plan, [&c](const InstanceKey &key) { return c.cluster.find(key); });
    enforceSemiSync(plan, c.cluster, c.policy);
    plan.summary = summaryOf(plan);
    addWarnings(plan, c);
    return plan;
}

} // namespace

ServerPtr coMasterOf(const Cluster &cluster, const Server &server)
{
    const ServerPtr above = cluster.find(server.instance.replication.master);
    return above && above->instance.replication.master == server.key() ? above : nullptr;
}

Status checkAsConfirmed(const Plan &confirmed, const Plan &revision)
{
    if (revision.knownLoss <= confirmed.knownLoss)
        return Done{};
    return cannotPlan(u"loss-has-grown",
                      QStringLiteral("promoting %1 would now lose %2, more than the confirmed plan said"),
                      {confirmed.successor.toString(), transactionsText(revision.knownLoss)});
}

/// A failover queries the binlog filters at its checkpoint. Until then, and in a preview, the recorded ones count.
/// Under a policy, replicate_events_marked_for_skip counts as a replication filter.
static Cluster withServerFilters(Cluster cluster, const InstanceKey &failed, PlanPhase phase)
{
    const ServerPtr master = cluster.find(failed);
    for (ServerPtr &server : cluster.servers) {
        const bool logsInPart = phase == PlanPhase::Whole && server->observation.past.filtersBinlog;
        const bool skips = server->instance.skipsMarkedEvents && master && durabilityOf(*master);
        if (server == master || (!logsInPart && !skips))
            continue;
        Server changed = *server;
        changed.instance.logsInPart |= logsInPart;
        changed.instance.replication.hasFilters |= skips;
        server = std::make_shared<const Server>(std::move(changed));
    }
    return cluster;
}

Result<Plan> planDeadMaster(const Cluster &known, const InstanceKey &failed, const Policy &policy, PlanPhase phase,
                            const FailoverTerms &ordered)
{
    const Cluster direct = withoutLogServersBetween(withServerFilters(known, failed, phase), failed);
    const Cluster cluster = withCountedReplicas(withStrayReplicas(direct, failed, ordered.before), failed);
    const ServerPtr server = cluster.find(failed);
    if (!server)
        return Error{ErrorCode::NotFound,
                     Phrase(u"%1 is not known in cluster %2").arg(failed.toString(), cluster.name)};
    FailoverTerms terms = ordered;
    const ServerPtr other = coMasterOf(cluster, *server);
    // A co-master that takes writes already must take over, so that it stays the only writer.
    if (other && !terms.successor.isValid() && (policy.promoteOtherCoMaster || !other->instance.readOnly))
        terms.successor = other->key();
    BATON_CHECK(checkBinlogsAreFiles(cluster));
    BATON_CHECK(notFenced(*server));
    // From its first promotion on, the record has this plan's candidate as the master.
    BATON_CHECK(phase == PlanPhase::Whole ? checkIsMaster(cluster, *server) : checkMayActOn(cluster, *server));
    // The failover of a master that was writable, and that no other server had replaced, adds no writer.
    const bool mayAddWriter = server->instance.readOnly || newMasterAtBackup(server->marks).isValid();
    if (mayAddWriter && phase == PlanPhase::Whole && !terms.acceptsLoss)
        BATON_CHECK(checkVerified(*server));
    if (!terms.acceptsLoss || isGroupReachable(cluster, server->instance))
        BATON_CHECK(checkOutsideGroup(server->instance));
    FailoverCase c{cluster, policy, terms, server, cluster.replicasOf(failed), {}, {}, {}, {}};
    if (c.failed->instance.replication.master.isValid() && !other && !feederOf(cluster, *server).isValid()) {
        return cannotPlan(u"has-source", QStringLiteral("%1 replicates from %2; this recovery is for masters"),
                          {failed.toString(), c.failed->instance.replication.master.toString()});
    }
    BATON_CHECK(checkIsNotAloneForDrain(c));
    c.candidates = rankCandidates(cluster, failed, policy, terms);
    BATON_TRY(successor, chooseSuccessor(c));
    c.successor = successor.server;
    if (!other && phase == PlanPhase::Whole && !terms.acceptsLoss) { // somebody may have replaced it by SQL
        if (server->instance.readOnly)
            BATON_CHECK(checkHasNoSuccessor(failed, terms.replacedBy));
        BATON_CHECK(checkNoReplicaTakesWrites(cluster, *server, *c.successor));
        if (!durabilityOf(*server) || server->instance.readOnly) // otherwise the policy's record tells who has more
            BATON_CHECK(checkDetachedHaveNoMore(cluster, *server, QList{c.successor} + c.replicas));
    }
    c.donor = successor.donor;
    c.lost = successor.lost;
    c.received = receivedBy(*c.successor, c.replicas, c.failed.get());
    if (c.donor)
        c.received = united(c.received, receivedBy(*c.donor, c.replicas, c.failed.get()));
    if (!hasGotEverything(c))
        c.more = LossEstimate::between(*c.failed, c.received);
    c.last = lastCommitOf(durabilityOf(*server) ? known : cluster, *server, terms.before);
    if (c.last.isManaged && whyUnproven(c).isEmpty()) { // what else exists was not acknowledged
        c.lost = 0;
        c.more = {};
    }
    if (!readsLogs(c))
        BATON_CHECK(checkLoss(c));
    BATON_CHECK(checkFeed(c));
    BATON_CHECK(checkSiblingsCanFollow(c));
    BATON_CHECK(checkApplied(c, phase));
    return writePlan(c, phase);
}

} // namespace baton
