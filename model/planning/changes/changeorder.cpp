// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changeorder.h"

#include "model/text/quotedtext.h"
#include "model/topology/drainedservers.h"

namespace baton {

namespace {

/// The flag that gives a command its value.
QString valueFlag(const QString &command)
{
    if (command == u"delay-replication")
        return QStringLiteral("-duration");
    return command.startsWith(u"kill-") ? QStringLiteral("-session") : QStringLiteral("-binlog");
}

QJsonObject keyObject(const InstanceKey &key)
{
    return {{QStringLiteral("host"), key.host}, {QStringLiteral("port"), key.port}};
}

InstanceKey keyOfObject(const QJsonValue &json)
{
    return {json[u"host"].toString(), json[u"port"].toInt()};
}

} // namespace

QString ChangeOrder::toString() const
{
    QStringList words{command, QStringLiteral("-i"), shellWord(server.toString())};
    if (destination.isValid())
        words << QStringLiteral("-d") << shellWord(destination.toString());
    if (!pattern.isEmpty())
        words << QStringLiteral("-pattern") << shellWord(pattern);
    if (value == kAllowUnprotected)
        words << u'-' + value;
    else if (!value.isEmpty())
        words << valueFlag(command) << shellWord(command == u"delay-replication" ? value + u's' : value);
    return words.join(u' ');
}

static QString nameOfOrderer(Orderer orderer)
{
    return orderer == Orderer::RejoinOldMaster ? QStringLiteral("RejoinOldMaster") : QStringLiteral("Baton itself");
}

ChangeOrder automaticOrder(Orderer orderer, const QString &command, const InstanceKey &server,
                           const InstanceKey &destination)
{
    return {.command = command,
            .server = server,
            .destination = destination,
            .by = nameOfOrderer(orderer),
            .orderer = orderer};
}

Orderer ordererByName(const QString &by)
{
    for (const Orderer orderer : {Orderer::RejoinOldMaster, Orderer::Baton}) {
        if (by == nameOfOrderer(orderer))
            return orderer;
    }
    return Orderer::Person;
}

QJsonObject toJson(const ChangeOrder &order)
{
    QJsonObject json{{QStringLiteral("command"), order.command},
                     {QStringLiteral("server"), keyObject(order.server)},
                     {QStringLiteral("destination"), keyObject(order.destination)},
                     {QStringLiteral("pattern"), order.pattern},
                     {QStringLiteral("by"), order.by},
                     {QStringLiteral("value"), order.value},
                     {QStringLiteral("force"), order.force}};
    if (!order.from.isEmpty())
        json.insert(QStringLiteral("from"), order.from);
    if (order.orderer != ordererByName(order.by))
        json.insert(QStringLiteral("orderer"), int(order.orderer));
    return json;
}

ChangeOrder changeOrderFrom(const QJsonObject &json)
{
    return {json[u"command"].toString(),
            keyOfObject(json[u"server"]),
            keyOfObject(json[u"destination"]),
            json[u"pattern"].toString(),
            json[u"by"].toString(),
            json[u"value"].toString(),
            json[u"force"].toBool(),
            json[u"from"].toString(),
            Orderer(json[u"orderer"].toInt(int(ordererByName(json[u"by"].toString()))))};
}

} // namespace baton
