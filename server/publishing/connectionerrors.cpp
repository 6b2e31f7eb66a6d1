// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/connectionerrors.h"

namespace baton {

Status ConnectionErrors::check(const PublishedMaster &entry, qint64 failures, qint64 successes, Time now)
{
    constexpr Duration kLately = 15s; // longer than a proxy retries a connection, or shuns a server
    Counters &next = m_last[entry.name];
    const Counters last =
        std::exchange(next, {entry.isMasterUnavailable ? -1 : entry.generation, failures, successes, now});
    if (entry.isMasterUnavailable || last.generation != entry.generation || now - last.read > kLately
        || successes != last.successes || failures < last.failures)
        return Done{};
    next.failsUntil = failures > last.failures ? now + kLately : last.failsUntil;
    if (next.failsUntil <= now)
        return Done{};
    return Error{ErrorCode::Conflict,
                 QStringLiteral("its connections to %1 fail; check the network between them, and the proxy's log")
                     .arg(entry.master.toString())};
}

} // namespace baton
