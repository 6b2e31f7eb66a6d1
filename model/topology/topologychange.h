// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <QJsonObject>

namespace baton {

/// How a server fares, as far as the history of a topology keeps it.
enum class PastState {
    Ok,
    Connecting, ///< its receiver tries to reach its master
    Stopped,    ///< a replication thread does not run
    Silent,     ///< it gives Baton no complete answer
    Gone,       ///< Baton no longer watches it
};
QString toString(PastState state);
/// Silent for a word that this program does not know.
PastState pastStateOf(const QString &word);

/// A server from one moment on.
struct TopologyChange {
    InstanceKey key;
    Wall since;
    InstanceKey master{}; ///< invalid for none
    QString clusterName{};
    PastState state = PastState::Ok;
    bool readOnly = false;

    /// Whether both say the same, whenever they began.
    bool says(const TopologyChange &other) const;
};
/// The newest change of each server.
using PastTopology = QHash<InstanceKey, TopologyChange>;

/// What has to be recorded so that `recorded` is the fleet as it is now. Servers that were not asked yet stay as they are.
QList<TopologyChange> changesSince(const PastTopology &recorded, const FleetSnapshot &fleet, Wall now);
/// The servers at that moment, without those that were gone. `changes`: oldest first.
PastTopology topologyAt(const QList<TopologyChange> &changes, Wall moment);
/// The newest `most` changes, after what they need of the older ones: the last change of each server that was not gone.
QList<TopologyChange> newestChanges(const QList<TopologyChange> &changes, qsizetype most);

/// `{"at","server","master","state","severity","readOnly"}`. Reading is lenient: the key of a change that cannot be used is invalid.
QJsonObject toJson(const TopologyChange &change);
TopologyChange topologyChangeFrom(const QJsonObject &json);

} // namespace baton
