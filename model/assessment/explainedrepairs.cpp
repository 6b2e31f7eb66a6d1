// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/explainedrepairs.h"

#include "model/durability/serverrecord.h"
#include "model/planning/failover/restartingreplicas.h"
#include "model/planning/failover/stragglers.h"
#include "model/planning/repair/repairneeds.h"
#include "model/planning/repair/repairplan.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Phrase blockerSentence(AutoAction action, const Server &server, const FleetSnapshot &fleet, const NodeCondition &node)
{
    const Blockers blockers = blockersOf(action, blockersAt(node, fleet, server.key()));
    for (const BlockerRow &row : blockerTable()) {
        if (blockers.testFlag(row.blocker))
            return Phrase(u"Baton does not repair it by itself because of this blocker: %1 (remedy: %2).")
                .arg(row.name, row.remedy);
    }
    return {};
}

Phrase whyNoRejoinByItself(const Server &server, const FleetSnapshot &fleet, const NodeCondition &node,
                           const Policy &policy)
{
    const bool isWanted = policy.rejoinOldMaster || hasMissedFailover(server);
    return isWanted ? blockerSentence(AutoAction::Rejoin, server, fleet, node)
                    : Phrase(u"Baton does not repair it by itself, because RejoinOldMaster is off.");
}

std::optional<Explanation::Repair> repairOf(const ServerPtr &server, const FleetSnapshot &fleet,
                                            const NodeCondition &node, const Policy &policy)
{
    const QString name = server->key().toString();
    if (isFormerMasterAlone(*server))
        return Explanation::Repair{server, {}, whyNoRejoinByItself(*server, fleet, node, policy)};
    if (const ServerPtr master = masterMissedBy(fleet, *server)) {
        const Status may = mayFollow(*server, *master, false);
        return Explanation::Repair{
            server, Phrase(u"%1 has missed the failover to %2.").arg(name, master->key().toString()),
            may.ok() ? whyNoRejoinByItself(*server, fleet, node, policy) : Phrase(u"%1.").arg(may.error().message)};
    }
    const std::optional<PendingRepair> &pending = server->marks.record->repair;
    if (!pending)
        return std::nullopt;
    const Result<Plan> plan =
        planRepair(fleet, automaticOrder(Orderer::Baton, kRepairCommand.toString(), server->key()), policy, *pending);
    if (plan.ok() && plan->stages.isEmpty())
        return std::nullopt;
    return Explanation::Repair{server,
                               Phrase(u"Baton has yet to finish what an earlier plan could not do on %1.").arg(name),
                               plan.ok() ? blockerSentence(AutoAction::Repair, *server, fleet, node)
                                         : Phrase(u"That has to wait: %1.").arg(plan.error().message)};
}

} // namespace

QList<Explanation::Repair> repairsToExplain(const QList<ServerPtr> &servers, const FleetFacts &all)
{
    const NodeCondition node = conditionOf(all.node, all.policy->noop);
    QList<Explanation::Repair> repairs;
    for (const ServerPtr &server : servers) {
        std::optional<Explanation::Repair> repair = repairOf(server, *all.fleet, node, *all.policy);
        const QString failure = all.failingRepairs.value(server->key());
        if (!repair && !failure.isEmpty())
            repair = {server, {}};
        if (repair && repair->obstacle.isEmpty())
            repair->failure = failure.isEmpty() || failure.endsWith(u'.') ? failure : failure + u'.';
        if (repair)
            repairs << *repair;
    }
    return repairs;
}

} // namespace baton
