// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/gtid/gtidset.h"
#include "model/gtid/mariadbgtid.h"
#include "model/topology/fleet.h"

namespace baton {

/// What one replica has received of its master's transactions, applied or not, counted by MySQL's or MariaDB's GTIDs or by coordinates.
/// Values with a different `counting` cannot be compared.
struct Received {
    GtidUse counting = GtidUse::None;
    GtidSet set;                  ///< MySQL: executed and retrieved, without the errant ones
    MariaDbGtidPosition position; ///< MariaDB: Gtid_IO_Pos and gtid_current_pos, likewise
    Coordinates coordinates;      ///< otherwise: how far the receiver got in the master's log
    qint64 errant = 0;            ///< transactions that it wrote itself and no other server has
    bool readable = true;         ///< false when the server's GTID text could not be read
};

/// How a replica's transactions are counted: by GTID wherever its server has them, even if the link was set up without.
GtidUse countingOf(const Instance &instance);

/// How transactions are counted when `replica` begins to replicate from `master`: by GTID wherever both have them, whatever their present
/// links use. None: only coordinates in the master's binary log tell where the replica continues.
GtidUse countingBetween(const Instance &replica, const Instance &master);

/// `fresh`, with everything that the replica had received in `before`: servers forget that when their threads are restarted, so a fresh
/// answer alone may show too little.
Instance remembering(Instance fresh, const Instance &before);

/// What `replica` has received. `siblings` are the failed master's other replicas and `failed` that master (null when
/// unknown): what they have is not errant. Of a multi-source replica only what was written in this tree counts.
Received receivedBy(const Server &replica, const QList<ServerPtr> &siblings, const Server *failed);

/// How many transactions of `other` are not in `has`. By coordinates nothing can be counted: 1 stands for "some".
/// 0 when `counting` differs.
qint64 countMissing(const Received &has, const Received &other);

/// Those transactions in words, as far as they can be named: GTIDs, or a place in the master's log.
Phrase describeMissing(const Received &has, const Received &other);

/// `1 transaction`, `2 transactions`.
Phrase transactionsText(qint64 count);

/// Everything that either of the two has received; just `a` when `counting` differs.
Received united(const Received &a, const Received &b);

/// How many transactions that `replica` has not applied are purged from the binary logs of `master`: a replica that gets a new master
/// continues after what it has applied, not received. 0 where that is not known.
qint64 goneFrom(const Instance &master, const Instance &replica);
/// Why it cannot be told whether the binary logs of `master` hold what `replica` lacks; empty when it can.
Phrase doubtAboutLogs(const Instance &master, const Instance &replica);

/// Whether filters, of its replication or of its binary log, keep a server from having or handing on everything that its master writes.
bool leavesOutData(const Instance &instance);

/// The GTIDs of transactions of `master` that a replica has skipped because it uses coordinates: it has older and newer ones. Empty for
/// none, and on MariaDB, whose positions show no gaps. Transactions older than all that the replica has do not count, since they may be in
/// the copy that it was built from.
QString passedOver(const Instance &replica, const Instance &master);

/// How far a MariaDB has come on its way to `goal`. Writes on a replica advance gtid_current_pos, also past transactions that it has yet to
/// apply. So in a domain where it wrote last, and `goal` ends with another server's transaction, gtid_slave_pos counts.
MariaDbGtidPosition appliedTowards(const Instance &instance, const MariaDbGtidPosition &goal);

/// How many received transactions wait to be applied; by coordinates 1 stands for "some".
qint64 countUnapplied(const Instance &instance);

/// Whether everything received has been applied.
bool hasAppliedAll(const Instance &instance);

/// Whether its appliers will hold the beginning of a transaction whose rest the master has not sent. STOP then waits that long for it.
bool lacksRest(const Instance &instance);
constexpr Duration kStopWithoutRest = 62s;

/// Whether a restart of its receiver would delete what it has received and not applied: MariaDB does that with GTID when the applier is
/// stopped as well (tried on 10.11 and 11.8).
bool forgetsOnRestart(const Instance &instance);

/// Whether these GTIDs, as a server of the same kind writes them, have been applied.
bool hasApplied(const Instance &instance, const QString &gtids);

} // namespace baton
