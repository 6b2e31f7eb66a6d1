// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/wholecommands.h"
#include "model/durability/protection.h"
#include "model/json/jsontext.h"
#include "server/cli/verbs/service.h"
#include "server/core/clock.h"

#include <QTextStream>
#include <cstdio>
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
    QJsonArray clusters;
    QHash<QString, QJsonValue> readiness, published; ///< the latter by alias
    QHash<QString, QStringList> failures, warnings, jobs;
    QSet<QString> oldMasters, withPausedJob;
    QHash<QString, QStringList> oldMastersOf; ///< each as HOST/PORT
};

Status readProblems(Service &service, Overview &all)
{
    BATON_TRY(findings, service.get(u"v2/findings"_s));
    for (const QJsonValue finding : findings.toArray()) {
        const QJsonValue analysis = finding[u"analysis"];
        const bool isFailure = analysis[u"IsActionableRecovery"].toBool()
            || analysis[u"Analysis"] == u"TwoWriteableMasters"_s
            || (analysis[u"IsMaster"].toBool()
                && (!analysis[u"LastCheckValid"].toBool() || analysis[u"IsReadOnly"].toBool()));
        const QString description = analysis[u"Description"].toString();
        (isFailure ? all.failures : all.warnings)[analysis[u"ClusterDetails"][u"ClusterName"].toString()]
            << u"%1: %2"_s.arg(nameOf(analysis[u"AnalyzedInstanceKey"]),
                               analysis[u"Analysis"] == u"NoProblem"_s ? finding[u"codes"].toString() : description);
    }
    BATON_TRY(problems, service.get(u"problems"_s));
    for (const QJsonValue server : problems.toArray()) {
        const QString what = server[u"Problems"].toVariant().toStringList().join(u", ").replace(u'_', u' ');
        all.warnings[server[u"ClusterName"].toString()] << u"%1: %2"_s.arg(
            nameOf(server[u"Key"]), server[u"IsLastCheckValid"].toBool() ? what : u"does not respond"_s);
    }
    BATON_TRY(oldMasters, service.get(u"v2/old-masters"_s));
    for (const QJsonValue old : oldMasters.toArray()) {
        const QString name = nameOf(old[u"key"]), cluster = old[u"cluster"].toString();
        all.oldMasters << name;
        all.oldMastersOf[cluster] << u"%1/%2"_s.arg(encoded(old[u"key"][u"Hostname"].toString()),
                                                    QString::number(old[u"key"][u"Port"].toInt()));
        all.warnings[cluster] << u"the old master %1 has not rejoined"_s.arg(name);
    }
    for (const QJsonValue finding : findings.toArray()) { // a split brain may be reported at the old master
        if (finding[u"analysis"][u"Analysis"] == u"TwoWriteableMasters"_s)
            all.oldMasters.remove(nameOf(finding[u"analysis"][u"AnalyzedInstanceKey"]));
    }
    return Done{};
}

Result<Overview> readOverview(Service &service)
{
    Overview all;
    BATON_TRY(clusters, service.get(u"clusters-info"_s));
    all.clusters = clusters.toArray();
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
        if (job[u"state"] == u"paused"_s)
            all.withPausedJob << job[u"cluster"].toString();
    }
    BATON_CHECK(readProblems(service, all));
    return all;
}

