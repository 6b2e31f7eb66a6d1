// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/changes/changeorder.h"
#include "model/planning/failover/deadmaster.h"

// Which replica takes over in a switchover.

namespace baton {

/// The master's replicas, best first. An error when `wanted` is not among them and does not answer: it may have got another master since
/// it was last seen.
Result<QList<Candidate>> switchCandidates(const FleetSnapshot &fleet, const InstanceKey &master,
                                          const InstanceKey &wanted, const Policy &policy);

/// `wanted`, or else the first of them that can take over.
Result<ServerPtr> chooseSwitchCandidate(const QList<Candidate> &ranked, const Server &master, const ChangeOrder &order,
                                        const InstanceKey &wanted, const Policy &policy);

/// Under a durability policy. Binlog filters that every replica has are taken to be the master's too.
bool filtersOutWrites(const Server &replica, const Server &master, const QList<Candidate> &all);
Phrase filterText(const Server &replica);

} // namespace baton
