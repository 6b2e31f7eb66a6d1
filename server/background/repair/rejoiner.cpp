// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/rejoiner.h"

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
        if (isBack(*server) && admit(AutoAction::Rejoin, server->key()))
            m_attempts.begin(server->key(), [this, admit, key = server->key()] { return rejoin(key, admit); });
        else if (server->instance.isReplica())
            m_attempts.isWell(server->key());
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
