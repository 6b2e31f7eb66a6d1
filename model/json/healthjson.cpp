// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/healthjson.h"

namespace baton {

void write(JsonWriter &out, const NodeHealth &node, TimeForm timeForm)
{
    out.beginObject();
    out.text("Hostname", node.hostname);
    out.text("Token", node.token);
    out.text("AppVersion", node.appVersion);
    out.text("FirstSeenActive", columnTime(node.firstSeenActive, timeForm));
    out.text("LastSeenActive", columnTime(node.lastSeenActive, timeForm));
    out.text("ExtraInfo", node.extraInfo);
    out.text("Command", node.command);
    out.text("DBBackend", node.dbBackend);
    // Upstream never fills it; its zero time is year 1.
    out.text("LastReported", u"0001-01-01T00:00:00Z");
    out.endObject();
}

static void writeNodes(JsonWriter &out, const QList<NodeHealth> &nodes, TimeForm timeForm)
{
    out.name("AvailableNodes");
    if (nodes.isEmpty()) {
        out.null();
        return;
    }
    out.beginArray();
    for (const NodeHealth &node : nodes)
        write(out, node, timeForm);
    out.endArray();
}

void write(JsonWriter &out, const HealthStatus &health, TimeForm timeForm)
{
    out.beginObject();
    out.flag("Healthy", health.healthy);
    out.text("Hostname", health.hostname);
    out.text("Token", health.token);
    out.flag("IsActiveNode", health.isActiveNode);
    out.name("ActiveNode");
    write(out, health.activeNode, timeForm);
    out.name("Error");
    health.failed ? out.raw("{}") : out.null();
    writeNodes(out, health.availableNodes, timeForm);
    out.text("RaftLeader", health.raftLeader);
    out.flag("IsRaftLeader", health.isRaftLeader);
    out.text("RaftLeaderURI", health.raftLeaderUri);
    out.text("RaftAdvertise", health.raftAdvertise);
    out.name("RaftHealthyMembers");
    health.raftHealthyMembers.isEmpty() ? out.null() : writeTexts(out, health.raftHealthyMembers);
    out.endObject();
}

QByteArray toJson(const HealthStatus &health, TimeForm timeForm)
{
    JsonWriter out;
    write(out, health, timeForm);
    return out.take();
}

} // namespace baton
