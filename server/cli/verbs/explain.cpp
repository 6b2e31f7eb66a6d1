// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/verbs/service.h"

#include "model/assessment/assessment.h"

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
    if (Result<QJsonValue> own = service.get(u"v2/explain/"_s + encoded(*server));
        own && (*own)[u"cluster"][u"ClusterName"] == *server)
        return own; // a master stands for its cluster
    BATON_TRY(key, InstanceKey::parse(*server));
    return service.get(u"v2/explain/instance/%1/%2"_s.arg(encoded(key.host), QString::number(key.port)));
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
        lines << nextStepLines(step, [&service](const QString &line) { return service.forThisService(line); });
    if (steps.isEmpty())
        lines << explanation[u"summary"].toString();
    if (call.arguments.evidence)
        lines << QString() << explanation[u"text"].toString().trimmed();
    if (!call.arguments.json)
        call.say(lines.join(u'\n'));
    return steps.isEmpty() ? kExitDone : kExitFatal;
}

} // namespace baton::verbs
