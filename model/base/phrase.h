// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>
#include <concepts>
#include <memory>

namespace baton {

class Phrases;

/// A message: its English text, together with the code and the arguments that it was made of. Programs decide by the code, and screens
/// translate by it. Whatever takes a QString gets only the text, so a text that is shown on a screen is a Phrase all the way.
class Phrase : public QString
{
public:
    Phrase() = default;
    /// A text without a code: a name, a fixed sentence, or the words of another program.
    Phrase(QString text) : QString(std::move(text)) {}
    /// `code` is a name in phrasetable.cpp, a reason that api.md lists, or else an English pattern such as `%1 has no master`.
    /// Without arguments, the text is the pattern itself.
    Phrase(QStringView code);
    Phrase(QStringView code, const Phrases &args);

    const QString &code() const;
    const Phrases &args() const;

    /// With further arguments, which are texts or integers.
    template<typename... Args>
    Phrase arg(const Args &...more) const
    {
        return withMore({argumentOf(more)...});
    }
    /// Both, or the one that is not empty.
    Phrase then(const Phrase &next, QStringView separator = u"; ") const;
    /// The clauses that semicolons join, if all have names in the table; otherwise nothing.
    Phrases namedClauses() const;
    /// The same message in other English words.
    Phrase worded(QString text) const;

    // The text would no longer be that of the code.
    void operator+=(const QString &) = delete;
    void append(const QString &) = delete;
    void prepend(const QString &) = delete;
    void replace(const QString &, const QString &) = delete;
    void remove(const QString &) = delete;
    void chop(qsizetype) = delete;
    void clear() { *this = {}; }

private:
    struct Parts;
    static Phrase argumentOf(const Phrase &text) { return text; }
    static Phrase argumentOf(QStringView text) { return text.toString(); }
    static Phrase argumentOf(const QString &text) { return text; }
    static Phrase argumentOf(std::integral auto value) { return number(value); }
    Phrase withMore(std::initializer_list<Phrase> more) const;

    std::shared_ptr<const Parts> m_parts; ///< null without a code
};

/// Stands in for a QStringList, and keeps the codes.
class Phrases : public QList<Phrase>
{
public:
    using QList::QList;
    Phrases(QList<Phrase> phrases) : QList(std::move(phrases)) {}
    Phrases(const QStringList &texts) : QList(texts.cbegin(), texts.cend()) {}

    operator QStringList() const { return {cbegin(), cend()}; }
    /// Leaves out the empty ones.
    Phrase join(QStringView separator) const;
    template<std::same_as<QStringList> Texts>
    friend bool operator==(const Phrases &phrases, const Texts &texts)
    {
        return QStringList(phrases) == texts;
    }
};

/// The English pattern of a name in the table; null for any other code.
QStringView patternNamed(QStringView code);

/// With a capital letter and a full stop.
Phrase toSentence(const Phrase &phrase);

} // namespace baton
