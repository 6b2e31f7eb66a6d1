// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/commands/command.h"

namespace baton {

/// Whether the command's row names the flag, which is given without its dash; -s is -d by another name.
bool looksAt(const CommandSpec &spec, const QString &flag);
/// Checks that no flag promises what the command does not do: names of servers that are empty or ignored, and -dry-run where there
/// is no plan. InvalidArgument names the flag.
Status checkFlags(const CommandSpec &spec, const Arguments &arguments);

} // namespace baton
