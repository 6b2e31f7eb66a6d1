// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/latesttakeover.h"

#include "app/models/factroles.h"
#include "app/models/recoveriesmodel.h"

namespace baton {

namespace {

constexpr LocalMs kFailoverTold = 24 * 3600 * 1000;
constexpr LocalMs kSwitchTold = 10 * 60 * 1000;

auto shownParts(const Takeover &takeover)
{
    const KnownRecovery &recovery = takeover.recovery;
    return std::tuple(recovery.uid, recovery.failedKey, recovery.successorKey, recovery.ended, recovery.acknowledged,
                      takeover.others);
}

bool isToBeTold(const KnownRecovery &recovery, LocalMs now)
{
    const bool tookOver = recovery.state == ui::RecoveryState::Succeeded && !recovery.successorKey.isEmpty()
        && recovery.successorKey != recovery.failedKey;
    const LocalMs age = now - recovery.ended.value_or(0);
    return tookOver && (recovery.acknowledged ? recovery.planned && age < kSwitchTold : age < kFailoverTold);
}

/// Whether an operator has acknowledged a later failover of the same cluster.
bool isSuperseded(const KnownRecovery &recovery, const FleetState &state)
{
    return std::any_of(state.recoveries.cbegin(), state.recoveries.cend(), [&](const KnownRecovery &later) {
        if (!later.acknowledged || later.planned || later.ended <= recovery.ended)
            return false;
        const KnownServerPtr master = state.find(later.successorKey);
        return master && concerns(recovery, state, state.clusterOf(*master));
    });
}

} // namespace

bool operator==(const Takeover &a, const Takeover &b)
{
    return shownParts(a) == shownParts(b);
}

std::optional<Takeover> latestTakeover(const FleetState &state, LocalMs now)
{
    std::optional<Takeover> latest;
    int count = 0;
    const auto weight = [](const Takeover &one) { return std::tuple(!one.recovery.acknowledged, one.recovery.ended); };
    for (const KnownRecovery &recovery : state.recoveries) {
        if (!isToBeTold(recovery, now) || isSuperseded(recovery, state))
            continue;
        const Takeover one{recovery, 0};
        ++count;
        if (!latest || weight(one) > weight(*latest))
            latest = one;
    }
    if (latest)
        latest->others = count - 1;
    return latest;
}

QVariant LatestTakeover::endedMs() const
{
    return orNull(m_told.recovery.ended);
}

void LatestTakeover::refresh(const Changes &)
{
    const Takeover fresh = latestTakeover(fleet(), store() ? store()->now() : 0).value_or(Takeover());
    if (std::exchange(m_told, fresh) != fresh)
        Q_EMIT changed();
}

} // namespace baton
