// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/admission.h"

namespace baton {

/// One Baton node as the health endpoints show it.
struct NodeFacts {
    bool healthy = false;
    QString why; ///< when not healthy: what is wrong, in words
    QString hostname;
    QString token; ///< 64 hex digits, new with each process
    bool isLeader = false;
    QString activeHostname; ///< the leader's; empty while no node leads
    QString activeToken;
    Wall activeFirstSeen, activeLastSeen;
    QString version;
    QString backend; ///< SQLite path or `host:port`; never a password
    struct Peer {
        QString hostname, token, version, backend;
        Wall firstSeenActive, lastSeenActive;
    };
    QList<Peer> available;         ///< HTTP nodes seen within 2 s, by host name
    bool globallyDisabled = false; ///< recoveries are switched off on all nodes, for all clusters
    bool isRaft = false;
    QString noQuorum;              ///< with raft: why there is none; empty while there is one
    Mono nodesHeard = Mono::max(); ///< every raft node has answered since then
    bool isUnfit = false;          ///< not healthy, although its backend works
    FailoverBrake brake{};
};

inline NodeCondition conditionOf(const NodeFacts &node, bool isShadow)
{
    return {node.isLeader, isShadow, node.healthy || node.isUnfit, node.globallyDisabled, node.brake};
}

} // namespace baton
