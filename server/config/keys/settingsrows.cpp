// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/config/keys/settingsrows.h"

#include "model/text/nearestword.h"

#include "server/config/keys/rowlists.h"

#include <QHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <algorithm>
#include <vector>

namespace baton {
namespace {

QString arrayText(const QStringList &list)
{
    return QString::fromUtf8(QJsonDocument(QJsonArray::fromStringList(list)).toJson(QJsonDocument::Compact));
}

QString stringText(const QString &text)
{
    const QString array = arrayText({text});
    return array.mid(1, array.size() - 2);
}

QString mapText(const QMap<QString, QString> &map)
{
    QJsonObject object;
    for (auto it = map.cbegin(); it != map.cend(); ++it)
        object.insert(it.key(), it.value());
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

/// A value that is the same for all clusters is written without a filter.
QString shortForm(const SettingRow &row, const QString &json)
{
    if (json == u"{}")
        return stringText(row.member == SettingMember(&Settings::durability) ? toString(DurabilityPolicy::Unmanaged)
                                                                             : toString(FailureDomain::Server));
    static const QRegularExpression forAll(QStringLiteral(R"(^\{"\*":("\w*")\}$)"));
    static const QHash<QString, QString> forms{{QStringLiteral("[]"), QStringLiteral("false")},
                                               {arrayText({QStringLiteral("*")}), QStringLiteral("true")}};
    return forms.value(json, QString(json).replace(forAll, QStringLiteral("\\1")));
}

} // namespace

const QList<SettingRow> &settingRows()
{
    static const QList<SettingRow> rows = serviceSettingRows() + peopleSettingRows() + recoverySettingRows();
    return rows;
}

const SettingRow *findSetting(const QString &key)
{
    static const QHash<QString, const SettingRow *> byName = [] {
        QHash<QString, const SettingRow *> names;
        for (const SettingRow &row : settingRows())
            names.insert(row.name().toLower(), &row);
        return names;
    }();
    return byName.value(key.toLower());
}

const SettingRow *settingInFront(const QString &text)
{
    static const QRegularExpression firstWord(QStringLiteral("^\\W*(\\w*)"));
    return findSetting(firstWord.match(text).captured(1));
}

QString nearestSetting(const QString &key)
{
    QStringList names;
    for (const SettingRow &row : settingRows())
        names << row.name();
    const QString nearest = nearestWord(key, names);
    // The user or password of another account is not a misspelling of this one, even when most of the two names is the same.
    static const QRegularExpression account(QStringLiteral("^MySQL(\\w+)(?:User|Password)$"),
                                            QRegularExpression::CaseInsensitiveOption);
    const auto known = account.match(nearest);
    const auto typed = account.match(key);
    const bool isAnother =
        known.hasMatch() && typed.hasMatch() && nearestWord(typed.captured(1), {known.captured(1)}).isEmpty();
    return isAnother ? QString() : nearest;
}

bool isIgnoredKey(const QString &key)
{
    static const QSet<QString> removed = {QStringLiteral("databaselessmode__experimental"),
                                          QStringLiteral("bufferbinlogevents"),
                                          QStringLiteral("binlogfilehistorydays"),
                                          QStringLiteral("maintenanceowner"),
                                          QStringLiteral("readlongrunningqueries"),
                                          QStringLiteral("discoverypollseconds"),
                                          QStringLiteral("activenodeexpireseconds"),
                                          QStringLiteral("auditpagesize"),
                                          QStringLiteral("slavestartpostwaitmilliseconds"),
                                          QStringLiteral("mysqltopologymaxpoolconnections"),
                                          QStringLiteral("maintenancepurgedays"),
                                          QStringLiteral("maintenanceexpireminutes"),
                                          QStringLiteral("httptimeoutseconds"),
                                          QStringLiteral("agentautodiscover"),
                                          QStringLiteral("pseudogtidcoordinateshistoryheuristicminutes"),
                                          QStringLiteral("pseudogtidpreferindependentmultimatch"),
                                          QStringLiteral("maxoutdatedkeystoshow"),
                                          QStringLiteral("smartorchestratordatabaseupdate"),
                                          QStringLiteral("healthpollseconds"),
                                          QStringLiteral("rafthealthpollseconds"),
                                          QStringLiteral("recoverypollseconds"),
                                          QStringLiteral("agenthttptimeoutseconds"),
                                          QStringLiteral("debugmetricsintervalseconds"),
                                          QStringLiteral("pseudogtidschema"),
                                          QStringLiteral("pseudogtidintervalseconds"),
                                          QStringLiteral("pseudogtidexpireminutes"),
                                          QStringLiteral("staleinstancecoordinatesexpireseconds"),
                                          QStringLiteral("checkautopseudogtidgrantsintervalseconds"),
                                          QStringLiteral("statussimplehealth")};
    return key.startsWith(u'#') || removed.contains(key.toLower());
}

QString typeText(const SettingRow &row)
{
    static const QString names[] = {
        QStringLiteral("boolean"),          QStringLiteral("whole number"),      QStringLiteral("string"),
        QStringLiteral("array of strings"), QStringLiteral("object of strings"), QStringLiteral("array of objects")};
    const QString name = names[row.member.index()];
    if (row.isByCluster)
        return std::holds_alternative<QStringList Settings::*>(row.member)
            ? QStringLiteral("boolean, or array of cluster filters")
            : QStringLiteral("string, or object with a string for each cluster filter");
    return row.least == kAnyNumber ? name : QStringLiteral("%1, %2 or more").arg(name).arg(row.least);
}

QString valueText(const SettingRow &row, const Settings &settings)
{
    struct Printer {
        const Settings &settings;
        QString operator()(bool Settings::*member) const
        {
            return settings.*member ? QStringLiteral("true") : QStringLiteral("false");
        }
        QString operator()(qint64 Settings::*member) const { return QString::number(settings.*member); }
        QString operator()(QString Settings::*member) const { return stringText(settings.*member); }
        QString operator()(QStringList Settings::*member) const { return arrayText(settings.*member); }
        QString operator()(QMap<QString, QString> Settings::*member) const { return mapText(settings.*member); }
        QString operator()(QJsonArray Settings::*member) const
        {
            return QString::fromUtf8(QJsonDocument(settings.*member).toJson(QJsonDocument::Compact));
        }
    };
    const QString text = std::visit(Printer{settings}, row.member);
    if (row.isByCluster)
        return shortForm(row, text);
    return row.secret && text != u"\"\"" && text != u"[]" ? QStringLiteral("\"***\"") : text;
}

} // namespace baton
