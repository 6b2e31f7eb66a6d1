// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/api/commandspec.h"
#include "server/cli/frontdoor.h"

namespace baton {

/// The flag list with a line in front.
QString usageText();
/// What a caller without any word is told.
QString promptText();
/// Every command, by section, the name padded to 40 columns.
QString commandListing();
/// The words of the program itself, such as `init`. They are not commands of `-c`.
QStringList ownWords();
/// The indented lines that explain one of them.
QString wordHelp(const CommandSpec &spec);
bool hasHelp(const QString &topic);
/// Without a topic the commands of daily use and, unless the output is a terminal, the listing. With one, `TOPIC:` and its text. An unknown topic
/// has no text; standard error names the most similar. Always exit code 0.
int runHelp(const QString &topic, const Streams &streams);

} // namespace baton
