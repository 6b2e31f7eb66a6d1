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
                      takeover.heldKey, takeover.others);
}

/// The master whose recovery waits for the acknowledgement of this one. Dead intermediate masters do not count: writes go on.
QString heldBy(const KnownRecovery &recovery, const FleetState &state)
{
    for (const KnownFinding &finding : state.findings) {
        const KnownServerPtr server = state.find(finding.key);
        if (server && finding.gate == ui::Gate::AntiFlapping && !finding.code.contains(u"Intermediate")
            && concerns(recovery, state, state.clusterOf(*server)))
            return finding.key.toString();
    }
    return {};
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
    const auto weight = [](const Takeover &one) {
        return std::tuple(!one.heldKey.isEmpty(), !one.recovery.acknowledged, one.recovery.ended);
    };
    for (const KnownRecovery &recovery : state.recoveries) {
        if (!isToBeTold(recovery, now))
            continue;
        const Takeover one{recovery, recovery.acknowledged ? QString() : heldBy(recovery, state), 0};
        if (one.heldKey.isEmpty() && isSuperseded(recovery, state))
            continue;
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
