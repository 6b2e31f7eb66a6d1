// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/logs/errantlogs.h"

#include "server/mysql/dialect.h"

namespace baton {

/// The GTIDs that were executed before the file began.
static Result<GtidSet> executedBefore(Session &session, const QString &file)
{
    const Answer answer = session.ask(QStringLiteral("SHOW BINLOG EVENTS IN %1 LIMIT 5").arg(sqlQuoted(file)));
    if (answer.error)
        return *answer.error;
    const ResultSet events = answer.sets.isEmpty() ? ResultSet() : answer.sets.first();
    for (qsizetype row = 0; row < events.size(); ++row) {
        if (events.text(u"Event_type", row) == u"Previous_gtids")
            return GtidSet::parse(events.text(u"Info", row));
    }
    return GtidSet();
}

Result<QStringList> logsHolding(Session &session, const GtidSet &errant)
{
    const Answer answer = session.ask(QStringLiteral("SHOW BINARY LOGS; SELECT @@GLOBAL.gtid_executed AS executed"));
    if (answer.error)
        return *answer.error;
    const ResultSet files = answer.sets.value(0);
    QList<GtidSet> before;
    for (qsizetype row = 0; row < files.size(); ++row) {
        BATON_TRY(gtids, executedBefore(session, files.text(u"Log_name", row)));
        before.append(gtids);
    }
    BATON_TRY(executed, GtidSet::parse(answer.sets.value(1).text(u"executed")));
    before.append(executed);
    QStringList holding;
    for (qsizetype row = 0; row < files.size(); ++row) {
        if (before[row + 1].subtracted(before[row]).intersects(errant))
            holding.append(files.text(u"Log_name", row));
    }
    if (holding.isEmpty()) {
        return Error{ErrorCode::NotFound,
                     QStringLiteral("None of the %1 binary logs holds %2 any more: they were purged.")
                         .arg(files.size())
                         .arg(errant.toString())};
    }
    return holding;
}

} // namespace baton
