// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/api/httpservice.h"
#include "server/background/housekeeping/backendsync.h"
#include "server/background/housekeeping/maintenancejobs.h"
#include "server/background/jobcontext.h"
#include "server/background/publishing/graphite.h"
#include "server/config/settings.h"
#include "server/discovery/names/hostnameresolver.h"
#include "server/discovery/queries/customqueryrunner.h"
#include "server/discovery/watch.h"
#include "server/ha/raftstatus.h"
#include "server/recovery/hooks.h"

namespace baton {

/// Which servers need TLS, shared by all connections of a process. Null for a single connection, which finds out by itself.
using TlsRequirementsPtr = std::shared_ptr<TlsRequirements>;

/// The settings as each part of the service takes them.
LinkOptions probeLink(const Settings &settings, const TlsRequirementsPtr &tlsRequirements = {});
JobSettings repairing(const Settings &settings, const TlsRequirementsPtr &tlsRequirements,
                      const ServerJobs::Connect &connect);
JobSettings eventMoving(const Settings &settings, const TlsRequirementsPtr &tlsRequirements,
                        const ServerJobs::Connect &connect);
JobSettings writeWatching(const Settings &settings, const TlsRequirementsPtr &tlsRequirements,
                          const ServerJobs::Connect &connect);
JobSettings pseudoGtidWriting(const Settings &settings, const TlsRequirementsPtr &tlsRequirements,
                              const ServerJobs::Connect &connect);
LinkOptions operationLink(const Settings &settings, const TlsRequirementsPtr &tlsRequirements = {});
WatchOptions watchOptions(const Settings &settings, const TlsRequirementsPtr &tlsRequirements = {}, bool asks = true);
CustomQueryOptions customQueryOptions(const Settings &settings, const TlsRequirementsPtr &tlsRequirements = {});
NameOptions nameOptions(const Settings &settings);
BackendSyncRules backendSyncRules(const Settings &settings);
MaintenanceRules maintenanceRules(const Settings &settings);
HttpOptions httpOptions(const Settings &settings);
/// `thisHost` is what `{hostname}` stands for.
GraphiteOptions graphiteOptions(const Settings &settings, QString thisHost);

/// `listens`: the node has an HTTP API. Reads the certificates where UseSSL is set.
Result<RaftOptions> raftOptions(const Settings &settings, bool listens);

/// Refuses settings that ask for protection which cannot be given as they stand: serving without it would be worse than not serving.
Status checkSupported(const Settings &settings);

/// Asks one server once, now, for the command line. Blocks.
Result<Server> probeOnce(const Settings &settings, const InstanceKey &key);
/// A conversation with one server for the command line, on the calling thread. Its first question connects.
std::unique_ptr<Session> connectOnce(const Settings &settings, const InstanceKey &key);

} // namespace baton
