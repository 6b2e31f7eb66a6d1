// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What MasterPublisher tells the assessment, drains and jobs about the proxies and stores.
#include "server/background/publishing/masterpublisher.h"

#include "model/text/quotedtext.h"
#include "model/topology/drainedservers.h"

namespace baton {

QList<ProxyFacts> MasterPublisher::wrongRoutes(const Cluster &cluster) const
{
    QList<ProxyFacts> wrong;
    if (!m_parts.leads())
        return wrong;
    const QString name = cluster.alias.isEmpty() ? cluster.name : cluster.alias;
    const std::lock_guard lock(m_mutex);
    QHash<QString, QString> troubleByHost; // a proxy that is down is named once, not for its readers too
    for (const auto &destination : m_destinations) {
        if (isOnDrainedHost(*destination))
            continue;
        const QString &host = destination->spec().host;
        for (const DestinationState &state : destination->states()) {
            const QString trouble = state.troubleByName.value(name);
            if (!trouble.isEmpty() && !host.isEmpty() && std::exchange(troubleByHost[host], trouble) == trouble)
                continue;
            if (!trouble.isEmpty())
                wrong << ProxyFacts{state.name, trouble};
            else if (m_doubts.contains(name) && destination->spec().serves(name))
                wrong << ProxyFacts{
                    state.name,
                    QStringLiteral("it is left as it is, because %1. Once only the right master is writable, run "
                                   "`baton submit-masters-to-kv-stores %2`")
                        .arg(m_doubts.value(name), shellWord(name))};
        }
    }
    return wrong;
}

bool MasterPublisher::isDrained(const InstanceKey &master, const InstanceKey &server) const
{
    const std::lock_guard lock(m_mutex);
    for (const PublishedMaster &entry : m_wanted.entries) {
        const auto mayRead = [&](const auto &destination) {
            return !isOnDrainedHost(*destination) && destination->mayReadFrom(entry.name, server);
        };
        if (entry.master == master
            && (entry.readers.contains(server) || std::any_of(m_destinations.cbegin(), m_destinations.cend(), mayRead)))
            return false;
    }
    return isPublished(master);
}

QString MasterPublisher::pendingRoute(const Cluster &cluster) const
{
    if (const QList<ProxyFacts> wrong = wrongRoutes(cluster); !wrong.isEmpty())
        return QStringLiteral("%1: %2").arg(wrong.first().name, wrong.first().error);
    const PublishedMaster wanted{cluster.alias.isEmpty() ? cluster.name : cluster.alias, cluster.master()->key()};
    const std::lock_guard lock(m_mutex);
    QList<InstanceKey> leaving; // isDrained() speaks of the published readers
    for (const ServerPtr &server : cluster.servers) {
        if (drainPhaseOf(*server) == DrainPhase::Draining && server->key() != wanted.master
            && !m_readers.value(wanted.name).contains(server->key()))
            leaving << server->key();
    }
    for (const auto &destination : m_destinations) {
        const DestinationSpec &spec = destination->spec();
        if (isOnDrainedHost(*destination) || !spec.serves(wanted.name))
            continue;
        if (!destination->awaitApplied(wanted, {}))
            return QStringLiteral("%1 does not lead to %2 yet").arg(spec.name, wanted.master.toString());
        for (const InstanceKey &server : spec.needsProxyEntries() ? leaving : QList<InstanceKey>()) {
            if (const Status drained = destination->checkDrained(wanted.name, server); !drained)
                return QStringLiteral("%1: %2").arg(spec.name, drained.error().message);
        }
    }
    return {};
}

QString MasterPublisher::obstacleToReads(const Cluster &cluster, const InstanceKey &server) const
{
    const std::lock_guard lock(m_mutex);
    for (const auto &destination : m_destinations) {
        const Status may = destination->checkMayRead(cluster.alias.isEmpty() ? cluster.name : cluster.alias, server);
        if (!may && !isOnDrainedHost(*destination))
            return QStringLiteral("%1: %2").arg(destination->spec().name, may.error().message);
    }
    return {};
}

void MasterPublisher::setDrainedHosts(const QStringList &hosts)
{
    const std::lock_guard lock(m_mutex);
    m_drainedHosts = hosts;
}

bool MasterPublisher::isOnDrainedHost(const DestinationSync &destination) const
{
    return m_drainedHosts.contains(destination.spec().host, Qt::CaseInsensitive);
}

} // namespace baton
