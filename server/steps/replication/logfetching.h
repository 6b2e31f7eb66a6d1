// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/serversteps.h"

namespace baton {

/// Runs StepOptions::fetchFromLogs on a server that has applied everything and does not
/// replicate, and says which transactions that brought. Meanwhile accounts that may ignore
/// read_only can write there, others cannot, and commits wait for no semi-sync acknowledgement.
StepOutcome fetchFromLogs(ServerJob &job, const Coordinates &from, const StepOptions &options, const Clock &clock,
                          Deadline deadline);

} // namespace baton
