// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the made-up service tells besides its feed.
#include "app/demo/demoscript.h"

#include <QDateTime>
#include <QJsonDocument>
#include <cmath>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Six hours: small waves, and a rise for a replica that lags now.
QJsonObject madeUpCurve(const Server &server)
{
    constexpr int kPeriods = 720;
    const Instance &instance = server.instance;
    const double phase = instance.serverId,
                 late = double(instance.lagSeconds.value_or(0) - instance.replication.sqlDelay);
    QJsonArray lag, answer;
    for (int period = 0; period < kPeriods; ++period) {
        const double wave = std::pow(std::sin(period / 47.0 + phase), 8);
        lag << (instance.isReplica()
                    ? QJsonValue(std::round(3 * wave + std::max(0.0, late) * std::pow(period / double(kPeriods), 9)))
                    : QJsonValue());
        answer << 0.6 + 0.05 * std::fmod(phase, 5) + 0.5 * wave;
    }
    return {{u"server"_s, server.key().toString()}, {u"lagSeconds"_s, lag}, {u"answerMs"_s, answer}};
}

QJsonObject madeUpCurves(const QList<Server> &servers)
{
    QJsonArray curves;
    for (const Server &server : servers.mid(0, 8))
        curves << madeUpCurve(server);
    return {{u"periodMs"_s, 30'000}, {u"servers"_s, servers.size()}, {u"curves"_s, curves}};
}

QJsonObject madeUpPools(const QList<Server> &servers)
{
    QJsonArray readers;
    for (const Server &server : servers) {
        if (server.instance.isReplica() && server.instance.replication.sqlDelay == 0 && readers.size() < 3)
            readers << DemoMessages::key(server.key());
    }
    return readers.size() < 3 ? QJsonObject() : QJsonObject{{u"readers"_s, readers}};
}

QJsonValue parsed(const char *json)
{
    return QJsonDocument::fromJson('[' + QByteArray(json) + ']').array().at(0);
}

constexpr auto kDemoSessions = R"json([
    {"id":36,"user":"reports","host":"10.0.4.21:50212","command":"Query","state":"Sending data","seconds":412,"isServersOwn":false,
     "statement":"SELECT customer, SUM(total) FROM orders GROUP BY customer"},
    {"id":58,"user":"shop","host":"10.0.2.7:41880","command":"Sleep","state":"","seconds":3,"isServersOwn":false,"statement":""},
    {"id":5,"user":"system user","host":"","command":"Connect","state":"Waiting for source to send event","seconds":86400,
     "isServersOwn":true,"statement":""}])json";
constexpr auto kDemoSettings = R"json([
    {"key":"BackendDB","value":"\"sqlite\"","help":"Backend engine","isDefault":false,"needsRestart":true,"whyUnused":""},
    {"key":"MySQLOrchestratorHost","value":"\"db.example\"","help":"Backend MySQL host","isDefault":false,"needsRestart":true,
     "whyUnused":"BackendDB is sqlite"},
    {"key":"MySQLTopologyPassword","value":"\"***\"","help":"Password for monitored servers","isDefault":false,
     "needsRestart":false,"whyUnused":""},
    {"key":"RecoverMasterClusterFilters","value":"[\"*\"]","help":"Clusters with automatic failover","isDefault":false,
     "needsRestart":false,"whyUnused":""},
    {"key":"InstancePollSeconds","value":"5","help":"Probe interval","isDefault":true,"needsRestart":false,
     "whyUnused":""}])json";

QJsonArray madeUpLogs(const Coordinates &newest)
{
    QJsonArray logs;
    for (qint64 number = std::max<qint64>(1, newest.fileNumber() - 4); number < newest.fileNumber(); ++number)
        logs << QJsonObject{
            {u"name"_s, u"%1.%2"_s.arg(newest.file.section(u'.', 0, -2)).arg(number, 6, 10, QChar(u'0'))},
            {u"bytes"_s, 1 << 30}};
    return logs << QJsonObject{{u"name"_s, newest.file}, {u"bytes"_s, newest.position}};
}

QJsonObject madeUpHealth(Wall begin)
{
    const auto node = [begin](const QString &name, Duration up) {
        return QJsonObject{{u"Hostname"_s, name},
                           {u"Token"_s, name},
                           {u"AppVersion"_s, u"demo"_s},
                           {u"DBBackend"_s, u"db.example:3306"_s},
                           {u"FirstSeenActive"_s, toIsoText(begin - up)}};
    };
    return {{u"Token"_s, u"baton-1"_s},
            {u"IsActiveNode"_s, true},
            {u"ActiveNode"_s, node(u"baton-1"_s, 50h)},
            {u"AvailableNodes"_s, QJsonArray{node(u"baton-1"_s, 300h), node(u"baton-2"_s, 49h)}}};
}

