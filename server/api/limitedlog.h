// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"

#include <QString>

namespace baton {

/// Logs warnings that any client can cause at will: at most one line per kEvery; the next one tells how many were left out.
class LimitedLog
{
public:
    static constexpr Duration kEvery = std::chrono::seconds(10);

    explicit LimitedLog(const Clock &clock) : m_clock(clock) {}
    void tell(const QString &text);

private:
    const Clock &m_clock;
    Mono m_told = kNever;
    qint64 m_keptBack = 0;
};

} // namespace baton
