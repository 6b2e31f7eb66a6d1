// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/store/sql/database.h"

namespace baton {

// What Baton keeps of a server beyond the columns of `database_instance`: a row of `kv_store`, for the servers that have any of it.

/// Writes the rows that differ from those of `stored`, which has the servers as they were last written.
Status saveInstanceExtras(Database &database, const QList<ServerPtr> &servers,
                          const QHash<InstanceKey, ServerPtr> &stored);

/// Stores Observation::formerCluster for a server that has not been probed yet.
Status saveFormerCluster(Database &database, const InstanceKey &key, const QString &name, Wall now);

Status loadInstanceExtras(Database &database, QList<Server> &servers);

} // namespace baton
