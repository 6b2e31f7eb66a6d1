// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/changes/changewriter.h"

namespace baton {

/// A master that lives hands over to the replica that is named, or to its only one.
inline constexpr QStringView kSwitchCommand = u"graceful-master-takeover";
/// The same to the best replica if none is named; and the old master replicates from it at once.
inline constexpr QStringView kSwitchAutoCommand = u"graceful-master-takeover-auto";
/// The master is replaced whatever state it is in: by the best replica, or by the one that is named.
inline constexpr QStringView kForceFailoverCommand = u"force-master-failover";
inline constexpr QStringView kForceTakeoverCommand = u"force-master-takeover";

bool isForced(const ChangeOrder &order);

/// The master of the cluster around `server`; of co-masters the one that takes writes. An error where there is not exactly one.
Result<ServerPtr> masterInOffice(const FleetSnapshot &fleet, const InstanceKey &server);

/// Writes the switch that `order` asks for. `order.server` may be any server of the cluster. All obstacles are found before a server is
/// changed, and slow steps come before the old master stops taking writes, or after the new one takes them. A forced command ignores open
/// transactions, lag and errant transactions, and leaves replicas behind that cannot follow.
Status writeSwitch(ChangeWriter &writer, const FleetSnapshot &fleet, const ChangeOrder &order, const Policy &policy);

} // namespace baton
