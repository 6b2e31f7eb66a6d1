// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/proxysettings.h"
#include "server/core/serverconnection.h"
#include "server/publishing/destination.h"

namespace baton {

/// For an application's account: the servers' CAs, and no client certificate.
ServerTls applicationTls(const Settings &settings);

/// Connects, with `tls` if the login fails without it; that is verified only for a password in clear text. Runs the statements, and returns the first column of their rows.
Result<QStringList> askAsApplication(ServerConnection &connection, const ServerLogin &login, const ServerTls &tls,
                                     const QStringList &statements);

/// An address that Baton does not set, but connects through to see which server responds.
DestinationSpec applicationRoute(const ApplicationAddress &address, const Settings &settings);

} // namespace baton
