// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drain.h"

#include "model/json/jsontext.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

qint64 storedMilliseconds(Wall time)
{
    return time.time_since_epoch() / 1ms;
}

Wall wallFromStored(const QJsonValue &milliseconds)
{
    return Wall(std::chrono::milliseconds(milliseconds.toInteger()));
}

QJsonObject drainJson(const Drain &drain)
{
    return {{toString(drain.selection.kind), drain.selection.name},
            {u"owner"_s, drain.owner},
            {u"reason"_s, drain.reason},
            {u"began"_s, storedMilliseconds(drain.began)},
            {u"expectSeconds"_s, qint64(drain.expected / 1s)},
            {u"parallel"_s, drain.parallel},
            {u"stop"_s, drain.stop},
            {u"wasSafe"_s, drain.wasSafe},
            {u"undrained"_s, storedMilliseconds(drain.undrained)},
            {u"ended"_s, storedMilliseconds(drain.ended)},
            {u"leftUndone"_s, drain.leftUndone}};
}

void readDrain(const QJsonObject &json, Drain &drain)
{
    using enum DrainSelection::Kind;
    for (const DrainSelection::Kind kind : {Server, Host, DataCenter}) {
        if (json.contains(toString(kind)))
            drain.selection = {kind, json[toString(kind)].toString()};
    }
    drain.owner = json[u"owner"].toString();
    drain.reason = json[u"reason"].toString();
    drain.began = wallFromStored(json[u"began"]);
    drain.expected = std::chrono::seconds(json[u"expectSeconds"].toInteger());
    drain.parallel = json[u"parallel"].toInt(1);
    drain.stop = json[u"stop"].toString();
    drain.wasSafe = json[u"wasSafe"].toBool();
    drain.undrained = wallFromStored(json[u"undrained"]);
    drain.ended = wallFromStored(json[u"ended"]);
    drain.leftUndone = json[u"leftUndone"].toString();
}

} // namespace

QHash<QString, QString> drainRecords(const QString &prefix, const QList<Drain> &drains)
{
    QHash<QString, QString> records;
    for (const Drain &drain : drains) {
        const QString id = prefix + QString::number(drain.id);
        records.insert(id, jsonText(drainJson(drain)));
        for (const auto &[key, server] : drain.servers.asKeyValueRange()) {
            if (server != DrainedServer())
                records.insert(id + u'/' + key.toString(),
                               jsonText({{u"mayMove"_s, server.mayMove},
                                         {u"mayBeUnprotected"_s, server.mayBeUnprotected},
                                         {u"movingSince"_s, storedMilliseconds(server.movingSince)}}));
        }
    }
    return records;
}

QList<Drain> drainsFrom(const QString &prefix, const QHash<QString, QString> &records)
{
    QMap<qint64, Drain> drains;
    for (const auto &[key, text] : records.asKeyValueRange()) {
        const QString id = key.mid(prefix.size()).section(u'/', 0, 0), server = key.mid(prefix.size()).section(u'/', 1);
        if (text.isEmpty() || records.value(prefix + id).isEmpty())
            continue;
        Drain &drain = drains[id.toLongLong()];
        drain.id = id.toLongLong();
        const QJsonObject json = jsonFrom(text);
        if (server.isEmpty())
            readDrain(json, drain);
        else
            drain.servers.insert(
                InstanceKey::fromString(server).valueOr({}),
                {json[u"mayMove"].toBool(), json[u"mayBeUnprotected"].toBool(), wallFromStored(json[u"movingSince"])});
    }
    return drains.values();
}

} // namespace baton
