// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/background/publishing/alerts.h"

#include <mutex>

namespace baton {

/// The alerts that a node sends from its memory, because it cannot record them: that it has no backend or no raft quorum, and, if it was
/// the leader when its backend failed, the problems of servers. Any thread; it never waits for the backend.
class UnrecordedAlerts
{
public:
    struct NodeState {
        QString noBackend{}; ///< why it is unavailable; empty while it works
        QString noQuorum{};
        bool isLedByOther = false; ///< another node is known to lead, and reports the problems of servers
    };
    /// See wantedAlerts().
    using Problems = std::function<WantedAlerts(const Alerts &open)>;

    /// About once a second. Returns the events to send.
    QList<Notice> update(const NodeState &node, const Problems &problems, Mono now, Wall wall);
    /// Resolves the alerts about this node that an earlier process may have left open, each once its cause is known to be absent.
    QList<Notice> resolveLeftovers(const NodeState &node, bool isRaft, Wall wall);
    /// Every alert that this node is responsible for and that is open, recorded or not.
    QList<Notice> open(Wall wall) const;
    /// Whether this node reports in place of a leader.
    bool standsIn() const;

    /// The problem alerts that were sent from memory and are not recorded yet. A resolved one is empty.
    Alerts unrecorded() const;
    /// The leader's record has these open alerts now, and includes `adopted`, a result of unrecorded().
    void noteRecorded(const Alerts &recorded, const Alerts &adopted);
    /// This node reads its backend, and does not lead.
    void noteFollowing();

private:
    /// An alert about this node.
    struct NodeAlert {
        std::optional<Notice> firing;
        Mono differsSince = kNever;
        bool mayBeLeftOpen = true;

        /// Whether the cause has been present, or absent, for long enough to change the alert.
        bool isDue(bool hasCause, Mono now);
    };
    Alerts openAboutServers() const;
    QList<Notice> updateProblems(const Problems &problems, Mono now, Wall wall);

    mutable std::mutex m_mutex; ///< guards what follows
    NodeAlert m_backend, m_quorum;
    /// Nothing once this node is known to follow another. It may lead and lose its backend before it has read the record.
    std::optional<Alerts> m_recorded{std::in_place};
    Alerts m_unrecorded;
    AlertTracker m_tracker;
    bool m_standsIn = false;
};

/// The ends of all alerts that a node can have sent about itself.
QList<Notice> resolvedNodeAlerts(Wall wall);

} // namespace baton
