// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/changes/serverchanges.h"

namespace baton {

inline constexpr Duration kWriteBudget = 60s; ///< many transactions or binary logs

/// Sets the plan's summary; `%1` in `sentence` stands for the server.
inline void say(const Change &change, const Phrase &sentence)
{
    change.writer.plan().summary = sentence.arg(change.name());
}

/// Adds a stage with a single step on the server that the order names.
inline Step &only(const Change &change, const QString &stage, StepKind kind, const Phrase &why)
{
    change.writer.stages().stage(stage);
    return change.writer.stages().step(kind, change.server->key(), why, OnFailure::Abort);
}

} // namespace baton
