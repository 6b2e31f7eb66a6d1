// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/binlog/logevent.h"
#include "server/mysql/dialect.h"
#include "server/mysql/session.h"

#include <QStringList>

namespace baton {

/// BINLOG or RELAYLOG, as the server's statements call them.
enum class LogKind { Binary, Relay };

/// A server's binary logs, oldest first. Needs REPLICATION CLIENT (BINLOG MONITOR on MariaDB).
Result<QStringList> binaryLogNames(Session &session);
/// A replica's relay logs, oldest first: no statement lists them, so the neighbours of `current` are asked for. Needs
/// REPLICATION SLAVE (REPLICA MONITOR on MariaDB).
Result<QStringList> relayLogNames(Session &session, const QString &current, const LinkName &link = {});

/// Reads logs event by event; `chunk` events are asked for at a time, so that no answer is too large and none takes long.
/// Blocks; the session is borrowed.
class LogReader
{
public:
    /// Begins with the first event of the first of `files`. `link`: the one whose relay logs they are.
    LogReader(Session &session, LogKind kind, QStringList files, int chunk, LinkName link = {});
    /// Continues at a place in one of the files, where an event has to begin.
    void seek(const Coordinates &at);
    /// The next event of this file; nothing at its end.
    Result<std::optional<LogEvent>> nextInFile();
    /// The next event of this file or of one behind it; nothing at the end of the last.
    Result<std::optional<LogEvent>> next();

private:
    Status fetch();

    Session &m_session;
    const LogKind m_kind;
    const QStringList m_files;
    const int m_chunk;
    const LinkName m_link;
    qsizetype m_file = 0;
    qint64 m_from = 4;  ///< what to ask for when nothing is at hand
    bool m_more = true; ///< the file may have events from there on
    QList<LogEvent> m_events;
    qsizetype m_row = 0;
};

} // namespace baton
