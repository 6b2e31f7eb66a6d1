// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"
#include "server/mysql/session.h"

#include <QHash>
#include <QMap>

namespace baton {

/// Custom queries, the operator's own (ReplicationLagQuery, Detect…Query), each the value of its key; empty ones are not asked.
struct CustomQueries {
    QString lag;
    QString clusterAlias;
    QString clusterDomain;
    QString instanceAlias;
    QString promotionRule;
    QString dataCenter;
    QString region;
    QString physicalEnvironment;
    QString semiSyncEnforced;
    QString pseudoGtid;
    bool any() const;
    friend bool operator==(const CustomQueries &, const CustomQueries &) = default;
};

/// What one server answered to them; nothing for what was not asked or never answered. Old answers stay while a query fails or answers with
/// no row, NULL or an empty text. Only the lag does not: without an answer the server's own value is used.
struct CustomQueryResults {
    std::optional<qint64> lagSeconds;
    bool lagAnswered = false; ///< the newest lag query was answered, even if with NULL
    std::optional<QString> clusterAlias;
    std::optional<QString> clusterDomain;
    std::optional<QString> instanceAlias;
    std::optional<QString> promotionRule; ///< a legal one, `must` excepted
    std::optional<QString> dataCenter;
    std::optional<QString> region;
    std::optional<QString> physicalEnvironment;
    std::optional<int> semiSyncPriority;
    std::optional<bool> pseudoGtid;
    bool haveRun = false;
    QStringList troubles; ///< queries that fail or take too long, in words with the key's name
    friend bool operator==(const CustomQueryResults &, const CustomQueryResults &) = default;
};

/// What is remembered of asking one server.
struct CustomQueryMemory {
    CustomQueryResults results;
    struct Rest {
        Mono until = kNever;
        QString trouble;
    };
    QHash<QString, Rest> resting; ///< by key: a query that fails or hangs is left alone for a while, the others go on
};

struct CustomQueryLimits {
    /// A query that takes longer is ended: by the server where it can, else by the connection's timeout.
    Duration perQuery = 3s;
    Duration rest = 60s;
};

/// Asks one server all queries in one round trip, and those behind a failing one in another. Says nothing about whether the server is
/// alive. `isRoot`: it has no master, or is a co-master; only such servers are asked for the cluster's alias and domain.
CustomQueryResults askCustomQueries(Session &session, const CustomQueries &queries, const CustomQueryLimits &limits,
                                    const Instance &server, bool isRoot, CustomQueryMemory &memory, const Clock &clock);

} // namespace baton
