// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/clientprinters.h"

#include "model/doctor/check.h"
#include "model/readiness/protection.h"
#include "model/text/printable.h"
#include "model/topology/instance.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMap>
#include <QRegularExpression>
#include <algorithm>
#include <functional>

namespace baton {

using namespace Qt::StringLiterals;

namespace {
namespace clientprint {

Error unexpected(const QString &wanted)
{
    return {ErrorCode::Internal, u"the service returned something other than %1"_s.arg(wanted)};
}

/// The address object: an instance's Key, or the object itself.
QJsonObject addressOf(const QJsonValue &value, const QString &member = u"Key"_s)
{
    const QJsonObject object = value.toObject();
    return object.contains(member) ? object[member].toObject() : object;
}

QString nameOf(const QJsonObject &address)
{
    return InstanceKey{address[u"Hostname"].toString(), address[u"Port"].toInt()}.toString();
}

Result<QStringList> oneKey(const QJsonObject &address)
{
    if (!address[u"Hostname"].isString())
        return unexpected(u"an instance"_s);
    return QStringList(nameOf(address));
}

Result<QStringList> textsOf(const QJsonValue &payload, const std::function<QStringList(const QJsonValue &)> &print)
{
    if (payload.isNull())
        return QStringList();
    if (!payload.isArray())
        return unexpected(u"a list"_s);
    QStringList list;
    for (const QJsonValue &value : payload.toArray())
        list += print(value);
    return list;
}

/// A line for each.
Result<QStringList> each(const QJsonValue &payload, const std::function<QStringList(const QJsonValue &)> &print)
{
    BATON_TRY(list, textsOf(payload, print));
    for (QString &line : list)
        line = printable(line);
    return list;
}

bool threads(const QJsonValue &instance, int state)
{
    return instance[u"ReplicationIOThreadState"].toInt(-9) == state
        && instance[u"ReplicationSQLThreadState"].toInt(-9) == state;
}

Result<QStringList> member(const QJsonValue &payload, const QString &name)
{
    if (!payload.isObject())
        return unexpected(u"an object"_s);
    return QStringList(printable(payload[name].toString()));
}

Result<QStringList> json(const QJsonValue &payload, const ClientArguments &)
{
    const QByteArray wrapped = QJsonDocument(QJsonArray{payload}).toJson(QJsonDocument::Compact);
    return QStringList(QString::fromUtf8(wrapped.mid(1, wrapped.size() - 2)));
}

Result<QStringList> nothing(const QJsonValue &, const ClientArguments &)
{
    return QStringList();
}

Result<QStringList> toldOfEach(const QJsonValue &payload, const ClientArguments &)
{
    return textsOf(payload, [](const QJsonValue &value) {
        const Protection protection = protectionFrom(value[u"protection"].toObject());
        return QStringList(value[u"text"].toString())
            + (protection.isWanted() ? protectionLines(protection) : QStringList())
            + checkLines(readChecks(value[u"checks"].toArray()));
    });
}

Result<QStringList> jobLines(const QJsonValue &payload, const ClientArguments &)
{
    QStringList lines;
    for (const QJsonValue job : payload.isArray() ? payload.toArray() : QJsonArray{payload})
        lines << job[u"line"].toString();
    return lines;
}

Result<QStringList> told(const QJsonValue &payload, const ClientArguments &)
{
    QString text = payload[u"text"].toString();
    if (text.isEmpty())
        return unexpected(u"a text"_s);
    if (text.endsWith(u'\n'))
        text.chop(1);
    return QStringList(text);
}

Result<QStringList> text(const QJsonValue &payload, const ClientArguments &arguments)
{
    if (payload.isString())
        return QStringList(payload.toString());
    if (payload.isDouble())
        return QStringList(QString::number(payload.toDouble(), 'g', 17));
    if (payload.isNull())
        return QStringList();
    return json(payload, arguments);
}

Result<QStringList> raftLeaderHost(const QJsonValue &payload, const ClientArguments &arguments)
{
    if (payload[u"IsRaftLeader"].toBool())
        return text(payload[u"Hostname"], arguments);
    return Error{ErrorCode::Conflict, u"this node is not the raft leader; name all nodes in ORCHESTRATOR_API"_s};
}

Result<QStringList> lines(const QJsonValue &payload, const ClientArguments &)
{
    return each(payload, [](const QJsonValue &value) { return QStringList(value.toString()); });
}

Result<QStringList> asked(const QJsonValue &, const ClientArguments &arguments)
{
    BATON_TRY(key, InstanceKey::parse(arguments.instance, arguments.defaultPort.toInt()));
    return QStringList(key.toString());
}

Result<QStringList> key(const QJsonValue &payload, const ClientArguments &)
{
    return oneKey(addressOf(payload));
}

Result<QStringList> keys(const QJsonValue &payload, const ClientArguments &)
{
    return each(payload, [](const QJsonValue &value) { return QStringList(nameOf(addressOf(value))); });
}

Result<QStringList> matchingKeys(const QJsonValue &payload, const ClientArguments &arguments)
{
    const QRegularExpression expression(arguments.pattern);
    if (!expression.isValid()) {
        return Error{ErrorCode::InvalidArgument,
                     u"\"%1\" is not a regular expression: %2"_s.arg(arguments.pattern, expression.errorString())};
    }
    BATON_TRY(all, keys(payload, arguments));
    return all.filter(expression);
}

Result<QStringList> brokenKeys(const QJsonValue &payload, const ClientArguments &)
{
    return each(payload, [](const QJsonValue &value) {
        // An absent error is stored, and told, as a quoted empty text.
        const auto hasText = [&value](const QString &name) {
            const QString text = value[name].toString();
            return !text.isEmpty() && text != u"\"\"";
        };
        const bool failed = hasText(u"LastIOError"_s) || hasText(u"LastSQLError"_s);
        return !threads(value, 1) && failed ? QStringList(nameOf(addressOf(value))) : QStringList();
    });
}

Result<QStringList> runningKeys(const QJsonValue &payload, const ClientArguments &)
{
    return each(payload, [](const QJsonValue &value) {
        return threads(value, 1) ? QStringList(nameOf(addressOf(value))) : QStringList();
    });
}

Result<QStringList> lostKeys(const QJsonValue &payload, const ClientArguments &)
{
    return each(payload, [](const QJsonValue &value) {
        const bool lost = value[u"DowntimeReason"].toString() == kLostInRecovery;
        return lost ? QStringList(nameOf(addressOf(value))) : QStringList();
    });
}

Result<QStringList> status(const QJsonValue &payload, const ClientArguments &arguments)
{
    BATON_TRY(key, InstanceKey::parse(arguments.instance, arguments.defaultPort.toInt()));
    const QString name = key.toString();
    const QRegularExpression line(uR"(^[ +\-‡]*%1(?: \(.*\))? +(\[.*)$)"_s.arg(QRegularExpression::escape(name)),
                                  QRegularExpression::MultilineOption);
    const QRegularExpressionMatch found = line.match(payload.toString());
    if (found.hasMatch())
        return QStringList(found.captured(1));
    return Error{ErrorCode::NotFound,
                 u"%1 has another name in its cluster, which `baton topology %1` shows"_s.arg(name)};
}

Result<QStringList> masterKey(const QJsonValue &payload, const ClientArguments &)
{
    const QJsonObject master = payload[u"MasterKey"].toObject();
    if (!payload.isObject())
        return unexpected(u"an instance"_s);
    const InstanceKey key{master[u"Hostname"].toString(), master[u"Port"].toInt()};
    return key.isValid() ? QStringList(key.toString()) : QStringList();
}

Result<QStringList> keyIfRunning(const QJsonValue &payload, const ClientArguments &)
{
    return threads(payload, 1) ? oneKey(addressOf(payload)) : QStringList();
}

Result<QStringList> keyIfStopped(const QJsonValue &payload, const ClientArguments &)
{
    return threads(payload, 0) ? oneKey(addressOf(payload)) : QStringList();
}

Result<QStringList> belowMaster(const QJsonValue &payload, const ClientArguments &)
{
    BATON_TRY(replica, oneKey(addressOf(payload)));
    return QStringList(replica.first() + u'<' + nameOf(payload[u"MasterKey"].toObject()));
}

Result<QStringList> textIfAny(const QJsonValue &payload, const ClientArguments &)
{
    if (payload.isString())
        return payload.toString().isEmpty() ? QStringList() : QStringList(payload.toString());
    return payload.isObject() ? oneKey(addressOf(payload)) : QStringList();
}

Result<QStringList> errant(const QJsonValue &payload, const ClientArguments &)
{
    if (!payload.isObject())
        return unexpected(u"an instance"_s);
    return QStringList(payload[u"GtidErrant"].toString()); // a line for each source
}

Result<QStringList> clusterName(const QJsonValue &payload, const ClientArguments &)
{
    return member(payload, u"ClusterName"_s);
}

Result<QStringList> clusterAlias(const QJsonValue &payload, const ClientArguments &)
{
    return member(payload, u"ClusterAlias"_s);
}

Result<QStringList> clusterDomain(const QJsonValue &payload, const ClientArguments &)
{
    return member(payload, u"ClusterDomain"_s);
}

Result<QStringList> clusterNames(const QJsonValue &payload, const ClientArguments &)
{
    return each(payload, [](const QJsonValue &value) { return QStringList(value[u"ClusterName"].toString()); });
}

Result<QStringList> clusterAliases(const QJsonValue &payload, const ClientArguments &)
{
    return each(payload, [](const QJsonValue &value) {
        return QStringList(value[u"ClusterName"].toString() + u',' + value[u"ClusterAlias"].toString());
    });
}

Result<QStringList> dominantDataCenter(const QJsonValue &payload, const ClientArguments &)
{
    QMap<QString, int> counts;
    BATON_CHECK(each(payload, [&counts](const QJsonValue &value) {
        ++counts[value[u"DataCenter"].toString()];
        return QStringList();
    }));
    QStringList most;
    for (auto it = counts.cbegin(); it != counts.cend(); ++it) {
        if (most.isEmpty() || it.value() > counts.value(most.first()))
            most = QStringList(it.key());
    }
    return most;
}

Result<QStringList> promotionRules(const QJsonValue &payload, const ClientArguments &)
{
    return each(payload, [](const QJsonValue &value) {
        return QStringList(nameOf(value.toObject()) + u' ' + value[u"PromotionRule"].toString());
    });
}

Result<QStringList> happenings(const QJsonValue &payload, const ClientArguments &)
{
    return textsOf(payload, [](const QJsonValue &value) {
        QStringList cells{value[u"at"].toString().left(19).replace(u'T', u' ')};
        for (const QStringView name : {u"server", u"what", u"text"})
            cells << printable(value[name].toString());
        return QStringList(cells.join(u'\t'));
    });
}

Result<QStringList> keyValues(const QJsonValue &payload, const ClientArguments &)
{
    return each(payload, [](const QJsonValue &value) {
        return QStringList(value[u"Key"].toString() + u':' + value[u"Value"].toString());
    });
}

Result<QStringList> successor(const QJsonValue &payload, const ClientArguments &)
{
    return oneKey(addressOf(payload, u"SuccessorKey"_s));
}

Result<QStringList> analysis(const QJsonValue &payload, const ClientArguments &)
{
    return each(payload, [](const QJsonValue &value) {
        QString code = value[u"Analysis"].toString();
        if (code == u"NoProblem")
            code = value[u"StructureAnalysis"].toArray().first().toString();
        const QString cluster = value[u"ClusterDetails"].toObject()[u"ClusterName"].toString();
        return QStringList(
            u"%1 (cluster %2): %3"_s.arg(nameOf(addressOf(value, u"AnalyzedInstanceKey"_s)), cluster, code));
    });
}

/// Which part of the response a command prints as JSON.
enum class JsonForm {
    Whole,
    List,      ///< the entries that the text lists; `[]` for null
    Lines,     ///< the lines of the text, as a list
    Line,      ///< the only line of the text, or null
    YesOrNo,   ///< whether there is any text
    MasterKey, ///< of an instance; null for a master
};

struct Printer {
    Result<QStringList> (*lines)(const QJsonValue &payload, const ClientArguments &arguments);
    JsonForm json = JsonForm::Whole;
};

Printer printerOf(CommandSpec::Print print)
{
    using enum CommandSpec::Print;
    switch (print) {
    case NotOffered:
    case Nothing: return {nothing};
    case Response:
    case Endpoint:
    case Text: return {text};
    case Json: return {json};
    case TextIfAny: return {textIfAny, JsonForm::YesOrNo};
    case Lines: return {lines, JsonForm::List};
    case TextMember:
    case JobProgress: return {told};
    case TextMembers:
    case Readiness: return {toldOfEach, JsonForm::List};
    case JobLines: return {jobLines, JsonForm::List};
    case GivenKey: return {asked};
    case Key: return {key};
    case Keys: return {keys, JsonForm::List};
    case MatchingKeys: return {matchingKeys, JsonForm::List};
    case BrokenKeys: return {brokenKeys, JsonForm::List};
    case RunningKeys: return {runningKeys, JsonForm::List};
    case LostKeys: return {lostKeys, JsonForm::List};
    case MasterKey: return {masterKey, JsonForm::MasterKey};
    case KeyIfRunning: return {keyIfRunning, JsonForm::YesOrNo};
    case KeyIfStopped: return {keyIfStopped, JsonForm::YesOrNo};
    case BelowMaster: return {belowMaster};
    case Successor: return {successor};
    case StatusLine: return {status};
    case Errant: return {errant, JsonForm::Line};
    case ClusterName: return {clusterName};
    case ClusterAlias: return {clusterAlias};
    case ClusterDomain: return {clusterDomain};
    case ClusterNames: return {clusterNames, JsonForm::Lines};
    case ClusterAliases: return {clusterAliases, JsonForm::List};
    case DominantDataCenter: return {dominantDataCenter, JsonForm::Line};
    case PromotionRules: return {promotionRules, JsonForm::List};
    case KeyValues: return {keyValues};
    case Happenings: return {happenings, JsonForm::List};
    case Analysis: return {analysis, JsonForm::List};
    case RaftLeaderHost: return {raftLeaderHost, JsonForm::Line};
    }
    return {nothing};
}

QJsonArray listedEntries(const Printer &printer, const QJsonValue &payload, const ClientArguments &arguments)
{
    QJsonArray listed;
    for (const QJsonValue entry : payload.toArray()) {
        if (!printer.lines(QJsonArray{entry}, arguments).valueOr({}).isEmpty())
            listed.append(entry);
    }
    return listed;
}

} // namespace clientprint
} // namespace

Result<QStringList> printedLines(const CommandSpec &command, const QJsonValue &payload,
                                 const ClientArguments &arguments)
{
    using clientprint::JsonForm;
    const clientprint::Printer printer = clientprint::printerOf(command.remote.print);
    BATON_TRY(lines, printer.lines(payload, arguments));
    if (!arguments.wantsJson())
        return lines;
    QJsonValue value;
    switch (printer.json) {
    case JsonForm::Whole: value = payload; break;
    case JsonForm::List: value = clientprint::listedEntries(printer, payload, arguments); break;
    case JsonForm::Lines: value = QJsonArray::fromStringList(lines); break;
    case JsonForm::Line: value = lines.isEmpty() ? QJsonValue() : QJsonValue(lines.first()); break;
    case JsonForm::YesOrNo: value = !lines.isEmpty(); break;
    case JsonForm::MasterKey: value = lines.isEmpty() ? QJsonValue() : payload[u"MasterKey"]; break;
    }
    return clientprint::json(value, arguments);
}

Status verdictOn(const CommandSpec &command, const QJsonValue &payload)
{
    if (command.remote.print != CommandSpec::Print::Readiness)
        return Done{};
    const QJsonArray clusters = payload.toArray();
    const auto notReady = std::count_if(clusters.begin(), clusters.end(),
                                        [](const QJsonValue &cluster) { return !cluster[u"ready"].toBool(); });
    const QString text = notReady == 1 ? u"1 cluster is not ready"_s : u"%1 clusters are not ready"_s.arg(notReady);
    return notReady == 0 ? Status(Done{}) : Error{ErrorCode::Conflict, text, 0};
}

} // namespace baton
