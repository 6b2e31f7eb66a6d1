// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/servicewords.h"

#include <QFile>
#include <algorithm>

namespace baton {

namespace {

const QRegularExpression &placeForm()
{
    static const QRegularExpression form(QStringLiteral("%(\\d)"));
    return form;
}

/// A separator in the service's English texts, and the one that replaces it in another language.
struct Joint {
    QString english;
    QString other;
};
const QList<Joint> &joints()
{
    static const QList<Joint> all{
        {QStringLiteral("; "), QStringLiteral("；")},
        {QStringLiteral(": "), QStringLiteral("：")},
        {QStringLiteral(", then "), QStringLiteral("，")},
        {QStringLiteral(", "), QStringLiteral("，")},
    };
    return all;
}

} // namespace

ServiceWords::ServiceWords(const QString &table, const QString &language)
{
    const QList<QStringView> lines = QStringView(table).split(u'\n', Qt::SkipEmptyParts);
    const qsizetype column = lines.isEmpty() ? -1 : lines.first().split(u'\t').indexOf(language);
    for (qsizetype i = 1; column > 0 && i < lines.size(); ++i) {
        const QList<QStringView> cells = lines[i].split(u'\t');
        const QString english = cells.first().toString();
        const QString text = cells.value(column).toString();
        if (!english.contains(u'%')) {
            m_exact.insert(english, text);
            continue;
        }
        Row row;
        row.text = text;
        QString pattern;
        qsizetype done = 0;
        for (auto it = placeForm().globalMatch(english); it.hasNext();) {
            const QRegularExpressionMatch place = it.next();
            const QString fixed = english.mid(done, place.capturedStart() - done);
            row.length += fixed.size();
            row.places << place.captured(1).toInt();
            pattern += QRegularExpression::escape(fixed) + QStringLiteral("(.*?)");
            done = place.capturedEnd();
        }
        row.length += english.size() - done;
        row.pattern.setPattern(
            QRegularExpression::anchoredPattern(pattern + QRegularExpression::escape(english.mid(done))));
        row.longestPart = std::ranges::max(english.split(placeForm()), {}, &QString::size);
        m_rows << row;
    }
    std::stable_sort(m_rows.begin(), m_rows.end(),
                     [](const Row &one, const Row &other) { return one.length > other.length; });
}

ServiceWords ServiceWords::forLanguage(const QString &code, const QString &table)
{
    QFile file(QStringLiteral(":/i18n/") + table);
    return file.open(QIODevice::ReadOnly) ? ServiceWords(QString::fromUtf8(file.readAll()), code)
                                          : ServiceWords({}, code);
}

QString ServiceWords::translated(const QString &english) const
{
    if (const auto whole = sentence(english))
        return *whole;
    // Of several sentences, an unknown one stays in English: leaving it out would change the meaning.
    static const QRegularExpression boundary(QStringLiteral("(?<=\\.) (?=[A-Z])"));
    QStringList sentences = english.split(boundary);
    if (sentences.size() < 2)
        return english;
    for (QString &one : sentences)
        one = sentence(one).value_or(one);
    return sentences.join(u' ');
}

std::optional<QString> ServiceWords::sentence(const QString &english) const
{
    const QString text = english.trimmed();
    if (const auto exact = m_exact.constFind(text); exact != m_exact.cend())
        return *exact;
    if (const auto parts = list(text))
        return parts;
    for (const Row &row : m_rows) {
        if (!text.contains(row.longestPart))
            continue;
        const QRegularExpressionMatch match = row.pattern.match(text);
        if (!match.hasMatch())
            continue;
        if (const auto found = filled(row, match))
            return found;
    }
    // `db3:3306: it does not answer`
    static const QRegularExpression ofOne(QRegularExpression::anchoredPattern(QStringLiteral("(\\S+:\\d+): (.+)")));
    const QRegularExpressionMatch one = ofOne.match(text);
    const auto rest = one.hasMatch() ? sentence(one.captured(2)) : std::nullopt;
    return rest ? std::optional(one.captured(1) + QStringLiteral("：") + *rest) : std::nullopt;
}

/// Nothing unless every part is known.
std::optional<QString> ServiceWords::list(const QString &english) const
{
    for (const Joint &joint : joints()) {
        const QStringList parts = english.split(joint.english);
        QStringList known;
        for (const QString &part : parts) {
            const auto found = parts.size() > 1 ? sentence(part) : std::nullopt;
            if (!found)
                break;
            known << *found;
        }
        if (known.size() == parts.size())
            return known.join(joint.other);
    }
    return std::nullopt;
}

std::optional<QString> ServiceWords::filled(const Row &row, const QRegularExpressionMatch &match) const
{
    const QString english = match.captured(0);
    QHash<int, QString> arguments;
    for (int group = 1; group <= row.places.size(); ++group) {
        const QStringView ahead = QStringView(english).left(match.capturedStart(group)).trimmed();
        const QString given = match.captured(group);
        const QChar before = ahead.isEmpty() ? QChar() : ahead.back();
        const auto told = argument(given, before);
        const int place = row.places[group - 1];
        if (!told || (arguments.contains(place) && arguments.value(place) != *told))
            return std::nullopt;
        arguments.insert(place, *told);
    }
    QString text;
    qsizetype done = 0;
    for (auto it = placeForm().globalMatch(row.text); it.hasNext();) {
        const QRegularExpressionMatch place = it.next();
        text += row.text.mid(done, place.capturedStart() - done) + arguments.value(place.captured(1).toInt());
        done = place.capturedEnd();
    }
    return text + row.text.mid(done);
}

/// Names, numbers and lists of names stay as they are. Untranslated words are accepted only where a sentence quotes
/// them, as a server's error message: after a colon, a semicolon, an opening bracket or a quotation mark.
std::optional<QString> ServiceWords::argument(const QString &english, QChar before) const
{
    static const QRegularExpression names(
        QRegularExpression::anchoredPattern(QStringLiteral("\\S*(, \\S+)*|\\d\\S* \\S{1,3}( \\d+ \\S{1,3})*")));
    if (const auto known = sentence(english))
        return known;
    const bool isFree = before == u':' || before == u'(' || before == u'"' || before == u';';
    return isFree || names.match(english).hasMatch() ? std::optional(english) : std::nullopt;
}

} // namespace baton
