// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/client/clientcommands.h"

namespace baton {

/// Whether the command lists or reports, and so takes `-output json`.
bool hasJsonOutput(const ClientCommand &command);

/// What such a command prints with `-output json`: one line. Takes and fails like the command's ClientPrinter.
Result<QStringList> printAsJson(const ClientCommand &command, const QJsonValue &payload,
                                const ClientArguments &arguments);

} // namespace baton
