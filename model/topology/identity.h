// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"

namespace baton {

/// A hash of what a server says about itself, whatever address it was reached by: UUID, host name, port, data directory and server_id.
/// 0 when it does not say enough. Clones may share it; see isSameServer().
size_t identityOf(const Instance &instance);

/// Whether two complete answers, given at these times, came from the same running server: they have the same identity and imply the
/// same start time. False when in doubt.
bool isSameServer(const Instance &one, Mono oneAt, const Instance &other, Mono otherAt);

/// Whether two answers certainly came from different servers.
bool areDifferentServers(const Instance &one, const Instance &other);

/// `localhost`, `::1` and 127.0.0.0/8: names that mean a different machine on every host.
bool isLoopback(const QString &host);

} // namespace baton
