// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/isolation.h"
#include "server/background/repair/attempts.h"
#include "server/core/events.h"
#include "server/core/mailbox.h"
#include "server/discovery/fleetlistener.h"
#include "server/ha/raftstatus.h"
#include "server/steps/serverjobs.h"
#include "server/usecases/admitting.h"

namespace baton {

/// FenceMasterOnIsolation. A raft node that is cut off from the majority makes the masters read-only that the majority may replace, and
/// names them in its greetings. The leader lets those take writes again that were not replaced: only there is that certain. Runs on the
/// watch's thread, because the backend may be on the other side.
class IsolationFence final : public FleetListener
{
public:
    struct Parts {
        const Clock &clock;
        QString file; ///< keeps the closed masters over a restart
        std::function<std::shared_ptr<const RaftStatus>()> raft;
        std::function<void(const QList<ClosedMaster> &)> announce;
        std::function<void(const QList<InstanceKey> &)> probeSoon;
        std::function<NodeFacts()> node;
        // These are called on other threads, and may block.
        std::function<std::unique_ptr<Session>(const InstanceKey &, int readTimeoutSeconds)> connect;
        std::function<bool(const InstanceKey &)> standsReplaced;
        std::function<Result<std::optional<Wall>>(const InstanceKey &)> closedByHand; ///< see PlanTable
        std::function<Status(const InstanceKey &)> setWriteable;                      ///< as the command does
    };
    IsolationFence(Parts parts, const Policy &policy);

    void fleetChanged(const FleetPtr &, const QSet<QString> &, const QSet<QString> &, Mono, Mono) override {}
    void tick(const FleetPtr &fleet, Mono voidBefore, Mono now) override;

    /// Any thread.
    void reconfigure(const Policy &policy) { m_policy.set(std::make_shared<const Policy>(policy)); }
    /// Waits for what is under way.
    void stop() { m_attempts.stop(); }

private:
    struct Closed {
        ClosedMaster master;
        Mono at = kNever;                      ///< kNever: by a former process
        std::shared_ptr<Session> lockHolder{}; ///< see lockNameOf()
    };
    struct Closing {
        Mono at = kNever;
        qsizetype lostWitnesses = 0;
    };
    bool admits(AutoAction action, const FleetSnapshot &fleet, const InstanceKey &master) const;
    void closeEndangered(const FleetSnapshot &fleet, Mono now);
    bool isMeantWriteable(const Server &master, qsizetype lostWitnesses) const;
    Attempts::End close(const Cluster &cluster, const QList<InstanceKey> &witnesses);
    void announce(const FleetSnapshot &fleet);
    void reopenUnreplaced(const FleetSnapshot &fleet, const RaftStatus &raft);
    Attempts::End reopenIfLocked(const Cluster &cluster);
    Attempts::End reopen(const ClosedMaster &closed, const Cluster &cluster);
    Status setWriteable(const ClosedMaster &closed, const Cluster &cluster);
    Attempts::End save();

    const Parts m_parts;
    Published<Policy> m_policy;
    // The watch's thread only.
    Mono m_nextProbes = kNever;
    QHash<InstanceKey, Mono> m_endangeredSince;

    std::mutex m_saving;                             ///< an older list must not replace a newer one
    mutable std::mutex m_mutex;                      ///< guards what follows
    QHash<InstanceKey, Closed> m_closed;             ///< by this node, and not dealt with since
    QHash<InstanceKey, Closing> m_closedSinceCutOff; ///< emptied when the node is no longer cut off
    bool m_isSaved = true;
    Attempts m_attempts; ///< last: they use everything above
};

} // namespace baton
