// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/metricsjson.h"
#include "server/api/format/prometheustext.h"
#include "server/api/handlers/handlers.h"
#include "server/usecases/measures.h"

#include <QFile>

namespace baton {

namespace {

Result<qint64> secondsOf(const ApiRequest &request)
{
    bool isNumber = false;
    const qint64 seconds = request.value("seconds").toLongLong(&isNumber);
    if (!isNumber || seconds > 1'000'000'000)
        return Error{
            ErrorCode::InvalidArgument,
            QStringLiteral("Unable to generate metrics: %1 is not a number of seconds.").arg(request.value("seconds"))};
    return seconds;
}

void writeSample(JsonWriter &out, const DiscoverySample &sample)
{
    writeMoment(out, "Timestamp", sample.at);
    out.text("Hostname", sample.key.host);
    out.number("Port", sample.key.port);
    out.name("BackendLatencySeconds"), out.real(toSeconds(sample.backend));
    out.name("InstanceLatencySeconds"), out.real(toSeconds(sample.instance));
    out.name("TotalLatencySeconds"), out.real(toSeconds(sample.total));
    writeError(out, "Err", !sample.error.isEmpty());
}

void writeSample(JsonWriter &out, const QueueSample &sample)
{
    out.number("Active", sample.active);
    out.number("Queued", sample.queued);
}

void writeSample(JsonWriter &out, const BackendSample &sample)
{
    writeMoment(out, "Timestamp", sample.at);
    writeNanoseconds(out, "WaitLatency", sample.wait);
    writeNanoseconds(out, "ExecuteLatency", sample.execute);
    writeError(out, "Err", !sample.error.isEmpty());
}

void writeSample(JsonWriter &out, const FlushSample &sample)
{
    writeMoment(out, "Timestamp", sample.at);
    out.number("Instances", sample.instances);
    writeNanoseconds(out, "WaitLatency", sample.wait);
    writeNanoseconds(out, "WriteLatency", sample.write);
}

template<typename Sample>
HttpReply raw(const HandlerParts &parts, const ApiRequest &request, const SampleRing<Sample> &ring)
{
    const auto seconds = secondsOf(request);
    if (!seconds)
        return errorReply(seconds.error());
    if (seconds.value() <= 0 && std::is_same_v<Sample, DiscoverySample>)
        return errorReply(QStringLiteral("Unable to determine discovery metrics: ask for at least one second."));
    const QList<Sample> samples = ring.since(parts.context().wall - std::chrono::seconds(seconds.value()));
    if (samples.isEmpty())
        return jsonReply("null");
    return jsonReply(jsonList(samples, [](JsonWriter &out, const Sample &sample) {
        out.beginObject();
        writeSample(out, sample);
        out.endObject();
    }));
}

using Part = double Distribution::*;

void writeReal(JsonWriter &out, const QByteArray &name, double value)
{
    out.name(name.constData());
    out.real(value);
}

void writeSummary(JsonWriter &out, const DiscoverySummary &summary)
{
    writeMoment(out, "FirstSeen", summary.firstSeen);
    writeMoment(out, "LastSeen", summary.lastSeen);
    out.number("CountDistinctInstanceKeys", summary.distinctKeys);
    out.number("CountDistinctOkInstanceKeys", summary.distinctOkKeys);
    out.number("CountDistinctFailedInstanceKeys", summary.distinctFailedKeys);
    out.number("FailedDiscoveries", summary.failed);
    out.number("SuccessfulDiscoveries", summary.all);
    const std::pair<QByteArray, Part> parts[] = {{"Mean", &Distribution::mean},
                                                 {"Max", &Distribution::max},
                                                 {"Median", &Distribution::median},
                                                 {"P95", &Distribution::p95}};
    for (const auto &[word, part] : parts) {
        writeReal(out, word + "TotalSeconds", summary.total.*part);
        writeReal(out, word + "BackendSeconds", summary.backend.*part);
        writeReal(out, word + "InstanceSeconds", summary.instance.*part);
        writeReal(out, "Failed" + word + "TotalSeconds", summary.failedTotal.*part);
        writeReal(out, "Failed" + word + "BackendSeconds", summary.failedBackend.*part);
        writeReal(out, "Failed" + word + "InstanceSeconds", summary.failedInstance.*part);
    }
}

void writeEntries(JsonWriter &out, const QByteArray &what, double least, const Distribution &of)
{
    writeReal(out, what + "MinEntries", least);
    writeReal(out, what + "MeanEntries", of.mean);
    writeReal(out, what + "MedianEntries", of.median);
    writeReal(out, what + "P95Entries", of.p95);
    writeReal(out, what + "MaxEntries", of.max);
}

void writeSummary(JsonWriter &out, const QueueSummary &summary)
{
    writeEntries(out, "Active", summary.activeMin, summary.active);
    writeEntries(out, "Queued", summary.queuedMin, summary.queued);
}

void writeSpread(JsonWriter &out, const QByteArray &what, const Distribution &of)
{
    writeReal(out, "Max" + what, of.max);
    writeReal(out, "Mean" + what, of.mean);
    writeReal(out, "Median" + what, of.median);
    writeReal(out, "P95" + what, of.p95);
}

void writeSummary(JsonWriter &out, const BackendSummary &summary)
{
    out.number("Count", summary.count);
    writeSpread(out, "LatencySeconds", summary.execute);
    writeSpread(out, "WaitSeconds", summary.wait);
}

void writeSummary(JsonWriter &out, const FlushSummary &summary)
{
    out.number("CountInstances", summary.countInstances);
    writeSpread(out, "Instances", summary.instances);
    writeSpread(out, "WaitSeconds", summary.wait);
    writeSpread(out, "WriteSeconds", summary.write);
}

template<typename Sample>
HttpReply aggregated(const HandlerParts &parts, const ApiRequest &request, const SampleRing<Sample> &ring)
{
    auto seconds = secondsOf(request);
    if (!seconds && !std::is_same_v<Sample, DiscoverySample>)
        return errorReply(seconds.error());
    const QList<Sample> samples = ring.since(parts.context().wall - std::chrono::seconds(seconds.valueOr(0)));
    JsonWriter out;
    out.beginObject();
    if (std::is_same_v<Sample, FlushSample>) {
        out.number("InstanceWriteBufferSize", parts.options.instanceWriteBufferSize);
        out.number("InstanceFlushIntervalMilliseconds", parts.options.instanceFlushIntervalMilliseconds);
    }
    writeSummary(out, summaryOf(samples));
    out.endObject();
    return jsonReply(out.take());
}

/// Go's `cmdline` and `memstats`, as far as this process has such values.
void writeProcess(JsonWriter &out)
{
    QFile commandLine(QStringLiteral("/proc/self/cmdline"));
    QStringList words;
    if (commandLine.open(QIODevice::ReadOnly)) {
        for (const QByteArray &word : commandLine.readAll().split('\0'))
            words.append(QString::fromLocal8Bit(word));
        words.removeLast();
    }
    QFile memory(QStringLiteral("/proc/self/statm"));
    const QList<QByteArray> pages =
        memory.open(QIODevice::ReadOnly) ? memory.readAll().split(' ') : QList<QByteArray>();
    constexpr qint64 kPage = 4096;
    out.name("cmdline");
    writeTexts(out, words);
    out.name("memstats");
    out.beginObject();
    out.number("Alloc", pages.value(1).toLongLong() * kPage); // resident
    out.number("Sys", pages.value(0).toLongLong() * kPage);
    out.endObject();
}

HttpReply debug(const HandlerParts &parts, bool metrics)
{
    JsonWriter out;
    out.beginObject();
    if (metrics) {
        for (const Measure &one : measuresOf(*parts.ports.metrics, parts.node.node(), parts.context().wall))
            out.number(one.name.toLatin1().constData(), one.value);
    }
    writeProcess(out);
    out.endObject();
    HttpReply reply = jsonReply(out.take());
    reply.contentType = "application/json; charset=utf-8";
    return reply;
}

HttpReply forPrometheus(const HandlerParts &parts)
{
    if (!parts.options.servesPrometheus)
        return textReply(404, "PrometheusEnabled is false\n");
    const NodeFacts node = parts.node.node();
    const PublishingView *view = parts.ports.publishing;
    const auto &pending = parts.ports.pendingEvents;
    const Rounds &rounds = parts.ports.metrics->rounds;
    const QMap<QString, qint64> roundsByLoop{{QStringLiteral("analysis"), rounds.analysis.load()},
                                             {QStringLiteral("jobs"), rounds.jobs.load()},
                                             {QStringLiteral("store"), rounds.store.load()}};
    HttpReply reply =
        textReply(200,
                  prometheusText(
                      {node, measuresOf(*parts.ports.metrics, node, parts.context().wall), parts.fleet.fleet(),
                       parts.fleet.findings({}), parts.fleet.readiness(), view ? view->publishing() : PublishingState(),
                       pending ? pending() : QMap<QString, int>(), roundsByLoop, parts.fleet.assessments()}));
    reply.contentType = "text/plain; version=0.0.4; charset=utf-8";
    return reply;
}

template<typename Sample>
void bindRing(Api &api, const HandlerParts &parts, OperationId rawId, OperationId aggregatedId,
              SampleRing<Sample> Metrics::*ring)
{
    const Metrics *metrics = parts.ports.metrics;
    api.bind(rawId, atOnce([parts, metrics, ring](const ApiRequest &r) { return raw(parts, r, metrics->*ring); }));
    api.bind(aggregatedId,
             atOnce([parts, metrics, ring](const ApiRequest &r) { return aggregated(parts, r, metrics->*ring); }));
}

} // namespace

void bindMetricsHandlers(Api &api, const HandlerParts &parts)
{
    api.bind(OperationId::DebugVars, atOnce([parts](const ApiRequest &) { return debug(parts, false); }));
    if (!parts.ports.metrics)
        return;
    api.bind(OperationId::DebugMetrics, atOnce([parts](const ApiRequest &) { return debug(parts, true); }));
    api.bind(OperationId::PrometheusMetrics, atOnce([parts](const ApiRequest &) { return forPrometheus(parts); }));
    bindRing(api, parts, OperationId::DiscoveryMetrics, OperationId::DiscoveryMetricsAggregated, &Metrics::discoveries);
    bindRing(api, parts, OperationId::QueueMetrics, OperationId::QueueMetricsAggregated, &Metrics::queue);
    bindRing(api, parts, OperationId::BackendMetrics, OperationId::BackendMetricsAggregated, &Metrics::backend);
    bindRing(api, parts, OperationId::WriteBufferMetrics, OperationId::WriteBufferMetricsAggregated, &Metrics::flushes);
}

} // namespace baton
