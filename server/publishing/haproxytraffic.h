// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/connectionerrors.h"
#include "server/publishing/haproxysocket.h"

#include <QDeadlineTimer>

namespace baton {

/// The rows of `show stat`, each by column.
using HaProxyStats = QList<QHash<QString, QString>>;
HaProxyStats haProxyStatsIn(const QString &csv);

/// A `bind` of a section.
struct HaProxyListener {
    QString section;
    int port = 0;
    QString host{}; ///< empty for all addresses, and without `option socket-stats`
};
/// From the listeners' rows of `show stat`. For sections without those, from `show fd`, which older versions print without ports.
QList<HaProxyListener> haProxyListenersIn(const HaProxyStats &stats, const QString &descriptors);
Result<QList<HaProxyListener>> readListeners(const HaProxySocket &socket, const QString &worker);

/// Fails if another section may get some of the connections to this one.
Status checkHasOwnPorts(const QList<HaProxyListener> &listeners, const QString &section);
/// Fails unless `backend/server` gets all connections of its backend.
Status checkIsOnlyServer(const HaProxyStats &ofBackend, const QString &server);
/// Fails if a server with one of these addresses gets new connections, in any backend.
Status checkLeadsToNone(const HaProxyStats &stats, const QSet<InstanceKey> &addresses);

/// Destination::checkTraffic() for one HAProxy.
class HaProxyTraffic
{
public:
    /// `socket` outlives it.
    explicit HaProxyTraffic(const HaProxySocket &socket) : m_socket(socket) {}

    /// Checks the frontend of that name, if there is one, and returns the section's rows.
    Result<HaProxyStats> checkSection(const QString &worker, const QString &section);
    Status checkWriter(const QString &worker, const QString &server, const PublishedMaster &entry);

private:
    Status followReloads(const QString &worker);

    const HaProxySocket &m_socket;
    QList<HaProxyListener> m_listeners; ///< read once for each process, because `show fd` lists all connections too
    qint64 m_pid = -1, m_uptime = 0;
    QDeadlineTimer m_nextLook;
    ConnectionErrors m_errors;
};

} // namespace baton
