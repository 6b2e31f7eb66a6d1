// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/fleet.h"
#include "model/topology/groups.h"

#include <algorithm>

namespace baton {

namespace {

/// The server directly above in the tree: the head of its group, or else its source.
InstanceKey parentOf(const Server &server, const QHash<QString, InstanceKey> &heads)
{
    const Instance &instance = server.instance;
    const bool isInGroup = instance.group.isMember() || (instance.belongsToGroup() && !instance.isReplica());
    const InstanceKey head = isInGroup ? heads.value(instance.group.id()) : InstanceKey{};
    return head.isValid() && head != server.key() ? head : instance.replication.master;
}

/// Upstream's ancestry: UUIDs from the root down to this server, then the group's name; unknown ones leave no gap.
QString ancestry(const QString &above, const Instance &instance)
{
    QString text = above;
    for (const QString *part : {&instance.serverUuid, &instance.group.name}) {
        if (!text.isEmpty() && !part->isEmpty())
            text += u',';
        text += *part;
    }
    return text;
}

/// Works on indexes instead of keys: the whole fleet is placed at the start and when a group changes, and hashing host names
/// would take most of that time.
class Placer
{
public:
    explicit Placer(const QHash<InstanceKey, ServerPtr> &servers)
    {
        QHash<InstanceKey, int> numbers;
        numbers.reserve(servers.size());
        for (const ServerPtr &server : servers) {
            numbers.insert(server->key(), int(m_servers.size()));
            m_servers << server.get();
        }
        const QHash<QString, InstanceKey> heads = groupHeads(servers);
        for (const Server *server : std::as_const(m_servers))
            m_parents << numbers.value(parentOf(*server, heads), kNone);
        m_states.fill(State::New, m_servers.size());
        m_placements.resize(m_servers.size());
    }

    QHash<InstanceKey, Placement> place()
    {
        for (int server = 0; server < m_servers.size(); ++server)
            placeFrom(server);
        QHash<InstanceKey, Placement> placed;
        placed.reserve(m_servers.size());
        for (int server = 0; server < m_servers.size(); ++server)
            placed.insert(m_servers.at(server)->key(), std::move(m_placements[server]));
        return placed;
    }

private:
    static constexpr int kNone = -1;
    enum class State { New, OnPath, Placed };

    /// Walks up from `start` to the first placed server, to the end, or around a ring; then places what was passed.
    void placeFrom(int start)
    {
        QList<int> path;
        int server = start;
        while (server != kNone && m_states.at(server) == State::New) {
            m_states[server] = State::OnPath;
            path << server;
            server = m_parents.at(server);
        }
        if (server != kNone && m_states.at(server) == State::OnPath) {
            const qsizetype ringBegin = path.indexOf(server);
            placeRing(path.mid(ringBegin));
            path.resize(ringBegin);
        }
        while (!path.isEmpty())
            placeBelow(path.takeLast());
    }

    /// Places one server whose parent is placed, or is not known.
    void placeBelow(int server)
    {
        const Server &placed = *m_servers.at(server);
        if (const int parent = m_parents.at(server); parent != kNone) {
            const Placement above = m_placements.at(parent);
            put(server, {above.clusterName, above.depth + 1, false, ancestry(above.ancestryUuid, placed.instance)});
        } else {
            put(server, {placed.key().toString(), 0, false, ancestry({}, placed.instance)});
        }
    }

    /// `ring` is ordered upwards: each is a replica of the next, the last of the first.
    void placeRing(const QList<int> &ring)
    {
        const int head = ringHead(ring);
        const QString name = m_servers.at(head)->key().toString();
        const bool coMasters = ring.size() == 2;
        const qsizetype headAt = ring.indexOf(head);
        QString above;
        for (qsizetype depth = 0; depth < ring.size(); ++depth) {
            const int server = ring.at((headAt - depth + ring.size()) % ring.size());
            if (coMasters)
                above = m_servers.at(m_parents.at(server))->instance.serverUuid;
            above = ancestry(above, m_servers.at(server)->instance);
            put(server, {name, int(depth), coMasters, above});
        }
    }

    /// The member that the ring's cluster is named after: one whose name a member's cluster has already, so that closing a ring renames
    /// no cluster; else the one with the smallest key.
    int ringHead(QList<int> ring) const
    {
        std::sort(ring.begin(), ring.end(),
                  [this](int a, int b) { return m_servers.at(a)->key() < m_servers.at(b)->key(); });
        for (const int member : std::as_const(ring)) {
            for (const int named : std::as_const(ring)) {
                if (m_servers.at(named)->key().toString() == m_servers.at(member)->clusterName)
                    return named;
            }
        }
        return ring.first();
    }

    void put(int server, const Placement &placement)
    {
        m_placements[server] = placement;
        m_states[server] = State::Placed;
    }

    QList<const Server *> m_servers;
    QList<int> m_parents;
    QList<State> m_states;
    QList<Placement> m_placements;
};

} // namespace

QHash<InstanceKey, Placement> placeAll(const QHash<InstanceKey, ServerPtr> &servers)
{
    return Placer(servers).place();
}

} // namespace baton
