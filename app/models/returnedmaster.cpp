// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/returnedmaster.h"

namespace baton {

void ReturnedMaster::refresh(const Changes &)
{
    const FleetState &state = fleet();
    const auto isBack = [&](const KnownRecovery &recovery) {
        const KnownServerPtr old = state.find(recovery.failedKey);
        return recovery.state == ui::RecoveryState::Succeeded && old && old->contact == Contact::Answered
            && isLostInRecovery(old->server.marks) && !old->server.instance.replication.master.isValid()
            && state.clusterOf(*old) == m_cluster;
    };
    const auto found = std::find_if(state.recoveries.cbegin(), state.recoveries.cend(), isBack);
    const QString key = found == state.recoveries.cend() ? QString() : found->failedKey;
    m_wasSwitchover = found != state.recoveries.cend() && found->planned;
    if (std::exchange(m_key, key) != key)
        Q_EMIT keyChanged();
}

} // namespace baton
