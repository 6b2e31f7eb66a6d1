// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/keyvaluetable.h"

#include "model/json/jsontext.h"

#include <QCryptographicHash>

namespace baton {

using namespace Qt::StringLiterals;

Result<std::optional<QString>> KeyValueTable::value(const QString &key)
{
    std::optional<QString> value;
    BATON_CHECK(m_database.read(QStringLiteral("select store_value from kv_store where store_key = ?"),
                                {m_database.asciiText(key)}, [&](const Row &row) { value = row.text(0); }));
    return value;
}

Status KeyValueTable::put(const QList<KeyValue> &pairs, Wall at)
{
    const QString sql = m_database.upsertSql(
        QStringLiteral("kv_store"), {QStringLiteral("store_key")},
        {QStringLiteral("store_key"), QStringLiteral("store_value"), QStringLiteral("last_updated")});
    QList<Binds> rows;
    for (const KeyValue &pair : pairs)
        rows.append({m_database.asciiText(pair.key), sqlText(pair.value), sqlTimeNotNull(at)});
    BATON_CHECK(m_database.writeEach(sql, rows));
    return Done{};
}

Status KeyValueTable::set(const QString &key, const QString &value, Wall at)
{
    if (!value.isEmpty())
        return put({{key, value}}, at);
    BATON_CHECK(m_database.write(u"delete from kv_store where store_key = ?"_s, {m_database.asciiText(key)}));
    return Done{};
}

Result<int> KeyValueTable::remove(const QList<KeyValue> &pairs)
{
    int removed = 0;
    for (const KeyValue &pair : pairs) {
        BATON_TRY(written,
                  m_database.write(u"delete from kv_store where store_key = ? and store_value = ?"_s,
                                   {m_database.asciiText(pair.key), sqlText(pair.value)}));
        removed += written.rows;
    }
    return removed;
}

Result<QList<KeyValueTable::Record>> KeyValueTable::recordsUnder(const QString &prefix)
{
    QList<Record> records;
    const auto take = [&records](const Row &row) { records.append({row.text(0), row.text(1), row.time(2)}); };
    const QString select = u"select store_key, store_value, last_updated from kv_store where "_s;
    // For LIKE, SQLite reads the whole table and compiles the statement anew each time.
    if (m_database.engine() == Engine::Sqlite)
        BATON_CHECK(m_database.read(select + u"store_key >= ? and store_key < ?"_s,
                                    {prefix, prefix.chopped(1) + QChar(prefix.back().unicode() + 1)}, take));
    else
        BATON_CHECK(m_database.read(select + u"store_key like ?"_s, {prefix + u'%'}, take));
    return records;
}

Result<QHash<QString, QString>> KeyValueTable::valuesUnder(const QString &prefix)
{
    BATON_TRY(records, recordsUnder(prefix));
    QHash<QString, QString> values;
    for (const Record &record : std::as_const(records))
        values.insert(record.key, record.value);
    return values;
}

Result<PublishedMasters> KeyValueTable::masters()
{
    BATON_TRY(values, valuesUnder(kMastersUnder.toString()));
    if (values == m_masterRows)
        return m_masters;
    PublishedMasters entries;
    for (const QString &text : std::as_const(values)) {
        const QJsonObject json = jsonFrom(text);
        const PublishedMaster entry{json[u"name"].toString(),
                                    {json[u"host"].toString(), json[u"port"].toInt()},
                                    json[u"generation"].toInteger(),
                                    json[u"ipv4"].toString(),
                                    json[u"ipv6"].toString()};
        if (entry.master.isValid())
            entries.insert(entry.name, entry);
    }
    m_masterRows = values;
    m_masters = entries;
    return entries;
}

QList<KeyValue> KeyValueTable::rowsOf(const QString &prefix, const PublishedMaster &entry)
{
    QList<KeyValue> rows;
    if (checkHasOwnKeys(entry.name).ok()) {
        for (const auto &[key, text] : keysOf(prefix + entry.name, entry))
            rows << KeyValue{key, text};
    }
    const QJsonObject json{
        {QStringLiteral("name"), entry.name},        {QStringLiteral("host"), entry.master.host},
        {QStringLiteral("port"), entry.master.port}, {QStringLiteral("generation"), entry.generation},
        {QStringLiteral("ipv4"), entry.ipv4},        {QStringLiteral("ipv6"), entry.ipv6}};
    const QByteArray hash = QCryptographicHash::hash(entry.name.toUtf8(), QCryptographicHash::Sha256).toHex();
    return rows << KeyValue{kMastersUnder.toString() + QString::fromLatin1(hash), jsonText(json)};
}

Result<KeyValueTable::Addresses> KeyValueTable::addressesOf(const QString &host)
{
    Addresses addresses;
    BATON_CHECK(m_database.read(QStringLiteral("select ipv4, ipv6 from hostname_ips where hostname = ?"), {host},
                                [&](const Row &row) {
                                    addresses = {row.text(0), row.text(1)};
                                }));
    return addresses;
}

} // namespace baton