QJsonObject clusterStatus(const Overview &all, const QJsonValue &info)
{
    const QString name = info[u"ClusterName"].toString(), alias = info[u"ClusterAlias"].toString();
    const QJsonValue readiness = all.readiness.value(name);
    const Protection protection = protectionFrom(readiness[u"protection"].toObject());
    const QJsonValue statement = readiness[u"statement"];
    QStringList reasons, warnings = all.warnings.value(name);
    for (const QJsonValue line : statement[u"lines"].toArray()) {
        if (line[u"kind"] == u"blocker"_s || (line[u"kind"] == u"warning"_s && statement[u"level"] != u"info"_s))
            reasons << line[u"text"].toString();
    }
    if (protection.isWanted() && protection.state != ProtectionState::Protected)
        reasons.prepend(protection.why);
    const QJsonObject routes = all.published.value(alias)[u"routes"].toObject();
    for (auto route = routes.begin(); route != routes.end(); ++route) {
        if (!route->toString().isEmpty())
            warnings << u"%1: %2"_s.arg(route.key(), route->toString());
    }
    const QStringList failures = all.failures.value(name);
    const QString level = statement[u"level"].toString();
    const QList<bool> applies{!failures.isEmpty() || level == u"critical", !readiness[u"ready"].toBool(true),
                              !warnings.isEmpty() || level == u"warning" || all.withPausedJob.contains(alias), true};
    return {{u"cluster"_s, alias.isEmpty() ? name : alias},
            {u"state"_s, stateNames().at(applies.indexOf(true))},
            {u"master"_s, readiness.isObject() ? nameOf(readiness[u"master"]) : name},
            {u"size"_s, info[u"CountInstances"]},
            {u"protection"_s, readiness.isObject() ? stateText(protection) : QString()},
            {u"successor"_s, readiness[u"ready"].toBool() ? nameOf(readiness[u"successor"]) : QString()},
            {u"statement"_s, statement},
            {u"published"_s, nameOf(all.published.value(alias)[u"master"])},
            {u"routes"_s, routes},
            {u"jobs"_s, QJsonArray::fromStringList(all.jobs.value(alias))},
            {u"problems"_s, QJsonArray::fromStringList(failures + reasons + warnings)}};
}

QString roleOf(const QJsonValue &server, const QString &master, bool isOldMaster)
{
    const QString source = nameOf(server[u"MasterKey"]);
    const bool isMaster = nameOf(server[u"Key"]) == master;
    const bool isMember = !server[u"ReplicationGroupName"].toString().isEmpty();
    const QString withoutSource = isOldMaster ? u"old master"_s : isMember ? u"member"_s : u"no source"_s;
    QStringList words{isMaster               ? u"master"_s
                          : source.isEmpty() ? withoutSource
                          : source == master ? u"replica"_s
                                             : u"replica of "_s + source};
    if (!server[u"IsLastCheckValid"].toBool())
        words << u"DOWN"_s;
    else if (server[u"ReadOnly"].toBool() == isMaster)
        words << (isMaster ? u"READ-ONLY"_s : u"WRITABLE"_s);
    else if (!source.isEmpty() && !(server[u"Slave_IO_Running"].toBool() && server[u"Slave_SQL_Running"].toBool()))
        words << u"NOT REPLICATING"_s;
    if (server[u"HasReplicationFilters"].toBool())
        words << u"filtered"_s;
    if (server[u"IsDowntimed"].toBool())
        words << u"downtime"_s;
    return words.join(u", ");
}

