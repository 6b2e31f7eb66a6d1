// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/claims.h"
#include "server/store/sql/database.h"

namespace baton {

/// Allows one operation for a server at a time, across all processes on a backend and all raft leaders.
///
/// An operation first stores its claim or plan, and then reads those of the others. So of two that begin together, at least one sees the
/// other and gives way. That needs no transaction, and therefore no raft command that an older node would not know.
/// Every function blocks; any thread.
class ServerClaims
{
public:
    /// After this long, the claim of a repair is ignored.
    static constexpr Duration kRepairLimit = 5min;

    ServerClaims(Database &database, const Clock &clock) : m_database(database), m_clock(clock) {}

    /// Conflict, with the holder's name, if another claim or an open plan has the server. Otherwise the claim is stored.
    /// A holder may call it again; it keeps its claim even if a failover has taken the server meanwhile.
    Status take(const Claim &claim) const;
    /// The same verdict, without storing anything.
    Status check(const Claim &claim) const;
    /// Conflict, with the holder's name, if a claim blocks the plan. It is conclusive only after the plan has been stored.
    Status check(const Plan &plan) const;
    /// Conflict, with the holder's name, if one of the servers is claimed. The claims of the holder `by` do not count.
    Status checkUnclaimed(const QList<InstanceKey> &servers, const QString &by = {}) const;
    /// The same for any claim that `isInTheWay`.
    Status refuseIf(const std::function<bool(const Claim &)> &isInTheWay) const;
    /// Releases the claims of that holder, except the one on `kept`.
    Status releaseAll(ClaimKind kind, const QString &holder, const InstanceKey &kept = {}) const;
    /// Runs `work` with all these claims, or not at all.
    Status whileHolding(const QList<Claim> &claims, const std::function<Status()> &work) const;

private:
    Result<QList<Claim>> all() const;
    Status release(const Claim &claim) const;

    Database &m_database;
    const Clock &m_clock;
};

} // namespace baton
