// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/doctor/check.h"
#include "model/doctor/cure.h"
#include "server/cli/frontdoor.h"

namespace baton {

/// The doctor exits like a monitoring plugin: 0 ok, 1 warning, 2 critical, and with this when it cannot tell, or cannot run.
constexpr int kExitUnknown = 3;

/// `baton doctor`, and `baton doctor rules`. Returns the exit code.
int runDoctor(const Arguments &arguments, const Streams &streams, const CliPorts &ports);

/// Finds the clusters of `seeds` through `ports.connect`, prints their check-up as text, and returns the doctor's exit code.
int printCheckup(const Settings &settings, const QList<InstanceKey> &seeds, const Streams &streams,
                 const CliPorts &ports);

struct ExaminedCluster {
    ClusterPtr cluster;
    QList<Check> checks;
    Cure cure;
};
/// The clusters of `seeds`, or else of the configuration. The privileges of the login are not judged.
QList<ExaminedCluster> examineClusters(const Settings &settings, QList<InstanceKey> seeds, const CliPorts &ports);

} // namespace baton
