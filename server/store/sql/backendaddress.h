// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "server/core/servertls.h"

#include <QString>
#include <optional>

namespace baton {

struct Settings;

/// Where a MySQL backend is and how it is logged in to: the MySQLOrchestrator… keys.
struct BackendAddress {
    QString host; ///< a name or an address; `localhost` is TCP too
    int port = 3306;
    QString database;
    QString user;
    QString password;
    int connectTimeoutSeconds = 2;
    int readTimeoutSeconds = 30;
    int lifetimeSeconds = 0;      ///< a connection that is older is made anew between statements; 0: none is too old
    bool rejectReadOnly = false;  ///< a connection that turns out read-only is given up for a new one
    std::optional<ServerTls> tls; ///< none: without

    /// `host:port/database`, as error texts and `node_health` name it.
    QString toString() const;
};

BackendAddress backendAddress(const Settings &settings);

} // namespace baton
