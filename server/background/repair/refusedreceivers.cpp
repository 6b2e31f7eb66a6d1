// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/refusedreceivers.h"

#include "model/analysis/receivererror.h"

namespace baton {

static constexpr int kStartsAtOnce = 4;
static constexpr int kConnectionLost = 2013;
static constexpr Duration kNextStart = 1min;

RefusedReceivers::RefusedReceivers(const Clock &clock, std::function<FleetPtr()> fleet, Start start)
    : m_fleet(std::move(fleet))
    , m_start(std::move(start))
    , m_attempts(clock, kStartsAtOnce, "receivers")
{
}

void RefusedReceivers::tick(const Admit &admit)
{
    const FleetPtr fleet = m_fleet();
    for (const ServerPtr &server : fleet->servers) {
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
            const Status started = m_start(replica);
            return {kNextStart,
                    started.ok()
                        ? QString()
                        : QStringLiteral("%1 refuses the IO thread of %2, which Baton had restarted as a test: %3")
                              .arg(master.toString(), replica.toString(), started.error().message)};
        });
    }
}

} // namespace baton
