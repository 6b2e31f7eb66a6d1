// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/names/oneserver.h"

#include "server/mysql/dialect.h"

#include <QUuid>

namespace baton {

Result<bool> isOneServer(const InstanceKey &one, const InstanceKey &other,
                         const std::function<std::unique_ptr<Session>(const InstanceKey &)> &connect)
{
    const QString lock = sqlQuoted(QStringLiteral("baton-") + QUuid::createUuid().toString(QUuid::WithoutBraces));
    const std::unique_ptr<Session> holding = connect(one),
                                   looking = connect(other); // the lock ends with its connection
    const Answer held =
        holding->ask(QStringLiteral("SELECT GET_LOCK(%1, 0) AS held, CONNECTION_ID() AS holder").arg(lock));
    if (held.error)
        return *held.error;
    const Answer seen = looking->ask(QStringLiteral("SELECT IS_USED_LOCK(%1) AS holder").arg(lock));
    if (seen.error)
        return *seen.error;
    if (held.sets.isEmpty() || seen.sets.isEmpty() || !held.sets.first().flag(u"held"))
        return Error{ErrorCode::Refused, QStringLiteral("%1 gives no lock").arg(one.toString()), 0};
    return held.sets.first().number(u"holder") == seen.sets.first().number(u"holder");
}

} // namespace baton
