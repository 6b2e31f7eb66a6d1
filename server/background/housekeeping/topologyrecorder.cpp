// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/topologyrecorder.h"

#include "server/core/log.h"

namespace baton {

void TopologyRecorder::tick(const FleetSnapshot &fleet, bool records)
{
    const Status recorded = records ? record(fleet) : Done{};
    if (!records || !recorded.ok())
        m_recorded.reset();
    if (!std::exchange(m_hasFailed, !recorded.ok()) && m_hasFailed)
        logWarning(QStringLiteral("Changes of the topology cannot be recorded: %1").arg(recorded.error().message));
}

Status TopologyRecorder::record(const FleetSnapshot &fleet)
{
    if (fleet.servers.isEmpty()) // they may not have been read yet
        return Done{};
    if (!m_recorded) {
        BATON_TRY(newest, m_table.newest());
        m_recorded = std::move(newest);
    }
    if (const QList<TopologyChange> changes = changesSince(*m_recorded, fleet, m_clock.wall()); !changes.isEmpty()) {
        BATON_CHECK(m_table.add(changes));
        for (const TopologyChange &change : changes)
            m_recorded->insert(change.key, change);
    }
    if (m_clock.now() < m_nextPurge)
        return Done{};
    m_nextPurge = m_clock.now() + 1h;
    BATON_TRY(hasMore, m_table.purge(m_clock.wall() - m_keep.load()));
    if (hasMore)
        m_nextPurge = kNever;
    return Done{};
}

} // namespace baton
