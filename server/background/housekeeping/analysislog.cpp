// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/analysislog.h"

#include "model/analysis/analyzer.h"
#include "server/core/log.h"

namespace baton {

void AnalysisLog::publish(Event event)
{
    if (const auto *opened = std::get_if<event::FindingOpened>(&event)) {
        if (opened->view.finding.facts.countReplicas > 0)
            note(opened->view.finding.key(), replicationAnalysisCode(opened->view.finding));
    } else if (const auto *changed = std::get_if<event::FindingChanged>(&event)) {
        if (changed->view.finding.facts.countReplicas > 0)
            note(changed->view.finding.key(), replicationAnalysisCode(changed->view.finding));
    } else if (const auto *closed = std::get_if<event::FindingClosed>(&event)) {
        note(closed->key, AnalysisCode::NoProblem);
    }
}

void AnalysisLog::note(const InstanceKey &key, AnalysisCode code)
{
    {
        const std::lock_guard lock(m_mutex);
        if (m_noted.value(key, AnalysisCode::NoProblem) == code)
            return; // only its evidence changed, or nothing was ever noted of it
        m_noted.insert(key, code);
    }
    m_store.post([this, key, code, at = m_clock.wall()] { write(key, code, at); });
}

void AnalysisLog::write(const InstanceKey &key, AnalysisCode code, Wall at)
{
    if (const Status done = m_table.note(key, toString(code), at); !done.ok())
        logWarning(
            QStringLiteral("The analysis of %1 could not be noted: %2").arg(key.toString(), done.error().message));
}

void AnalysisLog::tick(bool leads)
{
    const Mono now = m_clock.now();
    if (now >= m_nextPurge) {
        const Result<bool> hasMore = m_table.purge(m_clock.wall() - m_keep.load());
        if (!hasMore.valueOr(false))
            m_nextPurge = now + std::chrono::hours(1);
        if (!hasMore.ok())
            logWarning(QStringLiteral("Old analyses cannot be deleted: %1").arg(hasMore.error().message));
    }
    // By then every server has answered, or was found not to.
    if (leads && !m_endedLeft && now - m_started >= std::chrono::minutes(1))
        m_endedLeft = endLeft().ok();
}

Status AnalysisLog::endLeft()
{
    BATON_TRY(left, m_table.withProblem());
    for (const InstanceKey &key : std::as_const(left)) {
        const std::lock_guard lock(m_mutex); // a problem that note() finds now is written afterwards
        if (m_noted.value(key, AnalysisCode::NoProblem) == AnalysisCode::NoProblem)
            m_store.post([this, key, at = m_clock.wall()] { write(key, AnalysisCode::NoProblem, at); });
    }
    return Done{};
}

} // namespace baton
