// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/claims.h"

#include "model/planning/changes/changes.h"

#include <algorithm>
#include <array>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

struct ClaimRow {
    QStringView tag;
    QStringView refusal; ///< %1 is the server, %2 the holder
};

/// In the order of ClaimKind.
constexpr std::array kClaimRows{
    ClaimRow{u"baton-restarting", u"%1 is being restarted by %2; try again when that has ended, or abort the job"},
    ClaimRow{u"baton-seeding",
             u"%1 is being overwritten by %2. If that seed has ended, and no transfer runs there: "
             "`baton untag %1 --tag baton-seeding`"},
    ClaimRow{u"baton-repairing-sources", u"%1 is being changed by %2; try again when that has ended"},
    ClaimRow{u"baton-moving-events", u"%1 is being changed by %2; try again when that has ended"},
};

} // namespace

QString claimTag(ClaimKind kind)
{
    return kClaimRows.at(size_t(kind)).tag.toString();
}

std::optional<ClaimKind> claimKindOf(const QString &tag)
{
    const auto *row = std::ranges::find(kClaimRows, QStringView(tag), &ClaimRow::tag);
    return row == kClaimRows.end() ? std::nullopt : std::optional(ClaimKind(row - kClaimRows.begin()));
}

bool isRepair(ClaimKind kind)
{
    return kind == ClaimKind::SourceListRepair || kind == ClaimKind::EventMove;
}

QString claimHolder(const Server &server, ClaimKind kind)
{
    return server.marks.tags.isEmpty() ? QString() : server.marks.tags.value(claimTag(kind));
}

Error claimedError(const Claim &claim)
{
    return {ErrorCode::Conflict,
            kClaimRows.at(size_t(claim.kind)).refusal.toString().arg(claim.server.toString(), claim.holder)};
}

bool conflicts(const Claim &claim, const Plan &plan)
{
    return plan.stays.contains(claim.server) ? !isRepair(claim.kind) : serversOf(plan).contains(claim.server);
}

bool blocks(const Claim &claim, const Plan &plan)
{
    const bool fences = plan.order.command == kCloseCommand || plan.order.command == u"fence";
    return plan.isChange() && !fences && !isOrderedByHolder(claim, plan.order.claimHolder) && conflicts(claim, plan);
}

ChangeOrder orderedByHolder(ChangeOrder order, const QString &user, const QString &holder)
{
    order.by = QStringLiteral("%1 (%2)").arg(user, holder);
    order.claimHolder = holder;
    return order;
}

bool isOrderedByHolder(const Claim &claim, const QString &holder)
{
    return !holder.isEmpty() && holder == claim.holder;
}

} // namespace baton
