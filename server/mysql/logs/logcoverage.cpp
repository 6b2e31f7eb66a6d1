// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/logs/logcoverage.h"

#include "server/mysql/dialect.h"

#include <QRegularExpression>

namespace baton {

static constexpr int kHeadEvents = 6; // format, GTID list and checkpoints come before the first transaction

static QString headQuestion(const ResultSet &logs, qsizetype log)
{
    return QStringLiteral("SHOW BINLOG EVENTS IN %1 LIMIT %2")
        .arg(sqlQuoted(logs.text(QStringLiteral("Log_name"), log)))
        .arg(kHeadEvents);
}

/// The position before the first transaction in these logs; empty when that is not found. The logs of a MariaDB that was restored from a backup
/// claim to hold everything. Without gtid_strict_mode it serves a replica that is behind the backup, and leaves out what is in between.
static QString beforeFirstLogged(Session &session, const Instance &instance, const ResultSet &logs,
                                 const Answer &oldestHead)
{
    constexpr qsizetype kMostLogs = 5;
    static const QRegularExpression kGtid(QStringLiteral("GTID ([0-9]+-[0-9]+)-([0-9]+)"));
    for (qsizetype log = 0; log < logs.size(); ++log) {
        if (log == kMostLogs)
            return {};
        const Answer head = log == 0 ? oldestHead : session.ask(headQuestion(logs, log));
        if (head.error)
            return {};
        const ResultSet &events = head.sets.first();
        for (qsizetype row = 0; row < events.size(); ++row) {
            if (events.text(QStringLiteral("Event_type"), row) != u"Gtid")
                continue;
            const QRegularExpressionMatch first = kGtid.match(events.text(QStringLiteral("Info"), row));
            const quint64 sequence = first.captured(2).toULongLong();
            return sequence > 1 ? QStringLiteral("%1-%2").arg(first.captured(1)).arg(sequence - 1) : QString();
        }
        if (events.size() == kHeadEvents)
            return {};
    }
    return instance.gtidExecuted; // read before the logs were found empty
}

LogCoverage readLogCoverage(Session &session, const Instance &instance)
{
    LogCoverage coverage;
    const QString binlogStatus = QString::fromLatin1(dialectFor(instance.version).binlogStatus);
    if (!instance.logBin || instance.isBinlogServer())
        return coverage;
    const Answer status =
        session.ask(binlogStatus.isEmpty() ? QStringLiteral("SHOW MASTER STATUS; SHOW BINARY LOGS") : binlogStatus);
    if (status.error || status.sets.isEmpty())
        return coverage;
    const ResultSet &filters = status.sets.first();
    coverage.inPart = filters.size() > 0
        && !(filters.text(QStringLiteral("Binlog_Do_DB")) + filters.text(QStringLiteral("Binlog_Ignore_DB"))).isEmpty();
    if (status.sets.size() < 2 || status.sets.last().size() == 0)
        return coverage;
    const ResultSet &logs = status.sets.last();
    Answer oldest = session.ask(QStringLiteral("SELECT BINLOG_GTID_POS(%1, 4) AS start; %2")
                                    .arg(sqlQuoted(logs.text(QStringLiteral("Log_name"))), headQuestion(logs, 0)));
    if (oldest.sets.isEmpty())
        return coverage;
    const QString claimed = oldest.sets.takeFirst().text(QStringLiteral("start"));
    coverage.start = claimed.isEmpty() ? beforeFirstLogged(session, instance, logs, oldest) : claimed;
    return coverage;
}

} // namespace baton
