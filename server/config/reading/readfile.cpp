// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/config/accountresolver.h"
#include "server/config/reading/draft.h"
#include "server/config/reading/literals.h"

#include "server/config/checks/shownvalue.h"
#include "server/config/keys/effects.h"
#include "server/config/keys/forkkeys.h"
#include "server/config/keys/settingsrows.h"
#include "server/config/reading/jsonreader.h"
#include "server/config/reading/textfile.h"

#include <QJsonObject>
#include <QRegularExpression>

namespace baton {
namespace {

constexpr qint64 kMostNumber = std::numeric_limits<qint32>::max(); ///< more would overflow as microseconds

/// Members that are null are left out. `foldsNames`: an object gets the names of its own members in lower case.
QJsonValue jsonValueOf(const JsonNode &node, bool foldsNames = false)
{
    QJsonArray items;
    for (const JsonNode &item : node.items)
        items << jsonValueOf(item);
    QJsonObject members;
    for (const auto &[name, value] : node.members) {
        if (value.kind != JsonNode::Kind::Null)
            members.insert(foldsNames ? name.toLower() : name, jsonValueOf(value));
    }
    switch (node.kind) {
    case JsonNode::Kind::Null: break;
    case JsonNode::Kind::Bool: return node.boolean;
    case JsonNode::Kind::Number: return node.text.toDouble();
    case JsonNode::Kind::String: return node.text;
    case JsonNode::Kind::Array: return items;
    case JsonNode::Kind::Object: return members;
    }
    return {};
}

/// Templates write 5 also as "5" or 5.0. A leading zero may mean octal, and "5.000" five thousand.
std::optional<qint64> wholeNumberOf(const JsonNode &node)
{
    static const QRegularExpression bare(QStringLiteral(R"(^(-?\d+)(\.0+)?$)"));
    static const QRegularExpression quoted(QStringLiteral(R"(^(0|-?[1-9]\d*)(\.0)?$)"));
    bool ok = false;
    const qint64 number =
        (node.kind == JsonNode::Kind::Number ? bare : quoted).match(node.text).captured(1).toLongLong(&ok);
    return ok ? std::optional(number) : std::nullopt;
}

/// Stores a node in the member a row names; an error text when it does not fit.
struct Setter {
    Settings &settings;
    const SettingRow &row;
    const JsonNode &node;
    using Kind = JsonNode::Kind;

    QString expected() const { return QStringLiteral("expected %1, found %2").arg(typeText(row), node.shown()); }

    std::optional<bool> boolean() const
    {
        if (node.kind == Kind::Bool)
            return node.boolean;
        const QString word = node.text.toLower();
        return word == u"true" || word == u"false" ? std::optional(word == u"true") : std::nullopt;
    }

