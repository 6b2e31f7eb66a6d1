// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/logs/logreader.h"

#include <algorithm>

namespace baton {

namespace {

/// More relay logs than any replica keeps; bounds the search for neighbours.
constexpr int kMostRelayLogs = 100'000;
constexpr int kNoSuchLog = 1220; ///< ER_ERROR_WHEN_EXECUTING_COMMAND: "Could not find target log"

Result<ResultSet> askOne(Session &session, const QString &statement)
{
    Answer answer = session.ask(statement);
    if (answer.error)
        return *answer.error;
    return answer.sets.isEmpty() ? ResultSet() : answer.sets.last(); // the link may be named in a statement of its own
}

QString eventsStatement(LogKind kind, const LinkName &link, const QString &file, qint64 from, qint64 count)
{
    return link.before
        + QStringLiteral("SHOW %1 EVENTS IN %2 FROM %3 LIMIT %4")
              .arg(kind == LogKind::Relay ? u"RELAYLOG" : u"BINLOG", sqlQuoted(file))
              .arg(from)
              .arg(count)
        + link.after;
}

Result<bool> relayLogExists(Session &session, const LinkName &link, const QString &file)
{
    const auto set = askOne(session, eventsStatement(LogKind::Relay, link, file, 4, 1));
    if (set.ok())
        return true;
    return set.error().native == kNoSuchLog ? Result<bool>(false) : Result<bool>(set.error());
}

/// The events inside a compressed transaction have no positions of their own: they get those of their Transaction_payload.
QList<LogEvent> eventsIn(const ResultSet &rows, const QString &file, LogKind kind)
{
    QList<LogEvent> events;
    qsizetype outer = 0; // the last event that has its own position
    for (qsizetype row = 0; row < rows.size(); ++row) {
        const qint64 end = rows.number(u"End_log_pos", row);
        LogEvent event{{file, rows.number(u"Pos", row)},
                       kind == LogKind::Binary ? end : 0,
                       end,
                       rows.text(u"Event_type", row),
                       rows.text(u"Info", row)};
        if (row > 0 && events.at(outer).type == u"Transaction_payload" && !event.type.contains(u"Gtid")
            && !isHousekeeping(event)) {
            event.at = events.at(outer).at;
            event.next = events.at(outer).next;
        } else {
            // In a relay log End_log_pos is the master's; in a binary log of more than 4 GB it wraps.
            for (; outer < row; ++outer)
                events[outer].next = event.at.position;
        }
        events << event;
    }
    return events;
}

} // namespace

Result<QStringList> binaryLogNames(Session &session)
{
    BATON_TRY(set, askOne(session, QStringLiteral("SHOW BINARY LOGS")));
    QStringList names;
    for (qsizetype row = 0; row < set.size(); ++row)
        names << set.text(u"Log_name", row);
    return names;
}

Result<QStringList> relayLogNames(Session &session, const QString &current, const LinkName &link)
{
    if (current.isEmpty())
        return QStringList();
    // Without a file's name the oldest one is shown.
    BATON_TRY(first, askOne(session, link.before + QStringLiteral("SHOW RELAYLOG EVENTS LIMIT 1") + link.after));
    const QString oldest = first.size() > 0 ? first.text(u"Log_name", 0) : current;
    QStringList names{current};
    while (names.first() != oldest && names.size() < kMostRelayLogs) {
        const QString before = neighbouringLog(names.first(), -1);
        if (before.isEmpty())
            break;
        names.prepend(before);
    }
    while (names.size() < kMostRelayLogs) {
        const QString after = neighbouringLog(names.last(), 1);
        if (after.isEmpty()) // the statement without a name would show any log
            break;
        BATON_TRY(exists, relayLogExists(session, link, after));
        if (!exists)
            break;
        names.append(after);
    }
    return names;
}

LogReader::LogReader(Session &session, LogKind kind, QStringList files, int chunk, LinkName link)
    : m_session(session)
    , m_kind(kind)
    , m_files(std::move(files))
    , m_chunk(std::max(2, chunk)) // the last event of an answer is the first of the next
    , m_link(std::move(link))
{
}

void LogReader::seek(const Coordinates &at)
{
    m_file = m_files.indexOf(at.file);
    if (m_file < 0)
        m_file = m_files.size();
    m_from = at.position;
    m_events.clear();
    m_more = true;
}

Status LogReader::fetch()
{
    m_row = 0;
    m_events.clear();
    // A compressed transaction can only be read from its beginning, so it has to fit into one response.
    for (qint64 count = m_chunk;; count *= 2) {
        BATON_TRY(rows, askOne(m_session, eventsStatement(m_kind, m_link, m_files.at(m_file), m_from, count)));
        m_events = eventsIn(rows, m_files.at(m_file), m_kind);
        m_more = rows.size() >= count;
        if (!m_more)
            return Done{};
        // An event ends where the next one begins, so the last event of a full response is read again with the events behind it.
        m_from = m_events.last().at.position;
        m_events.removeIf([this](const LogEvent &event) { return event.at.position == m_from; });
        if (!m_events.isEmpty())
            return Done{};
    }
}

Result<std::optional<LogEvent>> LogReader::nextInFile()
{
    if (m_file >= m_files.size())
        return std::optional<LogEvent>();
    if (m_more && m_row >= m_events.size())
        BATON_CHECK(fetch());
    if (m_row >= m_events.size())
        return std::optional<LogEvent>();
    return std::optional<LogEvent>(m_events.at(m_row++));
}

Result<std::optional<LogEvent>> LogReader::next()
{
    while (m_file < m_files.size()) {
        BATON_TRY(event, nextInFile());
        if (event)
            return event;
        ++m_file;
        m_from = 4;
        m_more = true;
    }
    return std::optional<LogEvent>();
}

} // namespace baton
