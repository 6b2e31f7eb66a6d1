// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "model/topology/policy.h"

#include <QJsonArray>

namespace baton {

// FenceMasterOnIsolation. Raft nodes that cannot talk to each other agree on times instead: a node in the minority makes a master read-only
// after kUnheardFor + kCutOffFor, and the majority promotes a replica after kFenceWait.

/// A raft node or a replica that has not answered for so long counts as cut off.
constexpr Duration kUnheardFor = 2s;
/// A node does nothing until that has lasted so long.
constexpr Duration kCutOffFor = 3s;
constexpr Duration kFenceWait = kUnheardFor + kCutOffFor + 3s;

/// A master that a raft node has made read-only while it was cut off, as it was then.
struct ClosedMaster {
    InstanceKey key;
    Wall at;
    QString written; ///< digestOfWrites(); empty until the master was seen read-only
    QString others;  ///< digestOfOthers()
    friend bool operator==(const ClosedMaster &, const ClosedMaster &) = default;
};
QJsonArray toJson(const QList<ClosedMaster> &masters);
QList<ClosedMaster> closedMastersFrom(const QJsonArray &json);

/// Changes when the server commits a transaction; without GTID also when it begins a new binary log.
QString digestOfWrites(const Instance &master);
/// Changes when another server joins the master's cluster, leaves it, or gets another read_only.
QString digestOfOthers(const Cluster &cluster, const InstanceKey &master);

/// For a node that is cut off: the replicas that could tell the majority that the master is dead. They must have been asked within
/// kUnheardFor.
QList<InstanceKey> lostWitnesses(const Cluster &cluster, const InstanceKey &master, Mono now);

/// False once an operator or a recovery has made something else of a closed master.
bool awaitsReopening(const Server &master);

/// For the leader, of a master that awaitsReopening(): why it must not take writes again; empty when it may.
Phrase whyStaysClosed(const ClosedMaster &closed, const Cluster &cluster);

} // namespace baton
