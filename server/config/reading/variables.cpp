// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/reading/variables.h"

#include "server/config/keys/settingsrows.h"
#include "server/config/reading/jsonreader.h"
#include "server/config/reading/textfile.h"

#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView kVariablePrefix = u"BATON_";
constexpr QStringView kFileSuffix = u"FILE";
/// Not a key of the configuration file, but a secret that can come from a file like the others.
constexpr QStringView kPassphraseKey = u"SSLPassphrase";
constexpr QStringView kAccountsKey = u"mysqlTopologyCredentials";

/// The canonical spelling; empty if there is no such key.
QString variableKey(const QString &name)
{
    if (const SettingRow *row = findSetting(name))
        return row->name();
    for (const QStringView key : {kPassphraseKey, kAccountsKey}) {
        if (name.compare(key, Qt::CaseInsensitive) == 0)
            return key.toString();
    }
    return {};
}

Result<QString> valueInFile(const QString &path)
{
    const Result<QByteArray> bytes = readSmallFile(path);
    if (!bytes)
        return bytes.error().within(path);
    QString text = TextFile::decode(*bytes, u'[').text;
    while (text.endsWith(u'\n'))
        text.chop(1);
    if (text.isEmpty())
        return Error{ErrorCode::InvalidArgument, path + u": the file is empty"_s};
    return text;
}

/// Line 0 marks a value as coming from a variable.
void clearLines(JsonNode &node)
{
    node.line = 0;
    for (JsonNode &item : node.items)
        clearLines(item);
    for (auto &member : node.members)
        clearLines(member.second);
}

/// Files for `docker --env-file` and the like keep quotes that a shell would have removed.
QString withoutQuotes(const QString &text)
{
    const QString inner = text.trimmed();
    const bool isQuoted =
        inner.size() > 1 && (inner.front() == u'"' || inner.front() == u'\'') && inner.back() == inner.front();
    return isQuoted ? inner.mid(1).chopped(1).trimmed() : inner;
}

bool holdsCommands(const SettingRow &row)
{
    return row.name().endsWith(u"Processes");
}

bool isJsonArray(const QString &text)
{
    return withoutQuotes(text).startsWith(u'[');
}

/// A list that is not written as JSON: one value in each line, or one command.
QStringList plainValues(const SettingRow &row, const QString &text)
{
    if (holdsCommands(row))
        return {QString(text).remove(u'\r')};
    QStringList values;
    const QStringList lines = text.split(QRegularExpression(u"[\r\n]"_s));
    const bool isQuotedAsOne = text.count(u'"') + text.count(u'\'') == 2;
    for (const QString &line : isQuotedAsOne ? withoutQuotes(text).split(QRegularExpression(u"[\r\n]"_s)) : lines)
        values << withoutQuotes(line);
    values.removeAll(QString());
    return values;
}

