// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/changes/changewriter.h"

namespace baton {

/// An order whose server is known.
struct Change {
    const FleetSnapshot &fleet;
    const ChangeOrder &order;
    const Policy &policy;
    ServerPtr server;
    InstanceKey destination; ///< as the key that the server is known by
    MethodsAllowed methods;
    ChangeWriter &writer;

    QString name() const { return server->key().toString(); }
};

// Planners of orders that leave a server in its place. Each writes the plan, or returns what is in the way.

Status startReplica(const Change &change);
Status stopReplica(const Change &change);
/// Stops replication once everything received is applied.
Status stopReplicaNicely(const Change &change);
Status restartReplica(const Change &change);
/// The same, and the server forgets its master.
Status resetReplica(const Change &change);
Status skipQuery(const Change &change);
Status enableGtid(const Change &change);
Status disableGtid(const Change &change);
Status delayReplication(const Change &change);
/// Removes the server's errant transactions from its binary logs, which begin anew.
Status eraseErrant(const Change &change);
/// Writes the server's errant transactions as empty ones on the master, so that every server has their GTIDs.
Status injectEmpty(const Change &change);
Status flushLogs(const Change &change);
/// The age that the value of `purge-binary-logs` names, as `7d`; none for the name of a log, which always has a dot.
std::optional<Duration> ageOfLogs(const QString &value);
Status purgeLogs(const Change &change);
Status makeReadOnly(const Change &change);
Status makeWriteable(const Change &change);
/// The command's name tells whether to switch it on or off, and for the part of a master or of a replica.
Status changeSemiSync(const Change &change);
Status endStatement(const Change &change);
Status endSession(const Change &change);

/// A plan for that order, without stages.
Plan begunFor(const FleetSnapshot &fleet, const ChangeOrder &order);

} // namespace baton
