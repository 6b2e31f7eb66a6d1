// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/repairer.h"

#include "model/assessment/replicationtrouble.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/failover/stragglers.h"
#include "model/planning/repair/repairplan.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A rejoin can become a rebuild, which keeps its thread for hours. So the other repairs have their own.
constexpr int kRejoinsAtOnce = 4, kRepairsAtOnce = 16;
/// Baton cannot see every fault end, such as one between two servers. It must still act within a minute.
constexpr Duration kLongestPause = 30s;

Attempts::End endOfRepair(const Status &done, const QString &consequence)
{
    return {kLongestPause, done.ok() ? QString() : u"%1: %2"_s.arg(consequence, done.error().message)};
}

} // namespace

Repairer::Repairer(Parts parts, const Policy &policy)
    : m_parts(std::move(parts))
    , m_policy(std::make_shared<const Policy>(policy))
    , m_attempts(m_parts.clock, kRejoinsAtOnce, "repair", kRepairsAtOnce)
{
}

void Repairer::tick(const Admit &admit)
{
    const auto policy = m_policy.get();
    const FleetPtr fleet = m_parts.fleet();
    const QHash<InstanceKey, QList<RepairNeed>> before = std::exchange(m_needs, {});
    QHash<InstanceKey, QString> failing;
    for (const ServerPtr &server : fleet->servers) {
        const InstanceKey &key = server->key();
        QList<RepairNeed> needs = repairNeedsOf(*fleet, *server, *policy);
        if (needs.isEmpty())
            continue;
        m_needs.insert(key, needs);
        if (needs != before.value(key))
            m_attempts.isWell(key);
        // A stored repair is also reviewed while it may not be carried out, so that an obsolete one is dropped.
        needs.removeIf([&](const RepairNeed &need) {
            return !admit(need.kind == RepairKind::Stored ? AutoAction::Durability : actionOf(need.kind), key);
        });
        if (needs.isEmpty())
            continue;
        if (const QString trouble = m_attempts.lastingTrouble(key); !trouble.isEmpty())
            failing.insert(key, trouble);
        m_attempts.begin(
            key, [this, key, needs, admit] { return attemptAll(key, needs, admit); },
            needs.first().kind == RepairKind::Rejoin ? Attempts::Urgency::Ordinary : Attempts::Urgency::Urgent);
    }
    m_failing.set(std::make_shared<const QHash<InstanceKey, QString>>(std::move(failing)));
}

/// The trouble of a later repair counts, because it is the more likely cause of an earlier one's.
Attempts::End Repairer::attemptAll(const InstanceKey &server, const QList<RepairNeed> &needs, const Admit &admit) const
{
    std::optional<Attempts::End> all;
    for (const RepairNeed &need : needs) {
        const Attempts::End end = attempt(server, need, admit);
        if (!all || !end.trouble.isEmpty() || (all->trouble.isEmpty() && end.pause < all->pause))
            all = end;
    }
    return *all;
}

Attempts::End Repairer::attempt(const InstanceKey &server, const RepairNeed &need, const Admit &admit) const
{
    const auto order = [&](QStringView command, const InstanceKey &destination = {}) {
        return m_parts.carryOut(automaticOrder(Orderer::Baton, command.toString(), server, destination),
                                [&] { return admit(actionOf(need.kind), server); });
    };
    const QString name = server.toString(), master = need.master.toString();
    switch (need.kind) {
    case RepairKind::Rejoin:
        return endOfRepair(rejoin(server, admit), name + u" stays read-only and without a master (RejoinOldMaster)"_s);
    case RepairKind::Move:
        return endOfRepair(move(server, need.master, admit),
                           name + u" stays below a master that was replaced (RejoinOldMaster)"_s);
    case RepairKind::MoveAfterSwitchover:
        return endOfRepair(order(u"relocate", need.master), name + u" stays below the old master"_s);
    case RepairKind::RestartAfterTest:
        return endOfRepair(order(u"start-replica"),
                           u"%1 refuses the IO thread of %2, which Baton had restarted as a test"_s.arg(master, name));
    case RepairKind::ActivateSemiSync:
        return endOfRepair(order(u"enable-semi-sync-replica"),
                           name + u" has semi-sync enabled, and acknowledges nothing"_s);
    case RepairKind::EnableSemiSync:
        return endOfRepair(order(u"enable-semi-sync-master"),
                           name + u" does not wait for acknowledgements, as its predecessor did"_s);
    case RepairKind::Stored: return finishStored(server, need.master, admit);
    case RepairKind::Reconnect:
        return endOfRepair(order(kReconnectCommand), u"%1 cannot connect to %2"_s.arg(name, master));
    case RepairKind::ResetRelayLog:
        return endOfRepair(m_parts.hasDamagedRelayLog(server).valueOr(false) ? order(kRejoinCommand) : Status(Done{}),
                           name + u" has a damaged relay log"_s);
    }
    return {};
}

