// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/masterrepair.h"

#include "model/durability/lastcommit.h"
#include "model/durability/serverrecord.h"
#include "model/membership/clusterrecord.h"
#include "model/membership/memberidentity.h"
#include "model/planning/acknowledgersteps.h"
#include "model/planning/changes/clusterfence.h"
#include "model/planning/completehistory.h"
#include "model/planning/enforcedsemisync.h"
#include "model/planning/singlemaster.h"
#include "model/topology/drainedservers.h"
#include "model/topology/groups.h"

#include <algorithm>
#include <tuple>

namespace baton {

namespace {

Result<ServerPtr> masterToRepair(const Cluster &cluster, const InstanceKey &key)
{
    const ServerPtr master = cluster.find(key);
    if (!master)
        return Error{ErrorCode::NotFound, Phrase(u"%1 is not known in cluster %2").arg(key.toString(), cluster.name)};
    BATON_CHECK(answersNow(*master));
    return master;
}

Error replaced(const QString &name)
{
    return cannotPlan(
        u"replaced",
        QStringLiteral("another server took over from %1; let it replicate from that one: `baton rejoin %1`"), {name});
}

/// A restored backend knows only the names of its servers until they respond.
Status checkAfterRestore(const Cluster &cluster, const Server &master)
{
    const DurabilityRecord *record = durabilityOf(master);
    const auto unseen = std::ranges::find(cluster.relatives, false, &Server::everSeen);
    const bool hasUnseen = unseen != cluster.relatives.cend() && master.observation.closing.seen == kNever;
    if (record ? !record->isRestored : !hasUnseen)
        return Done{};
    return cannotPlan(
        u"restored",
        QStringLiteral(
            "Baton's records were restored, and %2 may have been promoted since they were saved. If %1 is still the master: `baton set-writeable %1`"),
        {master.key().toString(), hasUnseen ? (*unseen)->key().toString() : QStringLiteral("another server")});
}

/// A person may have replaced the master before Baton knew the cluster. Then only the alias connects the two.
Status checkHasItsAlias(const Cluster &cluster, const Server &master)
{
    if (cluster.aliasHolder.isEmpty() || durabilityOf(master))
        return Done{};
    return cannotPlan(
        u"alias-taken",
        QStringLiteral(
            "%2 has the cluster alias of %1, and may have replaced it. If %1 is still the master: `baton set-writeable %1`"),
        {master.key().toString(), cluster.aliasHolder});
}

/// A server that Baton cannot reach may have been promoted, if a member has been moved below it since the master last took writes.
Status checkNoneHasGainedReplicas(const Cluster &cluster, const Server &master)
{
    for (const ServerPtr &replica : cluster.servers) {
        const Replication &link = replica->instance.replication;
        const ServerPtr source = cluster.find(link.master);
        const ClusterMember *member = memberOf(cluster, replica->key());
        if (replica->observation.valid() && link.ioThread == ThreadState::Running && source && member
            && member->source != link.master && !source->observation.valid())
            return checkNotAnotherMaster(master.key(), {.key = link.master, .mustRespond = true},
                                         Error{ErrorCode::Unreachable, {}});
    }
    return Done{};
}

/// Whether a read-only master may be made writeable. Never a replaced one, and never beside another server that takes writes, since there
/// would be two masters then.
Status mayTakeWrites(const Cluster &cluster, const Server &master, const FailoverTerms &terms)
{
    const QString name = master.key().toString();
    BATON_CHECK(notFenced(master));
    BATON_CHECK(checkVerified(master));
    BATON_CHECK(checkOutsideGroup(master.instance));
    if (isLostInRecovery(master.marks))
        return replaced(name);
    // Under a policy, a promotion may have ended before the new master forgot its detached source.
    const DurabilityRecord *record = durabilityOf(master);
    if (record && record->successor.isValid())
        return replaced(name);
    if (master.instance.isReplica() && !(record && master.instance.replication.master.isDetached()))
        return cannotPlan(u"has-source", QStringLiteral("%1 replicates from %2, so it is not the master"),
                          {name, master.instance.replication.master.toString()});
    if (!master.instance.readOnly)
        return cannotPlan(u"writable", QStringLiteral("%1 accepts writes"), {name});
    QList<ServerPtr> oldMasters = cluster.relatives;
    oldMasters.removeIf([&cluster](const ServerPtr &one) {
        return !cluster.formerNames.contains(one->key().toString()) || !one->observation.valid()
            || one->instance.readOnly || isStranger(cluster, *one);
    });
    if (!oldMasters.isEmpty())
        return cannotPlan(
            u"old-master-writable",
            QStringLiteral("%1 accepts writes, which was the master before %2; if %2 is to be the master, "
                           "make %1 read-only first: `baton set-read-only %1`"),
            {oldMasters.first()->key().toString(), name});
    BATON_CHECK(checkHasNoSuccessor(master.key(), terms.replacedBy));
    if (terms.isMeantSo)
        return cannotPlan(
            u"read-only-on-purpose",
            QStringLiteral("%1 was made read-only on purpose (set-read-only); `baton set-writeable %1` ends that"),
            {name});
    for (const ServerPtr &other : cluster.servers) {
        if (other->key() != master.key() && !other->instance.readOnly && !other->instance.isBinlogServer())
            return cannotPlan(
                u"other-writer",
                QStringLiteral("%1 accepts writes, or did when it last responded; if %2 is to be the master, "
                               "make %1 read-only first: `baton set-read-only %1`"),
                {other->key().toString(), name});
    }
    BATON_CHECK(checkIsMaster(cluster, master));
    BATON_CHECK(checkDetachedHaveNoMore(cluster, master, {cluster.find(master.key())}));
    BATON_CHECK(checkAfterRestore(cluster, master));
    BATON_CHECK(record ? checkMajority(cluster, master) : checkNoneHasGainedReplicas(cluster, master));
    return checkHasSentTransactions(cluster, master);
}

/// A replica that could acknowledge, and whether it does.
struct Acknowledger {
    ServerPtr server;
    bool acknowledges = false;
};

/// The replicas that could acknowledge, in the order in which they should be chosen for it.
QList<Acknowledger> acknowledgersBelow(const Cluster &cluster, const InstanceKey &master)
{
    QList<Acknowledger> found;
    for (const ServerPtr &replica : cluster.replicasOf(master)) {
        const SemiSync &semiSync = replica->instance.semiSync;
        if (answersNow(*replica).ok() && replica->instance.isReplicating() && semiSync.available)
            found << Acknowledger{replica, semiSync.replicaEnabled && semiSync.replicaStatus};
    }
    const auto order = [](const Acknowledger &one) {
        return std::tuple(isInDrain(*one.server), -one.server->instance.semiSync.priority,
                          one.server->marks.promotionRule, one.server->key());
    };
    std::sort(found.begin(), found.end(),
              [&](const Acknowledger &one, const Acknowledger &other) { return order(one) < order(other); });
    return found;
}

/// Which replicas should acknowledge. `exactly`: as many as the master waits for; otherwise all that do already, and as many more as are
/// missing.
QList<bool> wishesFor(const QList<Acknowledger> &replicas, int needed, bool exactly)
{
    const auto present =
        std::count_if(replicas.cbegin(), replicas.cend(), [](const Acknowledger &one) { return one.acknowledges; });
    int free = exactly ? needed : std::max(0, needed - int(present));
    QList<bool> wishes;
    for (const Acknowledger &one : replicas) {
        const bool isNeeded = one.server->instance.semiSync.priority > 0 && !mayBeSwitchedOff(*one.server) && free > 0
            && (exactly || !one.acknowledges);
        free -= isNeeded;
        wishes << (isNeeded || (!exactly && one.acknowledges));
    }
    return wishes;
}

void writeEndOfWaiting(PlanWriter &writer, const Cluster &cluster, const QList<Acknowledger> &replicas)
{
    writer.stage(QStringLiteral("Let replicas apply without waiting"));
    for (const Acknowledger &one : replicas) {
        if (one.server->instance.semiSync.masterEnabled && cluster.replicasOf(one.server->key()).isEmpty())
            writer
                .step(StepKind::ChangeSemiSync, one.server->key(),
                      QStringLiteral("It has no replicas, and would wait for their acknowledgements itself."),
                      OnFailure::Continue)
                .text = QStringLiteral("master off");
    }
}

/// Returns the replicas that begin to acknowledge.
QStringList writeAcknowledging(PlanWriter &writer, const QList<Acknowledger> &replicas, const QList<bool> &wishes)
{
    QStringList changed;
    writer.stage(QStringLiteral("Acknowledge"));
    for (qsizetype i = 0; i < replicas.size(); ++i) {
        const Server &replica = *replicas.at(i).server;
        if (wishes.at(i) && !replicas.at(i).acknowledges) {
            writer
                .step(StepKind::ChangeSemiSync, replica.key(), QStringLiteral("The master waits for it."),
                      OnFailure::Abort)
                .text = QStringLiteral("replica on");
            changed << replica.key().toString();
        }
    }
    return changed;
}

/// Returns the replicas that acknowledge no more.
QStringList writeEndOfAcknowledging(PlanWriter &writer, const QList<Acknowledger> &replicas, const QList<bool> &wishes)
{
    QStringList changed;
    writer.stage(QStringLiteral("Disable semi-sync on replicas"));
    for (qsizetype i = 0; i < replicas.size(); ++i) {
        const Server &replica = *replicas.at(i).server;
        if (!wishes.at(i) && replica.instance.semiSync.replicaEnabled) {
            writer
                .step(StepKind::ChangeSemiSync, replica.key(),
                      QStringLiteral("The master waits for fewer (EnforceExactSemiSyncReplicas)."), OnFailure::Abort)
                .text = QStringLiteral("replica off");
            changed << replica.key().toString();
        }
    }
    return changed;
}

void writeRelease(PlanWriter &writer, const InstanceKey &master)
{
    writer.stage(QStringLiteral("Release waiting commits"));
    writer.step(
        StepKind::ReleaseCommits, master,
        QStringLiteral("What its replicas had received before they acknowledged they do not acknowledge later."),
        OnFailure::Continue);
}

QString namesOrNone(const QStringList &names)
{
    return names.isEmpty() ? QStringLiteral("no server") : names.join(QStringLiteral(", "));
}

} // namespace

void writeSemiSyncRestore(PlanWriter &writer, const Cluster &cluster, const Server &master)
{
    const SemiSync &semiSync = master.instance.semiSync;
    const int needed = std::max(1, semiSync.waitForReplicaCount);
    QList<ServerPtr> replicas = cluster.replicasOf(master.key());
    const bool isManaged = durabilityOf(master) != nullptr; // then SetWriteable switches semi-sync on
    replicas.removeIf([isManaged](const ServerPtr &one) {
        const Replication &link = one->instance.replication;
        return !answersNow(*one).ok() || !(isManaged || one->instance.semiSync.replicaEnabled)
            || link.ioThread == ThreadState::Stopped || link.sqlThread != ThreadState::Running;
    });
    // Baton may not have seen the restart, because it was down itself or had forgotten the server.
    constexpr qint64 kRecentSeconds = 3600;
    const bool isPrepared = semiSync.waitsAfterSync && semiSync.masterTimeoutMs >= kLosslessTimeoutMs
        && master.instance.readOnly && !master.instance.isReplica() && master.instance.uptimeSeconds < kRecentSeconds;
    if (isManaged ? replicas.isEmpty() || !master.instance.readOnly
                  : !(master.observation.past.lostSemiSync || isPrepared) || !semiSync.available
                || semiSync.masterEnabled || replicas.size() < needed)
        return;
    writer.stage(QStringLiteral("Keep semi-sync"));
    // The same steps whatever a replica does just now: the plan is made twice, and both must agree.
    for (const ServerPtr &replica : std::as_const(replicas))
        writer.step(StepKind::StartReplication, replica->key(), QStringLiteral("The master waits for it."),
                    OnFailure::Continue);
    if (isManaged)
        return;
    writer
        .step(StepKind::EnableSemiSync, master.key(),
              QStringLiteral("It waited for acknowledgements before its restart."), OnFailure::Continue)
        .text = QString::number(needed);
}

Result<Plan> planNonWriteableMaster(const Cluster &cluster, const InstanceKey &master, const Policy &policy,
                                    PlanPhase phase, const FailoverTerms &terms)
{
    BATON_TRY(server, masterToRepair(cluster, master));
    BATON_CHECK(mayTakeWrites(cluster, *server, terms));
    BATON_CHECK(checkHasItsAlias(cluster, *server));
    Plan plan = planBegun(cluster, kNonWriteableKind);
    plan.oldMaster = plan.successor = master;
    plan.successorAlias = server->instance.alias;
    plan.peers = peersOf(cluster, master);
    if (const Phrase why = whyLossIsHidden(cluster, *server); !why.isEmpty())
        plan.unknownLoss = why;
    PlanWriter writer(plan);
    if (phase == PlanPhase::Whole) {
        writer.stage(QStringLiteral("Pre-failover hooks"));
        writer.hooks(QStringLiteral("PreFailoverProcesses"), QStringLiteral("Hooks may refuse the recovery."),
                     OnFailure::Abort);
        writer.lookAgain(QStringLiteral("Another server may accept writes by now."));
    }
    writeSemiSyncRestore(writer, cluster, *server);
    writer.stage(QStringLiteral("Accept writes"), true);
    writer.step(StepKind::SetWriteable, master, QStringLiteral("It is the master, and no other server accepts writes."),
                OnFailure::Abort);
    if (server->instance.replication.master.isDetached()) {
        writer.stage(QStringLiteral("Reset replication"));
        writer.step(StepKind::ResetReplication, master, QStringLiteral("It has no master any more."),
                    OnFailure::Continue);
    }
    writer.finalHooks();
    nameManagedMasters(plan, [&cluster](const InstanceKey &key) { return cluster.find(key); });
    enforceSemiSync(plan, cluster, policy);
    plan.summary = Phrase(u"Make %1 writable again: it is the master and read-only.").arg(master.toString());
    return plan;
}

Result<Plan> planSemiSync(const Cluster &cluster, const InstanceKey &master, const Policy &policy, PlanPhase phase,
                          const FailoverTerms &)
{
    BATON_TRY(server, masterToRepair(cluster, master));
    if (const DurabilityRecord *record = durabilityOf(*server))
        return cannotPlan(u"acknowledgers-managed",
                          QStringLiteral("the durability policy %1 decides which replicas acknowledge for %2"),
                          {toString(record->policy), master.toString()});
    const int needed = std::max(1, server->instance.semiSync.waitForReplicaCount);
    const QList<Acknowledger> replicas = acknowledgersBelow(cluster, master);
    const QList<bool> wishes = wishesFor(replicas, needed, policy.enforceExactSemiSync);
    const auto willBe = std::count(wishes.cbegin(), wishes.cend(), true);
    if (willBe < needed)
        return cannotPlan(
            u"too-few-usable-replicas",
            QStringLiteral(
                "%1 has too few replicas for semi-sync (needed: %2, usable: %3). A replica is usable if it replicates "
                "and DetectSemiSyncEnforcedQuery gives it a priority above 0"),
            {master.toString(), QString::number(needed), QString::number(willBe)});
    Plan plan = planBegun(cluster, kSemiSyncKind);
    plan.oldMaster = plan.successor = master;
    plan.successorAlias = server->instance.alias;
    PlanWriter writer(plan);
    if (phase == PlanPhase::Whole)
        writer.lookAgain(QStringLiteral("The replicas that acknowledge may have changed."));
    writeEndOfWaiting(writer, cluster, replicas);
    // In this order the master never has fewer acknowledging replicas than it waits for.
    const QStringList on = writeAcknowledging(writer, replicas, wishes);
    const QStringList off =
        policy.enforceExactSemiSync ? writeEndOfAcknowledging(writer, replicas, wishes) : QStringList();
    if (!on.isEmpty())
        writeRelease(writer, master);
    if (on.isEmpty() && off.isEmpty())
        return cannotPlan(u"acknowledgers-unchanged", QStringLiteral("the right replicas of %1 acknowledge already"),
                          {master.toString()});
    writer.finalHooks(true);
    writer.dropEmptyStages();
    plan.summary = Phrase(u"Let %1 get the %2 acknowledgements that it waits for; begin to acknowledge: %3; end: %4.")
                       .arg(master.toString(), QString::number(needed), namesOrNone(on), namesOrNone(off));
    return plan;
}

} // namespace baton
