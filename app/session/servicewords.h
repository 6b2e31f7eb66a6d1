// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QList>
#include <QRegularExpression>
#include <optional>

namespace baton {

/// Translates what the service says about its plans in English. Its sentences are a closed list, translations/service.tsv.
class ServiceWords
{
public:
    /// Takes the language's column of such a table; translates nothing for a language without a column.
    ServiceWords(const QString &table, const QString &language);
    /// Uses the built-in table.
    static ServiceWords forLanguage(const QString &code, const QString &table = QStringLiteral("service.tsv"));

    /// Returns the text unchanged when a part of it is not in the table.
    QString translated(const QString &english) const;

private:
    struct Row {
        QString text;               ///< in that language
        QRegularExpression pattern; ///< of the English sentence, a group for each place
        QList<int> places;          ///< the number of the placeholder that each group stands for, from 1
        QString longestPart;        ///< of the fixed text; rules out most rows before their pattern is compiled
        qsizetype length = 0;       ///< length of the fixed text
    };
    std::optional<QString> sentence(const QString &english) const;
    std::optional<QString> list(const QString &english) const;
    std::optional<QString> filled(const Row &row, const QRegularExpressionMatch &match) const;
    std::optional<QString> argument(const QString &english, QChar before) const;

    QHash<QString, QString> m_exact;
    QList<Row> m_rows; ///< with places, the most specific first
};

} // namespace baton
