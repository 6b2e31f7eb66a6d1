// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/notifier.h"

#include "model/analysis/gate.h"
#include "model/json/jsontext.h"
#include "server/core/log.h"
#include "server/store/recoveries/recoverytable.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/pausetable.h"

#include <QJsonArray>
#include <QUuid>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Well within the five minutes after which an alert expires in Alertmanager.
constexpr Duration kReminderInterval = 1min;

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

/// The row of a resolved alert is empty.
QList<KeyValue> changedAlertRows(const Alerts &before, const Alerts &after)
{
    QList<KeyValue> rows;
    for (const QString &key : before.keys()) {
        if (!after.contains(key))
            rows << KeyValue{kOpenAlertsUnder + key, {}};
    }
    for (const auto &[key, data] : after.asKeyValueRange()) {
        if (before.value(key) != data)
            rows << KeyValue{kOpenAlertsUnder + key, jsonText(data)};
    }
    return rows;
}

/// Takes the alerts that were sent from memory into `open`. A resolution is sent once more, in order: it may have overtaken the numbered
/// event that opened its alert.
QList<Notice> adoptAlerts(const Alerts &sent, Wall wall, Alerts &open)
{
    QList<Notice> notices;
    for (const auto &[key, data] : sent.asKeyValueRange()) {
        if (!data.isEmpty()) {
            open.insert(key, data);
        } else if (open.contains(key)) {
            notices << Notice{alertType(key), wall, open.take(key)};
            notices.last().data.insert(u"status", u"resolved"_s);
        }
    }
    return notices;
}

QList<ClusterProblem> brakeProblems(const FailoverBrake &brake)
{
    if (!brake.isEngaged())
        return {};
    return {{ClusterState::NotReady, {u"brake-engaged", {brakedBy(brake, {}).why}}, {}, {u"check-network"}}};
}

} // namespace

Notifier::Notifier(Parts parts, const Options &options, Duration firstPause)
    : m_parts(std::move(parts))
    , m_mostLag(options.mostLag)
    , m_isRaft(options.isRaft)
{
    for (const WebhookSpec &spec : options.webhooks)
        m_senders.push_back(std::make_unique<WebhookSender>(
            spec, [this] { return m_parts.leads() || m_unrecorded.standsIn(); }, firstPause));
}

QMap<QString, int> Notifier::pending() const
{
    QMap<QString, int> counts;
    for (const auto &sender : m_senders)
        counts.insert(sender->spec().name, int(sender->pending()));
    return counts;
}

void Notifier::tell(const Notice &notice)
{
    const std::lock_guard lock(m_mutex);
    if (!m_senders.empty())
        m_untold << notice;
}

void Notifier::tick(bool leads)
{
    if (m_senders.empty())
        return;
    if (!leads) {
        m_unrecorded.noteFollowing();
        m_told.reset();
        m_servers = {};
        m_alerts = {};
        for (const auto &sender : m_senders)
            sender->restartAfter(sender->accepted());
        return;
    }
    if (m_hasLackedBackend.exchange(false))
        m_told.reset();
    Status done = m_told ? Status(Done{}) : load();
    if (done.ok())
        done = look();
    const QString trouble = done.ok() ? Phrase() : done.error().message;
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
                     {u"jobs"_s, told.jobNotice},
                     {u"nodes"_s, QJsonArray::fromStringList(told.nodes)},
                     {u"accepted"_s, accepted}});
}

