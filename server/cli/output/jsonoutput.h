// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/jsonlist.h"
#include "model/json/wire.h"
#include "server/cli/commands/command.h"
#include "server/usecases/json/markjson.h"

namespace baton {

/// Whether the command takes `-output json`: it only reads, or it is a change with `-dry-run`. Such a command must set
/// CommandContext::json whenever it succeeds.
bool hasJsonOutput(const CommandSpec &spec, const Arguments &arguments);
/// The error for `-output json` with a command that does not take it.
Error noJsonOutput(const QString &command);

/// What the API's writers need, at the instant at which the backend was read.
WireContext wireContext(const CommandContext &context);

/// Sets the command's result to finished JSON. Only where CommandContext::json is set.
Status printJson(const CommandContext &context, QByteArray json);
/// One line, or a JSON string.
Status printString(const CommandContext &context, const QString &text);
/// One line for each, or a JSON list of strings.
Status printStrings(const CommandContext &context, const QStringList &texts);
/// The result of a yes-or-no question: the server's name or nothing, in JSON true or false.
Status printIf(const CommandContext &context, bool holds, const InstanceKey &key);

} // namespace baton