    QString operator()(bool Settings::*member) const
    {
        if (!boolean())
            return expected();
        settings.*member = *boolean();
        return {};
    }
    QString operator()(qint64 Settings::*member) const
    {
        const qint64 number = wholeNumberOf(node).value_or(0);
        if (!wholeNumberOf(node) || number < row.least)
            return expected();
        if (number > kMostNumber || number < -kMostNumber)
            return QStringLiteral("expected at most %1, found %2").arg(kMostNumber).arg(node.text);
        settings.*member = number;
        return {};
    }
    QString operator()(QString Settings::*member) const
    {
        if (node.kind != Kind::String)
            return expected();
        settings.*member = node.text;
        return {};
    }
    QString operator()(QStringList Settings::*member) const
    {
        if (row.isByCluster && boolean()) {
            settings.*member = *boolean() ? QStringList{QStringLiteral("*")} : QStringList();
            return {};
        }
        if (node.kind != Kind::Array && node.kind != Kind::Null)
            return expected();
        QStringList list;
        for (const JsonNode &item : node.items) {
            if (item.kind == Kind::Null)
                continue;
            if (item.kind != Kind::String)
                return QStringLiteral("expected %1, found %2 in it").arg(typeText(row), item.shown());
            list.append(item.text);
        }
        settings.*member = list;
        return {};
    }
    QString operator()(QMap<QString, QString> Settings::*member) const
    {
        if (row.isByCluster && node.kind == Kind::String) {
            (settings.*member).clear();
            if (node.text.toLower()
                != toString(DurabilityPolicy::Unmanaged)) // the default, which must equal a key that is not set
                (settings.*member).insert(QStringLiteral("*"), node.text.toLower());
            return {};
        }
        if (node.kind == Kind::Null) {
            (settings.*member).clear();
            return {};
        }
        if (node.kind != Kind::Object)
            return expected();
        for (const auto &[name, value] : node.members) {
            if (value.kind == Kind::Null)
                continue;
            const std::optional<qint64> number = value.kind == Kind::Number ? wholeNumberOf(value) : std::nullopt;
            if (value.kind != Kind::String && !number)
                return QStringLiteral("expected a string for \"%1\", found %2").arg(shownValue(name), value.shown());
            const QString text = number ? QString::number(*number) : value.text;
            (settings.*member).insert(name, row.isByCluster ? text.toLower() : text);
        }
        return {};
    }
    QString operator()(QJsonArray Settings::*member) const
    {
        if (node.kind != Kind::Array && node.kind != Kind::Null)
            return expected();
        QJsonArray objects;
        for (const JsonNode &item : node.items) {
            if (item.kind == Kind::Object)
                objects << jsonValueOf(item, true);
            else if (item.kind != Kind::Null) // not shown: it may be a secret
                return QStringLiteral("expected %1, found something else in it").arg(typeText(row));
        }
        settings.*member = objects;
        return {};
    }
};

/// Orchestrator starts with a null in a list and takes it as an empty text, which as a filter matches every server.
bool holdsNull(const JsonNode &node)
{
    const auto isNull = [](const JsonNode &one) { return one.kind == JsonNode::Kind::Null; };
    return std::any_of(node.items.cbegin(), node.items.cend(), isNull)
        || std::any_of(node.members.cbegin(), node.members.cend(),
                       [&isNull](const auto &member) { return isNull(member.second); });
}

/// A value from an environment variable has no line.
QString placeOf(const Draft &draft, const JsonNode &node)
{
    return node.line > 0 ? QStringLiteral("%1:%2").arg(draft.lastFile).arg(node.line) : draft.lastFile;
}

void setRow(Draft &draft, const SettingRow &row, const QString &spelling, const JsonNode &node)
{
    const QString name = row.name();
    const Draft::Origin before = draft.origin.value(name);
    const bool isFromVariable = node.line == 0; // it overrides another form of the key, instead of conflicting with it
    const bool again =
        !isFromVariable && draft.settings.isGiven(name) && before.spelling.compare(spelling, Qt::CaseInsensitive) != 0;
    const std::optional<Settings> old = again ? std::optional(draft.settings) : std::nullopt;
    draft.origin.insert(name, {placeOf(draft, node), spelling});
    const bool scalar = row.member.index() < 3;
    if (scalar && node.kind == JsonNode::Kind::Null)
        return; // null leaves a single value as it is
    if (const QString wrong = std::visit(Setter{draft.settings, row, node}, row.member); !wrong.isEmpty())
        return draft.wrongValue(name, row.secret ? QString(wrong).replace(node.shown(), QStringLiteral("***")) : wrong);
    if (holdsNull(node))
        draft.warn(name, QStringLiteral("null is left out"));
    draft.settings.given.insert(name);
    if (isFromVariable)
        draft.verbatim.insert(name);
    if (again && std::visit([&](auto member) { return (*old).*member != draft.settings.*member; }, row.member))
        draft.problem(name,
                      QStringLiteral("%1 is %2 here, but %3 is %4 at %5; they are one setting, keep one")
                          .arg(spelling, shownValue(valueText(row, draft.settings)), before.spelling,
                               shownValue(valueText(row, *old)), before.place));
}

/// Whether the text looks like a key. Any other may hold a value, when a quote was forgotten, and is not shown.
bool isWord(const QString &key)
{
    static const QRegularExpression word(QStringLiteral("^\\w+$"));
    return word.match(key).hasMatch();
}

/// An object of the short form: its members set other keys.
void setParts(Draft &draft, const QString &key, const JsonNode &node, const QMap<QString, QString> &parts)
{
    draft.origin.insert(key, {placeOf(draft, node), key});
    if (node.kind != JsonNode::Kind::Object)
        return draft.problem(key, QStringLiteral("expected an object"));
    for (const auto &[name, value] : node.members) {
        const SettingRow *row = findSetting(parts.value(name.toLower()));
        if (row)
            setRow(draft, *row, key + u'.' + name, value);
        else
            draft.problem(key,
                          QStringLiteral("%1 is not one of %2")
                              .arg(isWord(name) ? QStringLiteral("\"%1\"").arg(name) : QStringLiteral("a part"),
                                   QStringList(parts.keys()).join(QStringLiteral(", "))));
    }
}

/// False for an entry with only a user and a password, which sets MySQLTopologyUser and MySQLTopologyPassword.
bool setServerAccount(Draft &draft, const QString &key, const JsonNode &node)
{
    static const QMap<QString, QString ServerAccount::*> texts = {
        {QStringLiteral("host"), &ServerAccount::host},
        {QStringLiteral("cluster"), &ServerAccount::cluster},
        {QStringLiteral("user"), &ServerAccount::user},
        {QStringLiteral("password"), &ServerAccount::password},
        {QStringLiteral("passwordfile"), &ServerAccount::passwordFile},
        {QStringLiteral("passwordcommand"), &ServerAccount::passwordCommand}};
    ServerAccount account;
    QStringList unknown;
    bool isPlain = true, lacksValue = false, hasBarePassword = false;
    for (const auto &[name, value] : node.members) {
        const QString part = name.toLower();
        if (part == u"port") {
            account.port = value.text.toInt();
        } else if (const auto member = texts.value(part, nullptr)) {
            account.*member = value.kind == JsonNode::Kind::String ? value.text : QString();
            hasBarePassword |=
                part == u"password" && value.kind != JsonNode::Kind::String && value.kind != JsonNode::Kind::Null;
            isPlain = isPlain && (part == u"user" || part == u"password");
            lacksValue = lacksValue || (part != u"password" && (account.*member).isEmpty());
        } else {
            unknown << (isWord(name) ? QStringLiteral("\"%1\"").arg(name) : QStringLiteral("a part"));
        }
    }
    if (isPlain)
        return false;
    if (lacksValue || account.user.isEmpty())
        draft.problem(key, QStringLiteral("an entry needs \"user\", and only its \"password\" may be empty"));
    if (QStringList{account.password, account.passwordFile, account.passwordCommand}.count(QString()) < 2)
        draft.problem(key,
                      QStringLiteral("an entry takes one of \"password\", \"passwordFile\" and \"passwordCommand\""));
    if (hasBarePassword)
        draft.mistake(key,
                      QStringLiteral("the \"password\" of an entry is no string, and is ignored; put it in quotes"));
    if (account.host.count(u':') == 1 || account.host.contains(u"]:"))
        draft.mistake(
            key, QStringLiteral("the \"host\" of an entry has a port, and matches no server; use \"port\" for that"));
    for (const QString &name : std::as_const(unknown))
        draft.warn(key,
                   QStringLiteral("%1 is ignored; an entry has host, port, cluster, user, and password, "
                                  "passwordFile or passwordCommand")
                       .arg(name));
    // Only a warning: one team's missing file must not keep Baton from serving the others.
    if (!account.passwordFile.isEmpty()) {
        if (const auto read = readPasswordFile(account.passwordFile); !read)
            draft.warn(key, read.error().within(account.passwordFile).message + literalNote(account.passwordFile));
    }
    draft.settings.serverAccounts.append(account);
    draft.settings.accountResolver = std::make_shared<AccountResolver>();
    return true;
}

void setCredentials(Draft &draft, const QString &key, const JsonNode &node)
{
    static const QMap<QString, QString> parts = {{QStringLiteral("user"), QStringLiteral("MySQLTopologyUser")},
                                                 {QStringLiteral("password"), QStringLiteral("MySQLTopologyPassword")}};
    draft.origin.insert(key, {placeOf(draft, node), key});
    const QList<JsonNode> entries = node.kind == JsonNode::Kind::Array ? node.items : QList<JsonNode>{node};
    const bool areObjects = std::all_of(entries.cbegin(), entries.cend(),
                                        [](const JsonNode &one) { return one.kind == JsonNode::Kind::Object; });
    if (entries.isEmpty() || !areObjects)
        return draft.problem(key, QStringLiteral("expected an array of {\"user\", \"password\"}"));
    draft.settings.serverAccounts.clear();
    int forAll = 0;
    for (const JsonNode &entry : entries) {
        if (!setServerAccount(draft, key, entry) && ++forAll == 1)
            setParts(draft, key, entry, parts);
    }
    if (forAll > 1)
        draft.warn(key, QStringLiteral("only the first of %1 entries without a host is used").arg(forAll));
}

} // namespace

void setKey(Draft &draft, const QString &key, const JsonNode &node)
{
    static const QMap<QString, QString> dbParts = {
        {QStringLiteral("host"), QStringLiteral("MySQLOrchestratorHost")},
        {QStringLiteral("port"), QStringLiteral("MySQLOrchestratorPort")},
        {QStringLiteral("user"), QStringLiteral("MySQLOrchestratorUser")},
        {QStringLiteral("password"), QStringLiteral("MySQLOrchestratorPassword")},
        {QStringLiteral("database"), QStringLiteral("MySQLOrchestratorDatabase")}};
    if (const SettingRow *row = findSetting(key))
        return setRow(draft, *row, row->name(), node);
    if (key.compare(u"db", Qt::CaseInsensitive) == 0)
        return setParts(draft, key, node, dbParts);
    if (key.compare(u"mysqlTopologyCredentials", Qt::CaseInsensitive) == 0)
        return setCredentials(draft, key, node);
    if (isIgnoredKey(key))
        return;
    const QString place = QStringLiteral("%1:%2: ").arg(draft.lastFile).arg(node.line);
    if (const QString instead = insteadOfForkKey(key); !instead.isEmpty())
        return draft.settings.warnings.append(
            place + QStringLiteral("%1: a key of Percona's fork, which has no effect here: %2").arg(key, instead));
    const SettingRow *begins = settingInFront(key);
    // Each suggestion compares the key with all known ones.
    constexpr qsizetype kMostSuggestions = 100, kLongestKey = 100;
    const bool suggests = draft.settings.warnings.size() < kMostSuggestions && key.size() <= kLongestKey;
    const QString nearest = begins ? begins->name() : suggests ? nearestSetting(key) : QString();
    draft.settings.warnings.append(
        place + (isWord(key) ? key + QStringLiteral(": ") : QString())
        + QStringLiteral("not a known key; it is ignored")
        + (nearest.isEmpty() ? QString() : QStringLiteral(". Did you mean %1?").arg(nearest)));
}

QString Draft::sentence(const QString &key, const QString &text) const
{
    const auto it = origin.constFind(key);
    return QStringLiteral("%1: %2: %3").arg(it == origin.cend() ? lastFile : it->place, key, text);
}

void Draft::problem(const QString &key, const QString &text)
{
    const bool follows = std::any_of(without.cbegin(), without.cend(),
                                     [&](const QString &one) { return one == key || text.contains(one); });
    if (follows)
        return;
    problems.append(sentence(key, text));
    if (findSetting(key)) // not the short forms: their names are part of many texts
        wrong.insert(key);
}

void Draft::wrongValue(const QString &key, const QString &text)
{
    // Released versions start with these; a store that cannot be reached is reported while the service runs.
    const bool isOfAStore = key.startsWith(u"Consul") || key == u"ZkAddress";
    if (effectOf(key).effect == Effect::Works && isOfAStore)
        warn(key, text);
    else if (effectOf(key).effect == Effect::Works)
        problem(key, text);
    else
        warn(key, text + QStringLiteral("; it is ignored, as the key has no effect"));
}

Status Draft::verdict() const
{
    if (problems.isEmpty())
        return Done{};
    return Error{ErrorCode::InvalidArgument, problems.join(u'\n'), 0};
}

void readFile(Draft &draft, const QString &file)
{
    draft.lastFile = file;
    const Result<QByteArray> bytes = readSmallFile(file);
    if (!bytes.ok()) {
        draft.isIncomplete = true;
        draft.problems.append(bytes.error().within(file).message);
        return;
    }
    QString warning;
    QList<JsonMistake> mistakes;
    const auto json = readJson(*bytes, &warning, &mistakes);
    if (!warning.isEmpty())
        draft.settings.warnings.append(file + u':' + warning);
    for (const JsonMistake &one : std::as_const(mistakes)) {
        draft.problems.append(file + u':' + one.error.message);
        const SettingRow *row = findSetting(one.key);
        draft.isIncomplete = draft.isIncomplete || !row;
        if (row)
            draft.wrong.insert(row->name());
    }
    if (!json.ok()) {
        draft.isIncomplete = true;
        draft.problems.append(file + u':' + json.error().message);
        return;
    }
    if (json->kind != JsonNode::Kind::Object) {
        draft.isIncomplete = true;
        draft.problems.append(
            QStringLiteral("%1:%2: expected an object of keys, found %3%4")
                .arg(file)
                .arg(json->line)
                .arg(json->shown(),
                     json->kind == JsonNode::Kind::String ? QStringLiteral("; put { } around the keys") : QString()));
        return;
    }
    for (const auto &[key, node] : json->members)
        setKey(draft, key, node);
    draft.settings.files.append(file);
}

} // namespace baton
