// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/replicationfilters.h"

namespace baton {

/// One `name=rule` for each rule, in order: status and variables differ in the case of names and in the order of rules.
static QStringList rulesOf(const QString &filters)
{
    QStringList rules;
    for (const QString &filter : filters.split(QStringLiteral("; "), Qt::SkipEmptyParts)) {
        const QString name = filter.section(u'=', 0, 0).toLower();
        for (const QString &rule : filter.section(u'=', 1).split(u','))
            rules << name + u'=' + rule.trimmed();
    }
    rules.sort();
    return rules;
}

bool hasOtherFiltersThanMaster(const Cluster &cluster, const Server &replica)
{
    const ServerPtr master = replica.instance.replication.hasFilters ? cluster.master() : nullptr;
    if (!master || master->key() == replica.key())
        return false;
    const QStringList own = rulesOf(replica.instance.replication.filters);
    const Instance &top = master->instance;
    if (top.configuredFilters || top.replication.hasFilters)
        return own != rulesOf(top.configuredFilters.value_or(top.replication.filters));
    return cluster.servers.size() < 3 || std::ranges::any_of(cluster.servers, [&](const ServerPtr &other) {
               return other != master && rulesOf(other->instance.replication.filters) != own;
           });
}

bool lacksFilteredData(const Cluster &cluster, const Server &server)
{
    const Server *next = &server;
    for (int depth = 0; next != nullptr && depth < server.depth; ++depth) {
        if (hasOtherFiltersThanMaster(cluster, *next))
            return true;
        next = cluster.find(next->instance.replication.master).get();
    }
    return false;
}

} // namespace baton
