// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/checks/goexpressions.h"

#include "server/config/checks/shownvalue.h"

#include <QRegularExpression>
#include <array>

namespace baton {

QString unknownToGo(const QString &pattern)
{
    struct Part {
        QRegularExpression sign;
        QString name;
    };
    static const std::array parts = {
        Part{QRegularExpression(QStringLiteral("\\(\\?[=!]")), QStringLiteral("a lookahead")},
        Part{QRegularExpression(QStringLiteral("\\(\\?<[=!]")), QStringLiteral("a lookbehind")},
        Part{QRegularExpression(QStringLiteral("\\(\\?>")), QStringLiteral("an atomic group")},
        Part{QRegularExpression(QStringLiteral("\\\\[1-9gk]")), QStringLiteral("a backreference")},
        Part{QRegularExpression(QStringLiteral("(?:[*+?]|\\{\\d+(?:,\\d*)?\\})\\+")),
             QStringLiteral("a possessive quantifier")}};
    // Escaped signs and those in [ ] stand for themselves.
    static const QRegularExpression plain(QStringLiteral("\\\\[^1-9gk]|\\[\\^?\\]?(?:\\\\.|[^\\]\\\\])*\\]"));
    const QString signs = QString(pattern).replace(plain, QStringLiteral("_"));
    for (const Part &part : parts) {
        if (signs.contains(part.sign))
            return part.name;
    }
    return {};
}

QString newMatchNote(const QString &pattern)
{
    const QString part = unknownToGo(pattern);
    return part.isEmpty()
        ? QString()
        : QStringLiteral("\"%1\" has %2, which orchestrator does not know: there it never matched, here it does")
              .arg(shownValue(pattern), part);
}

} // namespace baton
