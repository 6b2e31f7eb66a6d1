// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/policy.h"
#include "server/steps/replication/attaching.h"

// Logins that are made only to see how a server responds to them.

namespace baton {

/// Whether the login of that line succeeds only by sending its password in clear text, without verified TLS.
bool sendsClearText(ServerJobs::Line server);

/// The user of the configured replication account, if the server denies its password; otherwise empty. `own` is Baton's session there.
QString deniedConfiguredUser(Session &own, const ServerJobs::Line &server, const Policy &policy);

/// An error if there is no account, or the master denies its password.
Status checkAccount(ServerJobs &jobs, const Entrance &entrance);

} // namespace baton
