// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/sql/backendaddress.h"

#include "server/config/checks/servertlscheck.h"

namespace baton {

QString BackendAddress::toString() const
{
    const QString place = host.contains(u':') ? QStringLiteral("[%1]").arg(host) : host;
    return QStringLiteral("%1:%2/%3").arg(place).arg(port).arg(database);
}

BackendAddress backendAddress(const Settings &settings)
{
    BackendAddress a;
    // Without a host orchestrator connects to this machine.
    a.host = settings.mySqlOrchestratorHost.isEmpty() ? QStringLiteral("127.0.0.1") : settings.mySqlOrchestratorHost;
    a.port = int(settings.mySqlOrchestratorPort);
    a.database = settings.mySqlOrchestratorDatabase;
    a.user = settings.mySqlOrchestratorUser;
    a.password = settings.mySqlOrchestratorPassword;
    a.connectTimeoutSeconds = int(std::max<qint64>(1, settings.mySqlConnectTimeoutSeconds));
    a.readTimeoutSeconds = int(std::max<qint64>(1, settings.mySqlOrchestratorReadTimeoutSeconds));
    a.lifetimeSeconds = int(settings.mySqlConnectionLifetimeSeconds);
    a.rejectReadOnly = settings.mySqlOrchestratorRejectReadOnly;
    if (settings.mySqlOrchestratorUseMutualTls)
        a.tls = backendTls(settings);
    return a;
}

} // namespace baton
