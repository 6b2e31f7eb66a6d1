// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// The tag that a restore gives to the servers which were replaced, lost or fenced at the time of the backup. Any of them may be the master
/// by now, or may not. So Baton neither keeps them read-only, nor makes them or their replicas writable by itself.
/// The value is `host:port` of the master that replaced the server, or one of the two words below.
constexpr QStringView kUnverifiedTag = u"baton-unverified";
constexpr QStringView kWasFenced = u"fenced";
constexpr QStringView kWasLost = u"lost";

bool isUnverified(const Marks &marks);
bool wasFencedAtBackup(const Marks &marks);
/// The master that had replaced it; invalid if none is known.
InstanceKey newMasterAtBackup(const Marks &marks);

/// The unverified servers whose role is clear again: they replicate from a server that is neither unverified nor lost, or they are writable
/// and the master that had replaced them is below them now.
QList<InstanceKey> verifiedAgain(const FleetSnapshot &fleet);

} // namespace baton
