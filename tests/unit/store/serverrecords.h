// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/tables/serverrecordtable.h"
#include "tests/unit/store/tempstore.h"

namespace baton::test {

/// A record in which no member has its default.
inline ServerRecord fullRecord(DurabilityPhase phase = DurabilityPhase::Protected, bool isRestored = false)
{
    using namespace Qt::StringLiterals;
    return {DurabilityRecord{.policy = DurabilityPolicy::Strict,
                             .acrossDataCenters = true,
                             .settingsDigest = u"digest"_s,
                             .phase = phase,
                             .replicas = {{key("::1"), {4'000'000'000, 1'772'366'000, true}}},
                             .required = u"0-1-7"_s,
                             .successor = key("db2", 3307),
                             .confirmed = at(5),
                             .masterStartedAt = 1'772'360'000,
                             .unacknowledgedCommits = 3,
                             .formerSettings = {true, ~quint64(0), 2, true, true},
                             .formerReplicas = {{key("db2"), true}, {key("db3"), false}},
                             .revision = 9,
                             .isRestored = isRestored},
            {{{{u"uuid"_s, 7}}, true, true, true, true, u"0-1-600"_s, at(3), true}, u"0-1-9"_s, key("db0")}};
}

/// Nothing if the backend cannot be read.
inline std::optional<ServerRecord> recordIn(Database &database, const InstanceKey &server)
{
    const Result<StoredRecord> stored = ServerRecordTable(database).read(server);
    return stored.ok() ? std::optional(stored->record) : std::nullopt;
}

inline Status storeRecord(Database &database, const InstanceKey &server, const ServerRecord &record)
{
    BATON_TRY(before, ServerRecordTable(database).read(server));
    StoreDecisionLog log(database);
    return changeRecords(log, QStringLiteral("node"), at(0), {{before, record}});
}

} // namespace baton::test
