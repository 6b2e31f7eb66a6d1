// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/doctor/doctor.h"
#include "server/recovery/hooks.h"

namespace baton {

/// Root may do much that the service may not, and has other SSH keys, so its trial of a hook would prove little. It therefore goes on as
/// the user baton, if there is one, and cannot return. Returns the name of the user that hooks now run as.
Result<QString> becomeServiceUser();

/// Adds to `configs` what the trial of the rebuild hooks finds for each reachable server that they would rebuild. If there is anything to
/// try, it calls becomeServiceUser().
void addRebuildTrials(const HookSettings &hooks, const QList<ClusterPtr> &clusters, ServerConfigs &configs);

} // namespace baton
