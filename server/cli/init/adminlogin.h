// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/frontdoor.h"
#include "server/config/credentials.h"

namespace baton::init {

/// An administrator's connection to the writable master.
struct AdminSession {
    std::shared_ptr<Session> session;
    Instance master;
    InstanceKey entry; ///< the TCP address of the server that the user named
};

/// `host[:port]`, or the path of a socket, which gets port 0.
Result<InstanceKey> parseServer(const QString &text, int defaultPort);
inline bool isSocket(const InstanceKey &key)
{
    return key.port == 0;
}

/// The settings with this login for all servers.
Settings withLogin(Settings settings, const Credentials &login);
/// The same for an administrator, whose password is never sent in clear text.
Settings withAdminLogin(Settings settings, const Credentials &login);

/// Whether a server refused the user, the password or this host.
bool isLoginDenied(const Error &error);
/// Replaces the remedy in a connection's error, which is written for the service.
Error withRemedy(Error error, const QString &remedy);

/// Logs in to `server` with the login of `settings`, and goes up to its master.
Result<AdminSession> loginToMaster(const InstanceKey &server, const Settings &settings, const CliPorts &ports);

} // namespace baton::init
