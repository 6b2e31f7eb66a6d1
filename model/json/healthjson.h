// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/wire.h"

namespace baton {

/// A node of Baton as its heartbeat row tells.
struct NodeHealth {
    QString hostname;
    QString token;
    QString appVersion;
    Wall firstSeenActive;
    Wall lastSeenActive;
    QString extraInfo;
    QString command;
    QString dbBackend; ///< `host:port` or the SQLite file
};

/// What `/api/health` tells of this node and its peers.
struct HealthStatus {
    bool healthy = false;
    QString hostname;
    QString token;
    bool isActiveNode = false;
    NodeHealth activeNode;
    bool failed = false; ///< the check itself failed; upstream loses the text
    QList<NodeHealth> availableNodes;
    QString raftLeader;
    bool isRaftLeader = false;
    QString raftLeaderUri;
    QString raftAdvertise;
    QStringList raftHealthyMembers;
};

void write(JsonWriter &out, const NodeHealth &node, TimeForm timeForm);
/// AvailableNodes and RaftHealthyMembers are null when empty, Error is null or `{}`.
void write(JsonWriter &out, const HealthStatus &health, TimeForm timeForm);
QByteArray toJson(const HealthStatus &health, TimeForm timeForm);

} // namespace baton
