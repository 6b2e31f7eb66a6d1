// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/binlog/coordinates.h"

#include <functional>
#include <optional>

namespace baton {

/// One event as SHOW BINLOG EVENTS or SHOW RELAYLOG EVENTS tells it.
struct LogEvent {
    Coordinates at;
    qint64 next = 0; ///< where the next one begins in the same file; 0 when that is not known
    qint64 end = 0;  ///< where the next one begins in the log it was first written to: in a relay log, the master's
    QString type;
    QString text; ///< its Info
};

/// Gives the events of a log one after the other, across its files; nothing at the end.
using LogSource = std::function<Result<std::optional<LogEvent>>()>;

/// Whether the event only serves the log itself (such as the begin or end of a file) and belongs to no transaction.
bool isHousekeeping(const LogEvent &event);

/// An event's text without what differs from server to server for the same event: comments (with the commit's number), the
/// numbers of tables and commits, how a string is written in hexadecimal. Only for comparing with another such text.
QString comparableText(const QString &text);

} // namespace baton
