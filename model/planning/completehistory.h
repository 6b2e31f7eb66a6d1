// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

// The rule that no server becomes a replica, or the master, without transactions that it once had.

namespace baton {

/// An error when `source` has transactions that the read-only `server` wrote and has lost.
Status checkHasOwnTransactions(const Server &server, const Instance &source);

/// An error when a replica has, or had when last seen, transactions from the read-only `master` that it has lost.
Status checkHasSentTransactions(const Cluster &cluster, const Server &master);

/// Fails for a master that has ServerPast::lostGtids.
Status checkKeepsGtids(const Server &master);

/// Why acknowledged writes of a master may be on no server, although semi-sync and GTIDs show no loss. Empty if there is no such reason.
Phrase whyLossIsHidden(const Cluster &cluster, const Server &master);

} // namespace baton
