// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/assessment.h"

#include "model/text/quotedtext.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

QJsonValue wordingJson(const Wording &wording)
{
    if (wording.code.isEmpty())
        return {};
    return QJsonObject{{u"code"_s, wording.code.toString()},
                       {u"args"_s, QJsonArray::fromStringList(wording.args)},
                       {u"text"_s, toText(wording)}};
}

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

template<typename T, typename Convert>
QJsonArray mappedToJson(const QList<T> &list, Convert convert)
{
    QJsonArray array;
    for (const T &one : list)
        array << convert(one);
    return array;
}

QJsonObject clusterProblemJson(const ClusterProblem &problem)
{
    QJsonObject json = wordingJson(problem.what).toObject();
    json.insert(u"severity", toString(problem.severity));
    json.insert(u"servers", mappedToJson(problem.servers, [](const InstanceKey &key) { return key.toString(); }));
    json.insert(u"consequences", mappedToJson(problem.consequences, wordingJson));
    json.insert(u"action", wordingJson(problem.action));
    json.insert(u"commands", mappedToJson(problem.commands, advisedCommandJson));
    json.insert(u"riskyCommand", problem.riskyCommand ? advisedCommandJson(*problem.riskyCommand) : QJsonValue());
    json.insert(u"price", wordingJson(problem.price));
    return json;
}

QJsonObject nextStepJson(const ClusterProblem &problem)
{
    QStringList lines;
    for (const AdvisedCommand &command : problem.commands)
        lines << shellLine(command);
    return {{u"problem"_s, toText(problem.what)},
            {u"consequences"_s, mappedToJson(problem.consequences, [](const Wording &one) { return toText(one); })},
            {u"action"_s, toText(problem.action)},
            {u"command"_s, lines.join(u'\n')},
            {u"riskyCommand"_s, problem.riskyCommand ? shellLine(*problem.riskyCommand) : QString()},
            {u"price"_s, toText(problem.price)}};
}

} // namespace

QString toString(ClusterState state)
{
    return QStringList{u"failed"_s, u"not-ready"_s, u"warning"_s, u"ok"_s}.at(int(state));
}

QString shellLine(const AdvisedCommand &command)
{
    const bool isVerb = QStringList{u"failover"_s, u"rejoin"_s, u"rebuild"_s, u"resume"_s}.contains(command.name);
    QStringList words{isVerb ? u"baton"_s : u"orchestrator-client -c"_s, command.name};
    if (command.server.isValid())
        words << (isVerb ? QString() : u"-i "_s) + shellWord(command.server.toString());
    if (!command.cluster.isEmpty())
        words << (isVerb ? QString() : u"-alias "_s) + shellWord(command.cluster);
    for (const auto &[name, value] : command.options.asKeyValueRange()) {
        words << (isVerb ? u"--"_s : u"-"_s) + name;
        if (!value.isEmpty())
            words << shellWord(value);
    }
    return words.join(u' ');
}

QJsonObject toJson(const Assessment &assessment)
{
    return {{u"state"_s, toString(assessment.state())},
            {u"problems"_s, mappedToJson(assessment.problems, clusterProblemJson)}};
}

QJsonArray nextStepsJson(const Assessment &assessment)
{
    return mappedToJson(assessment.problems, nextStepJson);
}

} // namespace baton
