// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

namespace baton {

// Rows read as a table.
// clang-format off
std::vector<Operation> webRows()
{
    return {
        {OperationId::WebRoot, "web", Right::Read, Where::Here,
         {"/", "/web"},
         {}, Packing::Bare, "302",
         "To the page of clusters"},
        {OperationId::WebPage, "web-page", Right::Read, Where::Here,
         {
          "/web/static/:file",
          "/web/home",
          "/web/about",
          "/web/keep-calm",
          "/web/faq",
          "/web/status",
          "/web/clusters",
          "/web/clusters-analysis",
          "/web/cluster/:clusterName",
          "/web/cluster/alias/:clusterAlias",
          "/web/cluster/instance/:host/:port",
          "/web/cluster-pools/:clusterName",
          "/web/search/:searchString",
          "/web/search",
          "/web/discover",
          "/web/audit",
          "/web/audit/:page",
          "/web/audit/instance/:host/:port",
          "/web/audit/instance/:host/:port/:page",
          "/web/audit-recovery",
          "/web/audit-recovery/:page",
          "/web/audit-recovery/id/:id",
          "/web/audit-recovery/uid/:uid",
          "/web/audit-recovery/cluster/:clusterName",
          "/web/audit-recovery/cluster/:clusterName/:page",
          "/web/audit-recovery/alias/:clusterAlias",
          "/web/audit-recovery/alias/:clusterAlias/:page",
          "/web/audit-failure-detection",
          "/web/audit-failure-detection/:page",
          "/web/audit-failure-detection/id/:id",
          "/web/audit-failure-detection/alias/:clusterAlias",
          "/web/audit-failure-detection/alias/:clusterAlias/:page",
          "/web/audit-recovery-steps/:uid",
          "/web/agents",
          "/web/agent/:host",
          "/web/seed-details/:seedId",
          "/web/seeds"},
         {}, Packing::Bare, "html",
         "The web page and its files"},
        {OperationId::Agents, "agents", Right::Write, Where::Leader,
         {
          "/api/agents",
          "/api/agent/:host",
          "/api/agent-umount/:host",
          "/api/agent-mount/:host",
          "/api/agent-create-snapshot/:host",
          "/api/agent-removelv/:host",
          "/api/agent-mysql-stop/:host",
          "/api/agent-mysql-start/:host",
          "/api/agent-seed/:targetHost/:sourceHost",
          "/api/agent-active-seeds/:host",
          "/api/agent-recent-seeds/:host",
          "/api/agent-seed-details/:seedId",
          "/api/agent-seed-states/:seedId",
          "/api/agent-abort-seed/:seedId",
          "/api/agent-custom-command/:host/:command",
          "/api/seeds"},
         {{"lv", "for agent-mount and agent-removelv: the path of the logical volume"}}, Packing::Bare,
         "Agent|[Agent]|[SeedOperation]|[SeedOperationState]|number|boolean|string",
         "Agents and their seeds; needs ServeAgentsHttp"},
    };
}
// clang-format on

} // namespace baton
