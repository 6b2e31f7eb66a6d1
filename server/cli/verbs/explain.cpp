// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/verbs/service.h"

#include "model/api/wholecommands.h"

namespace baton::verbs {

using namespace Qt::StringLiterals;

static Result<QJsonValue> explanationOf(Service &service, const QString &name)
{
    Result<QJsonValue> cluster = service.get(u"v2/explain/"_s + encoded(name));
    if (cluster && ((*cluster)[u"cluster"][u"ClusterAlias"] == name || (*cluster)[u"cluster"][u"ClusterName"] == name))
        return cluster;
    const Result<QString> server = service.serverNamed(name);
    if (!server)
        return cluster;
    BATON_TRY(key, InstanceKey::parse(*server));
    return service.get(u"v2/explain/instance/%1/%2"_s.arg(encoded(key.host), QString::number(key.port)));
}

static QStringList linesOfStep(const QJsonValue &step, const Service &service)
{
    QStringList lines{withWholeCommands(step[u"problem"].toString())};
    for (const QJsonValue consequence : step[u"consequences"].toArray())
        lines << u"  Effect: "_s + withWholeCommands(consequence.toString());
    if (const QString action = step[u"action"].toString(); !action.isEmpty())
        lines << u"  Next: "_s + action;
    for (const QString &command : step[u"command"].toString().split(u'\n', Qt::SkipEmptyParts))
        lines << u"  Run: "_s + service.forThisService(command);
    if (const QString risky = step[u"riskyCommand"].toString(); !risky.isEmpty())
        lines << u"  Otherwise: "_s + service.forThisService(risky) << u"    "_s + step[u"price"].toString();
    return lines;
}

Result<int> explain(Call &call)
{
    BATON_TRY(service, Service::find(call));
    BATON_TRY(explanation, explanationOf(service, call.operand()));
    const QJsonArray steps = explanation[u"nextSteps"].toArray();
    call.json = call.arguments.evidence ? explanation.toObject() : QJsonObject{{u"summary"_s, explanation[u"summary"]}};
    call.json.insert(u"nextSteps", steps);
    call.json.insert(u"assessment", explanation[u"assessment"]);
    QStringList lines;
    for (const QJsonValue step : steps)
        lines << linesOfStep(step, service);
    if (steps.isEmpty())
        lines << explanation[u"summary"].toString();
    if (call.arguments.evidence)
        lines << QString() << explanation[u"text"].toString().trimmed();
    if (!call.arguments.json)
        call.say(lines.join(u'\n'));
    return steps.isEmpty() ? kExitDone : kExitFatal;
}

} // namespace baton::verbs
