// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/text/printable.h"

#include <algorithm>

namespace baton {

static bool isControl(QChar c)
{
    return c.category() == QChar::Other_Control;
}

static bool breaksLines(QChar c)
{
    return isControl(c) || c == QChar::LineSeparator || c == QChar::ParagraphSeparator;
}

static bool isNoLayout(QChar c)
{
    return isControl(c) && c != u'\n' && c != u'\t';
}

static QString escaped(const QString &text, bool (*isMeant)(QChar))
{
    if (std::none_of(text.cbegin(), text.cend(), isMeant))
        return text;
    QString result;
    for (const QChar c : text) {
        if (!isMeant(c))
            result += c;
        else if (c == u'\n')
            result += QStringLiteral("\\n");
        else if (c == u'\t')
            result += QStringLiteral("\\t");
        else if (c < u' ')
            result += QStringLiteral("\\x%1").arg(c.unicode(), 2, 16, QLatin1Char('0'));
        else // as JSON has it, which does not need to escape these
            result += QStringLiteral("\\u%1").arg(c.unicode(), 4, 16, QLatin1Char('0'));
    }
    return result;
}

QString printable(const QString &text)
{
    return escaped(text, breaksLines);
}

QString printableLines(const QString &text)
{
    return escaped(text, isNoLayout);
}

} // namespace baton
