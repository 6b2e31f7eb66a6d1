// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/client/clientarguments.h"

#include <QByteArray>
#include <QJsonValue>

namespace baton {

/// Makes lines of what the service answered: the answer's Details, or the whole answer where it has no Code. An answer of another
/// shape is Internal (exit code 5, as upstream's), any other error exit code 1.
using ClientPrinter = Result<QStringList> (*)(const QJsonValue &payload, const ClientArguments &arguments);

/// A command: one row.
struct ClientCommand {
    const char *name;
    /// Below /api. `{i}` and `{d}` are instances as host/port; `{c}` is a cluster: -a, else -i as typed; `{D}` is -d as host:port,
    /// `{p}` -pattern, `{k}` -session, `{J}` -job, `{T}` -at, `{W}` -window, `{B}` -switch-back, `{U}` -duration without its default;
    /// any other letter is that flag's value. With `?` the value may be empty; its slash, or its
    /// name in a query, is then left out too. Of several paths, separated by `|`, the first one whose values are all given is used,
    /// else the last. What stands behind `#` is needed by the printer, and not sent.
    QByteArray path;
    ClientPrinter print;
    const char *prints; ///< one line for help
    /// Judges an answer after its lines were printed: an error makes the exit code 1. Null where every answer is good.
    Status (*verdict)(const QJsonValue &payload) = nullptr;
};

/// Every command that asks one question, by name.
const QList<ClientCommand> &clientCommands();
/// Null when there is none.
const ClientCommand *findClientCommand(const QString &name);

/// The main name of a command: `slave` becomes `replica`, a synonym of `baton -c` its main name. An unknown one stays as typed.
QString clientCommandName(const QString &typed);
/// Commands that `baton -c` has, and that have no route in the API.
const QStringList &backendCommands();
/// Why there is no row for a name, and what to do instead.
Error unknownCommand(const QString &name);

/// The arguments as the command takes them. InvalidArgument names a flag that names servers or a cluster, and that the command
/// would ignore.
Result<ClientArguments> meantFor(const ClientCommand &command, ClientArguments arguments);

/// The path with its values, each percent-encoded. InvalidArgument names the flag that is missing.
Result<QString> clientPath(const QString &pattern, const ClientArguments &arguments);

} // namespace baton
