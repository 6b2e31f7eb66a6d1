// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/readonlyrights.h"

#include <QRegularExpression>
#include <limits>
#include <optional>

namespace baton {

namespace {

/// How much of a host is given before its first wildcard.
qsizetype exactnessOf(const QString &host)
{
    static const QRegularExpression kWildcard(QStringLiteral("[%_/]"));
    const qsizetype at = host.indexOf(kWildcard);
    return at < 0 ? std::numeric_limits<qsizetype>::max() : at;
}

/// std::nullopt when the text is no IPv4 address.
std::optional<quint32> addressOf(const QString &text)
{
    const QStringList parts = text.split(u'.');
    quint32 address = 0;
    for (const QString &part : parts) {
        bool isNumber = false;
        const uint number = part.toUInt(&isNumber);
        if (!isNumber || number > 255 || parts.size() != 4)
            return std::nullopt;
        address = address << 8 | number;
    }
    return address;
}

/// `10.0.0.0/255.0.0.0`, as accounts name a network.
bool isWithin(const QString &host, const QString &network, const QString &mask)
{
    const auto client = addressOf(host), first = addressOf(network), bits = addressOf(mask);
    return client && first && bits && (*client & *bits) == *first;
}

bool matches(const QString &pattern, const QString &host)
{
    if (const qsizetype mask = pattern.indexOf(u'/'); mask >= 0)
        return isWithin(host, pattern.left(mask), pattern.mid(mask + 1));
    const QString form =
        QRegularExpression::escape(pattern).replace(QStringLiteral("\\%"), QStringLiteral(".*")).replace(u'_', u'.');
    const QRegularExpression whole(QRegularExpression::anchoredPattern(form),
                                   QRegularExpression::CaseInsensitiveOption);
    return whole.match(host).hasMatch();
}

} // namespace

const AccountRights *accountOf(const SessionOwner &owner, const QList<AccountRights> &accounts)
{
    static const QRegularExpression kPort(QStringLiteral(":[0-9]+$"));
    const QString host = QString(owner.host).remove(kPort);
    const AccountRights *best = nullptr;
    for (const AccountRights &one : accounts) {
        if (one.user == owner.user && matches(one.host, host)
            && (!best || exactnessOf(one.host) > exactnessOf(best->host)))
            best = &one;
    }
    return best;
}

Phrase warnOfAccount(const QString &account, const Instance &master)
{
    const QString right = master.version.isMariaDb() && master.version.isAtLeast(10, 11)
        ? QStringLiteral("READ_ONLY ADMIN")
        : master.version.isMariaDb() && master.version.isAtLeast(10, 5) ? QStringLiteral("SUPER, READ_ONLY ADMIN")
                                                                        : QStringLiteral("SUPER");
    return Phrase(u"%1 has sessions on %2 and may write there even when it is read-only, also after another server has "
                  "taken over. REVOKE %3 ON *.* FROM %1 ends that for new sessions")
        .arg(account, master.key.toString(), right);
}

} // namespace baton
