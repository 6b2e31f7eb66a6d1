// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/sessions/proxiedsessions.h"

#include "server/steps/sessions/clientsessions.h"

#include <QSet>

namespace baton {

namespace {

Result<QSet<qint64>> sessionsInTransactions(Session &session)
{
    const Answer answer =
        session.ask(QStringLiteral("SELECT trx_mysql_thread_id AS id FROM information_schema.innodb_trx"));
    if (answer.error)
        return *answer.error;
    QSet<qint64> ids;
    for (qsizetype row = 0; row < answer.sets.first().size(); ++row)
        ids << answer.sets.first().number(u"id", row);
    return ids;
}

/// The server may show a host name instead of the address. Null if in doubt.
const ServerSession *sessionFrom(const InstanceKey &origin, const ServerSessions &sessions)
{
    const QString port = u':' + QString::number(origin.port);
    QList<const ServerSession *> found;
    for (const ServerSession &one : sessions.list) {
        if (!one.host.endsWith(port) || one.isServersOwn() || one.user == sessions.account)
            continue;
        const QString host = one.host.chopped(port.size()).remove(u'[').remove(u']');
        if (host == origin.host || !isIpAddress(host))
            found << &one;
    }
    return found.size() == 1 ? found.first() : nullptr;
}

} // namespace

Result<QList<InstanceKey>> killProxiedSessions(Session &session, const QList<InstanceKey> &origins,
                                               SessionsToKill which)
{
    BATON_TRY(busy, which == SessionsToKill::All ? QSet<qint64>() : sessionsInTransactions(session));
    BATON_TRY(sessions, sessionsOf(session));
    QList<InstanceKey> killed;
    for (const InstanceKey &origin : origins) {
        const ServerSession *one = sessionFrom(origin, sessions);
        if (!one || (which != SessionsToKill::All && (one->command != u"Sleep" || busy.contains(one->id))))
            continue;
        if (endListedSession(session, *one).ok())
            killed << origin;
    }
    return killed;
}

} // namespace baton
