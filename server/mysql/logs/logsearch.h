// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/binlog/logmatching.h"
#include "model/gtid/gtidset.h"
#include "model/topology/instance.h"
#include "server/mysql/logs/logreader.h"

namespace baton {

/// The logs of one server as they are searched. Blocking (network), like everything here; the session is borrowed.
struct SearchedLogs {
    Session &session;
    LogKind kind = LogKind::Binary;
    QStringList files; ///< oldest first
    Coordinates upTo;  ///< events that begin here or later do not count; empty: all count
    int chunk = 10'000;
    LinkName link{}; ///< whose relay logs they are
};

/// All of a server's binary logs.
Result<SearchedLogs> binaryLogs(Session &session, int chunk);
/// A replica's relay logs up to where it has executed them; Conflict when it is no replica.
Result<SearchedLogs> relayLogs(Session &session, const Instance &replica, int chunk);
/// Where a server's Pseudo-GTID entries are looked for: its binary logs when all that it executes is in them, else its relay
/// logs. `relayOnly` as -skip-binlog-search.
Result<SearchedLogs> deedsOf(Session &session, const Instance &instance, int chunk, bool relayOnly);

using EventTest = std::function<bool(const LogEvent &)>;

/// The newest event for which `wanted` holds; nothing when there is none. Reads the files from the newest to the oldest, each from its
/// beginning, and stops reading a file at an event for which `past` holds.
Result<std::optional<LogEvent>> findLast(const SearchedLogs &logs, const EventTest &wanted, const EventTest &past = {});

/// The last event from its master that a replica has executed; `logs` are its relay logs. NotFound when it is purged.
Result<LogEvent> lastExecuted(const SearchedLogs &logs);
/// The event that begins at a place; NotFound when none does.
Result<LogEvent> eventAt(const SearchedLogs &logs, const Coordinates &at);
/// The same event in the relay logs of a sibling, wherever its applier is; NotFound when it is not there.
Result<LogEvent> sameRelayed(const SearchedLogs &logs, const LogEvent &event);

/// Finds the place in the binary logs of one server that is `from.upTo` in the logs of another: by the newest Pseudo-GTID entry
/// before it, and event by event from there on.
Result<Coordinates> correlate(const SearchedLogs &from, const SearchedLogs &to, const PseudoGtidRules &rules,
                              const QStringList &skip);

/// The binary logs in which transactions of `wanted` begin, oldest first, told by each file's Previous_gtids; `executed` is the
/// server's gtid_executed. MySQL only.
Result<QStringList> binlogsWith(Session &session, const GtidSet &wanted, const GtidSet &executed);

} // namespace baton
