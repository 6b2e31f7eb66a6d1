// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <QJsonObject>
#include <QMap>
#include <QSet>
#include <optional>

namespace baton {

/// How much of the fleet one node could fail over.
struct ServerView {
    int reachable = 0;     ///< servers that respond to its probes, in clusters where it can open new connections
    int orphans = 0;       ///< of those: replicas whose master it has never reached
    int blindClusters = 0; ///< clusters with replicas, in which no server counts as reachable
};
/// `refusing`: servers that refuse new connections of this node.
ServerView serverViewOf(const FleetSnapshot &fleet, const QSet<InstanceKey> &refusing);

/// What a node tells the others about its fitness to lead: in raft greetings, or in the shared backend. Holds no secret.
struct NodeReport {
    bool isHealthy = true;
    ServerView view{};
    QMap<QString, QString> settings{}; ///< a digest for each key that must be equal on all nodes
    /// The plans whose rebuild hooks run on this node (false), or have succeeded there (true). Hooks can outlast a raft leader's term,
    /// and only a leader can record their end.
    QMap<QString, bool> rebuildHooks{};
    bool knowsRepairs = true; ///< see PendingRepair
};
/// By the node's name.
using NodeReports = QMap<QString, NodeReport>;

QJsonObject toJson(const NodeReport &report);
/// An older Baton reports nothing. It counts as healthy, and as reaching no server.
NodeReport nodeReportFrom(const QJsonObject &json);

/// Whether the node's version obeys the records of servers.
bool obeysRecords(const NodeReport &report);
bool hasSameDurability(const NodeReport &one, const NodeReport &other);

/// One sentence for each node whose settings differ. Keys that only one side knows are not compared.
QStringList settingsDifferences(const NodeReport &own, const NodeReports &others);

/// Decides when a leader hands over, and to which node. A healthy leader hands over only to a node with a strictly better view, so the
/// lead cannot circle.
class HandoverRule
{
public:
    /// Nodes probe at different moments, so shorter differences mean nothing.
    static constexpr Duration kPatience = std::chrono::seconds(3);
    struct Handover {
        QString to;
        QString reason;
    };
    /// Call it at every renewal, without candidates while this node does not lead. `obstacle`: a further reason to hand over, or empty.
    std::optional<Handover> check(const NodeReport &own, const NodeReports &candidates, Mono now,
                                  const QString &obstacle = {});

private:
    Mono m_since = kNever; ///< since when there is a better node
};

void logHandover(const HandoverRule::Handover &handover);

} // namespace baton
