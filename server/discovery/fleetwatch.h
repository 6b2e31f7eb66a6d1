// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/discovery/probes/observing.h"

namespace baton {

/// The watched fleet, as recoveries use it. Thread-safe; what is told here shows in fleet() a moment later.
class FleetWatch
{
public:
    virtual ~FleetWatch() = default;
    virtual FleetPtr fleet() const = 0;
    /// What the watch has learnt of how to ask a server; nothing for one that has not answered.
    virtual ProbeMemory recall(const InstanceKey &key) const = 0;
    virtual void probeSoon(const QList<InstanceKey> &keys) = 0;
    /// Sends the statement just before the server's next probe, over a connection that is open already. Only that probe shows its effect.
    virtual void sendWithProbe(const InstanceKey &key, const QString &statement) = 0;
    /// Waits until these servers have answered a probe that began at `since` or later, for a second at most. Not on the watch's own thread.
    virtual void awaitSeen(const QList<InstanceKey> &keys, Mono since) = 0;
    /// Waits for a round of the watch that began after this call: fleet() and voidBefore() then show all that was told before. False when
    /// that takes longer than `patience`, or the watch has stopped. Not on the watch's own thread.
    virtual bool awaitRound(Duration patience) = 0;
    /// Takes an answer that is not from a probe of the watch, but from a plan that asked at its checkpoint.
    virtual void adopt(const InstanceKey &key, const ProbeResult &result, const AttemptTimes &times) = 0;
    /// Baton restarted a receiver; `wasConnected`: it had claimed to run.
    virtual void noteReceiverTest(const InstanceKey &replica, Mono restarted, bool wasConnected) = 0;
    /// A receiver could not be restarted; that is not tried again before `until`.
    virtual void noteFailedReceiverTest(const InstanceKey &replica, Mono until) = 0;
    /// Since when evidence counts. A recovery checks it after awaitRound(), so that it does not act on evidence from before Baton was
    /// suspended.
    virtual Mono voidBefore() const = 0;
};

} // namespace baton
