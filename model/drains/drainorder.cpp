// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainorder.h"

#include "model/jobs/job.h"
#include "model/text/quotedtext.h"

#include <QCryptographicHash>
#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

static void noteUnplacedHosts(DrainStatus &preview, const BatonHosts &baton)
{
    QStringList names;
    for (const BatonHost &host : baton.backend ? baton.nodes + QList{*baton.backend} : baton.nodes) {
        if (host.dataCenter.isEmpty())
            names << host.names.first();
    }
    names.removeDuplicates();
    if (preview.drain.selection.kind == DrainSelection::Kind::DataCenter && !names.isEmpty())
        preview.notes.append({u"drain-unplaced-nodes", {names.join(u", ")}});
}

QString shellArguments(const Drain &drain)
{
    return shellArguments(drain.selection) + u" --owner "_s + shellWord(drain.owner);
}

Phrases overlappingDrains(const Drain &drain, const QList<Drain> &all, const FleetSnapshot &fleet)
{
    const QSet<InstanceKey> selected = selectedServers(drain.selection, fleet);
    Phrases notes;
    for (const Drain &other : all) {
        if (other.id != drain.id && other.isInForce()
            && (other.selection == drain.selection || selected.intersects(selectedServers(other.selection, fleet))))
            notes.append({u"drain-shared",
                          {titleOf(other.selection), authorText(other.owner), other.reason, shellArguments(other)}});
    }
    return notes;
}

DrainStatus previewDrain(Drain ordered, const QList<Drain> &all, const FleetSnapshot &fleet, const Policy &policy,
                         const BatonHosts &baton)
{
    ordered.id = all.isEmpty() ? 1 : all.last().id + 1;
    for (const Drain &same : all) {
        if (same.selection != ordered.selection || same.owner != ordered.owner || !same.isInForce())
            continue;
        ordered.id = same.id;
        ordered.servers = same.servers;
    }
    DrainStatus preview{.drain = ordered, .why = obstacleInBaton(ordered, all, baton)};
    preview.notes = overlappingDrains(ordered, all, fleet);
    noteUnplacedHosts(preview, baton);
    const QSet<InstanceKey> off = serversGoingOff(ordered, all, fleet);
    for (const ConcernedCluster &concerned : concernedClusters(ordered.selection, fleet)) {
        DrainedCluster &cluster =
            preview.clusters.emplaceBack(forecastDrain(concerned, ordered.selection, off, fleet, policy));
        if (!cluster.changes.isEmpty() && concerned.cluster->failoverPause())
            cluster.notes.append({u"drain-paused", {cluster.title}});
        for (const InstanceKey &key : concerned.selected) {
            DrainedServer &server = preview.drain.servers[key];
            server.mayMove = key == concerned.cluster->master()->key();
            server.mayBeUnprotected = server.mayBeUnprotected || cluster.needsConsent;
        }
    }
    return preview;
}

bool hasConsent(const QList<InstanceKey> &servers, const QList<Drain> &all)
{
    return std::ranges::any_of(all, [&servers](const Drain &drain) {
        return drain.isInForce() && std::ranges::any_of(servers, [&drain](const InstanceKey &key) {
                   return drain.servers.value(key).mayBeUnprotected;
               });
    });
}

QStringList clustersLackingConsent(const DrainStatus &preview, const QList<Drain> &all)
{
    QStringList titles;
    for (const DrainedCluster &cluster : preview.clusters) {
        if (cluster.needsConsent && !hasConsent(cluster.servers, all))
            titles << cluster.title;
    }
    return titles;
}

QString hashOf(const DrainStatus &preview)
{
    QStringList lines{titleOf(preview.drain.selection)};
    for (const auto &[key, server] : preview.drain.servers.asKeyValueRange())
        lines << u"%1 %2 %3"_s.arg(key.toString()).arg(int(server.mayMove)).arg(int(server.mayBeUnprotected));
    return QString::fromLatin1(
        QCryptographicHash::hash(lines.join(u'\n').toUtf8(), QCryptographicHash::Sha256).toHex());
}

} // namespace baton
