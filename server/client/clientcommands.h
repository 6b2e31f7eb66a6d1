// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/api/commandspec.h"
#include "server/client/clientarguments.h"

namespace baton {

/// A command of the client, by its main name; null if there is none.
const CommandSpec *findClientCommand(const QString &name);

/// The main name of a command: `slave` becomes `replica`, a synonym of `baton -c` its main name. An unknown one stays as typed.
QString clientCommandName(const QString &typed);
/// Why the client has no command of this name, and what to do instead.
Error unknownCommand(const QString &name);

/// The arguments as the command takes them. InvalidArgument names a flag that names servers or a cluster, and that the command
/// would ignore.
Result<ClientArguments> meantFor(const CommandSpec &command, ClientArguments arguments);

/// CommandSpec::Remote::request with its values, each percent-encoded. InvalidArgument names the flag that is missing.
Result<QString> clientPath(const QString &pattern, const ClientArguments &arguments);

} // namespace baton
