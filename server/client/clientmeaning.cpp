// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/clientcommands.h"

#include <utility>

namespace baton {

using namespace Qt::StringLiterals;

Result<ClientArguments> meantFor(const CommandSpec &command, ClientArguments arguments)
{
    const QString path = QString::fromLatin1(command.remote.request);
    const bool takesPattern = path.contains(u"{p");
    // Alone, -pattern has always been another name of -i, as in `search -pattern TEXT`.
    if (!takesPattern && !arguments.pattern.isEmpty() && !arguments.instanceIsTyped && arguments.alias.isEmpty())
        arguments.instance = std::exchange(arguments.pattern, {});
    if (!arguments.at.isEmpty() && !path.contains(u"{T"))
        return Error{ErrorCode::InvalidArgument, u"only graceful-master-takeover-auto and rolling-restart take -at"_s};
    const QString switchBack = arguments.switchesBack ? u"true"_s : QString();
    const struct {
        QString flag;
        const QString &value;
        bool taken;
    } chosen[] = {
        {u"-pattern"_s, arguments.pattern, takesPattern},
        {u"-window"_s, arguments.window, path.contains(u"{W")},
        {u"-switch-back"_s, switchBack, path.contains(u"{B")},
        {u"-except"_s, arguments.except, path.contains(u"{X")},
        {u"-expect-version"_s, arguments.expectedVersion, path.contains(u"{V")},
        {u"-job"_s, arguments.job, path.contains(u"{J")},
        {u"-d"_s, arguments.destination, path.contains(u"{d", Qt::CaseInsensitive)},
        // -a beside -i changes nothing, and scripts pass both.
        {u"-a"_s, arguments.alias, path.contains(u"{a") || path.contains(u"{c") || arguments.instanceIsTyped}};
    for (const auto &[flag, value, taken] : chosen) {
        if (!taken && !value.isEmpty()) {
            return Error{ErrorCode::InvalidArgument,
                         u"%1 does not look at %2 (%3) over HTTP: leave it out, or see `baton help %1`"_s.arg(
                             QString::fromLatin1(command.name), flag, value)};
        }
    }
    return arguments;
}

} // namespace baton
