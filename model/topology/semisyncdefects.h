// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

// Defects of the servers through which semi-sync loses acknowledged commits.

namespace baton {

/// The doctor's rule, and the reason of a durability policy.
constexpr QStringView kBinlogNumberRule = u"binlog-number";

/// Semi-sync compares the names of binary logs as text. When 1000000 follows 999999, every commit therefore seems to be acknowledged,
/// until the master side is switched off (MySQL bug 115861; MariaDB too). Returns the first number at which that happens to this server,
/// or the largest qint64 for a release without the defect.
qint64 firstUnsafeBinlog(const Server &server);

/// Why the commits of a master may no longer wait for that reason; empty if they do. It holds a few files early, because the master can
/// go on to the next ones after Baton has last reached it.
Phrase binlogNumberDoubt(const Server &master);

/// ServerPast::semiSyncOffAtDigits after a complete response.
int semiSyncOffAtDigits(int before, const Instance &now);

/// Whether this MariaDB removes the last commits from its binary log after a crash if it starts with rpl_semi_sync_slave_enabled
/// (MDEV-21117). Later releases do so only with init_rpl_role=SLAVE (MDEV-33465).
bool truncatesAsSemiSyncReplica(const ServerVersion &version);

/// The same for a server that is not known to start without that setting.
inline bool mayTruncateAsSemiSyncReplica(const Server &server)
{
    return truncatesAsSemiSyncReplica(server.instance.version) && !server.observation.past.startsWithoutReplicaSide;
}

} // namespace baton
