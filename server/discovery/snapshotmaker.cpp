// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/snapshotmaker.h"

namespace baton {

/// Owns a snapshot, and hands in its table when the last user has released it.
class SnapshotMaker::Holder
{
public:
    Holder(FleetSnapshot snapshot, std::shared_ptr<Released> released)
        : m_snapshot(std::move(snapshot))
        , m_released(std::move(released))
    {
    }
    ~Holder()
    {
        const std::lock_guard lock(m_released->mutex);
        if (m_snapshot.version < m_released->newest.version)
            return;
        m_released->newest.version = m_snapshot.version;
        m_released->newest.servers.swap(m_snapshot.servers);
    }
    Q_DISABLE_COPY_MOVE(Holder)

    const FleetSnapshot *snapshot() const { return &m_snapshot; }

private:
    FleetSnapshot m_snapshot;
    const std::shared_ptr<Released> m_released;
};

FleetPtr SnapshotMaker::make(FleetSnapshot snapshot, const QHash<InstanceKey, ServerPtr> &servers,
                             QSet<InstanceKey> changed)
{
    constexpr size_t kMostVersionsBehind = 8;
    m_changes.push_front(std::move(changed));
    m_changes.resize(std::min(m_changes.size(), kMostVersionsBehind));
    snapshot.version = ++m_version;
    std::unique_lock lock(m_released->mutex);
    Table table = std::exchange(m_released->newest, {});
    lock.unlock();
    if (const size_t behind = m_version - table.version; behind <= m_changes.size()) {
        for (size_t i = 0; i < behind; ++i) {
            for (const InstanceKey &key : std::as_const(m_changes[i])) {
                if (const auto server = servers.constFind(key); server != servers.cend())
                    table.servers.insert(key, *server);
                else
                    table.servers.remove(key);
            }
        }
    } else {
        table.servers = servers;
        table.servers.detach();
    }
    snapshot.servers = std::move(table.servers);
    const auto holder = std::make_shared<const Holder>(std::move(snapshot), m_released);
    return {holder, holder->snapshot()};
}

} // namespace baton
