// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/mailbox.h"
#include "server/ha/leadership.h"

#include <functional>

namespace baton {

/// How a node takes part in the election of the leader.
struct Claims {
    bool ownsBackend = false;   ///< no other process can be using the backend: an old lease is dead
    bool grabsElection = false; ///< `-grab-election`: takes it from the node that holds it, once
    bool discovers = true;      ///< false for `-discovery=false`: it shows what the backend holds, and never leads
    bool pretends = false;      ///< shadow mode: behaves as the leader, and leaves the lease to others
};

/// Leadership among nodes that share a backend: each is registered in `node_health`, and the one that holds the lease in `active_node`
/// leads.
class BackendLease final : public Leadership
{
public:
    /// Gets the backend's time and when it was asked for; returns how far `clock` jumped because of that.
    using TimeTold = std::function<Duration(Wall theirs, Wall asked)>;
    BackendLease(Database &database, const Clock &clock, Node self, Claims claims, TimeTold timeTold = {});

    LeaderState state() const override { return *m_state.get(); }
    Status renew() override;
    void report(const NodeReport &own) override { m_report = own; }
    Status grab() override;
    Status reelect() override;

private:
    Status askTime();
    Status elect();
    Status takePart();
    Status compareWith(const QList<Node> &available);
    void noteOtherNodes(LeaderState &state);
    Wall sharedNow() const;

    NodeTable m_nodes;
    const Clock &m_clock;
    const Node m_self;
    const Claims m_claims;
    const TimeTold m_timeTold;
    Published<LeaderState> m_state{std::make_shared<const LeaderState>()};
    // The store's thread only.
    Duration m_ahead = Duration::zero(); ///< how far the backend's clock is ahead of ours
    Mono m_leadsUntil = kNever;
    bool m_elected = false; ///< by the last answer
    bool m_grabs;
    std::optional<NodeReport> m_report;
    HandoverRule m_handoverRule;
};

} // namespace baton
