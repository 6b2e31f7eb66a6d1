// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"

namespace baton {

/// The operations that change a server without a plan. A plan claims its servers by being stored.
enum class ClaimKind { Restart, Seed, SourceListRepair, EventMove };

/// Reserves a server for one operation. It is stored as a tag of the server, so every node and every snapshot has it.
struct Claim {
    InstanceKey server;
    ClaimKind kind = ClaimKind::Restart;
    QString holder; ///< the tag's value: `job 7`
    friend bool operator==(const Claim &, const Claim &) = default;
};

QString claimTag(ClaimKind kind);
std::optional<ClaimKind> claimKindOf(const QString &tag);
/// A repair takes seconds, so its claim expires by itself if its process dies.
bool isRepair(ClaimKind kind);
/// Empty if the server has no such claim.
QString claimHolder(const Server &server, ClaimKind kind);

/// The error for a request that conflicts with the claim; it names the holder and the remedy.
Error claimedError(const Claim &claim);
/// Whether the plan changes the claimed server, or relies on a server that the holder takes down.
bool conflicts(const Claim &claim, const Plan &plan);
/// False for a recovery, which takes the servers that it needs, for fencing, and for the plans of the holder.
bool blocks(const Claim &claim, const Plan &plan);
/// The order as the holder of a claim gives it for that user.
ChangeOrder orderedByHolder(ChangeOrder order, const QString &user, const QString &holder);
bool isOrderedByHolder(const Claim &claim, const QString &holder);

} // namespace baton
