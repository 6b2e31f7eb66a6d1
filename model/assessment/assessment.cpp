// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/assessment.h"

#include "model/base/jsonarray.h"
#include "model/text/quotedtext.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

QJsonValue advisedCommandJson(const AdvisedCommand &command)
{
    QJsonObject options;
    for (const auto &[name, value] : command.options.asKeyValueRange())
        options.insert(name, value);
    return QJsonObject{{u"name"_s, command.name},
                       {u"server"_s, command.server.isValid() ? command.server.toString() : QString()},
                       {u"cluster"_s, command.cluster},
                       {u"options"_s, options},
                       {u"line"_s, shellLine(command)}};
}

QJsonObject clusterProblemJson(const ClusterProblem &problem)
{
    QJsonObject json = messageJson(problem.what).toObject();
    json.insert(u"severity", toString(problem.severity));
    json.insert(u"servers", arrayOf(problem.servers, [](const InstanceKey &key) { return key.toString(); }));
    json.insert(u"consequences", arrayOf(problem.consequences, messageJson));
    json.insert(u"action", messageJson(problem.action));
    json.insert(u"commands", arrayOf(problem.commands, advisedCommandJson));
    json.insert(u"riskyCommand", problem.riskyCommand ? advisedCommandJson(*problem.riskyCommand) : QJsonValue());
    json.insert(u"price", messageJson(problem.price));
    return json;
}

QString stateOrNotice(const std::optional<ClusterState> &state)
{
    return state ? toString(*state) : u"notice"_s;
}

/// Labels and figures are no sentences.
QJsonValue labelJson(const Phrase &label)
{
    QJsonObject json = messageJson(label).toObject();
    json.insert(u"text", label);
    return label.code().isEmpty() ? QJsonValue() : json;
}

QJsonArray serverVerdictsJson(const Assessment &assessment)
{
    QJsonArray servers;
    for (const auto &[key, verdict] : assessment.servers.asKeyValueRange())
        servers << QJsonObject{{u"server"_s, key.toString()},
                               {u"state"_s, stateOrNotice(verdict.state)},
                               {u"label"_s, labelJson(verdict.label)},
                               {u"problems"_s, arrayOf(verdict.problems, [](qsizetype place) { return int(place); })},
                               {u"roles"_s, arrayOf(verdict.roles, [](QStringView role) { return role.toString(); })}};
    return servers;
}

QJsonObject figuresJson(const Assessment &assessment)
{
    QJsonObject figures;
    for (const auto &[name, figure] : assessment.figures.asKeyValueRange()) {
        QJsonObject json = labelJson(figure.what).toObject();
        json.insert(u"state", stateOrNotice(figure.state));
        figures.insert(name, json);
    }
    return figures;
}

QJsonObject nextStepJson(const ClusterProblem &problem)
{
    QStringList lines;
    for (const AdvisedCommand &command : problem.commands)
        lines << shellLine(command);
    return {{u"problem"_s, toSentence(problem.what)},
            {u"consequences"_s, arrayOf(problem.consequences, [](const Phrase &one) { return toSentence(one); })},
            {u"action"_s, toSentence(problem.action)},
            {u"command"_s, lines.join(u'\n')},
            {u"riskyCommand"_s, problem.riskyCommand ? shellLine(*problem.riskyCommand) : QString()},
            {u"price"_s, toSentence(problem.price)}};
}

} // namespace

QString toString(ClusterState state)
{
    return QStringList{u"failed"_s, u"not-ready"_s, u"warning"_s, u"ok"_s}.at(int(state));
}

qsizetype Assessment::adviceAt() const
{
    const auto found = std::ranges::find_if(problems, [this](const ClusterProblem &one) {
        const ClusterProblem &first = problems.first();
        return one.severity == first.severity && one.servers.value(0) == first.servers.value(0)
            && (!one.action.isEmpty() || !one.commands.isEmpty());
    });
    return found == problems.cend() ? 0 : found - problems.cbegin();
}

QString shellLine(const AdvisedCommand &command)
{
    QStringList words{u"baton"_s, command.name};
    if (command.server.isValid())
        words << shellWord(command.server.toString());
    if (!command.cluster.isEmpty())
        words << shellWord(command.cluster);
    for (const auto &[name, value] : command.options.asKeyValueRange()) {
        words << (name.size() > 1 ? u"--"_s : u"-"_s) + name;
        if (!value.isEmpty())
            words << shellWord(value);
    }
    return words.join(u' ');
}

QJsonObject toJson(const Assessment &assessment)
{
    const auto detachedJson = [](const Assessment::Detached &one) {
        return QJsonObject{{u"server"_s, one.server.toString()}, {u"role"_s, one.role.toString()}};
    };
    return {{u"cluster"_s, assessment.cluster},
            {u"alias"_s, assessment.alias},
            {u"detached"_s, arrayOf(assessment.detached, detachedJson)},
            {u"state"_s, toString(assessment.state())},
            {u"advice"_s, assessment.adviceAt()},
            {u"servers"_s, serverVerdictsJson(assessment)},
            {u"figures"_s, figuresJson(assessment)},
            {u"problems"_s, arrayOf(assessment.problems, clusterProblemJson)}};
}

QJsonArray nextStepsJson(const Assessment &assessment)
{
    return arrayOf(assessment.problems, nextStepJson);
}

QStringList nextStepLines(const QJsonValue &step, const std::function<QString(const QString &)> &complete)
{
    QStringList lines{step[u"problem"].toString()};
    for (const QJsonValue consequence : step[u"consequences"].toArray())
        lines << u"  Effect: "_s + consequence.toString();
    if (const QString action = step[u"action"].toString(); !action.isEmpty())
        lines << u"  Next: "_s + action;
    for (const QString &command : step[u"command"].toString().split(u'\n', Qt::SkipEmptyParts))
        lines << u"  Run: "_s + complete(command);
    if (const QString risky = step[u"riskyCommand"].toString(); !risky.isEmpty())
        lines << u"  Otherwise: "_s + complete(risky) << u"    "_s + step[u"price"].toString();
    else if (const QString obstacle = step[u"price"].toString(); !obstacle.isEmpty())
        lines << u"  Note: "_s + obstacle;
    return lines;
}

QJsonArray toJson(QList<Assessment> assessments)
{
    std::ranges::sort(assessments, {},
                      [](const Assessment &one) { return std::tuple(one.state(), one.alias, one.cluster); });
    return arrayOf(assessments, [](const Assessment &one) { return toJson(one); });
}

} // namespace baton
