// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/brakekeeper.h"

#include "server/core/log.h"
#include "server/store/recoveries/recoveryquestions.h"
#include "server/store/tables/audittable.h"
#include "server/store/tables/pausetable.h"

namespace baton {

using namespace Qt::StringLiterals;

BrakeKeeper::BrakeKeeper(Parts parts, const Policy &policy)
    : m_parts(std::move(parts))
    , m_policy(std::make_shared<const Policy>(policy))
{
}

GateVerdict BrakeKeeper::admit(const Finding &finding)
{
    const auto policy = m_policy.get();
    if (policy->brakeMasters == 0)
        return {};
    const std::lock_guard lock(m_checking);
    const Result<GateVerdict> verdict = check(finding, *policy);
    if (verdict)
        return *verdict;
    return {Gate::BackendUnavailable, verdict.error().within(u"the failover brake"_s).message, {}};
}

Result<GateVerdict> BrakeKeeper::check(const Finding &finding, const Policy &policy)
{
    const Facts &facts = finding.facts;
    BATON_TRY(brake, PauseTable(m_parts.database).brake());
    if (brake.holds(facts.clusterName, facts.formerClusterNames))
        return brakedBy(brake, facts.clusterAlias);
    // The fleet is read before the recoveries: a master that is being replaced is then in one of the two.
    const FleetPtr fleet = m_parts.fleet();
    const ServerPtr master = fleet->find(finding.key());
    if (brake.isEngaged() || !master || recoveryClassOf(finding.code) != RecoveryClass::Master
        || isDrilled(*master, failedAt(*master)))
        return GateVerdict{};
    const Wall failed = failedAt(*master);
    BATON_TRY(failovers, RecoveryQuestions(m_parts.database).ofMastersSince(failed - policy.brakeWindow));
    MasterFailures failures = masterFailures(*fleet, failovers);
    failures.insert(master->key(), failed);
    const QList<InstanceKey> group = failedTogether(master->key(), failures, policy.brakeWindow, brake.lastReleased);
    if (group.size() <= policy.brakeMasters)
        return GateVerdict{};
    BATON_TRY(engaged, engage(group, policy));
    return brakedBy(engaged, facts.clusterAlias);
}

Result<FailoverBrake> BrakeKeeper::engage(const QList<InstanceKey> &failed, const Policy &policy)
{
    constexpr qsizetype kMostNamed = 20;
    const Wall now = m_parts.clock.wall();
    const Outcome outcome = m_parts.decisions.submit(
        decision::putKeyValues(m_parts.nodeHost, now, {PauseTable::engageRow(now, failed.size())}));
    if (!outcome.applied())
        return Error{ErrorCode::Storage, outcome.message};
    QStringList names;
    for (const InstanceKey &key : failed.mid(0, kMostNamed))
        names << key.toString();
    if (failed.size() > kMostNamed)
        names << u"and %1 more"_s.arg(failed.size() - kMostNamed);
    const AuditEntry entry{0,
                           now,
                           u"engage-failover-brake"_s,
                           {},
                           {},
                           u"%1 masters failed within %2: %3"_s.arg(
                               QString::number(failed.size()), toHumanText(policy.brakeWindow), names.join(u", "))};
    logError(u"The failover brake is engaged, and no automatic recovery starts. %1. Check the network, then run "
             "`baton release-failover-brake CLUSTER`, or give '*' for all clusters."_s.arg(entry.message));
    if (const Status added = AuditTable(m_parts.database).add(entry); !added)
        logError(u"Cannot add the failover brake to the audit: "_s + added.error().message);
    m_parts.events.publish(event::AuditAdded{{now, entry.type, {}, {}, entry.message}});
    return FailoverBrake{now, failed.size(), {}, {}};
}

} // namespace baton