Notifier::Told Notifier::toldFrom(const QHash<QString, QString> &rows)
{
    const QJsonObject head = jsonFrom(rows.value(kWebhookHeadKey));
    Told told{
        head[u"sequence"].toInteger(), {rowsFrom(head[u"detections"]), rowsFrom(head[u"recoveries"])}, {}, {}, {}};
    told.jobNotice = head[u"jobs"].toInteger();
    told.nodes = head[u"nodes"].toVariant().toStringList();
    const QJsonObject accepted = head[u"accepted"].toObject();
    for (const QString &identity : accepted.keys())
        told.accepted.insert(identity, accepted[identity].toInteger());
    for (const auto &[key, text] : rows.asKeyValueRange()) {
        if (key.startsWith(kOpenAlertsUnder) && !text.isEmpty())
            told.alerts.insert(key.mid(kOpenAlertsUnder.size()), jsonFrom(text));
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
    if (!rows.contains(kWebhookHeadKey)) {
        BATON_TRY(all, allRecordsTold(m_parts.database));
        told.records = all;
        jobNotices(told.jobNotice);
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
    m_unrecorded.noteRecorded(told.alerts, {}); // the backend may fail before this node has recorded anything
    return Done{};
}

/// `notices` are the other events of this round.
Result<QList<Notice>> Notifier::updateAlerts(const FleetSnapshot &fleet, const QList<Notice> &notices, Alerts &open)
{
    BATON_TRY(brake, PauseTable(m_parts.database).brake());
    const QList<Assessment> assessments = m_parts.assessments()
        << Assessment{m_parts.ownProblems() + brakeProblems(brake)};
    WantedAlerts wanted = wantedAlerts(assessments, fleet, open);
    const Alerts recoveries = recoveryAlerts(notices, open);
    for (const auto &[key, data] : recoveries.asKeyValueRange()) {
        RecoveryFilter filter;
        filter.uid = data[u"uid"].toString();
        filter.unacknowledgedOnly = true;
        BATON_TRY(unacknowledged, RecoveryTable(m_parts.database).list(filter));
        if (!unacknowledged.isEmpty())
            wanted.insert(key, {data});
    }
    m_alerts.notePlans(assessments, m_parts.clock.now());
    QList<Notice> changes = m_alerts.update(wanted, m_parts.clock.now(), m_parts.clock.wall(), open);
    explainResolutions(changes, fleet);
    return changes;
}

/// A node resolves its own alerts at its start, which it cannot do under a host name that it no longer has.
void Notifier::resolveForFormerNodes(QStringList &known)
{
    const QStringList present = m_parts.allNodes ? m_parts.allNodes() : QStringList();
    if (present.isEmpty())
        return;
    for (const QString &node : std::exchange(known, present)) {
        for (const Notice &notice :
             present.contains(node) ? QList<Notice>() : resolvedNodeAlerts(m_parts.clock.wall())) {
            QJsonObject event = eventOf(notice, 0);
            event.insert(u"node", node);
            for (const auto &sender : m_senders) {
                if (sender->spec().isPager)
                    sender->add(event);
            }
        }
    }
}

Status Notifier::look()
{
    const Wall wall = m_parts.clock.wall();
    Told after = *m_told;
    BATON_TRY(notices, recordNotices(m_parts.database, wall, after.records));
    const Alerts sent = m_unrecorded.unrecorded();
    notices = adoptAlerts(sent, wall, after.alerts) + notices + jobNotices(after.jobNotice);
    std::unique_lock lock(m_mutex);
    const qsizetype untold = m_untold.size();
    notices << m_untold;
    lock.unlock();
    const FleetPtr fleet = m_parts.fleet();
    notices << m_servers.look(*fleet, m_mostLag, m_parts.clock.now(), wall, after.servers);
    BATON_TRY(alerts, updateAlerts(*fleet, notices, after.alerts));
    notices << alerts;
    resolveForFormerNodes(after.nodes);
    after.accepted.clear();
    for (const auto &sender : m_senders)
        after.accepted.insert(sender->spec().identity, sender->accepted());
    QList<KeyValue> rows =
        changedServerRows(m_told->servers, after.servers) + changedAlertRows(m_told->alerts, after.alerts);
    QList<QJsonObject> events;
    for (const Notice &notice : std::as_const(notices)) {
        events << eventOf(notice, ++after.sequence);
        rows << KeyValue{kOutboxUnder + QString::number(after.sequence % WebhookSender::kMostKept),
                         jsonText(events.last())};
    }
    if (!m_parts.leads())
        return Done{};
    if (!rows.isEmpty() || headOf(after) != headOf(*m_told)) {
        rows << KeyValue{kWebhookHeadKey, headOf(after)};
        const Outcome outcome = m_parts.decisions.submit(decision::putKeyValues(m_parts.nodeHost, wall, rows));
        if (!outcome.applied()) {
            m_told.reset(); // the backend tells whether it was stored after all
            return Error{ErrorCode::Storage, outcome.message};
        }
        m_told = after;
    }
    lock.lock();
    m_untold.remove(0, untold);
    lock.unlock();
    m_unrecorded.noteRecorded(after.alerts, sent);
    for (const auto &sender : m_senders) {
        for (const QJsonObject &event : std::as_const(events))
            sender->add(event);
    }
    return Done{};
}

/// Of the jobs that have paused or ended since. Raises `told`.
QList<Notice> Notifier::jobNotices(qint64 &told) const
{
    const auto jobs = m_parts.jobs ? m_parts.jobs() : nullptr;
    QMap<qint64, Notice> notices;
    for (const Job &job : jobs ? *jobs : QList<Job>()) {
        if (job.noticeNumber <= told || job.state == JobState::Running)
            continue;
        notices.insert(job.noticeNumber,
                       {job.hasEnded() ? u"job.ended"_s : u"job.paused"_s,
                        job.changed,
                        {{u"cluster"_s, job.order.cluster},
                         {u"server"_s, job.plan.master.toString()},
                         {u"job"_s, job.id},
                         {u"kind"_s, toString(job.order.kind)},
                         {u"state"_s, toString(job.state)},
                         {u"reason"_s, job.status}}});
    }
    if (!notices.isEmpty())
        told = notices.lastKey();
    return notices.values();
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

void Notifier::tickFromMemory(const UnrecordedAlerts::NodeState &node)
{
    if (m_senders.empty())
        return;
    if (!node.noBackend.isEmpty())
        m_hasLackedBackend = true;
    const Wall wall = m_parts.clock.wall();
    const auto problems = [this](const Alerts &open) {
        return wantedAlerts(m_parts.assessments(), *m_parts.fleet(), open);
    };
    const auto send = [this](const QList<Notice> &notices, bool onlyToPagers) {
        for (const Notice &notice : notices) {
            const QJsonObject event = eventOf(notice, 0);
            for (const auto &sender : m_senders) {
                if (!onlyToPagers || sender->spec().isPager)
                    sender->add(event);
            }
        }
    };
    send(m_unrecorded.resolveLeftovers(node, m_isRaft, wall), true);
    send(m_unrecorded.update(node, problems, m_parts.clock.now(), wall), false);
    remindOfAlerts();
}

/// Not while other events wait: a reminder is sent before them, and reminders would pile up for a receiver that is down.
void Notifier::remindOfAlerts()
{
    if (m_parts.clock.now() < m_nextReminder)
        return;
    m_nextReminder = m_parts.clock.now() + kReminderInterval;
    const QList<Notice> open = m_unrecorded.open(m_parts.clock.wall());
    for (const auto &sender : m_senders) {
        if (!sender->spec().needsReminders || sender->pending() > 0)
            continue;
        for (const Notice &notice : open)
            sender->add(eventOf(notice, 0));
    }
}

} // namespace baton
