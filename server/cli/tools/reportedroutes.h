// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/frontdoor.h"

#include <functional>

namespace baton {

/// What the service says is wrong with a proxy or store for the cluster with that alias; empty if nothing is, or if it does not respond.
using ReportedRoutes = std::function<QString(const QString &alias, const QString &destination)>;

/// Some faults show only over time, such as a proxy's failing connections. It asks the service once, at its first call, and blocks
/// meanwhile. The arguments outlive it.
ReportedRoutes reportedRoutes(const Arguments &arguments, const CliPorts &ports);

} // namespace baton
