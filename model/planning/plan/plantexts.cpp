// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/plan/plantexts.h"

#include "model/planning/acknowledgersteps.h"

#include <algorithm>

namespace baton {

QList<InstanceKey> keysWith(const Plan &plan, ReplicaFate fate)
{
    QList<InstanceKey> keys;
    for (const ReplicaAccount &replica : plan.replicas) {
        if (replica.fate == fate)
            keys << replica.key;
    }
    return keys;
}

bool keepsSemiSync(const Plan &plan, const FailoverCase &c)
{
    const SemiSync &before = c.failed->instance.semiSync;
    if (!before.masterEnabled || !c.successor->instance.semiSync.available)
        return false;
    // Those that follow it already do not have to be moved.
    const QList<ServerPtr> following = c.cluster.replicasOf(c.successor->key());
    auto acknowledging = std::count_if(following.cbegin(), following.cend(), [&c](const ServerPtr &one) {
        return one != c.failed && isReachable(*one) && one->instance.semiSync.replicaEnabled
            && one->instance.replication.ioThread == ThreadState::Running;
    });
    for (const ReplicaAccount &account : plan.replicas) {
        const ServerPtr replica = c.cluster.find(account.key);
        if (account.fate == ReplicaFate::Reattached && replica && replica->instance.semiSync.replicaEnabled)
            ++acknowledging;
    }
    return acknowledging >= std::max(1, before.waitForReplicaCount);
}

bool holdsBackTransactions(const Instance &replica)
{
    return replica.replication.sqlDelay > 0 && !hasAppliedAll(replica);
}

void addWarnings(Plan &plan, const FailoverCase &c)
{
    const QString successor = c.successor->key().toString();
    if (c.lost > 0) {
        plan.warn(u"loses-received", QStringLiteral("%2 loses %1 that other replicas have received"),
                  {transactionsText(c.lost), successor});
    }
    if (c.more.transactions > 0) {
        plan.warn(u"loses-unreceived", QStringLiteral("%1 had written at least %2 that %3 has not received"),
                  {c.failed->key().toString(), transactionsText(c.more.transactions), successor});
    }
    if (c.received.errant > 0) {
        plan.warn(u"candidate-has-own", QStringLiteral("%1 brings %2 of its own that no other server has"),
                  {successor, transactionsText(c.received.errant)});
    }
    if (c.policy.failPromotionIfNotApplied) {
        plan.warn(u"may-give-up",
                  QStringLiteral("the promotion is given up if %1 has not applied everything when its IO thread has "
                                 "stopped (FailMasterPromotionIfSQLThreadNotUpToDate)"),
                  {successor});
    }
    if (c.last.allowsSecondMaster)
        plan.warn(u"old-master-may-commit",
                  QStringLiteral(
                      "%1 may still be able to complete commits, so there can be two masters until Baton reaches it"),
                  {c.failed->key().toString()});
    if (c.last.isManaged)
        plan.warnOfEach(u"protection-changes", warningsOfMasterChange(plan));
    else if (c.failed->instance.semiSync.masterEnabled && !keepsSemiSync(plan, c)) {
        plan.warn(
            u"semi-sync-stays-off",
            QStringLiteral("semi-sync stays off on %1: too few replicas that acknowledge would replicate from it"),
            {successor});
    }
    for (const InstanceKey &key : keysWith(plan, ReplicaFate::Lost)) {
        if (const QString delay = lostDelayOf(key, c); !delay.isEmpty())
            plan.warn(u"delay-removed",
                      QStringLiteral("%1 is no longer delayed, because it had to apply its relay log. To delay it "
                                     "again: `baton delay-replication %1 --duration %2s`"),
                      {key.toString(), delay});
        else if (const ServerPtr lost = c.cluster.find(key);
                 lost && isReachable(*lost) && holdsBackTransactions(lost->instance))
            plan.warn(
                u"delay-kept",
                QStringLiteral("%1 cannot follow the new master now. It keeps its delay and its relay log; when it has "
                               "applied that: `baton rejoin %1`"),
                {key.toString()});
    }
    plan.warnOfEach(u"channels-left", feedsLeftToPeople(c));
    if (!c.policy.applyPromotion) {
        plan.warn(u"promotion-left-to-hooks",
                  c.donor ? QStringLiteral("%1 stays as it is, read-only and with no master configured "
                                           "(ApplyMySQLPromotionAfterMasterFailover is off)")
                      : c.policy.detachPromoted
                      ? QStringLiteral("%1 stays as it is, read-only and detached from its old master "
                                       "(ApplyMySQLPromotionAfterMasterFailover is off)")
                      : QStringLiteral("%1 stays as it is, read-only and with its old master configured "
                                       "(ApplyMySQLPromotionAfterMasterFailover is off)"),
                  {successor});
    }
}

Phrase summaryOf(const Plan &plan)
{
    return Phrase(u"Promote %1 in place of %2; replicas repointed: %3, replicas lost: %4.")
        .arg(plan.successor.toString(), plan.oldMaster.toString())
        .arg(keysWith(plan, ReplicaFate::Reattached).size())
        .arg(keysWith(plan, ReplicaFate::Lost).size());
}

} // namespace baton
