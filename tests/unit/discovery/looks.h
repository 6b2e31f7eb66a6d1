// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/discovery/probes/observing.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/scriptedsession.h"

namespace baton::test {

/// One probe: asked at `sent`, answered or given up at `done`.
inline AttemptTimes times(Duration sent, Duration done)
{
    return {at(sent), at(done), kNever, Wall(1700000000s) + done};
}

/// A server that was never asked.
inline Server stranger(const QString &name)
{
    Server server;
    server.instance.key = keyOf(name);
    return server;
}

/// A complete answer; `change` says what is in it.
template<typename Change>
ProbeResult answer(const Server &of, Change change)
{
    ProbeResult result;
    result.answered = result.complete = true;
    result.instance = of.instance;
    change(result.instance);
    return result;
}
inline ProbeResult answer(const Server &of)
{
    return answer(of, [](Instance &) {});
}

inline ProbeResult failure(int number)
{
    ProbeResult result;
    result.error = ScriptedSession::error(number);
    return result;
}

/// A receiver's state in an answer.
inline auto receiver(ThreadState state, int error = 0, const QString &text = {}, std::optional<qint64> age = {})
{
    return [=](Instance &instance) {
        instance.replication.master = keyOf(QStringLiteral("m"));
        instance.replication.ioThread = state;
        instance.replication.lastIoErrno = error;
        instance.replication.lastIoError = text;
        instance.replication.lastIoErrorAgeSeconds = age;
    };
}

} // namespace baton::test