QJsonObject serverStatus(const QJsonValue &server, const QString &master, const QJsonArray &readers, bool isOldMaster)
{
    const QString name = nameOf(server[u"Key"]);
    const bool isUp = server[u"IsLastCheckValid"].toBool();
    const QJsonValue lag = server[u"ReplicationLagSeconds"];
    const QString semiSync = server[u"SemiSyncMasterStatus"].toBool()                       ? u"on"_s
        : server[u"SemiSyncReplicaStatus"].toBool() && server[u"Slave_IO_Running"].toBool() ? u"acknowledges"_s
                                                                                            : u"off"_s;
    return {{u"server"_s, name},
            {u"role"_s, roleOf(server, master, isOldMaster)},
            {u"lagSeconds"_s, isUp && lag[u"Valid"].toBool() ? lag[u"Int64"] : QJsonValue()},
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
    QJsonObject status = clusterStatus(all, explanation[u"cluster"]);
    const QString master = status.value(u"master").toString();
    const QJsonArray readers = all.published.value(status.value(u"cluster").toString())[u"readers"].toArray();
    QJsonArray servers, problems;
    for (const QJsonValue instance : instances.toArray())
        servers.insert(nameOf(instance[u"Key"]) == master ? 0 : servers.size(),
                       serverStatus(instance, master, readers, all.oldMasters.contains(nameOf(instance[u"Key"]))));
    for (const QString &old : all.oldMastersOf.value(explanation[u"cluster"][u"ClusterName"].toString())) {
        if (const auto instance = service.get(u"instance/"_s + old))
            servers << serverStatus(*instance, master, readers, true);
    }
    status.insert(u"servers", servers);
    for (const QJsonValue step : explanation[u"nextSteps"].toArray()) {
        if (!status.value(u"jobs").toArray().contains(step[u"problem"]))
            problems << step[u"problem"];
    }
    if (!problems.isEmpty())
        status.insert(u"problems", problems);
    if (!problems.isEmpty() && status.value(u"state") == u"OK"_s)
        status.insert(u"state", u"WARNING"_s);
    return status;
}

Result<QJsonObject> readFleet(Service &service)
{
    BATON_TRY(all, readOverview(service));
    QMultiMap<std::pair<qsizetype, QString>, QJsonObject> worstFirst;
    for (const QJsonValue info : std::as_const(all.clusters)) {
        const QJsonObject status = clusterStatus(all, info);
        if (!all.oldMasters.contains(info[u"ClusterName"].toString()))
            worstFirst.insert({stateNames().indexOf(status[u"state"].toString()), status[u"cluster"].toString()},
                              status);
    }
    QJsonArray clusters;
    for (const QJsonObject &status : std::as_const(worstFirst))
        clusters << status;
    return QJsonObject{{u"state"_s, clusters.at(0)[u"state"].toString(u"WARNING"_s)}, {u"clusters"_s, clusters}};
}

QStringList fleetLines(const QJsonArray &clusters)
{
    constexpr qsizetype kLongest = 70;
    if (clusters.isEmpty())
        return {u"Baton knows no cluster yet. Add one with baton init."_s};
    QList<QStringList> rows{u"STATE,CLUSTER,MASTER,SERVERS,FAILOVER,NOTE"_s.split(u',')};
    for (const QJsonValue one : clusters) {
        const QString note = one[u"problems"][0].toString(one[u"jobs"][0].toString());
        rows << QStringList{one[u"state"].toString(),
                            one[u"cluster"].toString(),
                            one[u"master"].toString(),
                            QString::number(one[u"size"].toInt()),
                            one[u"statement"][u"summary"].toVariant().toStringList().join(u' '),
                            note.size() > kLongest ? note.left(kLongest) + u"..."_s : note};
    }
    return tableLines(rows);
}

QStringList clusterLines(const QJsonObject &status)
{
    QList<QStringList> rows{u"SERVER,ROLE,LAG,SEMI-SYNC,VERSION,DC,READER"_s.split(u',')};
    for (const QJsonValue one : status[u"servers"].toArray())
        rows << QStringList{one[u"server"].toString(),
                            one[u"role"].toString(),
                            one[u"lagSeconds"].isNull() ? QString() : u"%1 s"_s.arg(one[u"lagSeconds"].toInteger()),
                            one[u"semiSync"].toString(),
                            one[u"version"].toString(),
                            one[u"dataCenter"].toString(),
                            one[u"reader"].toBool() ? u"yes"_s : QString()};
    QStringList lines =
        QStringList{u"%1  %2"_s.arg(status[u"state"].toString(), status[u"cluster"].toString())} + tableLines(rows);
    static const QHash<QString, QString> labels{{u"blocker"_s, u"Blocker: "_s}, {u"warning"_s, u"Warning: "_s}};
    const bool isBlocked = status[u"statement"][u"outcome"] == u"blocked"_s;
    QStringList stated;
    for (const QJsonValue line : status[u"statement"][u"lines"].toArray()) {
        stated << line[u"text"].toString();
        lines << labels.value(line[u"kind"].toString()) + stated.last();
    }
    const QJsonObject routes = status[u"routes"].toObject();
    for (auto route = routes.begin(); route != routes.end(); ++route) {
        const QString target = route.key().contains(u"(readers)") ? u"the readers"_s : status[u"published"].toString();
        if (route->toString().isEmpty())
            lines << u"%1 leads to %2."_s.arg(route.key(), target);
    }
    lines << status[u"jobs"].toVariant().toStringList();
    for (const QString &problem : status[u"problems"].toVariant().toStringList()) {
        // `explain` has the statement's reasons too, each after an introduction.
        const QString reason = problem.section(u": "_s, problem.contains(u": ") ? 1 : 0).chopped(1);
        if (stated.filter(reason).isEmpty() && !(isBlocked && problem.startsWith(u"Baton would not fail over")))
            lines << u"Problem: "_s + withWholeCommands(problem);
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
