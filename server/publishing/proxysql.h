// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/destination.h"

namespace baton {

struct ProxySqlOptions {
    InstanceKey admin; ///< its admin port
    QString user, password;
    QMap<QString, int> writerHostgroups; ///< by the name of the cluster; others are left alone
};

/// One ProxySQL, in which the master is the only server of its cluster's hostgroup of writers.
DestinationSpec proxySqlDestination(const ProxySqlOptions &options);

} // namespace baton
