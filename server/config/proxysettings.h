// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/reading/draft.h"

namespace baton {

/// By the address of a proxy, then by cluster alias: the cluster's hostgroup or `backend/server` in that proxy.
using ProxyTargets = QMap<QString, QMap<QString, QString>>;

/// The addresses are `host:port`, for InstanceKey::fromString(). ProxySQLAdminAddress is not among them.
ProxyTargets proxySqlTargets(const Settings &settings);
ProxyTargets haProxyTargets(const Settings &settings);

QList<ProxyUse> proxyUses(const Settings &settings);

/// Checks that every cluster has a proxy, and a target there that no other cluster has.
void checkProxies(Draft &draft);

/// Those that have the cluster, or would get it.
QStringList haProxySocketsOf(const Settings &settings, const QString &alias);

/// An item of ApplicationAddresses.
struct ApplicationAddress {
    QString cluster;
    QString name; ///< as it is configured
    QString user;
    InstanceKey address; ///< invalid if it is malformed
};
QList<ApplicationAddress> applicationAddresses(const Settings &settings);

} // namespace baton
