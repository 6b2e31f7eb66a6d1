// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/cli/arguments/arguments.h"

#include <QJsonObject>

namespace baton {

struct Settings;

/// Baton's keys for HAProxy, with this cluster added.
QJsonObject haProxyKeys(const Cluster &cluster, const Settings &settings);
/// The sections for haproxy.cfg. Their comments have the other steps, and Baton's keys.
QString haProxyConfiguration(const Cluster &cluster, const Settings &settings);
/// The same for ProxySQL's admin interface.
QString proxySqlConfiguration(const Cluster &cluster, const Settings &settings);

/// The output of `baton proxy haproxy|proxysql CLUSTER`. Only reads the backend.
Result<QString> proxyConfiguration(const Arguments &arguments, const Settings &settings, Wall now);

} // namespace baton
