// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/proxysql.h"
#include "server/publishing/proxysqlhostgroups.h"

/// Where ProxySQL really sends traffic. `runtime` is runtime_mysql_servers, which shows the servers that it has shunned.
namespace baton::proxysql {

/// The servers of the hostgroup that are neither offline nor without weight.
QList<InstanceKey> onlineIn(const Table &table, int hostgroup);
/// Whether a server of the hostgroup would get new traffic if `table` were loaded.
bool hasServerWithTraffic(const Table &table, int hostgroup, const Table &runtime);
Status checkGetsReads(const Table &runtime, int hostgroup);
/// Fails if a row of a drained server is in service, in any hostgroup.
Status checkLeadsToNone(const Table &runtime, const IsRow &isDrained);

/// Gives the weight 1 to the hostgroup's rows that have none and `needsWeight`, and takes it back from the others. Their comments note that.
Table withLentWeights(Table table, int hostgroup, const IsRow &needsWeight);

/// Makes the rows of drained servers OFFLINE_SOFT, in each hostgroup in which another server gets traffic. Their comments note that, so
/// that any node can undo it for those that are back.
Table withoutDrained(Table table, const Table &runtime, const IsRow &isDrained, const IsRow &isBack);

/// The sessions that use a connection of the hostgroup; see Destination::sessions().
Result<QList<ProxySession>> sessionsIn(const ProxySqlAdmin &ask, int hostgroup, bool withDetails);
bool hasSessions(const ProxySqlAdmin &ask, int hostgroup, const InstanceKey &server);

} // namespace baton::proxysql
