// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/client/clientcommands.h"

#include <QJsonValue>

namespace baton {

/// The lines that a command prints, as text or with `-output json`. `payload` is the response's Details, or the whole response
/// if it has no Code. A response of another shape is Internal (exit code 5, as upstream's), any other error exit code 1.
Result<QStringList> printedLines(const CommandSpec &command, const QJsonValue &payload,
                                 const ClientArguments &arguments);

/// Judges a response after its lines were printed: an error makes the exit code 1.
Status verdictOn(const CommandSpec &command, const QJsonValue &payload);

} // namespace baton
