// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"

#include <QString>
#include <optional>

namespace baton {

/// Troubles of this machine that keep Baton from asking any server: logged once, not for each server, and again while they last.
class LocalFaultLog
{
public:
    /// A server could not be asked for this reason. Returns whether to log it.
    bool meets(const QString &why, Mono now)
    {
        constexpr Duration kAgain = 60s;
        if (why == m_why && now - m_told < kAgain)
            return false;
        m_why = why;
        m_told = now;
        return true;
    }
    /// A new connection was made. Returns whether to log that the trouble is over: not within 5 s of its last message, while other
    /// connections may still fail.
    bool connected(Mono now)
    {
        constexpr Duration kSettled = 5s;
        if (m_why.isEmpty() || now - m_told < kSettled)
            return false;
        m_why.clear();
        return true;
    }

private:
    QString m_why; ///< empty: nothing is wrong
    Mono m_told = kNever;
};

} // namespace baton
