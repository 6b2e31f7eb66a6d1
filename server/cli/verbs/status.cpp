// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/jsontext.h"
#include "model/readiness/protection.h"
#include "model/text/printable.h"
#include "server/cli/verbs/service.h"
#include "server/core/clock.h"

#include <QTextStream>
#include <cstdio>
#include <sys/ioctl.h>
#include <thread>
#include <unistd.h>

namespace baton::verbs {

using namespace Qt::StringLiterals;

namespace {

/// Worst first.
const QStringList &stateNames()
{
    static const QStringList names{u"FAILED"_s, u"NOT-READY"_s, u"WARNING"_s, u"OK"_s};
    return names;
}

/// The responses that describe all clusters, each by the cluster's name.
struct Overview {
    QHash<QString, QJsonValue> readiness, published; ///< the latter by alias
    QHash<QString, QStringList> jobs, drains;
    QSet<QString> drainedServers;
};

Result<Overview> readOverview(Service &service)
{
    Overview all;
    BATON_TRY(readiness, service.get(u"v2/readiness?summary=1"_s));
    for (const QJsonValue one : readiness.toArray())
        all.readiness.insert(one[u"cluster"].toString(), one);
    BATON_TRY(published, service.get(u"v2/masters"_s));
    for (const QJsonValue one : published[u"masters"].toArray())
        all.published.insert(one[u"name"].toString(), one);
    // Jobs are in the backend, and the rest must also be shown while that is down.
    for (const QJsonValue job : service.get(u"v2/jobs"_s).valueOr({}).toArray()) {
        if (QStringList{u"running"_s, u"paused"_s, u"scheduled"_s}.contains(job[u"state"].toString()))
            all.jobs[job[u"cluster"].toString()] << job[u"line"].toString();
    }
    for (const QJsonValue drain : service.get(u"v2/drains"_s).valueOr({}).toArray()) {
        for (const QJsonValue part : drain[u"state"] == u"ended"_s ? QJsonArray() : drain[u"clusters"].toArray()) {
            all.drains[part[u"cluster"].toString()] << drain[u"line"].toString();
            for (const QJsonValue server : drain[u"isInForce"].toBool() ? part[u"servers"].toArray() : QJsonArray())
                all.drainedServers << server.toString();
        }
    }
    return all;
}

/// During an upgrade the leader may be of version 0.10.0, which has only the texts of the problems and the statement's level.
QJsonValue assessmentIn(const QJsonValue &explanation, const Overview &all)
{
    if (explanation[u"assessment"].isObject())
        return explanation[u"assessment"];
    QJsonArray problems;
    for (const QJsonValue step : explanation[u"nextSteps"].toArray())
        problems << QJsonObject{{u"text"_s, step[u"problem"]}};
    const QJsonValue readiness = all.readiness.value(explanation[u"cluster"][u"ClusterName"].toString());
    const QString level = readiness[u"statement"][u"level"].toString();
    const QList<bool> applies{level == u"critical", !readiness[u"ready"].toBool(true),
                              level == u"warning" || !problems.isEmpty(), true};
    return QJsonObject{{u"state"_s, stateNames().at(applies.indexOf(true)).toLower()}, {u"problems"_s, problems}};
}

QJsonObject clusterStatus(const Overview &all, const QJsonValue &info, const QJsonValue &assessment)
{
    const QString name = info[u"ClusterName"].toString(), alias = info[u"ClusterAlias"].toString();
    const QJsonValue readiness = all.readiness.value(name);
    const Protection protection = protectionFrom(readiness[u"protection"].toObject());
    QJsonArray problems;
    for (const QJsonValue problem : assessment[u"problems"].toArray())
        problems << problem[u"text"];
    return {{u"cluster"_s, alias.isEmpty() ? name : alias},
            {u"state"_s, assessment[u"state"].toString().toUpper()},
            {u"assessment"_s, assessment},
            {u"master"_s, readiness.isObject() ? nameOf(readiness[u"master"]) : name},
            {u"size"_s, info[u"CountInstances"]},
            {u"protection"_s, readiness.isObject() ? stateText(protection) : QString()},
            {u"notes"_s, QJsonArray::fromStringList(protection.notes)},
            {u"successor"_s, readiness[u"ready"].toBool() ? nameOf(readiness[u"successor"]) : QString()},
            {u"statement"_s, readiness[u"statement"]},
            {u"published"_s, nameOf(all.published.value(alias)[u"master"])},
            {u"routes"_s, all.published.value(alias)[u"routes"].toObject()},
            {u"jobs"_s, QJsonArray::fromStringList(all.jobs.value(alias.isEmpty() ? name : alias))},
            {u"drains"_s, QJsonArray::fromStringList(all.drains.value(alias.isEmpty() ? name : alias))},
            {u"problems"_s, problems}};
}

/// A probe also fails on a server that runs, as when its disk is full.
QString wordForFailedProbe(const QString &server, const QJsonValue &assessment)
{
    for (const QJsonValue problem : assessment[u"problems"].toArray()) {
        if (problem[u"servers"][0] == server && problem[u"code"] == u"cannot-probe"_s)
            return u"CANNOT BE PROBED"_s;
        if (problem[u"servers"][0] == server && problem[u"args"][2] == u"UnwritableMaster"_s)
            return u"CANNOT WRITE"_s;
    }
    return u"DOWN"_s;
}

QString roleOf(const QJsonValue &server, const QString &master, const QString &detachedRole,
               const QJsonValue &assessment)
{
    const QString source = nameOf(server[u"MasterKey"]);
    const bool isMaster = nameOf(server[u"Key"]) == master;
    const bool isMember = !server[u"ReplicationGroupName"].toString().isEmpty();
    const QString withoutSource = isMember ? u"member"_s : u"no source"_s;
    QStringList words{isMaster               ? u"master"_s
                          : source.isEmpty() ? withoutSource
                          : source == master ? u"replica"_s
                                             : u"replica of "_s + source};
    if (!detachedRole.isEmpty())
        words = {QString(detachedRole).replace(u'-', u' ')};
    if (!server[u"IsLastCheckValid"].toBool())
        words << wordForFailedProbe(nameOf(server[u"Key"]), assessment);
    else if (server[u"ReadOnly"].toBool() == isMaster)
        words << (isMaster ? u"READ-ONLY"_s : u"WRITABLE"_s);
    if (server[u"IsLastCheckValid"].toBool() && !source.isEmpty()
        && !(server[u"Slave_IO_Running"].toBool() && server[u"Slave_SQL_Running"].toBool()))
        words << u"NOT REPLICATING"_s;
    if (server[u"HasReplicationFilters"].toBool())
        words << u"filtered"_s;
    if (server[u"IsDowntimed"].toBool())
        words << u"downtime"_s;
    return words.join(u", ");
}

QString lagText(const QJsonValue &server)
{
    if (server[u"lagSeconds"].isNull())
        return {};
    const QString lag = u"%1 s"_s.arg(server[u"lagSeconds"].toInteger());
    const qint64 delay = server[u"delaySeconds"].toInteger();
    return delay > 0 ? u"%1 (delay %2 s)"_s.arg(lag).arg(delay) : lag;
}

QJsonObject serverStatus(const QJsonValue &server, const QJsonArray &all, const QString &master,
                         const QJsonArray &readers, const QString &detachedRole, const QJsonValue &assessment)
{
    const QString name = nameOf(server[u"Key"]);
    const bool isUp = server[u"IsLastCheckValid"].toBool();
    const QJsonValue lag = server[u"ReplicationLagSeconds"];
    // A server that receives nothing may report 0, however far behind it is.
    const bool hasLag = isUp && lag[u"Valid"].toBool() && (lag[u"Int64"] != 0 || server[u"Slave_IO_Running"].toBool());
    const QString source = nameOf(server[u"MasterKey"]);
    const bool isAwaited = source == master || std::any_of(all.begin(), all.end(), [&source](const QJsonValue &one) {
                               return nameOf(one[u"Key"]) == source && one[u"SemiSyncMasterStatus"].toBool();
                           });
    const bool acknowledges =
        isAwaited && server[u"SemiSyncReplicaStatus"].toBool() && server[u"Slave_IO_Running"].toBool();
    const QString semiSync = server[u"SemiSyncMasterStatus"].toBool() ? u"on"_s
        : acknowledges                                                ? u"acknowledges"_s
                                                                      : u"off"_s;
    return {{u"server"_s, name},
            {u"role"_s, roleOf(server, master, detachedRole, assessment)},
            {u"lagSeconds"_s, hasLag ? lag[u"Int64"] : QJsonValue()},
            {u"delaySeconds"_s, server[u"SQLDelay"].toInteger()},
            {u"semiSync"_s, isUp ? semiSync : QString()},
            {u"version"_s, server[u"Version"].toString().section(u'-', 0, 0)},
            {u"dataCenter"_s, server[u"DataCenter"]},
            {u"reader"_s, std::any_of(readers.begin(), readers.end(), [&name](const QJsonValue &one) {
                 return nameOf(one) == name;
             })}};
}

Result<QJsonObject> readCluster(Service &service, const QString &name)
{
    BATON_TRY(explanation, service.get(u"v2/explain/"_s + encoded(name)));
    BATON_TRY(instances, service.get(u"cluster/"_s + encoded(name)));
    BATON_TRY(all, readOverview(service));
    const QJsonValue assessment = assessmentIn(explanation, all);
    QJsonObject status = clusterStatus(all, explanation[u"cluster"], assessment);
    const QString master = status.value(u"master").toString();
    const QJsonArray readers = all.published.value(status.value(u"cluster").toString())[u"readers"].toArray();
    QJsonArray servers;
    for (const QJsonValue instance : instances.toArray())
        servers.insert(nameOf(instance[u"Key"]) == master ? 0 : servers.size(),
                       serverStatus(instance, instances.toArray(), master, readers, {}, assessment));
    for (const QJsonValue detached : assessment[u"detached"].toArray()) {
        BATON_TRY(key, InstanceKey::parse(detached[u"server"].toString()));
        const auto instance = service.get(u"instance/%1/%2"_s.arg(encoded(key.host), QString::number(key.port)));
        if (instance && key.toString() != master)
            servers << serverStatus(*instance, instances.toArray(), master, readers, detached[u"role"].toString(),
                                    assessment);
    }
    for (QJsonValueRef server : servers) {
        QJsonObject row = server.toObject();
        if (all.drainedServers.contains(row.value(u"server").toString()))
            row.insert(u"role", QString(row.value(u"role").toString() + u", drained"_s));
        server = row;
    }
    status.insert(u"servers", servers);
    return status;
}

Result<QJsonObject> readFleet(Service &service)
{
    BATON_TRY(all, readOverview(service));
    BATON_TRY(listed, service.get(u"clusters-info"_s));
    const Result<QJsonValue> assessments = service.get(u"v2/assessments"_s);
    QMultiMap<std::pair<qsizetype, QString>, QJsonObject> worstFirst;
    const auto add = [&](const QJsonValue &info, const QJsonValue &assessment) {
        const QJsonObject status = clusterStatus(all, info, assessment);
        worstFirst.insert({stateNames().indexOf(status[u"state"].toString()), status[u"cluster"].toString()}, status);
    };
    QSet<QString> oldMasters; // version 0.10.0 explains them with their cluster
    for (const QJsonValue old : assessments ? QJsonArray() : service.get(u"v2/old-masters"_s).valueOr({}).toArray())
        oldMasters << nameOf(old[u"key"]);
    QHash<QString, int> sizes;
    for (const QJsonValue info : listed.toArray()) {
        sizes.insert(info[u"ClusterName"].toString(), info[u"CountInstances"].toInt());
        if (!assessments && !oldMasters.contains(info[u"ClusterName"].toString())) { // see assessmentIn()
            BATON_TRY(explanation, service.get(u"v2/explain/"_s + encoded(info[u"ClusterName"].toString())));
            add(info, assessmentIn(explanation, all));
        }
    }
    for (const QJsonValue one : assessments.valueOr({}).toArray())
        add(QJsonObject{{u"ClusterName"_s, one[u"cluster"]},
                        {u"ClusterAlias"_s, one[u"alias"]},
                        {u"CountInstances"_s, sizes.value(one[u"cluster"].toString())}},
            one);
    QJsonArray clusters;
    for (const QJsonObject &status : std::as_const(worstFirst))
        clusters << status;
    return QJsonObject{{u"state"_s, clusters.at(0)[u"state"].toString(u"WARNING"_s)}, {u"clusters"_s, clusters}};
}

/// Broken at spaces; none for an empty text.
QStringList indentedLines(const QString &text, qsizetype columns)
{
    QStringList lines;
    for (const QString &word : text.split(u' ', Qt::SkipEmptyParts)) {
        if (lines.isEmpty() || lines.last().size() + 1 + word.size() > columns)
            lines << u" "_s;
        lines.last() += u' ' + word;
    }
    return lines;
}

/// Unlimited if the output is no terminal.
qsizetype terminalColumns()
{
    winsize size{};
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg)
    return ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col
                                                                             : std::numeric_limits<qsizetype>::max();
}

/// If a terminal is too narrow for the table, the last two columns go below each row, in full.
QStringList fleetLines(const QJsonArray &clusters)
{
    constexpr qsizetype kLongest = 70, kShortColumns = 4;
    if (clusters.isEmpty())
        return {u"Baton knows no cluster yet. Add one with baton init."_s};
    QList<QStringList> rows{u"STATE,CLUSTER,MASTER,SERVERS,FAILOVER,NOTE"_s.split(u',')};
    QList<QStringList> below{{}};
    for (const QJsonValue one : clusters) {
        const QString note = one[u"problems"][0].toString(one[u"jobs"][0].toString(one[u"drains"][0].toString()));
        const QString failover = one[u"statement"][u"summary"].toVariant().toStringList().join(u' ');
        rows << QStringList{one[u"state"].toString(),
                            one[u"cluster"].toString(),
                            one[u"master"].toString(),
                            QString::number(one[u"size"].toInt()),
                            failover,
                            note.size() > kLongest ? note.left(kLongest) + u"..."_s : note};
        below << QStringList{failover, note};
    }
    QStringList wide = tableLines(rows);
    const qsizetype columns = terminalColumns();
    if (std::ranges::all_of(wide, [columns](const QString &line) { return line.size() <= columns; }))
        return wide;
    rows.first().resize(kShortColumns);
    QStringList lines;
    for (const QString &row : tableLines(rows)) {
        lines << row;
        for (const QString &text : below.takeFirst())
            lines << indentedLines(printable(text), columns);
    }
    return lines;
}

QStringList clusterLines(const QJsonObject &status)
{
    QList<QStringList> rows{u"SERVER,ROLE,LAG,SEMI-SYNC,VERSION,DC,READER"_s.split(u',')};
    for (const QJsonValue one : status[u"servers"].toArray())
        rows << QStringList{one[u"server"].toString(),
                            one[u"role"].toString(),
                            lagText(one),
                            one[u"semiSync"].toString(),
                            one[u"version"].toString(),
                            one[u"dataCenter"].toString(),
                            one[u"reader"].toBool() ? u"yes"_s : QString()};
    QStringList lines =
        QStringList{u"%1  %2"_s.arg(status[u"state"].toString(), status[u"cluster"].toString())} + tableLines(rows);
    for (const QJsonValue line : status[u"statement"][u"lines"].toArray()) {
        if (line[u"kind"] == u"protection"_s || line[u"kind"] == u"outcome"_s) // the rest is among the problems
            lines << line[u"text"].toString();
    }
    const QJsonObject routes = status[u"routes"].toObject();
    const bool isMasterUp = !status[u"servers"][0][u"semiSync"].toString().isEmpty(); // see serverStatus()
    if (isMasterUp)
        lines << status[u"notes"].toVariant().toStringList();
    for (auto route = routes.begin(); route != routes.end(); ++route) {
        const QString target = route.key().contains(u"(readers)") ? u"the readers"_s : status[u"published"].toString();
        if (route->toString().isEmpty())
            lines << (isMasterUp ? u"%1 leads to %2."_s : u"%1 is set to %2."_s).arg(route.key(), target);
    }
    lines << status[u"jobs"].toVariant().toStringList() << status[u"drains"].toVariant().toStringList();
    for (const QJsonValue problem : status[u"assessment"][u"problems"].toArray()) {
        const bool isShownAbove = problem[u"code"] == u"not-protected"_s
            || (problem[u"code"] == u"job-paused"_s && !status[u"jobs"].toArray().isEmpty());
        if (!isShownAbove)
            lines << u"Problem: "_s + problem[u"text"].toString();
    }
    return lines;
}

/// Past the stream, which makes all control characters visible.
void sendToTerminal(const Call &call, const char *sequence)
{
    call.streams.out.flush();
    if (::isatty(STDOUT_FILENO) != 0 && qgetenv("TERM") != "dumb" && qEnvironmentVariableIsEmpty("NO_COLOR"))
        (void)std::fputs(sequence, stdout);
}

void printStatus(const Call &call, const QJsonObject &status)
{
    static const QList<const char *> colours{"\033[1;31m", "\033[31m", "\033[33m", "\033[32m"};
    if (status.contains(u"error"))
        return call.say(status[u"error"].toString());
    for (QString line : call.operand().isEmpty() ? fleetLines(status[u"clusters"].toArray()) : clusterLines(status)) {
        if (const QString word = line.section(u' ', 0, 0); stateNames().contains(word)) {
            sendToTerminal(call, colours.at(stateNames().indexOf(word)));
            call.streams.out << word;
            sendToTerminal(call, "\033[0m");
            line.remove(0, word.size());
        }
        call.say(line);
    }
}

} // namespace

Result<int> status(Call &call)
{
    BATON_TRY(service, Service::find(call));
    const auto read = [&] {
        return call.operand().isEmpty() ? readFleet(service) : readCluster(service, call.operand());
    };
    BATON_TRY(now, read());
    for (QJsonObject shown; call.arguments.watch && call.streams.out.status() == QTextStream::Ok;) {
        if (now != shown && call.arguments.json) {
            call.streams.out << jsonText(now) << Qt::endl;
        } else if (now != shown) {
            sendToTerminal(call, "\033[H\033[2J");
            call.say(u"Since %1 UTC:"_s.arg(toSqlText(call.ports.clock.wall())));
            printStatus(call, now);
        }
        std::this_thread::sleep_for(1s);
        const Result<QJsonObject> next = read();
        shown = std::exchange(now, next ? *next : QJsonObject{{u"error"_s, next.error().message}});
    }
    call.json = now;
    if (!call.arguments.json)
        printStatus(call, now);
    return now.value(u"state") == u"OK"_s ? kExitDone : kExitFatal;
}

} // namespace baton::verbs
