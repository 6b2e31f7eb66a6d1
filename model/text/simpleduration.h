// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/base/time.h"

namespace baton {

/// How people write a length of time: one whole number and a unit: `30s`, `10m`, `2h`, `1d`, `1w`. An empty text is zero.
/// InvalidArgument for anything else, negative numbers and more than a hundred years included.
Result<Duration> parseSimpleDuration(const QString &text);

} // namespace baton
