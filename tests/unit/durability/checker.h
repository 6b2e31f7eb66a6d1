// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/durability/modelstate.h"

namespace baton::checker {

struct Verdict {
    qint64 states = 0;
    qint64 promotions = 0; ///< states in which another server than the first master has been made writable
    qint64 dropped = 0;    ///< successors that were not explored, because they break an assumption of the guarantee
    QString violation;     ///< empty if the guarantee holds within the bounds
    QStringList events;    ///< a shortest sequence that leads to the violation
};

/// Explores every order of events, breadth first, from a protected cluster. It checks safety in each state, and then progress.
Verdict check(const Bounds &bounds);

} // namespace baton::checker
