// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/policy.h"
#include "server/steps/serverjobs.h"

namespace baton {

/// A file with the transactions that only one server had.
struct SavedTransactions {
    QString file; ///< empty: the server has no such transactions
    qint64 count = 0;
    QString purged{}; ///< the GTIDs that the file lacks, because their binlogs were purged
};

/// Finds the transactions that `server` has and `master` lacks, and tries whether all of them can be saved. Returns whether there are any.
Result<bool> checkSaving(ServerJobs &jobs, const InstanceKey &server, const InstanceKey &master, const Policy &policy);

/// Saves them in SavedTransactionsDirectory, in a file that only this user can read, and that the `mysql` client can replay. After an
/// error there is no file.
Result<SavedTransactions> saveTransactions(ServerJobs &jobs, const InstanceKey &server, const InstanceKey &master,
                                           const Policy &policy, const std::function<bool()> &mustStop);

} // namespace baton
