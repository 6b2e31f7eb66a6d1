// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/clusternaming.h"

#include <QRegularExpression>
#include <QSet>
#include <algorithm>
#include <tuple>

namespace baton {

QString aliasByPattern(const QMap<QString, QString> &clusterNameToAlias, const QString &clusterName)
{
    for (auto it = clusterNameToAlias.cbegin(); it != clusterNameToAlias.cend(); ++it) {
        if (const QRegularExpression pattern(it.key()); pattern.isValid() && pattern.match(clusterName).hasMatch())
            return it.value();
    }
    return {};
}

QString aliasToKeep(const QList<InstanceKey> &members, const QHash<QString, QString> &stored,
                    const QMap<QString, QString> &clusterNameToAlias)
{
    for (const InstanceKey &holder : members) {
        const QString alias = stored.value(holder.toString());
        const auto isGiven = [&](const InstanceKey &one) {
            return aliasByPattern(clusterNameToAlias, one.toString()) == alias;
        };
        if (!alias.isEmpty() && std::ranges::any_of(members, isGiven))
            return alias;
    }
    return {};
}

/// The aliases of clusters whose master was replaced, by the names that these clusters had before.
static QHash<QString, QString> inherited(const FleetSnapshot &fleet)
{
    QHash<QString, QString> aliases;
    for (const ClusterPtr &cluster : fleet.clusters) {
        for (const QString &name : cluster->formerNames)
            aliases.insert(name, cluster->alias);
    }
    return aliases;
}

QHash<QString, QString> suggestedAliases(const FleetSnapshot &fleet)
{
    const QHash<QString, QString> taken = inherited(fleet);
    QList<const Server *> voices;
    for (const ServerPtr &server : fleet.servers) {
        const QString &alias = server->instance.suggestedClusterAlias;
        if (!alias.isEmpty() && !isLostInRecovery(server->marks) && taken.value(server->clusterName) != alias)
            voices << server.get();
    }
    // Ascending: a later suggestion replaces an earlier one.
    const auto weight = [](const Server *server) {
        return std::tuple(server->observation.valid(), !server->instance.readOnly, server->instance.replicas.size(),
                          server->key());
    };
    std::sort(voices.begin(), voices.end(), [&](const Server *a, const Server *b) { return weight(a) < weight(b); });
    QHash<QString, QString> aliases;
    QHash<QString, QString> owners; // alias → cluster
    const auto give = [&](const QString &cluster, const QString &alias) {
        if (const QString owner = owners.value(alias, cluster); owner != cluster)
            aliases.remove(owner);
        owners.remove(aliases.value(cluster));
        aliases.insert(cluster, alias);
        owners.insert(alias, cluster);
    };
    for (const Server *server : std::as_const(voices))
        give(server->clusterName, server->instance.suggestedClusterAlias);
    for (auto it = fleet.clusters.cbegin(); it != fleet.clusters.cend(); ++it) {
        if (!aliases.contains(it.key()) && !owners.contains(it.key()))
            give(it.key(), it.key());
    }
    return aliases;
}

} // namespace baton
