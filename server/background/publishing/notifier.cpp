// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/notifier.h"

#include "model/json/jsontext.h"
#include "server/core/log.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/keyvaluetable.h"

#include <QUuid>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

// Keys of kv_store. Events go round WebhookSender::kMostKept keys, because no decision deletes one.
const QString kWebhooksUnder = u"baton/webhooks/"_s;
const QString kHeadKey = kWebhooksUnder + u"head"_s;
const QString kOutboxUnder = kWebhooksUnder + u"event/"_s;
const QString kToldServersUnder = kWebhooksUnder + u"server/"_s;

/// An election is no news.
constexpr Duration kQuorumStands = 5s;

QJsonObject rowsJson(const ToldRows &rows)
{
    QJsonObject ended;
    for (const auto &[id, is] : rows.ended.asKeyValueRange())
        ended.insert(QString::number(id), is);
    return {{u"floor"_s, rows.floor}, {u"ended"_s, ended}};
}

ToldRows rowsFrom(const QJsonValue &json)
{
    ToldRows rows{json[u"floor"].toInteger()};
    const QJsonObject ended = json[u"ended"].toObject();
    for (const QString &id : ended.keys())
        rows.ended.insert(id.toLongLong(), ended[id].toBool());
    return rows;
}

/// The rows of the servers whose state differs.
QList<KeyValue> changedServerRows(const ToldServers &before, const ToldServers &after)
{
    QList<KeyValue> rows;
    for (const InstanceKey &key : before.keys() + after.keys()) {
        const ToldServer now = after.value(key);
        if (before.value(key) == now)
            continue;
        const QString name = keyToText(key);
        const KeyValue row{
            kToldServersUnder + name,
            jsonText({{u"server"_s, name}, {u"reads"_s, int(now.reads)}, {u"downtime"_s, now.isInDowntime}})};
        if (!rows.contains(row))
            rows << row;
    }
    return rows;
}

} // namespace

Notifier::Notifier(Parts parts, const Options &options, Duration firstPause)
    : m_parts(std::move(parts))
    , m_mostLag(options.mostLag)
{
    for (const WebhookSpec &spec : options.webhooks)
        m_senders.push_back(std::make_unique<WebhookSender>(spec, m_parts.leads, firstPause));
}

QMap<QString, int> Notifier::pending() const
{
    QMap<QString, int> counts;
    for (const auto &sender : m_senders)
        counts.insert(sender->spec().name, int(sender->pending()));
    return counts;
}

void Notifier::tick(bool leads, const QString &noQuorum)
{
    if (m_senders.empty())
        return;
    tellOfQuorum(noQuorum);
    if (!leads) {
        m_told.reset();
        m_servers = {};
        for (const auto &sender : m_senders)
            sender->restartAfter(sender->accepted());
        return;
    }
    Status done = m_told ? Status(Done{}) : load();
    if (done.ok())
        done = look();
    const QString trouble = done.ok() ? QString() : done.error().message;
    if (std::exchange(m_trouble, trouble) != trouble && !trouble.isEmpty())
        logWarning(u"Events for webhooks wait until they can be recorded: %1"_s.arg(trouble));
}

QString Notifier::headOf(const Told &told)
{
    QJsonObject accepted;
    for (const auto &[identity, sequence] : told.accepted.asKeyValueRange())
        accepted.insert(identity, sequence);
    return jsonText({{u"sequence"_s, told.sequence},
                     {u"detections"_s, rowsJson(told.records.detections)},
                     {u"recoveries"_s, rowsJson(told.records.recoveries)},
                     {u"accepted"_s, accepted}});
}

Notifier::Told Notifier::toldFrom(const QHash<QString, QString> &rows)
{
    const QJsonObject head = jsonFrom(rows.value(kHeadKey));
    Told told{head[u"sequence"].toInteger(), {rowsFrom(head[u"detections"]), rowsFrom(head[u"recoveries"])}, {}, {}};
    const QJsonObject accepted = head[u"accepted"].toObject();
    for (const QString &identity : accepted.keys())
        told.accepted.insert(identity, accepted[identity].toInteger());
    for (const auto &[key, text] : rows.asKeyValueRange()) {
        if (!key.startsWith(kToldServersUnder))
            continue;
        const QJsonObject one = jsonFrom(text);
        told.servers.insert(keyFromText(one[u"server"].toString()),
                            {ToldServer::Reads(one[u"reads"].toInt()), one[u"downtime"].toBool()});
    }
    return told;
}

