// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/serverrecord.h"
#include "model/topology/fleet.h"

namespace baton {

/// A place whose loss would take the master and recorded replicas at once. No failover is possible then.
struct SharedPlace {
    enum class Kind { Host, Environment, DataCenter };
    Kind kind = Kind::Host;
    QString name;
    QList<InstanceKey> replicas;
    bool isRuledOut = false; ///< the configuration asks Baton to avoid this
};

/// From the smallest place to the largest. Empty unless the master's record, which may be null, is protected.
QList<SharedPlace> sharedPlacesOf(const Cluster &cluster, const Server &master, const DurabilityRecord *record);

/// A sentence.
QString toText(const SharedPlace &place);

} // namespace baton
