// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/json/jsonwriter.h"

namespace baton {

/// A moment held in memory: RFC 3339 with microseconds; year 1 for Wall{}.
void writeMoment(JsonWriter &out, const char *name, Wall at);
/// Nanoseconds, as upstream's durations go.
void writeNanoseconds(JsonWriter &out, const char *name, Duration duration);
/// Upstream's errors lose their text: `null` or `{}`.
void writeError(JsonWriter &out, const char *name, bool failed);
double toSeconds(Duration duration);

} // namespace baton
