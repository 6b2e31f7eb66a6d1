// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/membership/clusterrecord.h"

// Without a policy, a failover leaves semi-sync off if too few replicas can acknowledge, and a restart can switch it off too.
// The cluster's record tells those cases from a person's decision.

namespace baton {

/// The record's value after this response of its writable master.
SemiSyncUse semiSyncUseAfter(const ClusterRecord &record, const Server &master);

/// Whether semi-sync is off on the recorded master although the cluster uses it, and nobody has switched it off.
bool lacksSemiSync(const ClusterRecord &record, const Server &master);

/// The record's value with the notes that Baton up to version 0.11 stores about masters, by their names. The newest of all counts.
SemiSyncUse semiSyncUseWithNotes(const ClusterRecord &record, const QHash<QString, QString> &notes);

} // namespace baton
