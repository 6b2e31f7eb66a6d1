// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/assessment/explaining.h"

namespace baton {

/// What is left to repair on these servers, and what keeps Baton from doing it. An old master has no
/// `problem` here, because Explanation::oldMasters describes it.
QList<Explanation::Repair> repairsToExplain(const QList<ServerPtr> &servers, const FleetFacts &all);

} // namespace baton
