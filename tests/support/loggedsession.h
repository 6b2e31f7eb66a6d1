// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/logtexts.h"
#include "tests/support/scriptedsession.h"

#include <QRegularExpression>

namespace baton::test {

/// What SHOW BINLOG EVENTS or SHOW RELAYLOG EVENTS says of them.
inline ResultSet shown(const QList<LogEvent> &events)
{
    QList<ResultSet::Row> rows;
    for (const LogEvent &event : events) {
        rows << ResultSet::Row{event.at.file, QString::number(event.at.position), event.type,
                               QString::number(event.end), event.text};
    }
    return ResultSet({QStringLiteral("Log_name"), QStringLiteral("Pos"), QStringLiteral("Event_type"),
                      QStringLiteral("End_log_pos"), QStringLiteral("Info")},
                     rows);
}

/// Stands for a server that has logs: answers SHOW BINARY LOGS and SHOW BINLOG|RELAYLOG EVENTS, whole or in parts.
class LoggedSession final : public Session
{
public:
    /// Later files are newer.
    LoggedSession &binary(const QString &file, const QStringList &lines) { return add(m_binary, logOf(file, lines)); }
    LoggedSession &relay(const QList<LogEvent> &events) { return add(m_relay, events); }

    Answer ask(const QString &text) override
    {
        m_asked.append(text);
        const QString statement = QString(text).remove(QStringLiteral(" FOR CHANNEL ''"));
        if (statement.startsWith(u"SHOW GLOBAL VARIABLES"))
            return {{ResultSet()}, {}};
        if (statement == u"SHOW BINARY LOGS") {
            QList<ResultSet::Row> names;
            for (const auto &log : std::as_const(m_binary))
                names << ResultSet::Row{log.first().at.file};
            return {{ResultSet({QStringLiteral("Log_name")}, names)}, {}};
        }
        if (statement == u"SHOW RELAYLOG EVENTS LIMIT 1")
            return {{shown(m_relay.isEmpty() ? QList<LogEvent>() : m_relay.first().mid(0, 1))}, {}};
        static const QRegularExpression form(
            QStringLiteral("^SHOW (BINLOG|RELAYLOG) EVENTS IN '(.+)' FROM (\\d+) LIMIT (\\d+)$"));
        const auto match = form.match(statement);
        return match.hasMatch() ? part(match) : Answer{{}, ScriptedSession::error(1064)};
    }
    std::optional<std::chrono::steady_clock::time_point> opened() const override { return std::nullopt; }
    Status execute(const QString &statement) override
    {
        const Answer answer = ask(statement);
        return answer.error ? Status(*answer.error) : Status(Done{});
    }
    const QStringList &asked() const { return m_asked; }

private:
    LoggedSession &add(QList<QList<LogEvent>> &logs, const QList<LogEvent> &events)
    {
        logs.append(events);
        return *this;
    }
    Answer part(const QRegularExpressionMatch &match) const
    {
        for (const auto &log : match.captured(1) == u"BINLOG" ? m_binary : m_relay) {
            if (log.first().at.file != match.captured(2))
                continue;
            QList<LogEvent> some;
            for (const LogEvent &event : log) {
                if (event.at.position >= match.captured(3).toLongLong() && some.size() < match.captured(4).toInt())
                    some.append(event);
            }
            return {{shown(some)}, {}};
        }
        return {{}, ScriptedSession::error(1220)};
    }

    QList<QList<LogEvent>> m_binary, m_relay;
    QStringList m_asked;
};

} // namespace baton::test
