// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/binlog/logevent.h"

namespace baton::test {

/// A log as `TYPE TEXT` lines: each event is 100 bytes long; the first one of a file begins at 4.
inline QList<LogEvent> logOf(const QString &file, const QStringList &lines)
{
    QList<LogEvent> events;
    qint64 at = 4;
    for (const QString &line : lines) {
        events.append({{file, at}, at + 100, at + 100, line.section(u' ', 0, 0), line.section(u' ', 1)});
        at += 100;
    }
    return events;
}

/// Gives these events, and then nothing.
inline LogSource sourceOf(QList<LogEvent> events)
{
    return [events = std::move(events), at = qsizetype(0)]() mutable -> Result<std::optional<LogEvent>> {
        if (at >= events.size())
            return std::optional<LogEvent>();
        return std::optional<LogEvent>(events.at(at++));
    };
}

} // namespace baton::test
