// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/readerkeeper.h"

#include "model/json/jsontext.h"
#include "server/core/log.h"
#include "server/store/tables/keyvaluetable.h"

#include <QCryptographicHash>

namespace baton {

using namespace Qt::StringLiterals;

ReaderKeeper::ReaderKeeper(const Clock &clock, Database &database, DecisionLog &decisions, QString nodeHost,
                           const ReaderRules &rules)
    : m_clock(clock)
    , m_database(database)
    , m_decisions(decisions)
    , m_nodeHost(std::move(nodeHost))
    , m_rules(std::make_shared<const ReaderRules>(rules))
{
}

const Readers &ReaderKeeper::tick(bool leads, const FleetSnapshot &fleet, const PublishedMasters &masters)
{
    if (!leads || !m_isLeading) {
        m_choices.clear();
        m_isLeading = load().ok() && leads; // BackendSync reports a backend that is down
    }
    if (!m_isLeading)
        return m_readers;
    const auto rules = m_rules.get();
    for (const PublishedMaster &entry : masters) {
        const QList<InstanceKey> before = m_readers.value(entry.name);
        const QList<InstanceKey> readers =
            m_choices[entry.name].choose(fleet, entry.master, before, *rules, m_clock.now());
        if (readers == before)
            continue;
        logInfo(u"The published readers of %1 are %2."_s.arg(entry.name, readersText(readers)));
        m_readers.insert(entry.name, readers);
    }
    record();
    return m_readers;
}

Status ReaderKeeper::load()
{
    BATON_TRY(rows, KeyValueTable(m_database).valuesUnder(kReadersUnder.toString()));
    m_recorded.clear();
    for (const QString &row : std::as_const(rows)) {
        const QJsonObject json = jsonFrom(row);
        for (const QString &text : json[u"readers"].toString().split(u',')) {
            if (const Result<InstanceKey> reader = InstanceKey::fromString(text); reader.ok())
                m_recorded[json[u"name"].toString()] << *reader;
        }
    }
    m_readers = m_recorded;
    return Done{};
}

void ReaderKeeper::record()
{
    QList<KeyValue> rows;
    for (const auto &[name, readers] : std::as_const(m_readers).asKeyValueRange()) {
        if (m_recorded.value(name) == readers)
            continue;
        const QByteArray hash = QCryptographicHash::hash(name.toUtf8(), QCryptographicHash::Sha256).toHex();
        rows << KeyValue{kReadersUnder.toString() + QString::fromLatin1(hash),
                         jsonText({{u"name"_s, name}, {u"readers"_s, readersText(readers)}})};
    }
    if (!rows.isEmpty() && m_decisions.submit(decision::putKeyValues(m_nodeHost, m_clock.wall(), rows)).applied())
        m_recorded = m_readers;
}

} // namespace baton
