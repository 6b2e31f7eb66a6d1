// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/plans/serverclaims.h"

#include "model/json/jsontext.h"
#include "server/core/log.h"
#include "server/store/decisions/decisionlog.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

static Status storeClaimDecision(Database &database, const Decision &decision)
{
    const Outcome outcome = StoreDecisionLog(database).submit(decision);
    return outcome.applied() ? Status(Done{}) : Error{ErrorCode::Storage, outcome.message};
}

Result<QList<Claim>> ServerClaims::all() const
{
    const Wall expired = m_clock.wall() - kRepairLimit;
    QList<Claim> claims;
    BATON_CHECK(m_database.read(u"select hostname, port, tag_name, tag_value, last_updated from database_instance_tags "
                                "where tag_name like 'baton-%' order by hostname, port, tag_name"_s,
                                {}, [&](const Row &row) {
                                    const std::optional<ClaimKind> kind = claimKindOf(row.text(2));
                                    if (kind && (!isRepair(*kind) || row.time(4) > expired))
                                        claims << Claim{{row.text(0), int(row.number(1))}, *kind, row.text(3)};
                                }));
    return claims;
}

Status ServerClaims::refuseIf(const std::function<bool(const Claim &)> &isInTheWay) const
{
    BATON_TRY(claims, all());
    const auto found = std::ranges::find_if(std::as_const(claims), isInTheWay);
    return found == claims.cend() ? Status(Done{}) : claimedError(*found);
}

Status ServerClaims::check(const Claim &claim) const
{
    BATON_CHECK(refuseIf([&claim](const Claim &other) { return other.server == claim.server && other != claim; }));
    Status verdict = Done{};
    BATON_CHECK(m_database.read(u"select json from baton_plan where state = 'open'"_s, {}, [&](const Row &row) {
        const Plan plan = planFromJson(jsonFrom(row.text(0))).valueOr({});
        if (!conflicts(claim, plan))
            return;
        const QString holder = !plan.isChange() ? u"a recovery"_s
            : plan.order.by.isEmpty()           ? plan.order.command
                                                : u"%1 by %2"_s.arg(plan.order.command, plan.order.by);
        verdict = Error{ErrorCode::Conflict,
                        u"%1 is needed for %2 (%3); try again when that has ended"_s.arg(claim.server.toString(),
                                                                                         holder, plan.summary)};
    }));
    return verdict;
}

Status ServerClaims::check(const Plan &plan) const
{
    return refuseIf([&plan](const Claim &claim) { return blocks(claim, plan); });
}

Status ServerClaims::checkUnclaimed(const QList<InstanceKey> &servers, const QString &by) const
{
    return refuseIf(
        [&](const Claim &claim) { return servers.contains(claim.server) && !isOrderedByHolder(claim, by); });
}

Status ServerClaims::take(const Claim &claim) const
{
    BATON_TRY(before, all());
    BATON_CHECK(check(claim));
    // A repair writes its claim again, which renews one that a dead process has left.
    if (before.contains(claim) && !isRepair(claim.kind))
        return Done{};
    Status taken = storeClaimDecision(
        m_database, decision::putTag(claim.holder, m_clock.wall(), claim.server, claimTag(claim.kind), claim.holder));
    if (taken.ok())
        taken = check(claim);
    if (!taken.ok())
        (void)release(claim); // if this fails too, the holder's own release or the expiry ends it
    return taken;
}

Status ServerClaims::release(const Claim &claim) const
{
    return storeClaimDecision(
        m_database,
        decision::deleteTag(claim.holder, m_clock.wall(), claim.server, claimTag(claim.kind), claim.holder));
}

Status ServerClaims::releaseAll(ClaimKind kind, const QString &holder, const InstanceKey &kept) const
{
    BATON_TRY(claims, all());
    for (const Claim &claim : std::as_const(claims)) {
        if (claim.kind == kind && claim.holder == holder && claim.server != kept)
            BATON_CHECK(release(claim));
    }
    return Done{};
}

Status ServerClaims::whileHolding(const QList<Claim> &claims, const std::function<Status()> &work) const
{
    if (claims.isEmpty())
        return work();
    const Claim &claim = claims.first();
    BATON_CHECK(take(claim));
    Status done = whileHolding(claims.mid(1), work);
    if (const Status released = release(claim); !released.ok())
        logWarning(u"%1 stays claimed by %2 for up to %3: %4"_s.arg(
            claim.server.toString(), claim.holder, toHumanText(kRepairLimit), released.error().message));
    return done;
}

} // namespace baton
