// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/assessment/assessment.h"
#include "server/usecases/explain/explaining.h"

namespace baton {

/// The state and the problems of the explanation's cluster or server. A pure function.
Assessment assess(const Explanation &told, const Result<StandingHistory> &history);

/// The problems that only the backend knows of: losses, failed hooks and paused jobs.
QList<ClusterProblem> recordedProblems(const Cluster &cluster, const StandingHistory &history);

} // namespace baton
