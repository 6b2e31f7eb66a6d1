// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/refusedreceivers.h"

#include "model/analysis/receivererror.h"
#include "model/durability/serverrecord.h"

namespace baton {

static constexpr int kStartsAtOnce = 4;
static constexpr int kConnectionLost = 2013;
static constexpr Duration kNextStart = 1min;

RefusedReceivers::RefusedReceivers(const Clock &clock, std::function<FleetPtr()> fleet, Start start)
    : m_fleet(std::move(fleet))
    , m_start(std::move(start))
    , m_attempts(clock, kStartsAtOnce, "receivers")
    , m_semiSync(clock, kStartsAtOnce, "acknowledge")
{
}

void RefusedReceivers::activateSemiSync(const FleetSnapshot &fleet, const Server &replica, const Admit &admit)
{
    const SemiSync &own = replica.instance.semiSync;
    if (!own.replicaEnabled || own.replicaStatus || !replica.observation.valid() || !replica.instance.replicaRunning())
        return;
    const ServerPtr master = fleet.find(replica.instance.replication.master);
    if (!master || !master->observation.valid() || !master->instance.semiSync.masterEnabled || durabilityOf(*master)
        || !admit(AutoAction::IoThreadRestart, replica.key()))
        return;
    m_semiSync.begin(replica.key(), [this, key = replica.key()]() -> Attempts::End {
        const Status done = m_start(QStringLiteral("enable-semi-sync-replica"), key);
        return {kNextStart,
                done.ok() ? QString()
                          : QStringLiteral("%1 has semi-sync enabled, and acknowledges nothing: %2")
                                .arg(key.toString(), done.error().message)};
    });
}

void RefusedReceivers::tick(const Admit &admit)
{
    const FleetPtr fleet = m_fleet();
    for (const ServerPtr &server : fleet->servers) {
        activateSemiSync(*fleet, *server, admit);
        const Replication &link = server->instance.replication;
        // A test that timed out leaves the IO thread waiting for its next attempt, a minute by default.
        const Observation &seen = server->observation;
        const bool waitsAfterTest = link.ioThread == ThreadState::Other && link.lastIoErrno == kConnectionLost
            && link.sqlThread == ThreadState::Running && seen.lastComplete - seen.receiverTested < kNextStart;
        if (seen.receiverTested == kNever || !(lacksKeyOfMaster(link) || waitsAfterTest)) {
            m_attempts.isWell(server->key());
            continue;
        }
        const ServerPtr master = fleet->find(link.master);
        if (!master || !master->observation.valid() || isLostInRecovery(master->marks)
            || !admit(AutoAction::IoThreadRestart, server->key()))
            continue;
        m_attempts.begin(server->key(), [this, replica = server->key(), master = master->key()]() -> Attempts::End {
            const Status started = m_start(QStringLiteral("start-replica"), replica);
            return {kNextStart,
                    started.ok()
                        ? QString()
                        : QStringLiteral("%1 refuses the IO thread of %2, which Baton had restarted as a test: %3")
                              .arg(master.toString(), replica.toString(), started.error().message)};
        });
    }
}

} // namespace baton
