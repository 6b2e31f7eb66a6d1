// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/heldrights.h"

#include "server/mysql/grants.h"
#include "server/mysql/remedies.h"

#include <QRegularExpression>
#include <QSet>

namespace baton {

namespace {

/// MariaDB has two names for some rights; this is the one that `baton grants` uses.
QString usualName(const QString &privilege)
{
    QString name = privilege.trimmed().toUpper();
    name.replace(QStringLiteral("REPLICA "), QStringLiteral("SLAVE "));
    return name;
}

/// The rights that an account has on everything.
QSet<QString> globalRights(const QStringList &shown)
{
    static const QRegularExpression global(QStringLiteral("^GRANT (.+) ON \\*\\.\\* TO "),
                                           QRegularExpression::CaseInsensitiveOption);
    QSet<QString> held;
    for (const QString &line : shown) {
        const QRegularExpressionMatch match = global.match(line);
        for (const QString &privilege : match.captured(1).split(u',', Qt::SkipEmptyParts))
            held.insert(usualName(privilege));
    }
    return held;
}

/// MariaDB took one right after the other out of SUPER (its manual, "GRANT"); MySQL still accepts SUPER in place of each.
bool isPartOfSuper(const QString &right, const ServerVersion &version)
{
    if (right == u"RELOAD" || right == u"SLAVE MONITOR")
        return false;
    if (!version.isMariaDb())
        return true;
    return right == u"READ_ONLY ADMIN" ? !version.isAtLeast(10, 11) : !version.isAtLeast(11);
}

} // namespace

QStringList rightsMissingForFailover(const QStringList &shown, const ServerVersion &version, const QString &account)
{
    const QSet<QString> held = globalRights(shown);
    if (held.isEmpty() || held.contains(QStringLiteral("ALL PRIVILEGES")))
        return {};
    const bool isSuper = held.contains(QStringLiteral("SUPER"));
    QStringList missing;
    for (const GrantRow &row : grantRows(dialectFor(version).rights)) {
        const QString right = QString::fromLatin1(row.privilege);
        if (row.use == RightUse::Failover && !held.contains(right) && !(isSuper && isPartOfSuper(right, version)))
            missing << grantStatement(right + QStringLiteral(" ON *.*"), account);
    }
    return missing;
}

QString missingGrant(Session &session, const QString &privilege)
{
    const Answer answer = session.ask(QStringLiteral("SELECT CURRENT_USER() AS account; SHOW GRANTS"));
    const ResultSet grants = answer.sets.value(1);
    QStringList shown;
    for (qsizetype row = 0; row < grants.size(); ++row)
        shown << grants.at(row, 0).value_or(QString());
    const QSet<QString> held = globalRights(shown);
    if (held.isEmpty() || held.contains(QStringLiteral("ALL PRIVILEGES")) || held.contains(privilege))
        return {};
    return grantStatement(privilege + QStringLiteral(" ON *.*"), answer.sets.first().text(u"account"));
}

} // namespace baton
