// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/settings.h"
#include "server/core/tlsfiles.h"

namespace baton {

/// What keeps the HTTP listeners from serving as the settings say, and what will soon.
struct ListenerCheck {
    QStringList problems; ///< sentences, `FILE:LINE: KEY: …`
    QStringList warnings; ///< the same

    bool good() const { return problems.isEmpty(); }
};

/// The files of the main listener; none unless UseSSL.
std::optional<TlsFiles> listenerFiles(const Settings &settings);
/// The files of the agents' listener; none unless AgentsUseSSL.
std::optional<TlsFiles> agentListenerFiles(const Settings &settings);
/// The key that names a file of the main listener.
QString keyOf(QString TlsFiles::*file);
/// Reads certificates and keys where they are used. Apart from loadSettings(), because a command on the backend needs none of them.
ListenerCheck checkListener(const Settings &settings, const QDateTime &now);

/// The listener's certificate for both ends of a connection between nodes. Without SSLCAFile the system's authorities are believed.
Result<QSslConfiguration> raftTls(const Settings &settings);

} // namespace baton
