// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/isolation.h"

#include "model/topology/drainedservers.h"

#include <QCryptographicHash>
#include <QJsonObject>

namespace baton {

using namespace Qt::StringLiterals;

QJsonArray toJson(const QList<ClosedMaster> &masters)
{
    QJsonArray json;
    for (const ClosedMaster &one : masters)
        json.append(
            QJsonObject{{u"host"_s, one.key.host},
                        {u"port"_s, one.key.port},
                        {u"at"_s, qint64(std::chrono::floor<std::chrono::seconds>(one.at).time_since_epoch().count())},
                        {u"written"_s, one.written},
                        {u"others"_s, one.others}});
    return json;
}

QList<ClosedMaster> closedMastersFrom(const QJsonArray &json)
{
    QList<ClosedMaster> masters;
    for (const QJsonValue &one : json) {
        const ClosedMaster master{{one[u"host"].toString(), one[u"port"].toInt()},
                                  Wall(std::chrono::seconds(one[u"at"].toInteger())),
                                  one[u"written"].toString(),
                                  one[u"others"].toString()};
        if (master.key.isValid())
            masters << master;
    }
    return masters;
}

/// Short, because it goes into each greeting.
static QString digestOf(const QString &text)
{
    return QString::fromLatin1(QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha256).first(8).toHex());
}

QString digestOfWrites(const Instance &master)
{
    const bool hasGtid = master.supportsMySqlGtid() || master.version.isMariaDb();
    return digestOf(hasGtid ? master.gtidExecuted : master.binlog.toString());
}

QString digestOfOthers(const Cluster &cluster, const InstanceKey &master)
{
    QString text;
    for (const ServerPtr &server : cluster.servers) {
        if (server->key() != master)
            text += server->key().toString() + (server->instance.readOnly ? u" ro\n"_s : u" rw\n"_s);
    }
    return digestOf(text);
}

QList<InstanceKey> lostWitnesses(const Cluster &cluster, const InstanceKey &master, Mono now)
{
    QList<InstanceKey> lost;
    for (const ServerPtr &replica : cluster.replicasOf(master)) {
        const Observation &seen = replica->observation;
        const bool isSilent = seen.lastAnswered == kNever || now - seen.lastAnswered > kUnheardFor;
        const bool lacksMaster = replica->instance.replication.ioThread == ThreadState::Other;
        if (!replica->marks.downtime && !isExcusedByDrain(*replica) && (isSilent || lacksMaster))
            lost << replica->key();
    }
    return lost;
}

bool awaitsReopening(const Server &master)
{
    return master.instance.readOnly && !isLostInRecovery(master.marks) && (master.depth == 0 || master.isCoMaster);
}

Phrase whyStaysClosed(const ClosedMaster &closed, const Cluster &cluster)
{
    for (const ServerPtr &server : cluster.servers) {
        const Instance &instance = server->instance;
        if (server->key() == closed.key) {
            if (server->marks.downtime || server->marks.inMaintenance)
                return u"it is in downtime or maintenance"_s;
            if (digestOfWrites(instance) != closed.written)
                return u"it has written since it was made read-only"_s;
        } else if (!instance.readOnly
                   && (server->isCoMaster || instance.replication.ioThread == ThreadState::Stopped)) {
            return Phrase(u"%1 accepts writes").arg(server->key().toString());
        }
    }
    return digestOfOthers(cluster, closed.key) == closed.others
        ? QString()
        : u"a server has joined or left its cluster meanwhile, or has another read_only"_s;
}

} // namespace baton
