// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/serverrecordtable.h"

#include "model/json/jsontext.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/recordkinds.h"

namespace baton {

using namespace Qt::StringLiterals;

static KeyValue recordRow(const InstanceKey &key, const ServerRecord &record)
{
    return {kServerRecordsUnder + keyToText(key), record == ServerRecord() ? QString() : jsonText(toJson(record))};
}

Result<StoredRecord> ServerRecordTable::read(const InstanceKey &key)
{
    BATON_TRY(value, KeyValueTable(m_database).value(recordRow(key, {}).key));
    const QString text = value.value_or(QString());
    return StoredRecord{key, serverRecordFrom(jsonFrom(text)), text};
}

Result<QHash<InstanceKey, ServerRecord>> ServerRecordTable::readAll()
{
    BATON_TRY(rows, KeyValueTable(m_database).valuesUnder(kServerRecordsUnder));
    QHash<InstanceKey, ServerRecord> records;
    for (const auto &[key, text] : rows.asKeyValueRange())
        records.insert(keyFromText(key.mid(kServerRecordsUnder.size())), serverRecordFrom(jsonFrom(text)));
    return records;
}

Status ServerRecordTable::unconfirmAll(Wall now)
{
    BATON_TRY(records, readAll());
    QList<KeyValue> rows;
    for (const auto &[key, stored] : records.asKeyValueRange()) {
        if (!stored.durability && !stored.repair)
            continue;
        ServerRecord record = stored;
        record.repair.reset();
        if (record.durability)
            record.durability->isRestored = true;
        if (record.durability && record.durability->phase == DurabilityPhase::Protected)
            record.durability->phase = DurabilityPhase::Unconfirmed;
        rows << recordRow(key, record);
    }
    return KeyValueTable(m_database).put(rows, now);
}

Status ServerRecordTable::forgetFacts(const QList<InstanceKey> &keys, Wall now)
{
    for (const InstanceKey &key : keys) {
        BATON_TRY(stored, read(key));
        const KeyValue row = recordRow(key, {stored.record.durability});
        if (stored.record.facts != LastingFacts() || stored.record.repair)
            BATON_CHECK(KeyValueTable(m_database).set(row.key, row.value, now));
    }
    return Done{};
}

Status changeRecords(DecisionLog &log, const QString &originator, Wall now, const QList<RecordChange> &changes,
                     const QList<ClusterChange> &clusters)
{
    QList<KeyValue> expected, rows;
    for (const RecordChange &change : changes) {
        rows << recordRow(change.before.key, change.after);
        expected << KeyValue{rows.last().key, change.before.text};
    }
    for (const ClusterChange &change : clusters)
        change.addTo(expected, rows);
    if (rows == expected)
        return Done{};
    const Outcome outcome = log.submit(decision::replaceKeyValues(originator, now, expected, rows));
    if (outcome.applied())
        return Done{};
    return Error{outcome.state == Outcome::State::Rejected ? ErrorCode::Conflict : ErrorCode::Storage,
                 u"cannot store the record of %1: %2"_s.arg(
                     changes.isEmpty() ? u"a cluster"_s : changes.first().before.key.toString(), outcome.message)};
}

RecordChange withDurability(const StoredRecord &before, std::optional<DurabilityRecord> durability)
{
    RecordChange change{before, before.record};
    change.after.durability = std::move(durability);
    return change;
}

RecordChange withRepair(const StoredRecord &before, std::optional<PendingRepair> repair)
{
    RecordChange change{before, before.record};
    change.after.repair = std::move(repair);
    return change;
}

} // namespace baton
