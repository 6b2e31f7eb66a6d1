// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/proxysqlservers.h"

/// Whose a hostgroup is, and where its traffic goes.
namespace baton::proxysql {

using IsRow = std::function<bool(const Row &)>;

/// Its rows, except those that are OFFLINE_HARD.
Table rowsIn(Table table, int hostgroup);

/// Fails if the hostgroup has servers, and none of them is the cluster's. `key` is the setting that names it.
Status checkIsNotForeign(const Table &table, int hostgroup, const IsRow &isOwn, const QString &key);
/// Fails if the hostgroup sends traffic to a server that is not the cluster's.
Status checkHasNoForeignServer(const Table &runtime, int hostgroup, const IsRow &isOwn);
/// Fails unless all rows of the master in the hostgroup get traffic.
Status checkWriterIsOnline(const Table &runtime, int hostgroup, const IsRow &isMaster);

/// Whether `writers` has several of the cluster's rows while `readers` has one, another hostgroup has only a master, or no other has
/// replicas.
bool looksLikeReaders(const Table &own, int writers, int readers, const IsRow &isReplica);

} // namespace baton::proxysql
