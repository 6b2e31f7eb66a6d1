// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"

namespace baton {

/// The plan as `-dry-run` prints it. The command in its last line reads the same `config`, since no other backend has that plan;
/// empty when none was given.
QString planText(const Plan &plan, const QString &config);

} // namespace baton
