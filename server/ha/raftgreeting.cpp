// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftgreeting.h"

#include <QJsonDocument>

namespace baton {

using namespace Qt::StringLiterals;

constexpr int kRaftProtocol = 1;

QJsonArray idsToJson(const QList<quint64> &ids)
{
    QJsonArray json;
    for (const quint64 id : ids)
        json.append(QString::number(id));
    return json;
}

QList<quint64> idsFrom(const QJsonArray &json)
{
    QList<quint64> ids;
    for (const QJsonValue &id : json)
        ids << id.toString().toULongLong();
    return ids;
}

QByteArray lineOf(const Greeting &greeting)
{
    const QJsonObject json{{u"batonRaft"_s, kRaftProtocol},
                           {u"id"_s, QString::number(greeting.id)},
                           {u"group"_s, QString::number(greeting.group)},
                           {u"name"_s, greeting.name},
                           {u"url"_s, greeting.url},
                           {u"bound"_s, greeting.boundAddress},
                           {u"host"_s, greeting.process.host},
                           {u"token"_s, greeting.process.token},
                           {u"mode"_s, greeting.process.mode},
                           {u"version"_s, greeting.process.version},
                           {u"backend"_s, greeting.process.backend},
                           {u"started"_s, toMicroseconds(greeting.process.firstSeen)},
                           {u"index"_s, qint64(greeting.weight.index)},
                           {u"rows"_s, greeting.weight.rows},
                           {u"heard"_s, idsToJson(greeting.heard)},
                           {u"members"_s, QJsonArray::fromStringList(greeting.members)},
                           {u"time"_s, toMicroseconds(greeting.time)},
                           {u"isWell"_s, greeting.isWell},
                           {u"report"_s, toJson(greeting.report)},
                           {u"logIndex"_s, qint64(greeting.logIndex)},
                           {u"commitIndex"_s, qint64(greeting.commitIndex)},
                           {u"isLogStalled"_s, greeting.isLogStalled},
                           {u"hasLeader"_s, greeting.hasLeader},
                           {u"replaces"_s, idsToJson(greeting.replaces)},
                           {u"called"_s, greeting.called},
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
    greeting.boundAddress = text(u"bound");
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
    greeting.heard = idsFrom(json[u"heard"].toArray());
    for (const QJsonValue &name : json[u"members"].toArray())
        greeting.members << name.toString();
    greeting.isWell = json[u"isWell"].toBool();
    greeting.report = nodeReportFrom(json[u"report"].toObject());
    greeting.logIndex = quint64(json[u"logIndex"].toInteger());
    greeting.commitIndex = quint64(json[u"commitIndex"].toInteger());
    greeting.isLogStalled = json[u"isLogStalled"].toBool();
    greeting.hasLeader = json[u"hasLeader"].toBool();
    greeting.replaces = idsFrom(json[u"replaces"].toArray());
    greeting.called = text(u"called");
    greeting.closedMasters = closedMastersFrom(json[u"closed"].toArray());
    greeting.streamTo = text(u"streamTo").toULongLong();
    greeting.refusal = text(u"refusal");
    return greeting;
}

} // namespace baton
