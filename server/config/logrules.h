// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/binlog/logmatching.h"

namespace baton {

struct Settings;

/// PseudoGTIDPattern and what belongs to it; InvalidArgument when it is not configured.
Result<PseudoGtidRules> pseudoGtidRules(const Settings &settings);
/// BinlogEventsChunkSize within bounds: so many events are asked for at a time.
int logChunk(const Settings &settings);

} // namespace baton
