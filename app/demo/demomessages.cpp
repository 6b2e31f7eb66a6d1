// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/demo/demomessages.h"

#include "model/json/clusterjson.h"
#include "model/json/instancejson.h"

#include <QJsonDocument>

namespace baton {

namespace {

QByteArray compact(const QJsonObject &object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

/// The members of an object, without its braces.
QByteArray members(const QByteArray &object)
{
    return object.sliced(1, object.size() - 2);
}

QByteArray listOf(const QList<QByteArray> &items)
{
    return '[' + items.join(',') + ']';
}

QString contactWord(Contact contact)
{
    switch (contact) {
    case Contact::Unreachable: return QStringLiteral("unreachable");
    case Contact::Hanging: return QStringLiteral("hanging");
    case Contact::Alive: return QStringLiteral("alive");
    case Contact::Answered: return QStringLiteral("answered");
    case Contact::Never: break;
    }
    return QStringLiteral("never");
}

QJsonObject marksJson(const Marks &marks)
{
    QJsonValue downtime;
    if (marks.downtime) {
        downtime = QJsonObject{{QStringLiteral("owner"), marks.downtime->owner},
                               {QStringLiteral("reason"), marks.downtime->reason},
                               {QStringLiteral("begin"), toIsoText(marks.downtime->begin)},
                               {QStringLiteral("end"), toIsoText(marks.downtime->end)}};
    }
    return {{QStringLiteral("downtime"), downtime},
            {QStringLiteral("inMaintenance"), marks.inMaintenance},
            {QStringLiteral("promotionRule"), toString(marks.promotionRule)}};
}

QJsonValue age(Mono since, Mono now)
{
    return since == kNever ? QJsonValue()
                           : QJsonValue(qint64(std::chrono::floor<std::chrono::milliseconds>(now - since).count()));
}

} // namespace

void DemoMessages::setTime(Mono now, Wall wall)
{
    m_context.now = now;
    m_context.wall = wall;
}

QString DemoMessages::timeText() const
{
    return toIsoText(m_context.wall);
}

QJsonObject DemoMessages::key(const InstanceKey &key)
{
    return {{QStringLiteral("Hostname"), key.host}, {QStringLiteral("Port"), key.port}};
}

QByteArray DemoMessages::hello() const
{
    return compact({{QStringLiteral("type"), QStringLiteral("hello")},
                    {QStringLiteral("protocol"), 1},
                    {QStringLiteral("epoch"), m_epoch},
                    {QStringLiteral("seq"), QStringLiteral("%1:%2").arg(m_epoch).arg(m_sequence)}});
}

QByteArray DemoMessages::numbered(const QString &type, const QByteArray &rest)
{
    const QString head = QStringLiteral("{\"type\":\"%1\",\"seq\":\"%2:%3\",\"at\":\"%4\",")
                             .arg(type)
                             .arg(m_epoch)
                             .arg(m_sequence)
                             .arg(timeText());
    return head.toUtf8() + rest + '}';
}

QByteArray DemoMessages::change(const QString &kind, QJsonObject rest)
{
    ++m_sequence;
    rest.insert(QStringLiteral("kind"), kind);
    return numbered(QStringLiteral("change"), members(compact(rest)));
}

QByteArray DemoMessages::serverJson(const Server &server) const
{
    // A server that answers was asked a moment ago: the demonstration does not tell every look at it.
    Server current = server;
    Observation &seen = current.observation;
    if (seen.contact == Contact::Answered) {
        seen.lastSent = seen.lastAnswered = seen.lastComplete = m_context.now;
        seen.lastSeenWall = seen.lastCheckedWall = seen.lastAttemptedWall = m_context.wall;
    }
    const Replication &link = server.instance.replication;
    const QJsonObject observation{
        {QStringLiteral("contact"), contactWord(seen.contact)},
        {QStringLiteral("answeredAgoMs"), age(seen.lastAnswered, m_context.now)},
        {QStringLiteral("failingForMs"), age(seen.failingSince, m_context.now)},
        {QStringLiteral("partial"), false},
        {QStringLiteral("errorNumber"), seen.errorNumber},
        {QStringLiteral("error"), seen.errorText},
        {QStringLiteral("latencyUs"), qint64(seen.latency.count())},
    };
    const QJsonObject details{
        {QStringLiteral("superReadOnly"), server.instance.superReadOnly},
        {QStringLiteral("ioErrorNumber"), link.lastIoErrno},
        {QStringLiteral("sqlErrorNumber"), link.lastSqlErrno},
    };
    return "{\"instance\":" + toJson(current, m_context) + ",\"observation\":" + compact(observation)
        + ",\"details\":" + compact(details) + ",\"marks\":" + compact(marksJson(server.marks)) + '}';
}

QByteArray DemoMessages::clusterJson(const DemoFleet &fleet, const DemoFleet::Group &group) const
{
    const auto count = std::count_if(fleet.servers.begin(), fleet.servers.end(),
                                     [&](const Server &server) { return server.clusterName == group.name; });
    return toJson(ClusterInfo{group.name, group.alias, group.domain, count, true, true});
}

QByteArray DemoMessages::snapshot(const DemoFleet &fleet, const QList<QJsonObject> &findings,
                                  const QList<QJsonObject> &recoveries, const QList<QJsonObject> &readiness,
                                  const QJsonArray &assessments)
{
    QList<QByteArray> servers, clusters, problems, records, answers;
    for (const Server &server : fleet.servers)
        servers << serverJson(server);
    for (const DemoFleet::Group &group : fleet.groups)
        clusters << clusterJson(fleet, group);
    for (const QJsonObject &finding : findings)
        problems << compact(finding);
    for (const QJsonObject &recovery : recoveries)
        records << compact(recovery);
    for (const QJsonObject &told : readiness)
        answers << compact(told);
    const QJsonObject node{
        {QStringLiteral("healthy"), true},
        {QStringLiteral("why"), QString()},
        {QStringLiteral("hostname"), QStringLiteral("db-mgr-1")},
        {QStringLiteral("isLeader"), true},
        {QStringLiteral("leader"), QStringLiteral("db-mgr-1")},
        {QStringLiteral("version"), QStringLiteral("demo")},
        {QStringLiteral("recoveriesDisabled"), false},
    };
    return numbered(QStringLiteral("snapshot"),
                    "\"instances\":" + listOf(servers) + ",\"clusters\":" + listOf(clusters)
                        + ",\"findings\":" + listOf(problems) + ",\"recoveries\":" + listOf(records)
                        + ",\"readiness\":" + listOf(answers) + ",\"node\":" + compact(node)
                        + (assessments.isEmpty()
                               ? QByteArray()
                               : ",\"assessments\":" + QJsonDocument(assessments).toJson(QJsonDocument::Compact)));
}

QByteArray DemoMessages::instanceChanged(const Server &server)
{
    ++m_sequence;
    return numbered(QStringLiteral("change"), "\"kind\":\"instance-changed\",\"server\":" + serverJson(server));
}

QByteArray DemoMessages::clusterChanged(const DemoFleet &fleet, const DemoFleet::Group &group)
{
    ++m_sequence;
    return numbered(QStringLiteral("change"), "\"kind\":\"cluster-changed\",\"cluster\":" + clusterJson(fleet, group));
}

QByteArray DemoMessages::clusterLeft(const QString &name, int servers)
{
    ++m_sequence;
    return numbered(QStringLiteral("change"),
                    "\"kind\":\"cluster-changed\",\"cluster\":"
                        + toJson(ClusterInfo{name, name, {}, servers, true, true}));
}

QByteArray DemoMessages::clusterRemoved(const QString &name)
{
    return change(QStringLiteral("cluster-removed"), {{QStringLiteral("cluster"), name}});
}

} // namespace baton
