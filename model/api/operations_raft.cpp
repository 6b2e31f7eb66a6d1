// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

namespace baton {

// Rows read as a table.
// clang-format off
std::vector<Operation> raftRows()
{
    return {
        {OperationId::RaftAddPeer, "raft-add-peer", Right::Write, Where::Leader,
         {"/api/raft-add-peer/:addr"},
         {}, Packing::Bare, "string",
         "Add a raft member"},
        {OperationId::RaftRemovePeer, "raft-remove-peer", Right::Write, Where::Leader,
         {"/api/raft-remove-peer/:addr"},
         {}, Packing::Bare, "string",
         "Remove a raft member"},
        {OperationId::RaftYield, "raft-yield", Right::Write, Where::Here,
         {"/api/raft-yield/:node"},
         {}, Packing::Response, "null",
         "Ask the leader to step aside for a member"},
        {OperationId::RaftPeers, "raft-peers", Right::Read, Where::Here,
         {"/api/raft-peers"},
         {}, Packing::Bare, "[string]",
         "Addresses of the raft members"},
        {OperationId::RaftState, "raft-state", Right::Read, Where::Here,
         {"/api/raft-state"},
         {}, Packing::Bare, "string",
         "Raft role of this node"},
        {OperationId::RaftStatus, "raft-status", Right::Read, Where::Here,
         {"/api/raft-status"},
         {}, Packing::Bare, "RaftStatus",
         "Raft as this node sees it"},
        {OperationId::RaftSnapshot, "raft-snapshot", Right::Write, Where::Here,
         {"/api/raft-snapshot"},
         {}, Packing::Bare, "\"snapshot created\"",
         "Take a raft snapshot now"},
        {OperationId::RaftFollowerHealthReport, "raft-follower-health-report", Right::Read, Where::Here,
         {"/api/raft-follower-health-report/:authenticationToken/:raftBind/:raftAdvertise"},
         {}, Packing::Bare, "\"health reported\"",
         "What a member tells the leader"},
    };
}
// clang-format on

} // namespace baton
