// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/semisyncdefects.h"

#include <algorithm>
#include <limits>

namespace baton {

using namespace Qt::StringLiterals;

static constexpr int kPaddedDigits = 6;

qint64 firstUnsafeBinlog(const Server &server)
{
    // The oldest release that was seen to go on waiting. Earlier ones may have the correction too.
    if (const ServerVersion &version = server.instance.version; !version.isMariaDb() && version.isAtLeast(9, 7, 4))
        return std::numeric_limits<qint64>::max();
    constexpr int kMostDigits = 18;
    qint64 first = 1;
    for (int left = std::clamp(server.observation.past.semiSyncOffAtDigits, kPaddedDigits, kMostDigits); left > 0;
         --left)
        first *= 10;
    return first;
}

Phrase binlogNumberDoubt(const Server &master)
{
    constexpr qint64 kUnseenFiles = 10;
    const qint64 first = firstUnsafeBinlog(master);
    if (master.instance.binlog.fileNumber() < first - kUnseenFiles)
        return {};
    return Phrase(u"%1 is near or past binary log %2, after which semi-sync no longer waits")
        .arg(master.key().toString(), QString::number(first - 1));
}

int semiSyncOffAtDigits(int before, const Instance &now)
{
    const qint64 number = now.binlog.fileNumber();
    if (number < 0)
        return before;
    const int digits = int(QString::number(number).size());
    // MariaDB stops waiting again whenever a replica connects that still needs a file with a shorter number.
    if (digits <= kPaddedDigits || now.version.isMariaDb())
        return 0;
    // Not for a read-only master, as after a restart: nothing would note that its replicas may lack its earlier commits.
    const bool isOff = !now.semiSync.masterEnabled && (now.isReplica() || !now.readOnly);
    return isOff ? digits : std::min(before, digits);
}

bool truncatesAsSemiSyncReplica(const ServerVersion &version)
{
    struct Release {
        int major, minor, patch;
    };
    // The other series from 10.6 to 11.5 ended without the change.
    constexpr Release kChanged[]{{10, 6, 19}, {10, 11, 9}, {11, 1, 6}, {11, 2, 5}, {11, 4, 3}, {11, 5, 2}};
    return version.isMariaDb() && version.isAtLeast(10, 6) && !version.isAtLeast(11, 6)
        && std::ranges::none_of(kChanged, [&version](const Release &one) {
               return version.major() == one.major && version.minor() == one.minor && version.patch() >= one.patch;
           });
}

} // namespace baton
