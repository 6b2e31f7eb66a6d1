// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/pendingrepair.h"

#include <QJsonArray>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

QJsonObject addressJson(const InstanceKey &key)
{
    return {{u"host"_s, key.host}, {u"port"_s, key.port}};
}

InstanceKey addressFrom(const QJsonValue &json)
{
    return {json[u"host"].toString(), json[u"port"].toInt()};
}

QJsonArray addressesJson(const QList<InstanceKey> &keys)
{
    QJsonArray json;
    for (const InstanceKey &key : keys)
        json << addressJson(key);
    return json;
}

QList<InstanceKey> addressesFrom(const QJsonValue &json)
{
    QList<InstanceKey> keys;
    for (const QJsonValue one : json.toArray())
        keys << addressFrom(one);
    return keys;
}

std::optional<bool> flagFrom(const QJsonValue &json)
{
    return json.isBool() ? std::optional(json.toBool()) : std::nullopt;
}

} // namespace

QJsonObject toJson(const PendingRepair &repair)
{
    QJsonObject json{{u"since"_s, qint64(repair.since.time_since_epoch().count())},
                     {u"master"_s, addressJson(repair.master)},
                     {u"interimSources"_s, addressesJson(repair.interimSources)},
                     {u"rollback"_s, repair.isRollback},
                     {u"ioThread"_s, repair.startsIoThread},
                     {u"sqlThread"_s, repair.startsSqlThread},
                     {u"gtid"_s, repair.usesGtid},
                     {u"received"_s, repair.received},
                     {u"writable"_s, repair.isWritable},
                     {u"mustRespond"_s, addressesJson(repair.mustRespond)}};
    if (repair.epoch != 0)
        json.insert(u"epoch", repair.epoch);
    if (repair.source)
        json.insert(u"source", addressJson(*repair.source));
    if (repair.delay)
        json.insert(u"delay", *repair.delay);
    if (repair.semiSyncMaster)
        json.insert(u"semiSyncMaster", *repair.semiSyncMaster);
    if (repair.semiSyncReplica)
        json.insert(u"semiSyncReplica", *repair.semiSyncReplica);
    return json;
}

PendingRepair pendingRepairFrom(const QJsonObject &json)
{
    return {.since = Wall(Duration(json[u"since"].toInteger())),
            .master = addressFrom(json[u"master"]),
            .epoch = json[u"epoch"].toInteger(),
            .source = json.contains(u"source") ? std::optional(addressFrom(json[u"source"])) : std::nullopt,
            .interimSources = addressesFrom(json[u"interimSources"]),
            .isRollback = json[u"rollback"].toBool(),
            .startsIoThread = json[u"ioThread"].toBool(),
            .startsSqlThread = json[u"sqlThread"].toBool(),
            .usesGtid = json[u"gtid"].toBool(),
            .delay = json.contains(u"delay") ? std::optional(json[u"delay"].toInteger()) : std::nullopt,
            .received = json[u"received"].toString(),
            .semiSyncMaster = flagFrom(json[u"semiSyncMaster"]),
            .semiSyncReplica = flagFrom(json[u"semiSyncReplica"]),
            .isWritable = json[u"writable"].toBool(),
            .mustRespond = addressesFrom(json[u"mustRespond"])};
}

} // namespace baton
