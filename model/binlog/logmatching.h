// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/binlog/logevent.h"

#include <QRegularExpression>
#include <QStringList>

namespace baton {

/// How Pseudo-GTID entries are recognised: statements that an operator's tool writes on masters regularly, each with a unique text, so
/// that the same place can be found in the binary logs of two servers.
class PseudoGtidRules
{
public:
    /// InvalidArgument when there is no pattern, or when it is no regular expression.
    static Result<PseudoGtidRules> make(const QString &pattern, bool isSubstring, const QString &monotonicHint);
    bool isEntry(const LogEvent &event) const { return m_pattern.match(event.text).hasMatch(); }
    /// Whether entries are ordered by their texts and this one was written after `wanted` (PseudoGTIDMonotonicHint).
    bool isLater(const LogEvent &event, const QString &wanted) const;

private:
    QRegularExpression m_pattern;
    QString m_hint;
};

/// What is known of the two logs before they are compared. Both sources begin with the same entry.
struct LogPair {
    LogSource from;     ///< where the place is known
    Coordinates target; ///< the place: everything before it counts
    LogSource to;       ///< where it is looked for
    QStringList skip;   ///< events with one of these texts are in only one of the logs (SkipBinlogEventsContaining)
};

/// Where in the second log a replica has to continue that has executed the first log up to `target`. Compares both event by event.
/// Timeout when the second log ends first: its server is behind, and may still get there. Conflict when the logs differ, or when no
/// event of the first one begins or ends at the target.
Result<Coordinates> matchLogs(const LogPair &pair);

} // namespace baton
