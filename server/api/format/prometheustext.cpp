// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/format/prometheustext.h"

#include "model/topology/drainedservers.h"
#include "model/topology/fleetquestions.h"
#include "server/recovery/findingviews.h"

#include <map>
#include <prometheus/metric_family.h>
#include <prometheus/text_serializer.h>

namespace baton {

namespace {

class MetricFamilies
{
public:
    using Labels = std::vector<std::pair<const char *, QString>>;

    /// A counter if `name` ends in `_total`, else a gauge.
    void add(const std::string &name, const std::string &help, double value, const Labels &labels = {})
    {
        prometheus::MetricFamily &family = m_families[name];
        family.name = "baton_" + name;
        family.help = help;
        family.type = name.ends_with("_total") ? prometheus::MetricType::Counter : prometheus::MetricType::Gauge;
        prometheus::ClientMetric &metric = family.metric.emplace_back();
        metric.counter.value = metric.gauge.value = value;
        for (const auto &[label, text] : labels)
            metric.label.push_back({label, text.toStdString()});
    }

    QByteArray takeText()
    {
        std::vector<prometheus::MetricFamily> all;
        for (auto &[name, family] : m_families)
            all.push_back(std::move(family));
        return QByteArray::fromStdString(prometheus::TextSerializer().Serialize(all));
    }

private:
    std::map<std::string, prometheus::MetricFamily> m_families;
};

void addNodeMetrics(MetricFamilies &out, const NodeFacts &node)
{
    out.add("build_info", "The version of this node.", 1, {{"version", node.version}});
    out.add("node_healthy", "1 while this node can use its backend and, with raft, its log.", node.healthy);
    out.add("node_leader", "1 on the leader, which runs the recoveries.", node.isLeader);
    out.add("nodes_available", "Nodes that this one has recently had contact with, itself included.",
            double(node.available.size()));
    out.add("recoveries_disabled", "1 while automatic recoveries are switched off everywhere.", node.globallyDisabled);
    out.add("failover_brake", "1 while the failover brake is engaged.", node.brake.isEngaged());
    if (node.isRaft)
        out.add("raft_quorum", "1 while this node has a quorum and a leader.", node.noQuorum.isEmpty());
}

void addMeasureMetrics(MetricFamilies &out, const QList<Measure> &measures)
{
    static const std::map<QString, std::pair<const char *, const char *>> kShown{
        {QStringLiteral("discoveries.attempt"), {"probes_total", "Probes of servers."}},
        {QStringLiteral("discoveries.fail"), {"probes_failed_total", "Probes that got no complete response."}},
        {QStringLiteral("discoveries.instance_poll_seconds_exceeded"),
         {"probes_late_total", "Probes that took longer than InstancePollSeconds."}},
        {QStringLiteral("discoveries.queue_length"), {"probes_waiting", "Probes that wait for a thread."}},
        {QStringLiteral("recover.pending"), {"recoveries_running", "Recoveries that have begun and not ended."}},
    };
    for (const Measure &one : measures) {
        const QStringList parts = one.name.split(u'.');
        if (const auto shown = kShown.find(one.name); shown != kShown.end())
            out.add(shown->second.first, shown->second.second, double(one.value));
        else if (parts.size() == 3 && parts[0] == u"recover" && parts[2] != u"start")
            out.add("recoveries_total", "Recoveries that have ended on this node.", double(one.value),
                    {{"kind", parts[1]}, {"result", parts[2]}});
    }
}

void addServerMetrics(MetricFamilies &out, const Server &server, const QString &cluster)
{
    const MetricFamilies::Labels labels{{"cluster", cluster}, {"server", server.key().toString()}};
    const Observation &seen = server.observation;
    const Instance &instance = server.instance;
    out.add("server_downtimed", "1 while the server is in downtime.", server.marks.downtime.has_value(), labels);
    if (isExcusedByDrain(server))
        out.add("server_drained", "1 from when a drain has called the server safe to switch off, until it is back.", 1,
                labels);
    if (seen.contact == Contact::Never)
        return;
    out.add("server_up", "1 when the server responded to its last probe.", seen.valid(), labels);
    if (!seen.valid())
        return;
    out.add("server_read_only", "1 while the server is read-only.", instance.readOnly, labels);
    out.add("server_probe_seconds", "Duration of the server's last probe.",
            std::chrono::duration<double>(seen.latency).count(), labels);
    const Replication &link = instance.replication;
    if (!link.master.isValid())
        return;
    out.add("replica_running", "1 while both replication threads run.",
            link.ioThread == ThreadState::Running && link.sqlThread == ThreadState::Running, labels);
    if (instance.lagSeconds)
        out.add("replica_lag_seconds", "The replica's lag beyond its configured delay.",
                double(std::max<qint64>(0, *instance.lagSeconds - link.sqlDelay)), labels);
}

/// The alias, because a cluster's name changes with its master. A master that was replaced keeps the label of its successor.
QString clusterLabel(const FleetSnapshot &fleet, const QString &name)
{
    const ClusterPtr own = fleet.clusters.value(name);
    const ClusterPtr cluster = own ? fleet.clusters.value(own->successorCluster, own) : own;
    return cluster && !cluster->alias.isEmpty() ? cluster->alias : name;
}

void addFleetMetrics(MetricFamilies &out, const Scrape &scrape)
{
    const FleetSnapshot &fleet = *scrape.fleet;
    for (const ServerPtr &server : allServers(fleet))
        addServerMetrics(out, *server, clusterLabel(fleet, server->clusterName));
    for (const FindingView &view : withAdditionalViews(scrape.findings)) {
        const Finding &finding = view.finding;
        if (finding.code != AnalysisCode::NoProblem)
            out.add("finding", "1 for each problem of a server; gate is open, or names what blocks its recovery.", 1,
                    {{"cluster", clusterLabel(fleet, finding.facts.clusterName)},
                     {"server", finding.key().toString()},
                     {"code", toString(finding.code)},
                     {"gate", toString(view.gate.gate)}});
    }
    for (const Assessment &one : scrape.assessments)
        out.add("cluster_state", "The state that baton status shows: 0 OK, 1 WARNING, 2 NOT-READY, 3 FAILED.",
                int(ClusterState::Ok) - int(one.state()),
                {{"cluster", clusterLabel(fleet, one.cluster)}, {"server", one.cluster}});
    for (const Readiness &one : scrape.readiness) {
        const QString cluster = clusterLabel(fleet, one.clusterName);
        if (const ClusterPtr tree = fleet.clusters.value(one.clusterName); tree && isUnprotectedOnPurpose(fleet, *tree))
            out.add("cluster_unprotected_allowed",
                    "1 while a drain or rolling restart with --allow-unprotected may leave the cluster unprotected.", 1,
                    {{"cluster", cluster}, {"server", one.master.toString()}});
        out.add("cluster_ready", "1 when Baton would replace the master if it died now.", one.ready(),
                {{"cluster", cluster}, {"server", one.master.toString()}});
        const Protection &protection = one.protection;
        out.add("cluster_protected", "1 while a durability policy protects every acknowledged write.",
                protection.state == ProtectionState::Protected,
                {{"cluster", cluster},
                 {"server", one.master.toString()},
                 {"policy", toString(protection.configured)},
                 {"state", toString(protection.state)},
                 {"reason", protection.reason}});
    }
}

void addPublishingMetrics(MetricFamilies &out, const PublishingState &state)
{
    for (const QString &name : state.doubts.keys())
        out.add("published_master_in_doubt",
                "1 while Baton cannot tell which server to publish as the cluster's master.", 1, {{"cluster", name}});
    for (const DestinationState &one : state.destinations) {
        out.add("destination_pending", "Masters that have not been delivered to a store or a proxy yet.", one.pending,
                {{"destination", one.name}});
        out.add("destination_up", "0 while a store or a proxy is unavailable, or refuses a master.",
                one.trouble.isEmpty(), {{"destination", one.name}});
    }
}

} // namespace

QByteArray prometheusText(const Scrape &scrape)
{
    MetricFamilies out;
    addNodeMetrics(out, scrape.node);
    addMeasureMetrics(out, scrape.measures);
    for (const auto &[loop, count] : scrape.rounds.asKeyValueRange())
        out.add("rounds_total", "Completed rounds of the service's loops.", double(count), {{"loop", loop}});
    addFleetMetrics(out, scrape);
    addPublishingMetrics(out, scrape.publishing);
    for (const auto &[webhook, count] : scrape.pendingEvents.asKeyValueRange())
        out.add("webhooks_pending", "Events that a webhook has not accepted yet.", count, {{"webhook", webhook}});
    return out.takeText();
}

} // namespace baton
