// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/events.h"
#include "server/usecases/ports.h"

#include <QList>

namespace baton {

/// Appends the record, or replaces an earlier one of the same step.
void putStep(QList<StepRecord> &steps, const StepRecord &record);

/// The recoveries that are under way or ended lately, for the feed's snapshots: seeded from the record, then kept up by
/// events. Main thread.
class RecoveryBoard
{
public:
    static constexpr qsizetype kMaxEnded = 50;

    void seed(const QList<Recovery> &recorded);
    void take(const Event &event);
    /// Recorded recoveries that the board lacks or shows differently: acknowledged since, run by another process, or made by a
    /// person. Those that the process with `ownToken` is still running are left to its events.
    QList<Recovery> changed(const QList<Recovery> &recorded, const QString &ownToken) const;
    /// Newest first.
    const QList<RecoveryDossier> &recoveries() const { return m_list; }

private:
    RecoveryDossier *find(const QString &uid);
    void trim();
    QList<RecoveryDossier> m_list;
};

} // namespace baton
