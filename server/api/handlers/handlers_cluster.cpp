// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/fleetquestions.h"
#include "model/topology/topologytext.h"
#include "server/api/handlers/handlers.h"

namespace baton {

/// The cluster that the path names, in whichever of its forms.
static Result<ClusterPtr> clusterOf(const Clusters &clusters, const ApiRequest &request)
{
    if (request.has("clusterHint"))
        return clusters.toRead(request.value("clusterHint"));
    if (request.has("clusterAlias"))
        return clusters.byAlias(request.value("clusterAlias"));
    BATON_TRY(key, request.key());
    return clusters.byMember(key);
}

static HttpReply cluster(const HandlerParts &parts, const ApiRequest &request)
{
    const auto found = clusterOf(parts.clusters, request);
    return found ? jsonReply(parts.fragments.list(found.value()->servers)) : errorReply(found.error());
}

static HttpReply clusterInfoOf(const HandlerParts &parts, const ApiRequest &request)
{
    const auto found = clusterOf(parts.clusters, request);
    return found ? jsonReply(toJson(parts.clusters.info(*found.value()))) : errorReply(found.error());
}

static HttpReply clusterNames(const HandlerParts &parts)
{
    const QList<ClusterPtr> all = parts.clusters.all();
    if (all.isEmpty())
        return jsonReply("null");
    return jsonReply(jsonList(all, [](JsonWriter &out, const ClusterPtr &each) { out.text(each->name); }));
}

/// Without intended delays. Empty if no reachable replica reports its lag.
static std::optional<qint64> highestLagSeconds(const Cluster &cluster)
{
    std::optional<qint64> highest;
    for (const ServerPtr &server : cluster.servers) {
        const Instance &one = server->instance;
        if (server->observation.valid() && one.isReplica() && one.lagSeconds)
            highest = std::max<qint64>(highest.value_or(0), *one.lagSeconds - one.replication.sqlDelay);
    }
    return highest;
}

static HttpReply clusterInfos(const HandlerParts &parts, const ApiRequest &request)
{
    const bool wantsLag = request.query(QStringLiteral("lag")) == u"1";
    return jsonReply(jsonList(parts.clusters.all(), [&parts, wantsLag](JsonWriter &out, const ClusterPtr &each) {
        QByteArray info = toJson(parts.clusters.info(*each));
        if (const auto lag = wantsLag ? highestLagSeconds(*each) : std::nullopt)
            info.insert(info.size() - 1, QByteArray(",\"MaxLagSeconds\":" + QByteArray::number(*lag)));
        out.raw(info);
    }));
}

static HttpReply master(const HandlerParts &parts, const ApiRequest &request)
{
    const auto found = parts.clusters.master(request.value("clusterHint"));
    return found ? jsonReply(parts.fragments.instance(found.value())) : errorReply(found.error());
}

using Draw = QString (*)(const Cluster &, const Policy &, Mono, Wall);

static HttpReply topology(const HandlerParts &parts, const ApiRequest &request, Draw draw)
{
    const auto found = clusterOf(parts.clusters, request);
    if (!found)
        return errorReply(found.error());
    const WireContext &context = parts.context();
    JsonWriter out;
    out.text(draw(*found.value(), context.policy, context.now, context.wall));
    return okReply(QStringLiteral("Topology for cluster %1").arg(found.value()->name), out.result());
}

static HttpReply oscReplicasOf(const HandlerParts &parts, const ApiRequest &request)
{
    const auto found = clusterOf(parts.clusters, request);
    if (!found)
        return errorReply(found.error());
    return jsonReply(parts.fragments.list(oscReplicas(*found.value(), parts.context().policy)));
}

static HttpReply downtimed(const HandlerParts &parts, const ApiRequest &request)
{
    QString name;
    if (request.has("clusterHint")) {
        const auto found = clusterOf(parts.clusters, request);
        if (!found)
            return errorReply(found.error());
        name = found.value()->name;
    }
    return jsonReply(parts.fragments.list(downtimedServers(*parts.fleet.fleet(), name)));
}

void bindClusterHandlers(Api &api, const HandlerParts &parts)
{
    api.bind(OperationId::Cluster, atOnce([parts](const ApiRequest &r) { return cluster(parts, r); }));
    api.bind(OperationId::ClusterInfo, atOnce([parts](const ApiRequest &r) { return clusterInfoOf(parts, r); }));
    api.bind(OperationId::Clusters, atOnce([parts](const ApiRequest &) { return clusterNames(parts); }));
    api.bind(OperationId::ClustersInfo, atOnce([parts](const ApiRequest &r) { return clusterInfos(parts, r); }));
    api.bind(OperationId::Master, atOnce([parts](const ApiRequest &r) { return master(parts, r); }));
    api.bind(OperationId::Masters, atOnce([parts](const ApiRequest &) {
                 return jsonReply(parts.fragments.listOrNull(parts.clusters.masters()));
             }));
    api.bind(OperationId::Topology, atOnce([parts](const ApiRequest &r) { return topology(parts, r, drawTopology); }));
    api.bind(OperationId::TopologyTags,
             atOnce([parts](const ApiRequest &r) { return topology(parts, r, drawTopologyTags); }));
    api.bind(OperationId::ClusterOscReplicas, atOnce([parts](const ApiRequest &r) { return oscReplicasOf(parts, r); }));
    api.bind(OperationId::Downtimed, atOnce([parts](const ApiRequest &r) { return downtimed(parts, r); }));
    api.bind(OperationId::TopologyTabulated,
             atOnce([parts](const ApiRequest &r) { return topology(parts, r, drawTopologyTabulated); }));
}

} // namespace baton
