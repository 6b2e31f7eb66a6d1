// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/servertls.h"
#include "server/publishing/destination.h"
#include "server/publishing/hostlookups.h"
#include "server/publishing/proxysqlservers.h"

namespace baton {

struct ProxySqlOptions {
    InstanceKey admin; ///< its admin port
    QString user, password;
    QMap<QString, int> writerHostgroups; ///< by the name of the cluster; others are left alone
    int writerHostgroup = 0;             ///< instead: for the cluster whose servers are in it; 0: none
    int readerHostgroup = 0;
    QString withdrawal = QStringLiteral("offline_hard"); ///< ProxySQLPreFailoverAction, in lower case
    std::optional<ServerTls> tls{};
    bool holdsTraffic = true;
    QMap<QString, int> readerHostgroups{}; ///< by the name of the cluster
    Duration drainTime{};                  ///< see sessionGrace()
    /// Told at each delivery whether the cluster of that name is in this ProxySQL.
    std::function<void(const QString &, bool)> noteServed{};
};

/// Runs one statement at the admin port.
using ProxySqlAdmin = std::function<Result<proxysql::Table>(const QString &statement)>;
std::unique_ptr<Destination> openProxySql(const ProxySqlOptions &options, ProxySqlAdmin admin,
                                          HostLookups::Resolve resolve = {});

/// One ProxySQL, in which the master is the only server of its cluster's hostgroup of writers.
DestinationSpec proxySqlDestination(ProxySqlOptions options);

} // namespace baton
