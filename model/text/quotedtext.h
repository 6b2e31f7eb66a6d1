// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace baton {

/// Server errors go to the wire and to the backend as a quoted printable-ASCII literal: quotation marks around, `\n`,
/// `\"`, `\\`, `\x1b`, `\u4e16`, `\U0001f600` inside. An empty text stays empty.
QString quotedAscii(const QString &text);

/// The text that such a literal stands for; any other text is returned unchanged.
QString unquotedAscii(const QString &literal);

/// The text as one word of a shell command: in single quotes unless it needs none.
QString shellWord(const QString &text);

} // namespace baton