Status Notifier::load()
{
    BATON_TRY(rows, KeyValueTable(m_parts.database).valuesUnder(kWebhooksUnder));
    Told told = toldFrom(rows);
    if (!rows.contains(kHeadKey)) {
        BATON_TRY(all, allRecordsTold(m_parts.database));
        told.records = all;
    }
    for (const auto &sender : m_senders) {
        // A new webhook is not told of the past.
        const qint64 recorded = told.accepted.value(sender->spec().identity, told.sequence);
        const qint64 accepted = std::clamp(sender->accepted(), std::min(recorded, told.sequence), told.sequence);
        sender->restartAfter(accepted);
        for (qint64 number = std::max(accepted, told.sequence - WebhookSender::kMostKept) + 1; number <= told.sequence;
             ++number) {
            const QJsonObject event =
                jsonFrom(rows.value(kOutboxUnder + QString::number(number % WebhookSender::kMostKept)));
            if (event[u"sequence"].toInteger() == number)
                sender->add(event);
        }
    }
    m_told = told;
    return Done{};
}

Status Notifier::look()
{
    const Wall wall = m_parts.clock.wall();
    Told after = *m_told;
    BATON_TRY(notices, recordNotices(m_parts.database, wall, after.records));
    notices << m_servers.look(*m_parts.fleet(), m_mostLag, m_parts.clock.now(), wall, after.servers);
    after.accepted.clear();
    for (const auto &sender : m_senders)
        after.accepted.insert(sender->spec().identity, sender->accepted());
    QList<KeyValue> rows = changedServerRows(m_told->servers, after.servers);
    QList<QJsonObject> events;
    for (const Notice &notice : std::as_const(notices)) {
        events << eventOf(notice, ++after.sequence);
        rows << KeyValue{kOutboxUnder + QString::number(after.sequence % WebhookSender::kMostKept),
                         jsonText(events.last())};
    }
    if ((rows.isEmpty() && headOf(after) == headOf(*m_told)) || !m_parts.leads())
        return Done{};
    rows << KeyValue{kHeadKey, headOf(after)};
    const Outcome outcome = m_parts.decisions.submit(decision::putKeyValues(m_parts.nodeHost, wall, rows));
    if (!outcome.applied()) {
        m_told.reset(); // the backend tells whether it was stored after all
        return Error{ErrorCode::Storage, outcome.message};
    }
    m_told = after;
    for (const auto &sender : m_senders) {
        for (const QJsonObject &event : std::as_const(events))
            sender->add(event);
    }
    return Done{};
}

QJsonObject Notifier::eventOf(const Notice &notice, qint64 sequence) const
{
    return {{u"id"_s, QUuid::createUuid().toString(QUuid::WithoutBraces)},
            {u"sequence"_s, sequence > 0 ? QJsonValue(sequence) : QJsonValue()},
            {u"type"_s, notice.type},
            {u"timestamp"_s, toIsoText(notice.at)},
            {u"node"_s, m_parts.nodeHost},
            {u"data"_s, notice.data}};
}

/// Each node for itself and from its memory, because nothing can be recorded without a quorum.
void Notifier::tellOfQuorum(const QString &noQuorum)
{
    const Mono now = m_parts.clock.now();
    const bool differs = noQuorum.isEmpty() == m_toldNoQuorum;
    if (!differs || m_quorumDiffersSince == kNever)
        m_quorumDiffersSince = differs ? now : kNever;
    if (!differs || now - m_quorumDiffersSince < kQuorumStands)
        return;
    m_toldNoQuorum = !m_toldNoQuorum;
    m_quorumDiffersSince = kNever;
    const QJsonObject event = m_toldNoQuorum
        ? eventOf({u"quorum.lost"_s, m_parts.clock.wall(), {{u"reason"_s, noQuorum}}}, 0)
        : eventOf({u"quorum.regained"_s, m_parts.clock.wall(), {}}, 0);
    for (const auto &sender : m_senders)
        sender->add(event);
}

} // namespace baton
