// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/layout/plannedtree.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

InstanceKey presentSourceOf(const KnownServer &known)
{
    const Instance &instance = known.server.instance;
    return instance.isReplica() ? instance.replication.master : InstanceKey();
}

PlannedTree::PlannedTree(const QVariantList &servers, const FleetState &state, const QString &cluster)
{
    if (servers.isEmpty())
        return;
    for (const QVariant &one : servers) {
        const QVariantMap server = one.toMap();
        const KnownServerPtr known = state.find(server[u"server"_s].toString());
        if (!known)
            continue;
        const InstanceKey source = InstanceKey::fromString(server[u"source"_s].toString()).valueOr({});
        m_servers.insert(
            known->key(),
            {source, server[u"depth"_s].toInt() == 0, server[u"readOnly"_s].toBool(), server[u"moved"_s].toBool()});
        m_sources << source;
        m_isReached &= presentSourceOf(*known) == source;
    }
    bool isOfCluster = false;
    const QSet<InstanceKey> members = state.members.value(cluster);
    for (const InstanceKey &key : members) {
        const InstanceKey source = presentSourceOf(*state.find(key));
        const bool stays = m_servers.contains(key);
        isOfCluster |= stays;
        if (stays && members.contains(source) && !m_servers.contains(source) && !m_sources.contains(source))
            m_leaving << source;
        else if (!stays && m_servers.contains(source))
            m_leaving << key;
    }
    m_isReached &= m_leaving.isEmpty();
    if (!isOfCluster || (m_leaving.isEmpty() && std::ranges::none_of(m_servers, &Planned::moved)))
        *this = {};
}

InstanceKey PlannedTree::sourceOf(const KnownServer &known) const
{
    if (const auto planned = m_servers.constFind(known.key()); planned != m_servers.cend())
        return planned->source;
    return m_leaving.contains(known.key()) ? InstanceKey() : presentSourceOf(known);
}

QString PlannedTree::moveOf(const InstanceKey &key) const
{
    if (m_leaving.contains(key))
        return u"leaves"_s;
    const Planned planned = m_servers.value(key);
    if (!planned.moved)
        return {};
    return planned.source.isValid() ? u"source"_s : u"master"_s;
}

ServerFacts PlannedTree::foreseen(ServerFacts facts) const
{
    using namespace ui;
    if (m_leaving.contains(facts.key)) {
        facts.role = ServerRole::Orphan;
        facts.roles.clear();
    }
    const auto planned = m_servers.constFind(facts.key);
    if (planned == m_servers.cend())
        return facts;
    facts.severity = Severity::Ok;
    facts.label = {};
    facts.roles.removeIf([](const QString &role) { return !role.contains(u"drain"); });
    facts.readOnly = planned->readOnly;
    if (facts.group.isEmpty() && planned->isRoot)
        facts.role = m_servers.contains(planned->source) ? ServerRole::CoMaster : ServerRole::Master;
    else if (facts.group.isEmpty())
        facts.role = m_sources.contains(facts.key) ? ServerRole::Intermediate : ServerRole::Replica;
    if (planned->moved && facts.state < ServerState::Refusing) { // its present link ends
        facts.state = ServerState::Ok;
        facts.errorNumber = 0;
        facts.lagSeconds.reset();
        facts.downtimed = facts.downtimed && !facts.lostInRecovery; // a rejoin ends the failover's downtime
        facts.lostInRecovery = false;
    }
    return facts;
}

} // namespace baton
