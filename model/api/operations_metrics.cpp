// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

namespace baton {

// Rows read as a table.
// clang-format off
std::vector<Operation> metricsRows()
{
    return {
        {OperationId::DiscoveryMetrics, "discovery-metrics-raw", Right::Read, Where::Leader,
         {"/api/discovery-metrics-raw/:seconds"},
         {}, Packing::Bare, "[DiscoveryMetric]|null",
         "The probes of the last seconds"},
        {OperationId::DiscoveryMetricsAggregated, "discovery-metrics-aggregated", Right::Read, Where::Leader,
         {"/api/discovery-metrics-aggregated/:seconds"},
         {}, Packing::Bare, "AggregatedDiscoveryMetrics",
         "Statistics of the probes of the last seconds"},
        {OperationId::QueueMetrics, "discovery-queue-metrics-raw", Right::Read, Where::Leader,
         {"/api/discovery-queue-metrics-raw/:seconds"},
         {}, Packing::Bare, "[QueueMetric]|null",
         "The probes under way and waiting of the last seconds"},
        {OperationId::QueueMetricsAggregated, "discovery-queue-metrics-aggregated", Right::Read, Where::Leader,
         {"/api/discovery-queue-metrics-aggregated/:seconds"},
         {}, Packing::Bare, "AggregatedQueueMetrics",
         "Statistics of the probes under way and waiting of the last seconds"},
        {OperationId::BackendMetrics, "backend-query-metrics-raw", Right::Read, Where::Leader,
         {"/api/backend-query-metrics-raw/:seconds"},
         {}, Packing::Bare, "[QueryMetric]|null",
         "The backend queries of the last seconds"},
        {OperationId::BackendMetricsAggregated, "backend-query-metrics-aggregated", Right::Read, Where::Leader,
         {"/api/backend-query-metrics-aggregated/:seconds"},
         {}, Packing::Bare, "AggregatedQueryMetrics",
         "Statistics of the backend queries of the last seconds"},
        {OperationId::WriteBufferMetrics, "write-buffer-metrics-raw", Right::Read, Where::Leader,
         {"/api/write-buffer-metrics-raw/:seconds"},
         {}, Packing::Bare, "[WriteBufferMetric]|null",
         "The batches of observations written of the last seconds"},
        {OperationId::WriteBufferMetricsAggregated, "write-buffer-metrics-aggregated", Right::Read, Where::Leader,
         {"/api/write-buffer-metrics-aggregated/:seconds"},
         {}, Packing::Bare, "AggregatedWriteBufferMetrics",
         "Statistics of the batches of observations written of the last seconds"},
        {OperationId::DebugVars, "debug-vars", Right::Read, Where::Here,
         {"/debug/vars"},
         {}, Packing::Bare, "object",
         "The process: command line and memory"},
        {OperationId::DebugMetrics, "debug-metrics", Right::Read, Where::Here,
         {"/debug/metrics"},
         {}, Packing::Bare, "object",
         "Counters and gauges of this node"},
        {OperationId::PrometheusMetrics, "metrics", Right::Read, Where::Here,
         {"/metrics"},
         {}, Packing::Bare, "text",
         "This node and the servers that it watches, for Prometheus"},
    };
}
// clang-format on

} // namespace baton
