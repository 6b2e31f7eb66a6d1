// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

// The tags by which a drain tells every node, and every decision, about a server. The leader derives them from the stored drains.

namespace baton {

constexpr QStringView kDrainTag = u"baton-drain";

/// The value of that tag.
enum class DrainPhase {
    None,
    Draining,
    Safe,      ///< Baton has said that it may be switched off. A master is never in this phase
    Returning, ///< it was safe, and has been undrained since
};
QString toString(DrainPhase phase);
DrainPhase drainPhaseOf(const Server &server);

/// Whether it is draining or safe.
bool isInDrain(const Server &server);
bool mayBeSwitchedOff(const Server &server);
/// Whether it is safe or returning, so that it is no problem if it is down or behind.
bool isExcusedByDrain(const Server &server);

/// An operator accepts that the master commits alone while this server is drained or restarted. The value is `drain` or the job.
constexpr QStringView kUnprotectedTag = u"baton-unprotected";
bool allowsUnprotected(const Server &server);
/// Whether a server of the cluster, or its previous master, has that tag.
bool isUnprotectedOnPurpose(const FleetSnapshot &fleet, const Cluster &cluster);
/// ChangeOrder::value of a switchover after which the new master may commit alone.
constexpr QStringView kAllowUnprotected = u"allow-unprotected";

/// The data centre from which a drain moves this master, or has moved it.
constexpr QStringView kDrainedFromTag = u"baton-drained-from";
/// Whether a switchover may ignore both `PreventCross…` keys: out of a drained data centre, or back to it. `wanted` may be invalid.
bool mayCrossSites(const Cluster &cluster, const InstanceKey &master, const InstanceKey &wanted);

/// A switchover has left this drained replica below the old master, because it was off. The value is that master.
constexpr QStringView kMissedSwitchoverTag = u"baton-missed-switchover";
/// Whether it has that tag, and still replicates from the server that it names.
bool hasMissedSwitchover(const Server &replica);
/// The master below which Baton has yet to move such a replica; null for all other servers.
ServerPtr masterAfterMissedSwitchover(const FleetSnapshot &fleet, const Server &replica);

/// Empty without that tag.
QString tagValueOf(const Server &server, QStringView tag);

} // namespace baton
