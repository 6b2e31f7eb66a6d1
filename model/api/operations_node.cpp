// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

namespace baton {

// Rows read as a table.
// clang-format off
std::vector<Operation> nodeRows()
{
    return {
        {OperationId::Ping, "_ping", Right::Read, Where::Here, {"/api/_ping"}, {}, Packing::Bare, "\"OK\"",
         "Constant liveness response"},
        {OperationId::LbCheck, "lb-check", Right::Read, Where::Here, {"/api/lb-check"}, {}, Packing::Bare,
         "\"OK\"", "Constant liveness response"},
        {OperationId::LeaderCheck, "leader-check", Right::Read, Where::Here,
         {"/api/leader-check", "/api/leader-check/:errorStatusCode"}, {}, Packing::Bare, "\"OK\"|\"Not leader\"",
         "200 on the leader, else 404 or the code asked for"},
        {OperationId::RoutedLeaderCheck, "routed-leader-check", Right::Read, Where::Leader,
         {"/api/routed-leader-check"}, {}, Packing::Bare, "\"OK\"|\"Not leader\"",
         "200 on every node that reaches the leader"},
        {OperationId::HealthLive, "health-live", Right::Read, Where::Here, {"/health/live"}, {}, Packing::Bare,
         "text", "200 while the process responds"},
        {OperationId::HealthReady, "health-ready", Right::Read, Where::Here, {"/health/ready"}, {}, Packing::Bare,
         "text", "200 while this node has its backend and, with raft, a quorum; else 503"},
        {OperationId::HealthLeader, "health-leader", Right::Read, Where::Here, {"/health/leader"}, {}, Packing::Bare,
         "text", "200 on the leader; else 503"},
        {OperationId::Health, "health", Right::Read, Where::Here, {"/api/health", "/api/status"}, {},
         Packing::Response, "HealthStatus", "Health of this node"},
        {OperationId::Feed, "feed", Right::Read, Where::Here, {"/api/v2/feed"},
         {{"since", "epoch:n of the last change received; changes after it are sent instead of a snapshot"},
          {"summary", "1: the snapshot has only the names and sources of healthy servers"}},
         Packing::WebSocket, "Feed", "A snapshot, then every change as it happens"},
        {OperationId::FeedCluster, "feed-cluster", Right::Read, Where::Here, {"/api/v2/feed/cluster/:clusterName"}, {},
         Packing::Bare, "FeedCluster", "What a summary snapshot leaves out of one cluster"},
        {OperationId::Caller, "caller", Right::Read, Where::Here, {"/api/v2/caller"}, {}, Packing::Bare, "Caller",
         "The user of this request, and whether it may change anything"},
        {OperationId::ListSettings, "settings", Right::Write, Where::Here, {"/api/v2/settings"}, {}, Packing::Bare,
         "[Setting]", "The configuration of this node, without secrets, and whether each key counts"},
        {OperationId::Shadow, "shadow", Right::Read, Where::Here, {"/api/v2/shadow"}, {}, Packing::Bare, "Shadow",
         "Whether this node runs in shadow mode, and the recoveries that it would have made"},
        {OperationId::Headers, "headers", Right::Read, Where::Here,
         {"/api/headers"},
         {}, Packing::Bare, "HttpHeaders",
         "The headers of this request"},
        {OperationId::GrabElection, "grab-election", Right::Write, Where::Here,
         {"/api/grab-election"},
         {}, Packing::Response, "null",
         "Make this node the leader"},
        {OperationId::Reelect, "reelect", Right::Write, Where::Leader,
         {"/api/reelect"},
         {}, Packing::Response, "null",
         "Let the nodes elect a leader again"},
        {OperationId::ReloadConfiguration, "reload-configuration", Right::Write, Where::Here,
         {"/api/reload-configuration"},
         {{"config", "one more file to read"}}, Packing::Response, "string",
         "Read the configuration again"},
        {OperationId::ReloadClusterAlias, "reload-cluster-alias", Right::Write, Where::Leader,
         {"/api/reload-cluster-alias"},
         {}, Packing::Response, "null",
         "Retired; always an error"},
        {OperationId::HostnameResolveCache, "hostname-resolve-cache", Right::Read, Where::Here,
         {"/api/hostname-resolve-cache"},
         {}, Packing::Response, "HostnameResolveCache",
         "What host names were resolved to"},
        {OperationId::OpenApi, "openapi", Right::Read, Where::Here,
         {"/api/openapi.json"},
         {}, Packing::Bare, "OpenAPI",
         "This catalogue as OpenAPI 3.0"},
    };
}
// clang-format on

} // namespace baton