Status Repairer::rejoin(const InstanceKey &server, const Admit &admit) const
{
    Status done = m_parts.carryOut(automaticOrder(Orderer::RejoinOldMaster, kRejoinCommand.toString(), server),
                                   [&] { return admit(AutoAction::Rejoin, server); });
    if (!done.ok() && admit(AutoAction::Rebuild, server))
        return m_parts.rebuild(server).value_or(done);
    return done;
}

Status Repairer::move(const InstanceKey &replica, const InstanceKey &master, const Admit &admit) const
{
    const Orderer orderer = m_policy.get()->rejoinOldMaster ? Orderer::RejoinOldMaster : Orderer::Baton;
    const FleetPtr fleet = m_parts.fleet();
    const ServerPtr late = fleet->find(replica), successor = fleet->find(master);
    if (late && successor)
        BATON_CHECK(mayFollow(*late, *successor, m_parts.wasReplaced(replica)));
    BATON_CHECK(m_parts.carryOut(automaticOrder(orderer, u"relocate"_s, replica, master),
                                 [&] { return admit(AutoAction::Rejoin, replica); }));
    // A failover may have stopped its replication, and then not reached it to start it again.
    const ServerPtr moved = m_parts.fleet()->find(replica);
    const bool runs = moved && moved->instance.replication.ioThread != ThreadState::Stopped
        && moved->instance.replication.sqlThread != ThreadState::Stopped;
    if (runs)
        return Done{};
    // It belongs to the move, and a blocker does not interrupt a running action.
    return m_parts.carryOut(automaticOrder(orderer, u"start-replica"_s, replica), [] { return true; });
}

Attempts::End Repairer::finishStored(const InstanceKey &server, const InstanceKey &master, const Admit &admit) const
{
    const Result<bool> isDue = m_parts.reviewRepair(server);
    // A detached replica is a cluster of its own, which the blockers of its master would not cover.
    const FleetPtr fleet = m_parts.fleet();
    const bool isApart = fleet->clusterOf(server) != fleet->clusterOf(master);
    const auto isAdmitted = [&] {
        return admit(AutoAction::Repair, server) && (!isApart || admit(AutoAction::Repair, master));
    };
    // A blocker is no failure, which would still be reported after the blocker has ended.
    if (!isDue.valueOr(true) || !isAdmitted())
        return {2s};
    if (!isDue.ok())
        return endOfRepair(isDue.error(),
                           u"What an earlier plan could not do on %1 has to wait"_s.arg(server.toString()));
    const Status done = m_parts.carryOut(automaticOrder(Orderer::Baton, kRepairCommand.toString(), server), isAdmitted);
    if (!done.ok())
        return endOfRepair(done, u"What an earlier plan could not do on %1 has failed again"_s.arg(server.toString()));
    const ServerPtr seen = fleet->find(server);
    return {1s,
            {},
            u"%1 needs the same repair again and again. %2"_s
                .arg(server.toString(), seen ? replicationTrouble(*seen) : QString())
                .trimmed()};
}

} // namespace baton
