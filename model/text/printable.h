// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace baton {

/// The text on one line and without commands for a terminal: `\n`, `\t` and `\x1b` stand for what they name. What people type (reasons,
/// aliases, tags) and servers say ends in logs and tables, where a line break would begin a row of its own.
QString printable(const QString &text);
/// The same for texts of several lines, which keep their line breaks and tabs. JSON stays valid JSON.
QString printableLines(const QString &text);

} // namespace baton
