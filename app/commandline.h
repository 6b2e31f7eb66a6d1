// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QStringList>

namespace baton {

/// What the program was asked to do.
struct CommandLine {
    bool demo = false;
    QString address, user;
    QString language, theme; ///< empty: as remembered, as the system has it
    QString answer;          ///< to be printed instead of starting (--help, --version)
};

/// InvalidArgument says what is wrong, in a sentence.
Result<CommandLine> parseCommandLine(const QStringList &arguments);

} // namespace baton
