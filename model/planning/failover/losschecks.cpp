// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/losschecks.h"

#include "model/durability/serverrecord.h"
#include "model/planning/completehistory.h"
#include "model/topology/drainedservers.h"
#include "model/topology/skippedtransactions.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Refuses to lose transactions that the master had long before it died: its disk may still hold them.
Status checkOldLoss(const FailoverCase &c)
{
    if (c.more.old == 0)
        return Done{};
    const Replication &link = c.successor->instance.replication;
    const Phrase receiver = link.lastIoErrno == 0
        ? Phrase()
        : Phrase(u" Its IO thread had error %1: %2.").arg(QString::number(link.lastIoErrno), link.lastIoError);
    const Phrase size =
        c.received.counting == GtidUse::None ? Phrase(u"a part of the binary log") : transactionsText(c.more.old);
    if (c.more.age == Duration::zero())
        return cannotPlan(
            u"would-lose",
            QStringLiteral(
                "%1 is the best replica and lacks %2 that %3 had written when it last responded (%4).%5 Bring %3 back, or its binary logs; or accept the loss: `baton recover %3`"),
            {c.successor->key().toString(), size, c.failed->key().toString(), c.more.which, receiver});
    return cannotPlan(
        u"would-lose",
        QStringLiteral(
            "%1 is the best replica and lacks %2 that %3 had written %4 before it last responded, or earlier "
            "(%5).%6 Bring %3 back, or its binary logs; or accept the loss: `baton recover %3`"),
        {c.successor->key().toString(), size, c.failed->key().toString(), toHumanText(c.more.age), c.more.which,
         receiver});
}

/// Refuses to lose more transactions than MaxLostTransactions allows.
Status checkLossLimit(const FailoverCase &c)
{
    if (const qint64 lost = std::max(c.lost, c.more.transactions);
        c.policy.mostLostTransactions >= 0 && lost > c.policy.mostLostTransactions)
        return cannotPlan(u"above-loss-limit",
                          QStringLiteral("%1 is the best replica and would lose at least %2, more than "
                                         "MaxLostTransactions allows (%3). %4"),
                          {c.successor->key().toString(), transactionsText(lost),
                           QString::number(c.policy.mostLostTransactions),
                           Phrase(u"To accept it: `baton recover %1`").arg(c.failed->key().toString())});
    return Done{};
}

/// Without a policy: refuses if the last commit may be on none of the reachable replicas.
Status checkHolders(const FailoverCase &c)
{
    // A successor that got the rest of the master's binary logs has what the master acknowledged last.
    if (c.policy.mostLostTransactions > 0 || c.terms.lessons.askedForLogs.value(c.successor->key()))
        return Done{};
    const QString master = c.failed->key().toString();
    const Phrase remedy = Phrase(u"To accept it: `baton recover %1`").arg(master);
    if (c.policy.mostLostTransactions == 0 && c.last.mayBeOnNoReplica && !c.last.discarded.isEmpty())
        return cannotPlan(u"holders-restarted",
                          QStringLiteral("what %1 acknowledged last may have been lost in the restart of %2 "
                                         "(MaxLostTransactions is 0). Bring the master back. %3"),
                          {master, serverNames(c.last.discarded), remedy});
    if (c.policy.mostLostTransactions == 0 && c.last.mayBeOnNoReplica)
        return cannotPlan(u"holders-down",
                          QStringLiteral("what %1 acknowledged last may be on replicas only that do not respond: %2 "
                                         "(MaxLostTransactions is 0). Bring one back. %3"),
                          {master, serverNames(c.last.unreachable), remedy});
    // As after a power failure. Whoever has set up lossless semi-sync prefers an outage to a loss.
    if (!c.last.allRestarted.isEmpty())
        return cannotPlan(
            u"holders-restarted",
            QStringLiteral("%1 may be the only server with its last commits, because the restart of %2 may "
                           "have discarded the relay log. Bring %1 back, or accept the loss: `baton recover %1`"),
            {master, serverNames(c.last.allRestarted)});
    return Done{};
}

Status checkProof(const FailoverCase &c)
{
    const Phrase why = whyUnproven(c);
    if (why.isEmpty())
        return Done{};
    return cannotPlan(
        u"unproven",
        u"the durability policy %1 allows no failover without proof that nothing is lost: %2. %3. To accept the loss%4: `baton recover %5`"_s,
        {toString(durabilityOf(*c.failed)->policy), why, c.last.remedy,
         c.last.allowsSecondMaster ? u", and the risk of a second master"_s : QString(), c.failed->key().toString()});
}

} // namespace

Phrase whyUnproven(const FailoverCase &c)
{
    if (!c.last.doubt.isEmpty())
        return c.last.doubt;
    for (const ServerPtr &server : {c.successor, c.donor}) {
        if (server && hasSkipped(*server))
            return skippedText(*server);
    }
    const QString successor = c.successor->key().toString();
    if (c.received.counting != c.last.needed.counting)
        return Phrase(u"%1 does not replicate by GTID").arg(successor);
    if (countMissing(c.received, c.last.needed) > 0)
        return Phrase(u"%1 cannot get %2, which another replica has received")
            .arg(successor, describeMissing(c.received, c.last.needed));
    // MariaDB also reports commits that wait for an acknowledgement. MySQL reports only those that clients can see.
    if (c.more.transactions > 0 && !c.failed->instance.version.isMariaDb())
        return Phrase(u"%1 lacks %2 that %3 had committed")
            .arg(successor, transactionsText(c.more.transactions), c.failed->key().toString());
    return {};
}

Status checkIsNotAloneForDrain(FailoverCase c)
{
    const DurabilityRecord *record = durabilityOf(*c.failed);
    if (c.terms.acceptsLoss || !record || record->phase != DurabilityPhase::Alone
        || std::ranges::none_of(c.replicas, [](const ServerPtr &one) { return mayBeSwitchedOff(*one); }))
        return Done{};
    c.last = lastCommitOf(c.cluster, *c.failed);
    return c.last.doubt.isEmpty() ? Done{} : checkProof(c);
}

Status checkLoss(const FailoverCase &c)
{
    if (c.terms.acceptsLoss)
        return Done{};
    BATON_CHECK(checkKeepsGtids(*c.failed));
    if (c.last.isManaged)
        return checkProof(c);
    BATON_CHECK(checkOldLoss(c));
    BATON_CHECK(checkLossLimit(c));
    return checkHolders(c);
}

} // namespace baton
