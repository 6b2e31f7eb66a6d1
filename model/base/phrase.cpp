// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/base/phrase.h"

#include "model/base/placeholders.h"

#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

struct Phrase::Parts {
    QString code;
    Phrases args;
};

Phrase::Phrase(QStringView code) : Phrase(code, {}) {}

Phrase::Phrase(QStringView code, const Phrases &args)
{
    if (code.isEmpty())
        return;
    const QStringView named = patternNamed(code);
    const QStringView pattern = named.isNull() ? code : named;
    QString::operator=(args.isEmpty() ? pattern.toString() : withArguments(pattern, args));
    m_parts = std::make_shared<const Parts>(code.toString(), args);
}

const QString &Phrase::code() const
{
    static const QString none;
    return m_parts ? m_parts->code : none;
}

const Phrases &Phrase::args() const
{
    static const Phrases none;
    return m_parts ? m_parts->args : none;
}

Phrase Phrase::withMore(std::initializer_list<Phrase> more) const
{
    return {m_parts ? code() : QStringView(*this), args() + Phrases(more)};
}

Phrase Phrase::then(const Phrase &next, QStringView separator) const
{
    if (isEmpty() || next.isEmpty())
        return isEmpty() ? next : *this;
    return {u"%1"_s + separator.toString() + u"%2"_s, {*this, next}};
}

Phrases Phrase::namedClauses() const
{
    if (code() != u"%1; %2")
        return patternNamed(code()).isNull() ? Phrases() : Phrases{*this};
    const Phrases head = args().value(0).namedClauses(), tail = args().value(1).namedClauses();
    return head.isEmpty() || tail.isEmpty() ? Phrases() : Phrases(head + tail);
}

Phrase Phrase::worded(QString text) const
{
    Phrase phrase(std::move(text));
    phrase.m_parts = m_parts;
    return phrase;
}

/// In halves, because a pattern has at most nine arguments.
Phrase Phrases::join(QStringView separator) const
{
    if (size() < 2)
        return value(0);
    const qsizetype half = size() / 2;
    return Phrases(first(half)).join(separator).then(Phrases(sliced(half)).join(separator), separator);
}

Phrase toSentence(const Phrase &phrase)
{
    QString text = phrase;
    if (!text.isEmpty() && !text.endsWith(u'.') && !text.endsWith(u';'))
        text += u'.';
    static const QRegularExpression word(u"^[a-z]+ "_s); // the names of servers and commands keep their case
    return phrase.worded(text.contains(word) ? text.replace(0, 1, text.front().toUpper()) : text);
}

} // namespace baton
