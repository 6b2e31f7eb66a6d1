// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/lossestimate.h"

namespace baton {

namespace {

/// What the master had written, counted as for its successor. Transactions that the master has purged are left out: a replica that lacks
/// them has always replicated without them.
Received writtenBy(const Instance &master, const LogMark &written, GtidUse counting)
{
    Received all;
    all.counting = counting;
    all.coordinates = written.binlog;
    if (counting == GtidUse::MySql)
        all.set = GtidSet::parse(written.gtids).valueOr({}).subtracted(GtidSet::parse(master.gtidPurged).valueOr({}));
    else if (counting == GtidUse::MariaDb)
        all.position = MariaDbGtidPosition::parse(written.gtids).valueOr({});
    return all;
}

} // namespace

LossEstimate LossEstimate::between(const Server &master, const Received &successor)
{
    const Instance &instance = master.instance;
    const Observation &seen = master.observation;
    const LogMark last{seen.lastComplete, instance.gtidExecuted, instance.binlog};
    const LogMark &before = seen.lastComplete == kNever ? last : seen.writtenBefore;
    LossEstimate more;
    more.transactions = countMissing(successor, writtenBy(instance, last, successor.counting));
    const Received old = writtenBy(instance, before, successor.counting);
    more.old = countMissing(successor, old);
    if (more.old > 0) {
        more.which = describeMissing(successor, old);
        more.age = seen.lastComplete - before.at;
    }
    return more;
}

} // namespace baton
