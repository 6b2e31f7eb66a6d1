// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/serverrecord.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/tables/clusterrecordtable.h"

namespace baton {

/// A server's record as it was read.
struct StoredRecord {
    InstanceKey key;
    ServerRecord record{};
    QString text{}; ///< empty if there is none
};

/// The records of servers, in `kv_store`. Any thread.
class ServerRecordTable
{
public:
    explicit ServerRecordTable(Database &database) : m_database(database) {}

    Result<StoredRecord> read(const InstanceKey &key);
    Result<QHash<InstanceKey, ServerRecord>> readAll();
    /// For records that may be out of date, as after a restore: they prove nothing until they are confirmed on the servers, and
    /// their repairs are dropped. It writes to this backend only.
    Status unconfirmAll(Wall now);
    /// For a decision that forgets these servers. A durability record stays, because its policy does.
    Status forgetFacts(const QList<InstanceKey> &keys, Wall now);

private:
    Database &m_database;
};

struct RecordChange {
    StoredRecord before;
    ServerRecord after;
};

/// Stores all changes, or none: Conflict if one of the records is no longer as it was read. After any other error they may be stored.
Status changeRecords(DecisionLog &log, const QString &originator, Wall now, const QList<RecordChange> &changes,
                     const QList<ClusterChange> &clusters = {});

/// The change that gives a server this DurabilityRecord, or none, and keeps the rest of its record.
RecordChange withDurability(const StoredRecord &before, std::optional<DurabilityRecord> durability);
/// Likewise.
RecordChange withRepair(const StoredRecord &before, std::optional<PendingRepair> repair);

} // namespace baton
