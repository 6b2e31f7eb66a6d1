// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/text/quotedtext.h"

#include <algorithm>

namespace baton {

constexpr QStringView kEscaped = u"\a\b\f\n\r\t\v\\\"";
constexpr QStringView kLetters = u"abfnrtv\\\"";

static QString hex(char32_t code, int width)
{
    return QString::number(uint(code), 16).rightJustified(width, u'0');
}

static QString escaped(char32_t code)
{
    const qsizetype simple = code < 0x80 ? kEscaped.indexOf(QChar(char16_t(code))) : -1;
    if (simple >= 0)
        return QStringLiteral("\\") + kLetters.at(simple);
    if (code >= 0x20 && code < 0x7f)
        return QString(QChar(char16_t(code)));
    if (code < 0x80)
        return QStringLiteral("\\x") + hex(code, 2);
    return code <= 0xffff ? QStringLiteral("\\u") + hex(code, 4) : QStringLiteral("\\U") + hex(code, 8);
}

QString quotedAscii(const QString &text)
{
    if (text.isEmpty())
        return {};
    QString literal = QStringLiteral("\"");
    const auto codes = text.toUcs4();
    for (const auto code : codes)
        literal += escaped(code);
    return literal + u'"';
}

/// How many hexadecimal digits follow the letter of an escape; 0 for letters without any.
static int hexDigits(QChar letter)
{
    switch (letter.unicode()) {
    case u'x': return 2;
    case u'u': return 4;
    case u'U': return 8;
    default: return 0;
    }
}

QString unquotedAscii(const QString &literal)
{
    if (literal.size() < 2 || !literal.startsWith(u'"') || !literal.endsWith(u'"'))
        return literal;
    QString text;
    const qsizetype end = literal.size() - 1;
    for (qsizetype i = 1; i < end; ++i) {
        if (literal.at(i) != u'\\') {
            text += literal.at(i);
            continue;
        }
        ++i;
        const QChar letter = literal.at(i);
        const int digits = hexDigits(letter);
        const qsizetype simple = kLetters.indexOf(letter);
        bool isCode = false;
        const char32_t code = QStringView(literal).mid(i + 1, digits).toUInt(&isCode, 16);
        const bool isCharacter = isCode && code <= QChar::LastValidCodePoint && !QChar::isSurrogate(code);
        if (i >= end || (digits == 0 && simple < 0) || (digits > 0 && (!isCharacter || i + digits >= end)))
            return literal;
        text += digits > 0 ? QString::fromUcs4(&code, 1) : QString(kEscaped.at(simple));
        i += digits;
    }
    return text;
}

QString shellWord(const QString &text)
{
    const bool plain = std::all_of(text.cbegin(), text.cend(), [](QChar c) {
        return c.isLetterOrNumber() || QStringView(u"-._:@%+/=").contains(c);
    });
    return plain && !text.isEmpty() ? text : u'\'' + QString(text).replace(u'\'', QStringLiteral("'\\''")) + u'\'';
}

} // namespace baton
