// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/recovery.h"
#include "model/topology/fleet.h"

namespace baton {

/// What orchestrator's master recoveries mean for the servers as they are now.
struct ImportedHistory {
    QMap<InstanceKey, QStringList> formerMasters; ///< by the present master; the latest first
    QList<InstanceKey> mastersAgain;              ///< still marked as lost, although they are masters
    QList<InstanceKey> stillDown;                 ///< replaced, not seen since, and no longer marked as lost
};

/// `recoveries`: all recoveries of masters, the latest first. `servers`: the old masters to decide on; their recovery may have failed or
/// been purged.
ImportedHistory importedHistory(const FleetSnapshot &fleet, const QList<Recovery> &recoveries,
                                const QList<InstanceKey> &servers);

} // namespace baton
