// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/doctor/doctor.h"
#include "server/core/clock.h"
#include "server/mysql/session.h"

namespace baton {

struct Settings;

/// Clusters as they were found in one pass, with their unreachable servers.
struct Survey {
    QList<ClusterPtr> clusters;
    ServerConfigs configs;
    Rehearsal rehearsal;
};

/// Called on several threads at once.
using SurveyConnect = std::function<std::unique_ptr<Session>(const InstanceKey &)>;

/// May add to the server's settings what it finds.
using SurveyTrial = std::function<ServerTrial(Session &, const Instance &, ServerConfig &)>;

/// Finds the clusters of `seeds` through sources, replicas and group members, without a service or backend. Only reads; blocks.
Survey surveyClusters(const QList<InstanceKey> &seeds, const Settings &settings, const SurveyConnect &connect,
                      const SurveyTrial &trial, const Clock &clock);

} // namespace baton
