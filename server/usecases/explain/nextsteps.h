// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/usecases/explain/explaining.h"

namespace baton {

/// Something that is wrong, or that keeps Baton from acting, and what ends it.
struct NextStep {
    QString problem;        ///< a sentence
    QString action{};       ///< what a person must do; empty if the command is all
    QString command{};      ///< for a shell; it loses no row
    QString riskyCommand{}; ///< the second choice
    QString price{};        ///< of the second choice
};

/// The most urgent first; empty if nothing is wrong.
QList<NextStep> nextSteps(const Explanation &explanation, const StandingHistory &history);

} // namespace baton
