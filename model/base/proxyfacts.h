// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace baton {

/// What a proxy or store says about the traffic of one master.
struct ProxyFacts {
    QString name;                   ///< `ProxySQL at proxy1:6032`
    QString error{};                ///< why it could not be asked, or does not lead to the master
    QStringList lasting{};          ///< clients that have kept their connection to the master for more than a second
    bool endsLasting = false;       ///< it cannot move such a session, so Baton ends it between transactions
    bool followsReadOnly = false;   ///< ProxySQL's monitor makes a writer of each writable server
    bool keepsAfterInsert = false;  ///< mysql-auto_increment_delay_multiplex is above 0
    bool neverMultiplexes = false;  ///< mysql-multiplexing is off
    bool repeatsStatements = false; ///< mysql-query_retries_on_failure is above 0
    bool forgetsAddress = false;    ///< HAProxy has not loaded baton.lua
    bool hidesOldWorkers = false;   ///< Baton has a stats socket of HAProxy, not its master socket
    bool killsSessions = false;     ///< mysql-kill_backend_connection_when_disconnect is on
    bool copiesServers = false;     ///< it takes mysql_servers from the other nodes of a ProxySQL Cluster
};

} // namespace baton
