// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/decisions/decisionlog.h"
#include "server/store/recoveries/recoverytable.h"
#include "server/store/tables/nodetable.h"
#include "tests/unit/store/tempstore.h"

namespace baton::test {

/// A store with its recoveries, where nothing is expected to fail.
struct Recoveries : TempStore {
    RecoveryTable table{db()};

    Registration attempt(const Recovery &recovery, bool forced = false, const RecoveryBlock &block = 1h)
    {
        auto result = table.registerRecovery(recovery, RegistrationRules{block, forced});
        if (!result.ok())
            throw std::runtime_error(result.error().message.toStdString());
        return *result;
    }
    void finish(Recovery r, Wall end, const InstanceKey &successor = key("db2"))
    {
        r.end = end;
        r.successful = true;
        r.successor = successor;
        if (const Status done = table.resolve(r); !done.ok())
            throw std::runtime_error(done.error().message.toStdString());
    }
    Outcome decide(const Decision &decision) { return StoreDecisionLog(db()).submit(decision); }
};

} // namespace baton::test
