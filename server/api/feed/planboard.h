// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/events.h"

namespace baton {

/// The latest plans that this process has run, with their steps so far, for clients that poll. Main thread.
class PlanBoard
{
public:
    static constexpr qsizetype kMaxEnded = 50;

    void take(const Event &event);
    /// The runs of the plan with that hash as JSON, newest first.
    QByteArray runsOf(const QString &hash) const;

private:
    struct Run {
        QString uid;
        QString hash; ///< of the plan as it began
        Plan plan;
        QList<StepRecord> steps{};
        bool hasEnded = false;
    };
    Run *find(const QString &uid);
    void end(const QString &uid);

    QList<Run> m_runs; ///< newest first
};

} // namespace baton
