// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/recordexpiry.h"

#include "model/jobs/job.h"
#include "model/json/jsontext.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/pausetable.h"

namespace baton {

namespace {

using Records = QList<KeyValueTable::Record>;
/// The keys of records that are still needed, whatever their age.
using NeededKeys = Result<QSet<QString>>;

QSet<QString> keysWhere(const Records &records, const std::function<bool(const QString &value)> &holds)
{
    QSet<QString> keys;
    for (const KeyValueTable::Record &record : records) {
        if (holds(record.value))
            keys.insert(record.key);
    }
    return keys;
}

NeededKeys keysOfKnownServers(Database &database, const RecordKind &kind)
{
    BATON_TRY(servers, InstanceTable(database).keys());
    QSet<QString> keys;
    for (const InstanceKey &server : std::as_const(servers))
        keys << kind.prefix + server.toString() << kind.prefix + keyToText(server); // they differ for IPv6
    return keys;
}

NeededKeys keysOfActivePauses(Database &database, Wall now)
{
    BATON_TRY(pauses, PauseTable(database).pauses(now));
    QSet<QString> keys;
    for (const auto &[master, pause] : pauses.asKeyValueRange())
        keys << PauseTable::pauseRow(master, pause).key;
    return keys;
}

NeededKeys keysOfReleasedClusters(Database &database)
{
    BATON_TRY(brake, PauseTable(database).brake());
    QSet<QString> keys;
    for (const QString &cluster : std::as_const(brake.releasedClusters))
        keys << PauseTable::releaseRow(brake, cluster).key;
    return keys;
}

NeededKeys keysOfUndeliveredEvents(Database &database, const Records &records)
{
    BATON_TRY(text, KeyValueTable(database).value(kWebhookHeadKey));
    const QJsonObject head = jsonFrom(text.value_or(QString()));
    qint64 delivered = head[u"sequence"].toInteger();
    const QJsonObject accepted = head[u"accepted"].toObject();
    for (const auto &sequence : accepted)
        delivered = std::min(delivered, sequence.toInteger());
    return keysWhere(records, [delivered](const QString &event) {
        return jsonFrom(event).value(u"sequence").toInteger() > delivered;
    });
}

/// The jobs with the highest id and notice number stay, because the next job counts on from them.
QSet<QString> keysOfNeededJobs(const Records &records, Wall before)
{
    QHash<QString, Job> jobs;
    qint64 lastId = 0;
    qint64 lastNotice = 0;
    for (const KeyValueTable::Record &record : records) {
        const Job &job = *jobs.insert(record.key, jobFrom(jsonFrom(record.value)));
        lastId = std::max(lastId, job.id);
        lastNotice = std::max(lastNotice, job.noticeNumber);
    }
    QSet<QString> keys;
    for (const KeyValueTable::Record &record : records) {
        const Job &job = jobs[record.key];
        if (record.written < before && job.hasEnded() && !job.isActive() && job.id != lastId
            && job.noticeNumber != lastNotice)
            continue;
        // An earlier version stores a new job in the slot whose number is the count of all jobs. After a deletion, that may be this one.
        if (record.key.mid(kJobsUnder.size()).toInt() > 0)
            return {jobs.keyBegin(), jobs.keyEnd()};
        keys.insert(record.key);
    }
    return keys;
}

NeededKeys neededKeys(Database &database, const RecordKind &kind, const Records &records, Wall before, Wall now)
{
    switch (kind.expiry) {
    case Expiry::Never: return keysWhere(records, [](const QString &) { return true; });
    case Expiry::Always: break;
    case Expiry::WhenEmpty: return keysWhere(records, [](const QString &value) { return !value.isEmpty(); });
    case Expiry::WhenServerIsForgotten: return keysOfKnownServers(database, kind);
    case Expiry::WhenPauseHasEnded: return keysOfActivePauses(database, now);
    case Expiry::WhenBrakeIsReleased: return keysOfReleasedClusters(database);
    case Expiry::WhenEventIsDelivered: return keysOfUndeliveredEvents(database, records);
    case Expiry::WhenJobHasEnded: return keysOfNeededJobs(records, before);
    }
    return QSet<QString>();
}

} // namespace

Result<QList<KeyValue>> expiredRecords(Database &database, const RecordKind &kind, Wall before, Wall now)
{
    BATON_TRY(records, KeyValueTable(database).recordsUnder(kind.prefix));
    BATON_TRY(needed, neededKeys(database, kind, records, before, now));
    QList<KeyValue> expired;
    for (const KeyValueTable::Record &record : std::as_const(records)) {
        if (record.written < before && !needed.contains(record.key))
            expired.append({record.key, record.value});
    }
    return expired;
}

} // namespace baton