/// What is probably wrong with a value that can be read all the same; empty if nothing is.
QString mistakeIn(const SettingRow &row, const QString &text)
{
    if (std::holds_alternative<QString Settings::*>(row.member) && text.endsWith(u'\r'))
        return u"the value ends with a carriage return; save the file that sets it with Unix line endings"_s;
    if (!std::holds_alternative<QStringList Settings::*>(row.member) || holdsCommands(row) || isJsonArray(text))
        return {};
    const bool hasSeveral = !plainValues(row, text).filter(QRegularExpression(uR"([\s"'])"_s)).isEmpty();
    return hasSeveral ? uR"(text with spaces or quotes is taken as one value; write a JSON array, such as ["a", "b"])"_s
                      : QString();
}

Result<JsonNode> nodeFromJson(const QString &text, bool isList)
{
    // The reader's message would quote the text, which may be a secret. It also ignores what follows the first value,
    // so the brackets make sure that nothing follows.
    const Result<JsonNode> wrapped = readJson('[' + withoutQuotes(text).toUtf8() + "\n]");
    if (!wrapped || wrapped->items.size() != 1)
        return Error{ErrorCode::InvalidArgument,
                     isList ? uR"(expected a JSON array, such as ["a", "b"], or one value without a comma)"_s
                            : u"expected JSON, as in the configuration file"_s};
    JsonNode node = wrapped->items.first();
    clearLines(node);
    return node;
}

/// The text as the key's type if it has that form, else as a string, which setKey() then reports. `row` is null for kAccountsKey.
Result<JsonNode> variableNode(const SettingRow *row, const QString &text)
{
    using Kind = JsonNode::Kind;
    JsonNode node;
    node.kind = Kind::String;
    node.text = text;
    node.line = 0;
    if (row && std::holds_alternative<QString Settings::*>(row->member))
        return node;
    const QString word = text.trimmed().toLower();
    const bool isList = row && std::holds_alternative<QStringList Settings::*>(row->member);
    const bool isByCluster = row && row->isByCluster;
    if (isByCluster && !isList && !word.contains(u'{'))
        return node;
    node.boolean = word == u"true" || word == u"1";
    const bool isFlag = node.boolean || word == u"false" || word == u"0";
    if ((row && std::holds_alternative<bool Settings::*>(row->member)) || (isByCluster && isFlag)) {
        if (isFlag)
            node.kind = Kind::Bool;
        return node;
    }
    if (row && std::holds_alternative<qint64 Settings::*>(row->member)) {
        static const QRegularExpression number(u"^-?\\d+$"_s);
        if (number.match(word).hasMatch())
            node.kind = Kind::Number;
        return node;
    }
    if (isList && !isJsonArray(text) && !word.contains(u',')) {
        JsonNode list;
        list.kind = Kind::Array;
        for (const QString &value : plainValues(*row, text)) {
            node.text = value;
            list.items << node;
        }
        list.line = 0;
        return list;
    }
    return nodeFromJson(text, isList);
}

Status applyVariable(Draft &draft, const QString &key, const QString &value, bool namesFile)
{
    BATON_TRY(text, namesFile ? valueInFile(value) : Result<QString>(value));
    if (key == kPassphraseKey) {
        draft.settings.sslKeyPassphrase = text;
        return Done{};
    }
    BATON_TRY(node, variableNode(findSetting(key), text));
    setKey(draft, key, node);
    if (const SettingRow *row = findSetting(key); row && !mistakeIn(*row, text).isEmpty())
        draft.mistake(key, mistakeIn(*row, text));
    return Done{};
}

} // namespace

void readVariables(Draft &draft, const QProcessEnvironment &environment)
{
    const QString lastFile = draft.lastFile;
    QStringList variables = environment.keys();
    variables.sort();
    QHash<QString, QString> variableOfKey;
    for (const QString &variable : std::as_const(variables)) {
        const QString value = environment.value(variable);
        if (!variable.startsWith(kVariablePrefix) || value.isEmpty())
            continue;
        const QString name = variable.mid(kVariablePrefix.size()).remove(u'_');
        const bool namesFile = variableKey(name).isEmpty() && name.endsWith(kFileSuffix, Qt::CaseInsensitive);
        const QString key = variableKey(namesFile ? name.chopped(kFileSuffix.size()) : name);
        if (key.isEmpty()) {
            // Hooks and Kubernetes set other variables with this prefix, so only a likely misspelling is reported.
            QString nearest = nearestSetting(name);
            if (nearest.isEmpty() && namesFile)
                nearest = nearestSetting(name.chopped(kFileSuffix.size()));
            if (!nearest.isEmpty())
                draft.settings.warnings << u"%1: not a known key; it is ignored. Did you mean %2?"_s.arg(variable,
                                                                                                         nearest);
            continue;
        }
        draft.lastFile = variable;
        const Status applied = variableOfKey.contains(key)
            ? Status(Error{ErrorCode::InvalidArgument, u"%1 sets it too; keep one"_s.arg(variableOfKey.value(key))})
            : applyVariable(draft, key, value, namesFile);
        variableOfKey.insert(key, variable);
        if (!applied) {
            draft.origin.insert(key, {variable, key});
            draft.problem(key, applied.error().message);
        }
    }
    draft.lastFile = lastFile;
}

} // namespace baton
