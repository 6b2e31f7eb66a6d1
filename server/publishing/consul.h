// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/tlsfiles.h"
#include "server/publishing/destination.h"

#include <QUrl>

namespace baton {

struct ConsulOptions {
    QUrl url;
    QString token;
    TlsFiles tls;
    bool distributes = false; ///< every data centre that it knows is a branch
    QString dataCenter{};     ///< empty: the agent's own
};

/// Consul's key-value store, by its HTTP API.
DestinationSpec consulDestination(const ConsulOptions &options);

} // namespace baton
