// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringView>

namespace baton {

/// Why a client could not even try to reach a database server: its own machine lacks a resource. This says nothing about the server.
enum class ClientTrouble {
    None,
    Files,     ///< EMFILE, ENFILE: no file descriptor is left
    Ports,     ///< EADDRNOTAVAIL: no port is left to connect from
    Memory,    ///< ENOBUFS, ENOMEM
    Route,     ///< ENETUNREACH: the client's own network is down
    Resolver,  ///< name resolution fails; a name that does not exist counts as None
    Connector, ///< the client library's own errors
};

// Baton's own client error numbers, for a server whose name no longer leads to it.
/// Its last address refuses connections, or another server responds there.
constexpr int kHostGone = 2999;
/// Its last address does not respond.
constexpr int kHostSilent = 2998;

/// Classifies an error of the client library by its number and its message, which ends in the errno: `… (24)`,
/// `… (24 "Too many open files")`. EHOSTUNREACH counts as None: a server whose machine is switched off causes it, too.
ClientTrouble clientTroubleOf(int number, QStringView said);

/// The errno in a message of the client library, 0 when it has none.
int systemErrorIn(QStringView said);

} // namespace baton
