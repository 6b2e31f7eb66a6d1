// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"

namespace baton {

/// Refuses to repoint or promote in a cluster with a binlog in InnoDB: the steps compare and await file offsets, which that does not have.
inline Status checkBinlogsAreFiles(const Cluster &cluster)
{
    for (const ServerPtr &server : cluster.servers) {
        if (server->instance.hasInnoDbBinlog)
            return cannotPlan(
                u"binlog-in-innodb",
                QStringLiteral(
                    "%1 keeps its binlog in InnoDB, which Baton does not support; remove binlog_storage_engine there"),
                {server->key().toString()});
    }
    return Done{};
}

} // namespace baton
