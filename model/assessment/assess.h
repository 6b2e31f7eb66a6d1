// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/assessment/assessment.h"
#include "model/assessment/explaining.h"

namespace baton {

/// The state and the problems of the explanation's cluster or server. A pure function.
Assessment assess(const Explanation &told, const Result<OpenItems> &history);

/// The same for each explanation, with the items at its index.
QList<Assessment> assessAll(const QList<Explanation> &all, const Result<QList<OpenItems>> &items);

} // namespace baton
