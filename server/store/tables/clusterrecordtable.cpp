// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/clusterrecordtable.h"

#include "model/json/jsontext.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/recordkinds.h"

namespace baton {

using namespace Qt::StringLiterals;

static QString keyOfPart(const QString &id, qsizetype part)
{
    return kClustersUnder + (part == 0 ? id : u"%1/%2"_s.arg(id).arg(part));
}

static QList<KeyValue> rowsOf(const QString &id, const QHash<QString, QString> &values)
{
    QList<KeyValue> rows;
    for (QString key = keyOfPart(id, 0); values.contains(key); key = keyOfPart(id, rows.size()))
        rows << KeyValue{key, values.value(key)};
    return rows;
}

static std::optional<ClusterRecord> recordIn(const QList<KeyValue> &rows)
{
    QString text;
    for (const KeyValue &row : rows)
        text += row.value;
    const ClusterRecord record = clusterRecordFrom(jsonFrom(text));
    return record.members.contains(record.master) ? std::optional(record) : std::nullopt;
}

void ClusterChange::addTo(QList<KeyValue> &expected, QList<KeyValue> &rows) const
{
    constexpr qsizetype kLongestValue = 20'000; // TEXT holds 65,535 bytes, and a character takes up to three
    const QString text = after ? jsonText(toJson(*after)) : QString();
    for (qsizetype part = 0; part < before.rows.size() || part * kLongestValue < text.size(); ++part) {
        const QString key = keyOfPart(before.id, part);
        expected << KeyValue{key, before.rows.value(part).value};
        rows << KeyValue{key, text.mid(part * kLongestValue, kLongestValue)};
    }
}

Result<StoredCluster> ClusterRecordTable::read(const QString &id)
{
    if (id.isEmpty())
        return StoredCluster();
    BATON_TRY(values, KeyValueTable(m_database).valuesUnder(keyOfPart(id, 0)));
    const QList<KeyValue> rows = rowsOf(id, values);
    return StoredCluster{id, recordIn(rows), rows};
}

Result<ClusterRecords> ClusterRecordTable::readAll()
{
    BATON_TRY(values, KeyValueTable(m_database).valuesUnder(kClustersUnder));
    const std::lock_guard lock(m_mutex);
    if (values == m_rows)
        return m_records;
    ClusterRecords records;
    for (const QString &key : values.keys()) {
        const QString id = key.mid(kClustersUnder.size());
        const QList<KeyValue> rows = id.contains(u'/') ? QList<KeyValue>() : rowsOf(id, values);
        if (m_records.contains(id) && rows == rowsOf(id, m_rows))
            records.insert(id, m_records.value(id));
        else if (const std::optional<ClusterRecord> record = recordIn(rows))
            records.insert(id, std::make_shared<const ClusterRecord>(*record));
    }
    m_rows = values;
    m_records = records;
    return records;
}

} // namespace baton
