// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/writetrouble.h"

#include <QList>
#include <QStringList>

namespace baton {

/// Tells from successive looks at one server whether its writes hang: at every look sessions wait, and no transaction has ended since
/// the first look. Sessions that give up and try again count as waiting, too.
class HangingWrites
{
public:
    /// Writes count as hanging after this time.
    static constexpr Duration kTold = 5s;

    /// The session states (of SHOW PROCESSLIST) in which a write waits.
    static QList<QStringView> states();
    /// `waiting`: the states in which sessions were found; `ended`: how many logged transactions have ended since the server's start.
    WriteTrouble look(const QStringList &waiting, qint64 ended, Mono at);
    bool isAnyoneWaiting() const { return m_since != kNever; }
    /// As given to the last look.
    qint64 ended() const { return m_ended; }

private:
    qint64 m_ended = 0;
    Mono m_since = kNever;
};

/// Whether a server's error says that there is no room left on its disk.
bool saysDiskFull(int error, const QString &message);

} // namespace baton
