// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QByteArray>
#include <QString>

namespace baton {

/// A file as people write it, in whatever way their editor has saved it.
struct TextFile {
    QString text;    ///< lines end with `\n`
    QString warning; ///< empty, unless the encoding had to be guessed

    /// UTF-8, UTF-16 and UTF-32 with or without a byte order mark; each character that is none of these is taken for Windows-1252.
    /// `first`: the character that such a file begins with, as a rule.
    static TextFile decode(const QByteArray &bytes, char16_t first);
};

/// The content of a configuration or credentials file, which may have 1 MiB at most. The error does not name the file.
Result<QByteArray> readSmallFile(const QString &path);

} // namespace baton
