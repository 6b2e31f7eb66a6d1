// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/gate.h"
#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"

namespace baton {

/// What Baton found when it tried out on a server what a failover would do there.
struct ServerTrial {
    QString refusal;             ///< why a new connection is refused; empty when it is accepted
    QStringList missingRights;   ///< the statements that grant what its account lacks to promote the server
    QStringList missingAccounts; ///< accounts that other replicas replicate with and that do not exist on this server
    /// On a master: accounts that have sessions there and may write even when it is read-only.
    QStringList ignoringReadOnly{};
    QString reordering{};        ///< on a replica without GTID: the setting that lets its workers commit out of order
    bool usesSourceList = false; ///< SOURCE_CONNECTION_AUTO_FAILOVER
    bool startsWritable = false; ///< on a master: its configuration is known to have read_only=0
    QString lockHolders{};       ///< on a replica whose SQL thread waits for a lock: the sessions that hold it
    bool isGood() const { return *this == ServerTrial(); }
    friend bool operator==(const ServerTrial &, const ServerTrial &) = default;
};

/// What was tried out in advance for the next failover.
struct Rehearsal {
    QHash<InstanceKey, ServerTrial> servers; ///< only servers with a problem
    Phrases hooks;                           ///< why hooks that can stop a failover would fail
    friend bool operator==(const Rehearsal &, const Rehearsal &) = default;
};

/// Something on a server that would prevent or spoil the next failover. `readiness` and `doctor` both report these.
struct ServerProblem {
    QStringView rule; ///< the doctor's name for it
    InstanceKey server;
    GateVerdict verdict; ///< open for a warning
    bool isBlocker() const { return !verdict.open(); }
};

struct FailoverForecast {
    Result<Plan> plan;
    QList<ServerProblem> problems;
};

/// What Baton would do if that master died now.
FailoverForecast forecastFailover(const Cluster &cluster, const ServerPtr &master, const Policy &policy,
                                  const Rehearsal &rehearsal);

/// The problems that remain when downtimes and maintenance end. `known`: those of the cluster as it is, if the caller has them.
QList<ServerProblem> problemsWithoutMarks(const Cluster &cluster, const Policy &policy, const Rehearsal &rehearsal,
                                          const QList<ServerProblem> *known = nullptr);

} // namespace baton
