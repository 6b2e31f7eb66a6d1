// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/rebuilding.h"

#include "model/durability/eligibility.h"
#include "model/durability/serverrecord.h"
#include "model/gtid/divergence.h"
#include "model/gtid/missingtransactions.h"
#include "model/gtid/transactions.h"
#include "model/membership/relatives.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/changes/skippedtags.h"
#include "model/planning/completehistory.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/singlemaster.h"
#include "model/planning/switchover/masterswitch.h"
#include "model/planning/topologywalk.h"
#include "model/topology/drainedservers.h"
#include "model/topology/skippedtransactions.h"

#include <algorithm>

namespace baton {

namespace {

/// Whether a person rebuilds a replica that is broken and still has its source. The plan then detaches it first.
bool isBrokenReplica(const Change &change)
{
    const Replication &link = change.server->instance.replication;
    const bool hasFailed = (link.sqlThread == ThreadState::Stopped && !link.lastSqlError.isEmpty())
        || (link.ioThread == ThreadState::Stopped && !link.lastIoError.isEmpty());
    return change.order.orderer == Orderer::Person && link.master.isValid()
        && !successorOfMaster(change.fleet, *change.server)
        && (hasFailed || hasSkipped(*change.server) || !change.server->instance.gtidErrant.isEmpty());
}

/// An error for a server that is in use, since all of its data will be replaced.
Status checkIsIdle(const Change &change)
{
    const Instance &server = change.server->instance;
    BATON_CHECK(answersNow(*change.server));
    if (server.group.isMember())
        return cannotPlan(u"group-member",
                          QStringLiteral("%1 is a member of a replication group, which copies its members itself"),
                          {change.name()});
    if (const InstanceKey &above = server.replication.master;
        above.isValid() && !successorOfMaster(change.fleet, *change.server) && !isBrokenReplica(change))
        return cannotPlan(u"has-source",
                          QStringLiteral("%1 replicates from %2. If it is to be rebuilt all the same, detach it first: "
                                         "`baton detach-replica %1`"),
                          {change.name(), above.toString()});
    const QList<ServerPtr> below = change.fleet.replicasOf(change.server->key());
    if (!below.isEmpty() && isWritableMaster(*change.server))
        return cannotPlan(u"is-master",
                          QStringLiteral("%1 is the master. To rebuild it, switch over to another server first"),
                          {change.name()});
    if (!below.isEmpty())
        return cannotPlan(u"has-replicas",
                          QStringLiteral("%1 has replicas, %2 among them; give them another master first: "
                                         "`baton relocate-replicas %1 --to HOST:PORT`"),
                          {change.name(), below.first()->key().toString()});
    if (!server.readOnly)
        return cannotPlan(u"writable",
                          QStringLiteral("%1 accepts writes, which would be lost. If nobody needs them, make it "
                                         "read-only first: `baton set-read-only %1`"),
                          {change.name()});
    return Done{};
}

/// Whether `donor` can be copied, and its copy would be complete and without errant transactions.
Status mayGive(const Change &change, const Server &donor)
{
    BATON_CHECK(answersNow(donor));
    if (!change.policy.hasHooksToRebuild)
        BATON_CHECK(canClone(change.server->instance, donor.instance));
    if (!donor.instance.gtidErrant.isEmpty())
        return cannotPlan(u"errant-donor",
                          QStringLiteral("%1 has errant transactions, which its copy would have as well: %2"),
                          {donor.key().toString(), donor.instance.gtidErrant});
    if (leavesOutData(donor.instance))
        return cannotPlan(u"filtered-donor", QStringLiteral("%1 filters out part of the data"),
                          {donor.key().toString()});
    return Done{};
}

/// Whether a replica may be slowed down by being copied: it keeps up, and is neither delayed nor marked.
bool isAtLeisure(const Server &replica, const Policy &policy)
{
    const Instance &instance = replica.instance;
    return instance.isReplicating() && instance.replication.sqlDelay == 0 && !replica.marks.inMaintenance
        && !replica.marks.downtime && !isInDrain(replica)
        && instance.lagSeconds.value_or(0) <= policy.reasonableLagSeconds;
}

/// Being copied slows a server down, so a replica is chosen rather than the master, if possible one in the same data centre.
Result<ServerPtr> chooseDonor(const Change &change, const ServerPtr &master)
{
    if (change.destination.isValid()) {
        BATON_TRY(named, change.writer.known(change.destination));
        BATON_CHECK(mayGive(change, *named));
        return named;
    }
    QList<ServerPtr> replicas = change.fleet.replicasOf(master->key());
    replicas.removeIf([&](const ServerPtr &one) {
        return one->key() == change.server->key() || !isAtLeisure(*one, change.policy) || hasSkipped(*one)
            || !mayGive(change, *one).ok();
    });
    const QString here = change.server->instance.dataCenter;
    const auto near = std::find_if(replicas.cbegin(), replicas.cend(),
                                   [&](const ServerPtr &one) { return one->instance.dataCenter == here; });
    if (near != replicas.cend())
        return *near;
    if (!replicas.isEmpty())
        return replicas.first();
    BATON_CHECK(mayGive(change, *master));
    change.writer.plan().warn(
        u"master-is-donor", QStringLiteral("no replica of %1 can give the copy, so that server does, beside its work"),
        {master->key().toString()});
    return master;
}

/// A copy needs a moment without commits in progress, and the donor's cannot end before the copy acknowledges them.
Status checkDonorCommits(const Change &change, const Server &donor)
{
    const DurabilityRecord *record = durabilityOf(donor);
    SemiSync semiSync = donor.instance.semiSync;
    if (change.server->instance.replication.master == donor.key() && isAcknowledging(*change.server))
        --semiSync.clients;
    if (!semiSync.lacksReplicas() || (record && record->policy != DurabilityPolicy::Strict))
        return Done{};
    const QString name = donor.key().toString();
    if (!record) {
        change.writer.plan().warn(
            u"copy-may-hang",
            QStringLiteral(
                "no other replica acknowledges the commits of %1, so they and the copy can hang until its semi-sync timeout"),
            {name});
        return Done{};
    }
    const Phrase why =
        Phrase(u"no replica acknowledges the commits of %1, so under strict the copy would wait for them "
               "forever. Set Durability to lossless and reload, rebuild %2, and then set strict again")
            .arg(name, change.name());
    if (!change.policy.hasHooksToRebuild) // a clone deletes the server's data first
        return cannotPlan(u"cannot-copy", QStringLiteral("%1"), {why});
    change.writer.plan().warn(u"hooks-may-fail", QStringLiteral("if the hooks copy a running server: %1"), {why});
    return Done{};
}

/// For a detached or broken replica that a person rebuilds: the master of its former source's cluster. Otherwise null.
ServerPtr masterOfDetached(const Change &change)
{
    const InstanceKey &detached = change.server->instance.replication.master;
    if (!(detached.isDetached() || isBrokenReplica(change)) || change.order.orderer != Orderer::Person)
        return nullptr;
    const InstanceKey source = change.fleet.keyOf(detached.reattached());
    const ServerPtr root = clusterAround(change.fleet, source).master();
    const ServerPtr master =
        root && !isLostInRecovery(root->marks) ? root : successorOf(change.fleet, root ? root->key() : source);
    return master && master->key() != change.server->key() && !master->instance.readOnly ? master : nullptr;
}

Result<ServerPtr> masterToFollow(const Change &change)
{
    if (change.destination.isValid())
        return masterInOffice(change.fleet, change.destination);
    if (const ServerPtr successor = successorOfMaster(change.fleet, *change.server))
        return successor;
    if (const ServerPtr master = masterOfDetached(change))
        return master;
    if (const ServerPtr successor = successorOf(change.fleet, change.server->key()))
        return successor;
    // A clone of the master has no source, like a replica that was reset.
    const ClusterPtr own = change.fleet.clusterOf(change.server->key());
    if (const InstanceKey left = own ? masterLeftBy(*own) : InstanceKey();
        left.isValid() && change.fleet.find(left) && change.order.orderer == Orderer::Person)
        return masterInOffice(change.fleet, left);
    return cannotPlan(
        u"no-successor",
        QStringLiteral(
            "no server is known to have taken over from %1; name the server to be copied: `baton rebuild %1 --from HOST:PORT`"),
        {change.name()});
}

/// Whether the GTIDs prove that a server cannot follow `master`: it has errant transactions, has lost some of its own, or the logs that it
/// needs are purged.
bool needsCopy(const Server &former, const ServerPtr &master)
{
    const Instance &server = former.instance;
    if (!checkHasOwnTransactions(former, master->instance).ok())
        return true;
    const std::optional<Divergence> own =
        server.gtidExecuted.isEmpty() ? std::nullopt : divergenceFrom({master}, server);
    if (!own)
        return false;
    if (goneFrom(master->instance, server) > 0)
        return true;
    if (!server.version.isMariaDb())
        return own->count > 0;
    // Only the last transaction of a domain is proof: a master that was seeded from a dump does not name earlier writers.
    const QStringList last = (server.gtidExecuted + u',' + server.gtidBinlogPos).split(u',', Qt::SkipEmptyParts);
    const QStringList errant = own->gtids.split(u',');
    return std::any_of(last.cbegin(), last.cend(), [&](const QString &gtid) { return errant.contains(gtid); });
}

/// A running replica may have been probed after its master, and then has transactions that the master only seems to lack.
std::optional<Divergence> ownTransactions(const Instance &server, const ServerPtr &master)
{
    if (!server.version.isMariaDb() && server.isReplicating() && server.replication.master == master->key()
        && !server.gtidErrant.isEmpty())
        return Divergence{GtidSet::parse(server.gtidErrant).valueOr({}).count(), server.gtidErrant};
    return server.gtidExecuted.isEmpty() ? std::nullopt : divergenceFrom({master}, server);
}

/// Warns of the transactions that will be lost, and returns their GTIDs.
Result<QString> nameLoss(const Change &change, const ServerPtr &master)
{
    const Instance &server = change.server->instance;
    Plan &plan = change.writer.plan();
    const std::optional<Divergence> own = ownTransactions(server, master);
    if (own && own->count == 0) {
        if (hasSkipped(*change.server) || isBrokenReplica(change)
            || !checkHasOwnTransactions(*change.server, master->instance).ok())
            return QString();
        plan.warn(u"rebuild-not-needed",
                  QStringLiteral("%1 has no transaction that %2 lacks. Unless its rows differ, or the binary "
                                 "logs that it needs are gone, a rejoin is enough: `baton rejoin %1 --to %2`"),
                  {change.name(), master->key().toString()});
        return QString();
    }
    // The sequence number of an errant transaction also counts those of the master before it.
    if (own && server.version.isMariaDb() && isBrokenReplica(change)) {
        plan.unknownLoss = QStringLiteral("MariaDB's GTIDs do not show how many transactions are errant");
        plan.warn(u"deletes-own", QStringLiteral("the rebuild deletes the errant transactions of %1; the newest: %2"),
                  {change.name(), own->gtids});
        return own->gtids;
    }
    plan.knownLoss = own ? own->count : 0;
    plan.unknownLoss = own ? QString() : QStringLiteral("the two servers cannot be compared by GTID");
    if (own)
        plan.warn(u"deletes-own", QStringLiteral("the rebuild deletes %2 that only %1 has: %3"),
                  {change.name(), transactionsText(own->count), own->gtids});
    else
        plan.warn(u"deletes-unknown",
                  QStringLiteral("everything on %1 will be gone, and Baton cannot tell what only that server has"),
                  {change.name()});
    return own ? own->gtids : QString();
}

void writeCopy(const Change &change, const ServerPtr &donor, const QString &lost)
{
    PlanWriter &stages = change.writer.stages();
    if (change.server->instance.isReplica() && !isBrokenReplica(change)) {
        stages.stage(QStringLiteral("Stop its replication"));
        stages.step(StepKind::StopReplication, change.server->key(), QStringLiteral("Its data will be replaced."),
                    OnFailure::Abort);
    }
    stages.stage(QStringLiteral("Copy the data"), true);
    const bool byHooks = change.policy.hasHooksToRebuild;
    Step &copy = stages.step(byHooks ? StepKind::RunHooks : StepKind::Clone, change.server->key(),
                             byHooks ? QStringLiteral("The hooks rebuild or rewind the server.")
                                     : QStringLiteral("Everything on it is replaced, and it restarts."),
                             OnFailure::Abort, kCopyBudget);
    copy.other = donor->key();
    // The donor is only read. If it counted as changed, a failover would have to wait for the copy.
    change.writer.plan().stays << donor->key();
    if (byHooks) {
        copy.hooks = kRebuildHooks.toString();
        copy.text = lost;
    }
}

/// The copy lacks what its donor has skipped, and nothing else. The server of a clone says by itself that the copy is complete, so its tag
/// ends even if the verification fails, as it does after a failover.
void copySkippedTag(const Change &change, const Server &donor)
{
    const bool inherits = hasSkipped(donor) && donor.instance.isReplica();
    if (change.policy.hasHooksToRebuild)
        change.writer.stages().stage(QStringLiteral("Remember it"));
    change.writer.stages()
        .step(inherits ? StepKind::PutTag : StepKind::DeleteTag, change.server->key(),
              inherits ? skippedText(donor) : Phrase(u"It can take over again."), OnFailure::Abort)
        .text = inherits ? QStringLiteral("%1=%2").arg(kSkippedTag, inheritedTagValue(donor)) : kSkippedTag.toString();
}

} // namespace

Status canClone(const Instance &server, const Instance &donor)
{
    for (const Instance *one : {&server, &donor}) {
        if (!one->version.isMySqlFamily() || !one->version.isAtLeast(8, 0, 17))
            return cannotPlan(
                u"no-clone",
                QStringLiteral("%1 runs %2, and only MySQL 8.0.17 and later can copy each other. Set "
                               "RebuildOldMasterProcesses to what copies it, or do that by hand, and then: rejoin"),
                {one->key.toString(), one->version.text()});
        if (!one->supportsMySqlGtid())
            return cannotPlan(u"no-gtid", QStringLiteral("%1 has no GTIDs: gtid_mode is off"), {one->key.toString()});
    }
    // Since 8.0.37 a copy goes from any release of a series to any other one. (MySQL 8.0 manual, "Clone Plugin Limitations".)
    const bool anyRelease = server.version.isAtLeast(8, 0, 37) && donor.version.isAtLeast(8, 0, 37);
    const bool sameSeries = ServerVersion::compareMajor(server.version, donor.version) == 0;
    if (sameSeries && (anyRelease || server.version.patch() == donor.version.patch()))
        return Done{};
    return cannotPlan(
        u"clone-versions",
        QStringLiteral("%1 runs %2 and %3 runs %4: a copy needs the same series, and before 8.0.37 the same release"),
        {server.key.toString(), server.version.text(), donor.key.toString(), donor.version.text()});
}

Status rebuild(const Change &change)
{
    BATON_CHECK(checkIsIdle(change));
    BATON_TRY(master, masterToFollow(change));
    BATON_CHECK(answersNow(*master));
    BATON_CHECK(canReplicateFrom(*change.server, *master, change.policy));
    if (change.order.orderer != Orderer::Person && !needsCopy(*change.server, master))
        return cannotPlan(u"rebuild-unproven",
                          QStringLiteral("nothing proves that %1 needs a rebuild, so Baton does not start one"),
                          {change.name()});
    // While nobody can write, a person may still choose this server as the master.
    if (change.order.orderer != Orderer::Person && master->instance.readOnly)
        BATON_CHECK(checkDetachedHaveNoMore(clusterAround(change.fleet, master->key()), *master, {master}));
    BATON_TRY(lost, nameLoss(change, master));
    BATON_TRY(donor, chooseDonor(change, master));
    BATON_CHECK(checkDonorCommits(change, *donor));
    if (isBrokenReplica(change)) // as a member of the cluster, it would hold up a failover during the copy
        BATON_CHECK(change.writer.detach(change.server->key()));
    writeCopy(change, donor, lost);
    PlanWriter &stages = change.writer.stages();
    stages.stage(QStringLiteral("Verify the copy"));
    constexpr Duration kReturn = 10min;
    Step &check =
        stages.step(StepKind::AwaitCopy, change.server->key(),
                    QStringLiteral("It must have no transaction that its master lacks."), OnFailure::Abort, kReturn);
    check.other = master->key();
    check.text = serverIdsToText(serverIdsOf(*change.server)); // the copy may get a new server_uuid
    copySkippedTag(change, *donor);
    // After the restart it may be a semi-sync master again, if its configuration says so.
    Server restarted = *change.server;
    restarted.instance.semiSync.masterEnabled = restarted.instance.semiSync.available;
    change.writer.attachFormerMaster(restarted, master->key(), OnFailure::Abort).by =
        accountHolder(change.fleet, master, change.server->key());
    if (const qint64 delay = change.server->instance.replication.sqlDelay; delay > 0)
        change.writer.plan().warn(u"delay-removed",
                                  QStringLiteral("the copy may not have the delay of %1. To delay it again: "
                                                 "`baton delay-replication %1 --duration %2s`"),
                                  {change.name(), QString::number(delay)});
    stages.stage(QStringLiteral("End its downtime"));
    stages.step(StepKind::EndDowntime, change.server->key(), QStringLiteral("It can take over again."),
                OnFailure::Continue);
    change.writer.plan().summary = Phrase(u"Rebuild %1 from %2, and let it replicate from %3.")
                                       .arg(change.name(), donor->key().toString(), master->key().toString());
    return Done{};
}

} // namespace baton
