// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/groups.h"

#include <algorithm>

namespace baton {

QHash<QString, InstanceKey> groupHeads(const QHash<InstanceKey, ServerPtr> &servers)
{
    QHash<QString, QList<ServerPtr>> groups;
    QSet<InstanceKey> present;
    QHash<InstanceKey, int> votes;
    for (const ServerPtr &server : servers) {
        const Group &group = server->instance.group;
        if (server->instance.belongsToGroup())
            groups[group.id()] << server;
        if (!server->observation.valid() || !group.isOnline())
            continue;
        present << server->key();
        present.unite({group.members.cbegin(), group.members.cend()});
        if (group.singlePrimary)
            ++votes[group.primary];
    }
    const auto rank = [&](const ServerPtr &server) {
        const Group &group = server->instance.group;
        const InstanceKey &key = server->key();
        const bool hasSource = !group.singlePrimary && server->instance.isReplica();
        return std::tuple(!group.isMember(), !hasSource, -votes.value(key), group.memberRole != u"PRIMARY",
                          !present.contains(key), server->clusterName != key.toString(), key);
    };
    QHash<QString, InstanceKey> heads;
    for (const auto &[id, members] : groups.asKeyValueRange()) {
        const auto best = std::min_element(members.cbegin(), members.cend(),
                                           [&](const ServerPtr &a, const ServerPtr &b) { return rank(a) < rank(b); });
        if ((*best)->instance.group.isMember())
            heads.insert(id, (*best)->key());
    }
    return heads;
}

bool isGroupReachable(const Cluster &cluster, const Instance &member)
{
    return std::any_of(cluster.servers.cbegin(), cluster.servers.cend(), [&member](const ServerPtr &server) {
        const Contact contact = server->observation.contact;
        return server->instance.group.id() == member.group.id() && contact != Contact::Unreachable
            && contact != Contact::Hanging;
    });
}

Status checkOutsideGroup(const Instance &server)
{
    if (!server.belongsToGroup())
        return Done{};
    const Phrase text = server.topologyKind() == TopologyKind::Galera
        ? Phrase(u"%1 is a node of a Galera cluster, which chooses its writable servers itself")
        : Phrase(
            u"%1 is configured for Group Replication (group_replication_group_name), which elects its primary itself");
    return Error{ErrorCode::Conflict, text.arg(server.key.toString())};
}

} // namespace baton
