// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/stragglers.h"

#include "model/durability/masterchange.h"
#include "model/planning/claims.h"
#include "model/planning/failover/restartingreplicas.h"
#include "model/planning/failover/stragglers.h"

namespace baton {

static constexpr int kMovesAtOnce = 4;
/// The pause between two attempts: longer than a move takes. An operator may have to remove what is in the way.
static constexpr Duration kNextMove = 1min;

Stragglers::Stragglers(const Clock &clock, std::function<FleetPtr()> fleet, Callbacks hands)
    : m_fleet(std::move(fleet))
    , m_callbacks(std::move(hands))
    , m_attempts(clock, kMovesAtOnce, "stragglers")
{
}

void Stragglers::tick(const Admit &admit)
{
    const FleetPtr fleet = m_fleet();
    for (const ServerPtr &server : fleet->servers) {
        if (masterToReattachTo(*fleet, *server) && admit(AutoAction::Durability, server->key()))
            reattach(server->key());
        if ((!m_on && !hasMissedFailover(*server)) || !claimHolder(*server, ClaimKind::Restart).isEmpty())
            continue;
        const ServerPtr master = masterMissedBy(*fleet, *server);
        if (!master) {
            if (server->instance.replicaRunning())
                m_attempts.isWell(server->key());
            continue;
        }
        if (!admit(AutoAction::Rejoin, server->key()))
            continue;
        m_attempts.begin(server->key(), [this, replica = server->key(), master = master->key()]() -> Attempts::End {
            const Status done = move(replica, master);
            return {kNextMove,
                    done.ok() ? QString()
                              : QStringLiteral("%1 stays below a master that was replaced (RejoinOldMaster): %2")
                                    .arg(replica.toString(), done.error().message)};
        });
    }
}

void Stragglers::reattach(const InstanceKey &replica)
{
    m_attempts.begin(replica, [this, replica]() -> Attempts::End {
        const Status done = m_callbacks.carryOut(QStringLiteral("reattach-replica-master-host"), replica, {});
        return {5s,
                done.ok() ? QString()
                          : QStringLiteral("%1 is still detached after a failover was rolled back: %2")
                                .arg(replica.toString(), done.error().message)};
    });
}

Status Stragglers::move(const InstanceKey &replica, const InstanceKey &master) const
{
    const FleetPtr fleet = m_fleet();
    const ServerPtr late = fleet->find(replica);
    const ServerPtr successor = fleet->find(master);
    if (late && successor)
        BATON_CHECK(mayFollow(*late, *successor, m_callbacks.wasReplaced(replica)));
    BATON_CHECK(m_callbacks.carryOut(QStringLiteral("relocate"), replica, master));
    // A failover may have stopped its replication, and then not reached it to start it again.
    const ServerPtr moved = m_fleet()->find(replica);
    const bool runs = moved && moved->instance.replication.ioThread != ThreadState::Stopped
        && moved->instance.replication.sqlThread != ThreadState::Stopped;
    return runs ? Status(Done{}) : m_callbacks.carryOut(QStringLiteral("start-replica"), replica, {});
}

} // namespace baton
