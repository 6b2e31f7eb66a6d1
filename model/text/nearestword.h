// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QStringList>

namespace baton {

/// The word most similar to the one typed, ignoring case; empty when all are too different.
QString nearestWord(const QString &typed, const QStringList &words);

/// `; did you mean WORD?`, or nothing.
QString didYouMean(const QString &typed, const QStringList &words);

} // namespace baton
