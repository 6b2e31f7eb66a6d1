// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/json/markjson.h"

namespace baton {

void write(JsonWriter &out, const Maintenance &lock, const WireContext &context)
{
    out.beginObject();
    out.number("MaintenanceId", lock.id);
    out.name("Key");
    write(out, lock.key);
    out.text("BeginTimestamp", columnTime(lock.begin, context.timeForm));
    out.number("SecondsElapsed", std::chrono::duration_cast<std::chrono::seconds>(context.wall - lock.begin).count());
    out.flag("IsActive", true);
    out.text("Owner", lock.owner);
    out.text("Reason", lock.reason);
    out.endObject();
}

void write(JsonWriter &out, const PromotionMark &mark, Duration expiry, const WireContext &context)
{
    out.beginObject();
    out.text("Hostname", mark.key.host);
    out.number("Port", mark.key.port);
    out.text("PromotionRule", toString(mark.rule));
    out.text("LastSuggestedString", columnTime(mark.suggestedAt, context.timeForm));
    out.text("PromotionRuleExpiry", toSqlText(mark.suggestedAt + expiry));
    out.endObject();
}

void write(JsonWriter &out, const AuditEntry &entry, const WireContext &context)
{
    out.beginObject();
    out.number("AuditId", entry.id);
    out.text("AuditTimestamp", columnTime(entry.at, context.timeForm));
    out.text("AuditType", entry.type);
    out.name("AuditInstanceKey");
    write(out, entry.key);
    out.text("Message", entry.message);
    out.endObject();
}

void write(JsonWriter &out, const BlockedRecovery &blocked, const WireContext &context)
{
    out.beginObject();
    out.name("FailedInstanceKey");
    write(out, blocked.failed);
    out.text("ClusterName", blocked.clusterName);
    out.text("Analysis", blocked.analysis);
    out.text("LastBlockedTimestamp", columnTime(blocked.lastBlocked, context.timeForm));
    out.number("BlockingRecoveryId", blocked.blockingId);
    out.endObject();
}

void write(JsonWriter &out, const KeyValue &pair)
{
    out.beginObject();
    out.text("Key", pair.key);
    out.text("Value", pair.value);
    out.endObject();
}

void writeCachedName(JsonWriter &out, const QString &host, const QString &resolved, Wall expires)
{
    out.anyName(host);
    out.beginObject();
    out.text("Object", resolved);
    out.number("Expiration", std::chrono::duration_cast<std::chrono::nanoseconds>(expires.time_since_epoch()).count());
    out.endObject();
}

QByteArray tagsToJson(const Tags &tags)
{
    QStringList texts;
    for (auto it = tags.cbegin(); it != tags.cend(); ++it)
        texts.append(it.key() + u'=' + *it);
    JsonWriter out;
    writeTexts(out, texts);
    return out.take();
}

QByteArray poolsToJson(const QList<PooledServer> &members)
{
    QMap<QString, QList<InstanceKey>> pools;
    for (const PooledServer &member : members)
        pools[member.pool].append(member.server->key());
    // Pool names are free text, which has to be escaped; JsonWriter does not escape names.
    QByteArray json = "{";
    for (auto it = pools.cbegin(); it != pools.cend(); ++it) {
        json += (it == pools.cbegin() ? "" : ",") + toJson(it.key()) + ':' + toJson(*it);
    }
    return json + '}';
}

QByteArray toJson(const InstanceKey &key)
{
    JsonWriter out;
    write(out, key);
    return out.take();
}

QByteArray toJson(const QList<InstanceKey> &keys)
{
    JsonWriter out;
    writeKeys(out, keys);
    return out.take();
}

QByteArray toJson(const QString &text)
{
    JsonWriter out;
    out.text(text);
    return out.take();
}

} // namespace baton
