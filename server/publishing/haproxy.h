// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/destination.h"
#include "server/publishing/haproxysocket.h"

#include <QHostAddress>

namespace baton {

struct HaProxyOptions {
    HaProxyAddress address;
    QMap<QString, QString> writerServers; ///< `backend/server` by the name of the cluster; others are left alone
    bool holdsTraffic = false;
    std::function<QList<QHostAddress>(const QString &host)> resolve{}; ///< may block; empty: the system's resolver
};

/// One HAProxy, in which one server of a backend has the master's address.
DestinationSpec haProxyDestination(const HaProxyOptions &options);

} // namespace baton
