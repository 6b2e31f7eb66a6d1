// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/rejoiner.h"

#include "model/planning/changes/rejoining.h"

namespace baton {

namespace {

constexpr int kMostAtOnce = 4;
/// The pause between two attempts: an operator may have to remove what is in the way.
constexpr Duration kAgain = 1min;

bool isBack(const Server &server)
{
    return isLostInRecovery(server.marks) && server.observation.contact == Contact::Answered && server.instance.readOnly
        && !server.instance.isReplica();
}

/// Attempts would fail then, and their pauses would delay the rejoin after the next failover.
bool isSuccessorDown(const FleetSnapshot &fleet, const Server &server)
{
    const ServerPtr successor = successorOf(fleet, server.key());
    return successor && !successor->observation.valid();
}

} // namespace

Rejoiner::Rejoiner(const Clock &clock, std::function<FleetPtr()> fleet, Rejoin rejoin, Rebuild rebuild)
    : m_fleet(std::move(fleet))
    , m_rejoin(std::move(rejoin))
    , m_rebuild(std::move(rebuild))
    , m_attempts(clock, kMostAtOnce, "rejoin")
{
}

void Rejoiner::tick(const Admit &admit)
{
    if (!m_on)
        return;
    const FleetPtr fleet = m_fleet();
    for (const ServerPtr &server : fleet->servers) {
        if (server->instance.isReplica() || (isBack(*server) && isSuccessorDown(*fleet, *server)))
            m_attempts.isWell(server->key());
        else if (isBack(*server) && admit(AutoAction::Rejoin, server->key()))
            m_attempts.begin(server->key(), [this, admit, key = server->key()] { return rejoin(key, admit); });
    }
}

Attempts::End Rejoiner::rejoin(const InstanceKey &former, const Admit &admit)
{
    Status done = m_rejoin(former);
    if (!done.ok() && admit(AutoAction::Rebuild, former))
        done = m_rebuild(former).value_or(done);
    if (!done.ok())
        return {kAgain,
                QStringLiteral("%1 stays read-only and without a master (RejoinOldMaster): %2")
                    .arg(former.toString(), done.error().message)};
    return {kAgain};
}

} // namespace baton
