// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/finding.h"

namespace baton {

/// Which setting names the clusters where a recovery is allowed.
enum class ClusterFilters { Masters, IntermediateMasters };

ClusterFilters filtersFor(AnalysisCode code);

/// Whether Baton recovers from it, where settings and marks allow that; other findings are only reported.
bool isActionable(AnalysisCode code);
/// Codes that are registered as a detection and run the detection hooks.
bool isDetection(AnalysisCode code);
/// Whether a finding with this code is about the replicas: it is ignored when all of them are in downtime. Upstream's list lacks two codes.
bool speaksOfReplicas(AnalysisCode code);
/// One sentence for a person.
Phrase describe(AnalysisCode code, const Facts &facts);

} // namespace baton
