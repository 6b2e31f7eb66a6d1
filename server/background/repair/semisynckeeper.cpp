// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/semisynckeeper.h"

#include "model/durability/serverrecord.h"
#include "model/topology/fleetquestions.h"
#include "server/store/sql/row.h"

#include <algorithm>

namespace baton {

namespace {

constexpr int kMastersAtOnce = 4;
constexpr Duration kLookAgain = 1min;
/// The pause while too few replicas could acknowledge.
constexpr Duration kAwaiting = 3s;
/// The pause for a master without any note: its predecessors are known only a moment after its promotion.
constexpr Duration kStranger = 10s;

// The states in a note about a master. With the time since when: `waits 1797927059000000`.
const QString kWaits = QStringLiteral("waits");
const QString kOught = QStringLiteral("ought"); ///< off, while its predecessor had it on
const QString kOff = QStringLiteral("off");     ///< an operator switched it off

struct Note {
    QString server, state;
    qint64 since = 0;
};

} // namespace

SemiSyncKeeper::SemiSyncKeeper(const Clock &clock, std::function<FleetPtr()> fleet, Callbacks hands,
                               const Policy &policy)
    : m_clock(clock)
    , m_fleet(std::move(fleet))
    , m_callbacks(std::move(hands))
    , m_policy(std::make_shared<const Policy>(policy))
    , m_attempts(clock, kMastersAtOnce, "semi-sync")
{
}

void SemiSyncKeeper::tick(const Admit &admit)
{
    const auto policy = m_policy.get();
    const FleetPtr fleet = m_fleet();
    for (const ClusterPtr &cluster : std::as_const(fleet->clusters)) {
        const ServerPtr master = cluster->master();
        // A server that is promoted again must not wait for the end of the pause from its earlier time as master.
        for (const ServerPtr &server : cluster->servers) {
            if (server != master || !isInOffice(*server))
                m_attempts.isWell(server->key());
        }
        if (!master || !isInOffice(*master) || durabilityOf(*master) || !master->instance.semiSync.available
            || !clusterMatches(policy->recoverMasterFilters, cluster->name, cluster->alias, cluster->formerNames))
            continue;
        // A master with semi-sync is only noted, for its successors, so its downtime or maintenance does not matter.
        if (!admit(AutoAction::SemiSyncRepair, master->instance.semiSync.masterEnabled ? InstanceKey() : master->key()))
            continue;
        m_attempts.begin(master->key(),
                         [this, master, before = cluster->formerNames] { return seeTo(*master, before); });
    }
}

/// `before`: the masters of its cluster before it.
Attempts::End SemiSyncKeeper::seeTo(const Server &master, const QStringList &before) const
{
    const QString name = master.key().toString();
    Note newest;
    for (const QString &server : QStringList{name} + before) {
        const QString text = m_callbacks.noted(server);
        const qint64 since = text.section(u' ', 1).toLongLong();
        if (since > newest.since)
            newest = {server, text.section(u' ', 0, 0), since};
    }
    const auto note = [&](const QString &state) -> Attempts::End {
        const Status noted = m_callbacks.note(name, state + u' ' + QString::number(toMicroseconds(m_clock.wall())));
        return {state == kOught ? kAwaiting : kLookAgain, noted.ok() ? QString() : noted.error().message};
    };
    bool isOwn = newest.server == name;
    // A note from an earlier time as master counts as a predecessor's: semi-sync was switched off when the server became a replica.
    if (isOwn && newest.state == kWaits) {
        const Result<std::optional<Wall>> promoted = m_callbacks.promoted(master.key());
        if (!promoted.ok())
            return {kLookAgain, promoted.error().message};
        isOwn = !*promoted || toMicroseconds(**promoted) < newest.since;
    }
    const SemiSync &semiSync = master.instance.semiSync;
    if (semiSync.masterEnabled)
        return isOwn && newest.state == kWaits ? Attempts::End{kLookAgain} : note(kWaits);
    if (newest.state.isEmpty()) {
        const bool isEnforced = semiSync.priority > 0 && m_callbacks.promoted(master.key()).valueOr(std::nullopt);
        return isEnforced ? note(kOught) : Attempts::End{kStranger};
    }
    if (newest.state == kOff)
        return {kLookAgain};
    if (!isOwn)
        return note(kOught);
    // lostSemiSync misses the restart of a new master that still has its source.
    const Wall started = m_clock.wall() - std::chrono::seconds(master.instance.uptimeSeconds);
    if (newest.state == kWaits)
        return note(master.observation.past.lostSemiSync || toMicroseconds(started) > newest.since ? kOught : kOff);
    if (semiSync.clients < std::max(1, semiSync.waitForReplicaCount))
        return {kAwaiting};
    const Status done = m_callbacks.switchOn(master.key());
    return {kAwaiting,
            done.ok() ? QString()
                      : QStringLiteral("%1 does not wait for acknowledgements, as its predecessor did: %2")
                            .arg(name, done.error().message)};
}

} // namespace baton
