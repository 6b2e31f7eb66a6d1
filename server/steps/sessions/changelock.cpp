// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/sessions/changelock.h"

#include "server/mysql/servererror.h"
#include "server/steps/sessions/clientsessions.h"

namespace baton {

using namespace Qt::StringLiterals;

static QString lockQuery(int seconds)
{
    return u"SELECT GET_LOCK('baton-change', %1) AS is_taken, IS_USED_LOCK('baton-change') AS holder"_s.arg(seconds);
}

Result<bool> takeChangeLock(Session &session, const std::function<bool()> &mayEndHolder)
{
    constexpr int kUnknownSyntax = 1064, kNotSupported = 1235, kSecondsToEnd = 2;
    const bool wasOpen = session.opened().has_value();
    Answer answer = session.ask(lockQuery(0));
    // An idle connection may have been closed meanwhile.
    if (wasOpen && answer.error && isConnectionError(answer.error->native))
        answer = session.ask(lockQuery(0));
    if (answer.error && (answer.error->native == kUnknownSyntax || answer.error->native == kNotSupported))
        return false;
    if (!answer.error && !answer.sets.first().flag(u"is_taken")) {
        if (mayEndHolder && !mayEndHolder())
            return Error{ErrorCode::Forbidden, u"a plan holds the lock baton-change"_s};
        if (const Status ended = killSession(session, answer.sets.first().number(u"holder")); !ended.ok())
            return ended.error().within(u"another session holds the lock baton-change"_s);
        answer = session.ask(lockQuery(kSecondsToEnd));
    }
    if (answer.error)
        return *answer.error;
    if (!answer.sets.first().flag(u"is_taken"))
        return Error{
            ErrorCode::Conflict,
            u"session %1 holds the lock baton-change, and does not end"_s.arg(answer.sets.first().number(u"holder"))};
    return true;
}

QStringList takeChangeLockOrFail()
{
    return {lockQuery(0), failUnless(u"IS_USED_LOCK('baton-change') = CONNECTION_ID()"_s)};
}

Status releaseChangeLock(Session &session)
{
    const Answer answer = session.ask(u"SELECT RELEASE_LOCK('baton-change')"_s);
    return answer.error ? Status(*answer.error) : Status(Done{});
}

/// 2 is no value of autocommit. NULL would switch it off.
QString failUnless(const QString &condition)
{
    return u"SET SESSION autocommit = IF(%1, 1, 2)"_s.arg(condition);
}

} // namespace baton
