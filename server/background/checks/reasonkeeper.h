// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/clock.h"
#include "server/usecases/explain/notedfindings.h"

#include <functional>

namespace baton {

/// Says why a recovery is not made: in the log, once for each reason, and in the backend, where commands find it.
class ReasonKeeper
{
public:
    using Findings = std::function<QList<FindingView>()>;
    /// Whether a problem is left out of the log for now.
    using IsExpected = std::function<bool(const FindingView &)>;
    /// `notes` is false in shadow mode: the backend's active node is another one.
    ReasonKeeper(Database &database, const Clock &clock, bool notes, Findings findings, IsExpected isExpected = {})
        : m_noted(database)
        , m_clock(clock)
        , m_notes(notes)
        , m_findings(std::move(findings))
        , m_isExpected(std::move(isExpected))
    {
    }
    /// Every second; only the active node's word counts.
    void tick(bool leads);

private:
    void tell(const QList<FindingView> &views);
    Status keep(const QList<FindingView> &views);

    struct Kept {
        QStringList reasons;
        Mono at = kNever;
    };
    NotedFindings m_noted;
    const Clock &m_clock;
    const bool m_notes;
    const Findings m_findings;
    const IsExpected m_isExpected;
    bool m_led = false;
    QHash<InstanceKey, QString> m_seen; ///< the reasons of the tick before
    QHash<InstanceKey, QString> m_told; ///< those in the log
    QHash<QString, Kept> m_kept;        ///< by cluster
};

} // namespace baton
