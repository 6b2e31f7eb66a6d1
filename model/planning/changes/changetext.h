// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"

namespace baton {

/// What people read for a kind of step, given its name in JSON.
QString stepTitle(const QString &kind);

/// A plan for a terminal: its summary, the method, the steps by stage, the warnings, and the command that carries out exactly this plan.
QString describePlan(const Plan &plan, const QString &command, const QStringList &afterwards = {});

} // namespace baton
