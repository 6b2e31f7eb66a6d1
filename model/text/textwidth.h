// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>
#include <QStringList>

namespace baton {

/// How many columns a text takes in a terminal: combining marks none, East Asian wide characters and emoji two.
int displayWidth(QStringView text);

/// `text` with blanks up to `width` columns, behind it or (`right`) before it.
QString padToWidth(const QString &text, int width, bool right = false);

/// Rows of cells as lines: each column as wide as its widest cell, `|` between, the columns in `rightAligned` to the
/// right. The last column is padded too (upstream's tables).
QStringList tabulate(const QList<QStringList> &rows, const QList<int> &rightAligned);

} // namespace baton
