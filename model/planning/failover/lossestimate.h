// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/gtid/transactions.h"

namespace baton {

/// What a failed master is known to have written and its successor will not have. Losing the last moments before a death cannot be
/// avoided, but if older transactions are missing, replication had stopped before.
struct LossEstimate {
    qint64 transactions = 0;         ///< by its last answer; without GTID 1 stands for "some"
    qint64 old = 0;                  ///< those of them that it had some seconds before that already
    Phrase which;                    ///< the old ones, in words
    Duration age = Duration::zero(); ///< how long before its last answer it had the old ones, at least

    /// `successor`: what it has received, and what it can fetch from other replicas. If the master has not answered in this process, all
    /// that the store knows of it counts as old.
    static LossEstimate between(const Server &master, const Received &successor);
};

} // namespace baton
