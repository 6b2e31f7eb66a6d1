// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/text/nearestword.h"

#include <algorithm>
#include <vector>

namespace baton {

/// Levenshtein's distance, ignoring case.
static int distance(const QString &a, const QString &b)
{
    std::vector<int> row(size_t(b.size()) + 1);
    for (size_t j = 0; j < row.size(); ++j)
        row[j] = int(j);
    for (qsizetype i = 0; i < a.size(); ++i) {
        int diagonal = row[0];
        row[0] = int(i) + 1;
        for (qsizetype j = 0; j < b.size(); ++j) {
            const int change = diagonal + (a.at(i).toLower() != b.at(j).toLower());
            diagonal = row[size_t(j) + 1];
            row[size_t(j) + 1] = std::min({change, diagonal + 1, row[size_t(j)] + 1});
        }
    }
    return row.back();
}

QString nearestWord(const QString &typed, const QStringList &words)
{
    QString nearest;
    int best = 1 + int(typed.size()) / 4; // farther than this is another word
    for (const QString &word : words) {
        if (const int far = distance(typed, word); far <= best && (nearest.isEmpty() || far < best)) {
            best = far;
            nearest = word;
        }
    }
    return nearest;
}

QString didYouMean(const QString &typed, const QStringList &words)
{
    const QString nearest = nearestWord(typed, words);
    return nearest.isEmpty() ? QString() : QStringLiteral("; did you mean %1?").arg(nearest);
}

} // namespace baton
