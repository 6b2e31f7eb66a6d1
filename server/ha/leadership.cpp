// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/leadership.h"

#include "server/core/log.h"

namespace baton {

void Leadership::onChange(std::function<void(bool leads)> told)
{
    const std::lock_guard lock(m_mutex);
    m_listeners.push_back(std::move(told));
}

void Leadership::noticeChange(Mono now)
{
    const std::lock_guard lock(m_mutex);
    const bool leads = state().leads(now);
    if (leads == std::exchange(m_led, leads))
        return;
    for (const auto &told : m_listeners)
        told(leads);
}

void Leadership::logNewWarnings(const QStringList &warnings)
{
    for (const QString &warning : warnings) {
        if (!m_warnings.contains(warning))
            logError(warning + u'.');
    }
    m_warnings = warnings;
}

} // namespace baton
