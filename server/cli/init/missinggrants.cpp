// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/init/missinggrants.h"

#include "server/mysql/grants.h"
#include "server/mysql/remedies.h"

#include <QHash>
#include <QRegularExpression>

namespace baton::init {

using namespace Qt::StringLiterals;

/// One entry for each privilege and column: `SELECT (a, b), DROP` gives `SELECT(A`, `SELECT(B` and `DROP`.
static QStringList splitPrivileges(const QString &list)
{
    static const QRegularExpression item(uR"(([^,(]+)(?:\(([^)]*)\))?)"_s);
    QStringList privileges;
    for (const QRegularExpressionMatch &match : item.globalMatch(list)) {
        // MariaDB shows these by other names.
        const QString name = match.captured(1)
                                 .trimmed()
                                 .replace(u"BINLOG MONITOR"_s, u"REPLICATION CLIENT"_s)
                                 .replace(u"REPLICA "_s, u"SLAVE "_s);
        for (const QString &column : match.captured(2).toUpper().split(u','))
            privileges << (column.isEmpty() ? name : u"%1(%2"_s.arg(name, column.trimmed()));
    }
    return privileges;
}

static QString withoutQuotes(QString text)
{
    return text.remove(u'`').remove(u'"');
}

static bool isHeld(const GrantRow &row, const QHash<QString, QStringList> &byObject)
{
    const QString object = withoutQuotes(QString::fromLatin1(row.object));
    const QStringList held =
        byObject.value(u"*.*"_s) + byObject.value(object.section(u'.', 0, 0) + u".*"_s) + byObject.value(object);
    const QStringList needed = splitPrivileges(QString::fromLatin1(row.privilege));
    return held.contains(u"ALL PRIVILEGES") || std::all_of(needed.cbegin(), needed.cend(), [&held](const QString &one) {
               return held.contains(one) || held.contains(one.section(u'(', 0, 0));
           });
}

QString grantFlavorOf(const ServerVersion &version)
{
    if (version.isMariaDb())
        return u"mariadb"_s;
    if (version.isAtLeast(8, 3))
        return version.isAtLeast(9) ? u"mysql97"_s : u"mysql84"_s;
    if (version.isAtLeast(8))
        return u"mysql80"_s;
    return version.isAtLeast(5, 7) ? u"mysql57"_s : u"mysql56"_s;
}

QStringList missingGrants(const QStringList &shown, const ServerVersion &version, const QString &account)
{
    static const QRegularExpression grant(uR"(^GRANT (.+?) ON (\S+) TO )"_s);
    QHash<QString, QStringList> byObject;
    for (const QString &line : shown) {
        const QRegularExpressionMatch match = grant.match(withoutQuotes(line));
        byObject[match.captured(2)] << splitPrivileges(match.captured(1));
    }
    QStringList missing;
    for (const GrantList &list : grantLists()) {
        if (grantFlavorOf(version) != QLatin1StringView(list.flavor))
            continue;
        for (const GrantRow &row : list.rows) {
            if (row.use != RightUse::Choice && !isHeld(row, byObject))
                missing << grantStatement(
                    u"%1 ON %2"_s.arg(QLatin1StringView(row.privilege), QLatin1StringView(row.object)), account);
        }
    }
    return missing;
}

} // namespace baton::init
