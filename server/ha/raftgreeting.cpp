// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftgreeting.h"

#include <QJsonDocument>

namespace baton {

using namespace Qt::StringLiterals;

constexpr int kRaftProtocol = 1;

QByteArray lineOf(const Greeting &greeting)
{
    QJsonArray heard;
    for (const quint64 id : greeting.heard)
        heard.append(QString::number(id));
    // Ids are texts, because JSON's numbers do not hold 64 bits.
    const QJsonObject json{{u"batonRaft"_s, kRaftProtocol},
                           {u"id"_s, QString::number(greeting.id)},
                           {u"group"_s, QString::number(greeting.group)},
                           {u"name"_s, greeting.name},
                           {u"url"_s, greeting.url},
                           {u"host"_s, greeting.process.host},
                           {u"token"_s, greeting.process.token},
                           {u"mode"_s, greeting.process.mode},
                           {u"version"_s, greeting.process.version},
                           {u"backend"_s, greeting.process.backend},
                           {u"started"_s, toMicroseconds(greeting.process.firstSeen)},
                           {u"index"_s, qint64(greeting.weight.index)},
                           {u"rows"_s, greeting.weight.rows},
                           {u"heard"_s, heard},
                           {u"members"_s, QJsonArray::fromStringList(greeting.members)},
                           {u"time"_s, toMicroseconds(greeting.time)},
                           {u"isWell"_s, greeting.isWell},
                           {u"closed"_s, toJson(greeting.closedMasters)},
                           {u"streamTo"_s, QString::number(greeting.streamTo)},
                           {u"refusal"_s, greeting.refusal}};
    return QJsonDocument(json).toJson(QJsonDocument::Compact) + '\n';
}

Result<Greeting> greetingFrom(const QByteArray &line)
{
    const QJsonObject json = QJsonDocument::fromJson(line).object();
    const auto text = [&json](QStringView name) { return json[name].toString(); };
    Greeting greeting;
    greeting.id = text(u"id").toULongLong();
    if (json[u"batonRaft"].toInt() > kRaftProtocol)
        return Error{ErrorCode::Refused, u"it is a newer Baton, which speaks another raft protocol"_s};
    if (json[u"batonRaft"].toInt() != kRaftProtocol || greeting.id == 0)
        return Error{ErrorCode::Refused, u"it is no raft port of Baton"_s};
    greeting.group = text(u"group").toULongLong();
    greeting.name = text(u"name");
    greeting.url = text(u"url");
    greeting.time = fromMicroseconds(json[u"time"].toInteger());
    greeting.process = {text(u"host"),
                        text(u"token"),
                        text(u"mode"),
                        {},
                        text(u"version"),
                        text(u"backend"),
                        fromMicroseconds(json[u"started"].toInteger()),
                        greeting.time};
    greeting.weight = {quint64(json[u"index"].toInteger()), json[u"rows"].toInteger()};
    for (const QJsonValue &id : json[u"heard"].toArray())
        greeting.heard << id.toString().toULongLong();
    for (const QJsonValue &name : json[u"members"].toArray())
        greeting.members << name.toString();
    greeting.isWell = json[u"isWell"].toBool();
    greeting.closedMasters = closedMastersFrom(json[u"closed"].toArray());
    greeting.streamTo = text(u"streamTo").toULongLong();
    greeting.refusal = text(u"refusal");
    return greeting;
}

} // namespace baton