/// A rolling restart that runs, and one that has finished. `cluster`: empty for all.
QJsonArray madeUpJobs(Wall begin, const QString &cluster)
{
    QJsonArray jobs;
    const auto add = [&](int id, const QString &alias, const QString &owner, Wall began, bool isDone) {
        const auto server = [&alias](int number) {
            return u"%1-%2.%3.example:3306"_s.arg(alias.left(3)).arg(number).arg(alias);
        };
        const auto task = [&](int number, const QString &newMaster, bool hasEnded) {
            return QJsonObject{{u"server"_s, server(number)},
                               {u"newMaster"_s, newMaster},
                               {u"began"_s, toIsoText(began)},
                               {u"ended"_s, hasEnded ? toIsoText(began + 3min) : QString()}};
        };
        const QJsonArray tasks = isDone ? QJsonArray{task(4, {}, true), task(3, {}, true), task(2, {}, true)}
                                        : QJsonArray{task(2, {}, true), task(1, server(2), false), task(1, {}, false)};
        if (cluster.isEmpty() || cluster.contains(alias))
            jobs << QJsonObject{{u"id"_s, id},
                                {u"kind"_s, u"rolling-restart"_s},
                                {u"cluster"_s, alias},
                                {u"by"_s, owner},
                                {u"state"_s, isDone ? u"done"_s : u"running"_s},
                                {u"stop"_s, QString()},
                                {u"status"_s, QString()},
                                {u"changed"_s, toIsoText(began + 3min)},
                                {u"tasks"_s, tasks}};
    };
    add(2, u"archive"_s, u"ines"_s, begin - 4min, false);
    add(1, u"sessions"_s, u"anna"_s, begin - 26h, true);
    return jobs;
}

} // namespace

void DemoScript::noteAct(const QString &what, const InstanceKey &server, const QString &summary, const QString &by)
{
    m_audit.prepend(QJsonObject{{u"at"_s, toIsoText(m_wall)},
                                {u"what"_s, what},
                                {u"server"_s, server.toString()},
                                {u"others"_s, QJsonArray()},
                                {u"cluster"_s, m_fleet.servers.value(server).clusterName},
                                {u"text"_s, summary},
                                {u"by"_s, by},
                                {u"from"_s, by.isEmpty() ? QString() : u"10.0.9.14"_s},
                                {u"outcome"_s, u"done"_s}});
}

void DemoScript::noteTopology(Wall at)
{
    m_past << changesSince(topologyAt(m_past, at), demoSnapshot(m_fleet), at);
}

QJsonValue DemoScript::insight(const QStringList &path, const QString &search) const
{
    const QString route = path.value(path.value(0) == u"v2" ? 1 : 0);
    const Server server = m_fleet.servers.value({path.value(path.size() - 2), path.last().toInt()});
    QList<Server> members = m_fleet.servers.values();
    members.removeIf([&path](const Server &one) { return one.clusterName != path.last(); });
    QJsonArray list;
    if (route == u"audit") {
        for (const QJsonValue &act : m_audit) {
            const QString all = QString::fromUtf8(QJsonDocument(act.toObject()).toJson());
            const QStringList words = search.split(u' ');
            if (std::all_of(words.cbegin(), words.cend(),
                            [&all](const QString &word) { return all.contains(word, Qt::CaseInsensitive); }))
                list << act;
        }
        return QJsonObject{{u"acts"_s, list}};
    }
    if (route == u"timeline") {
        for (const TopologyChange &change : m_past) {
            const bool isReplaced = change.key == m_master && path.last() == m_successor.toString();
            if (isReplaced || m_fleet.servers.value(change.key).clusterName == path.last())
                list << toJson(change);
        }
        return list;
    }
    if (route == u"caller")
        return QJsonObject{
            {u"node"_s, QJsonObject{{u"token"_s, u"baton-1"_s}, {u"timeMs"_s, QDateTime::currentMSecsSinceEpoch()}}}};
    if (route == u"cluster-pool-instances")
        return madeUpPools(members);
    if (route == u"explain") {
        Server asked = server;
        if (asked.observation.valid())
            asked.observation.lastAnswered = m_now;
        return QJsonObject{{u"server"_s, QJsonDocument::fromJson(m_messages.serverJson(asked)).object()}};
    }
    return route == u"curves"     ? madeUpCurves(members.isEmpty() ? QList<Server>{server} : members)
        : route == u"jobs"        ? QJsonValue(madeUpJobs(m_begin, path.value(2)))
        : route == u"sessions"    ? parsed(kDemoSessions)
        : route == u"settings"    ? parsed(kDemoSettings)
        : route == u"binary-logs" ? QJsonValue(madeUpLogs(server.instance.binlog))
        : route == u"health"      ? QJsonValue(madeUpHealth(m_begin))
                                  : QJsonValue();
}

} // namespace baton
