// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/gtid/transactions.h"
#include "model/planning/plan/plan.h"
#include "model/topology/policy.h"

namespace baton {

/// A replica of the failed master, and what it has received of its transactions.
struct Holding {
    ServerPtr server;
    Received received;
    qint64 missing = 0; ///< transactions it lacks that some replica that answers has
};

/// Which replication threads of a replica are meant to run: all but those that an operator stopped. One that stopped by an error, or for a
/// receiver test, is meant to run. `before` is the replica as it was before the failover changed it.
Threads threadsLeftRunning(const Server &before);

/// The holdings of all replicas of `failed` (null when unknown); the one that lacks least comes first.
QList<Holding> holdingsOf(const QList<ServerPtr> &replicas, const Server *failed);

/// The replica from which `one` can fetch by GTID what it lacks before it takes over: the one that can give most, if possible one that is
/// not delayed on purpose (it would have to apply its relay log early). Null when no replica has more, or none that has more can give it:
/// because it does not log all that it replicates, its applier has stopped by an error, it is `unable` (see Lessons), it has errant
/// transactions (they would come along), or it has purged what is lacking. Where lacksRest(), a donor need not have more.
const Holding *donorFor(const Holding &one, const QList<Holding> &all, const Policy &policy,
                        const QHash<InstanceKey, QString> &unable = {});

/// How many transactions `one` still lacks once it has fetched from `donor` (null: from none).
qint64 missingAfter(const Holding &one, const Holding *donor, const QList<Holding> &all);

} // namespace baton
