// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/feed/feedsource.h"

#include "model/json/jsontext.h"
#include "model/json/recoveryjson.h"
#include "model/topology/serverstatus.h"
#include "server/usecases/json/detailsjson.h"
#include "server/usecases/json/recordjson.h"

namespace baton {

/// The members of the object that was written.
static QByteArray members(JsonWriter &out)
{
    out.endObject();
    const QByteArray &whole = out.result();
    return whole.sliced(1, whole.size() - 2);
}

void FeedMessages::writeServer(JsonWriter &out, const ServerPtr &server) const
{
    out.beginObject();
    out.name("instance");
    out.raw(m_fragments.instance(server));
    out.name("observation");
    writeObservation(out, server->observation, m_context().now);
    out.name("marks");
    writeMarks(out, server->marks);
    out.name("details");
    writeDetails(out, server->instance);
    out.endObject();
}

void FeedMessages::writeCluster(JsonWriter &out, const Cluster &cluster) const
{
    write(out, m_clusters.info(cluster));
}

/// Whether a list of clusters needs no more of it than writeHealthy() gives.
static bool isPlainlyHealthy(const Server &server, const WireContext &context)
{
    const Instance &is = server.instance;
    const bool hasUsualRole = is.isReplica() ? is.readOnly && is.replicaRunning() && is.replication.sqlDelay == 0
                                             : !is.readOnly && is.replication.master.host.isEmpty();
    const Freshness freshness = freshnessOf(server.observation, context.policy, context.now, context.wall);
    Marks shown = server.marks;
    shown.record = {}; // the feed does not have it
    return hasUsualRole && server.observation.contact == Contact::Answered && !server.observation.partial
        && shown == Marks() && !server.isCoMaster && !is.belongsToGroup() && !is.isMultiSource()
        && problemsOf(is, context.policy, freshness).isEmpty();
}

static void writeHealthy(JsonWriter &out, const Server &server)
{
    const Instance &is = server.instance;
    out.beginArray();
    out.text(is.key.host);
    out.number(qint64(is.key.port));
    out.text(is.replication.master.host);
    out.number(qint64(is.replication.master.port));
    is.lagSeconds ? out.number(*is.lagSeconds) : out.null();
    out.text(is.alias);
    out.text(is.dataCenter);
    out.text(server.clusterName);
    out.endArray();
}

QByteArray FeedMessages::detailsOf(const QString &clusterName) const
{
    const ClusterPtr cluster = m_fleet.fleet()->clusters.value(clusterName);
    JsonWriter out;
    out.beginObject();
    out.name("instances");
    out.beginArray();
    for (const ServerPtr &server : cluster ? cluster->servers : QList<ServerPtr>())
        writeServer(out, server);
    out.endArray();
    for (const Readiness &readiness : m_fleet.readiness()) {
        if (readiness.clusterName != clusterName)
            continue;
        out.name("readiness");
        writeReadiness(out, readiness);
    }
    out.endObject();
    return out.take();
}

QByteArray FeedMessages::snapshot(bool isSummary) const
{
    const WireContext &context = m_context();
    const FleetPtr fleet = m_fleet.fleet();
    JsonWriter out;
    out.beginObject();
    out.text("at", toIsoText(context.wall));
    QList<ServerPtr> healthy;
    out.name("instances");
    out.beginArray();
    for (const ServerPtr &server : fleet->servers) {
        if (isSummary && isPlainlyHealthy(*server, context))
            healthy << server;
        else
            writeServer(out, server);
    }
    out.endArray();
    if (isSummary) {
        out.name("healthy");
        out.beginArray();
        for (const ServerPtr &server : std::as_const(healthy))
            writeHealthy(out, *server);
        out.endArray();
    }
    out.name("clusters");
    out.beginArray();
    for (const ClusterPtr &cluster : m_clusters.all())
        writeCluster(out, *cluster);
    out.endArray();
    out.name("findings");
    writeFindings(out, m_fleet.findings({}), context);
    out.name("recoveries");
    out.beginArray();
    for (const RecoveryDossier &dossier : m_board.recoveries())
        writeDossier(out, dossier, context);
    out.endArray();
    out.name("readiness");
    out.beginArray();
    for (const Readiness &readiness : m_fleet.readiness())
        writeReadiness(out, readiness, isSummary);
    out.endArray();
    out.name("assessments");
    out.raw(QJsonDocument(toJson(m_fleet.assessments())).toJson(QJsonDocument::Compact));
    out.name("node");
    writeNode(out, m_node.node());
    return members(out);
}

namespace {

/// Writes what belongs to each kind of change, its kind first.
template<typename... Functions>
struct Overloaded : Functions... {
    using Functions::operator()...;
};
template<typename... Functions>
Overloaded(Functions...) -> Overloaded<Functions...>;

void kind(JsonWriter &out, QStringView word)
{
    out.text("kind", word);
}

void writeKey(JsonWriter &out, const InstanceKey &key)
{
    out.name("key");
    write(out, key);
}

void writeView(JsonWriter &out, QStringView word, const FindingView &view, const WireContext &context)
{
    kind(out, word);
    out.name("finding");
    writeFinding(out, view, context);
}

void writeRecovery(JsonWriter &out, QStringView word, const Recovery &recovery, const WireContext &context)
{
    kind(out, word);
    out.name("recovery");
    writeRecordedRecovery(out, recovery, context);
}

void writeChange(JsonWriter &out, QStringView word, const QString &uid, const Plan &plan)
{
    kind(out, word), out.text("uid", uid), out.text("by", plan.order.by), out.name("plan"), out.raw(planToJson(plan));
}

/// Writes the kinds of change for which the event itself holds everything.
void writeRecord(JsonWriter &out, const Event &event, const WireContext &context)
{
    std::visit(
        Overloaded{
            [&](const event::InstanceRemoved &e) {
                kind(out, u"instance-removed"), writeKey(out, e.key), out.text("cluster", e.clusterName);
            },
            [&](const event::ClusterRemoved &e) { kind(out, u"cluster-removed"), out.text("cluster", e.name); },
            [&](const event::FindingOpened &e) { writeView(out, u"finding-opened", e.view, context); },
            [&](const event::FindingChanged &e) { writeView(out, u"finding-changed", e.view, context); },
            [&](const event::FindingClosed &e) {
                kind(out, u"finding-closed"), writeKey(out, e.key), out.text("cluster", e.clusterName);
            },
            [&](const event::RecoveryBegun &e) {
                writeRecovery(out, u"recovery-begun", e.recovery, context), out.name("plan"),
                    out.raw(planToJson(e.plan));
            },
            [&](const event::RecoveryPlanned &e) {
                kind(out, u"recovery-planned"), out.text("uid", e.uid), out.name("plan"), out.raw(planToJson(e.plan));
            },
            [&](const event::RecoveryStep &e) {
                kind(out, u"recovery-step"), out.name("step"), writeStep(out, e.step);
            },
            [&](const event::RecoveryEnded &e) { writeRecovery(out, u"recovery-ended", e.recovery, context); },
            [&](const event::RecoveryChanged &e) { writeRecovery(out, u"recovery-changed", e.recovery, context); },
            [&](const event::ChangeBegun &e) { writeChange(out, u"plan-begun", e.uid, e.plan); },
            [&](const event::ChangeEnded &e) {
                writeChange(out, u"plan-ended", e.uid, e.plan), out.flag("successful", e.successful),
                    out.flag("undone", e.undone), out.name("errors"), writeTexts(out, e.errors);
            },
            [&](const event::MarksChanged &e) {
                kind(out, u"marks-changed"), writeKey(out, e.key), out.name("marks"), writeMarks(out, e.marks);
            },
            [&](const event::PoolChanged &e) {
                kind(out, u"pool-changed"), out.text("pool", e.pool), out.name("members"), writeKeys(out, e.members);
            },
            [&](const event::AuditAdded &e) { kind(out, u"audit"), out.name("audit"), writeAudit(out, e.line); },
            [&](const event::DowntimeChanged &e) {
                kind(out, u"downtime-changed"), writeKey(out, e.key), out.name("downtime"),
                    writeDowntime(out, e.downtime);
            },
            [&](const event::ReadinessChanged &e) {
                kind(out, u"readiness-changed"), out.name("readiness"), writeReadiness(out, e.readiness);
            },
            [&](const event::AssessmentChanged &e) {
                kind(out, u"assessment-changed"), out.name("assessment"),
                    out.raw(jsonText(toJson(e.assessment)).toUtf8());
            },
            [&](const event::AssessmentRemoved &e) {
                kind(out, u"assessment-removed"), out.text("cluster", e.clusterName);
            },
            [&](const event::NodeHealth &e) { kind(out, u"node-health"), out.name("node"), writeNode(out, e.node); },
            [](const auto &) {},
        },
        event);
}

} // namespace

QByteArray FeedMessages::change(const Event &event) const
{
    const WireContext &context = m_context();
    JsonWriter out;
    out.beginObject();
    out.text("at", toIsoText(context.wall));
    if (const auto *changed = std::get_if<event::InstanceChanged>(&event)) {
        kind(out, u"instance-changed");
        out.name("server");
        writeServer(out, changed->server);
    } else if (const auto *cluster = std::get_if<event::ClusterChanged>(&event)) {
        kind(out, u"cluster-changed");
        out.name("cluster");
        writeCluster(out, *cluster->cluster);
    } else {
        writeRecord(out, event, context);
    }
    return members(out);
}

} // namespace baton
