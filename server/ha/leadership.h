// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/base/time.h"
#include "server/ha/nodereport.h"
#include "server/store/tables/nodetable.h"

#include <functional>
#include <mutex>
#include <optional>
#include <vector>

namespace baton {

/// The leader and the available nodes, as this node knows them.
struct LeaderState {
    Mono leadsUntil = kNever;   ///< this node leads until then, unless that is renewed; kNever: it does not
    std::optional<Node> leader; ///< nothing while no node leads, or the leader cannot be known
    QList<Node> available;      ///< nodes heard lately, this one among them
    bool isRaft = false;
    QString noQuorum{};            ///< with raft: why there is none; empty while there is one
    Mono nodesHeard = Mono::max(); ///< every raft node has answered since then
    QString unfit{};               ///< why this node is not healthy even if its backend works; empty otherwise
    /// The other nodes that are not known to obey the records of servers: those of version 0.9.0 and earlier, and unreachable raft nodes.
    QStringList nodesWithoutRecords{};
    bool allKnowRepairs = true;         ///< no node was of version 0.10.0 or earlier when it last responded
    bool agreeOnDurability = true;      ///< every node is known to have this node's value of Durability
    quint64 ledTerm = 0;                ///< with raft: the term in which this node has led last
    bool isSuperseded = false;          ///< it knows of a leader in a later term
    QMap<QString, bool> rebuildHooks{}; ///< with raft: NodeReport::rebuildHooks of all nodes that respond

    bool leads(Mono now) const { return now < leadsUntil; }
};

/// Tells which of several nodes leads. Only the leader makes recoveries and cleans up.
class Leadership
{
public:
    virtual ~Leadership() = default;

    /// Any thread; never blocks.
    virtual LeaderState state() const = 0;
    /// Renews the lead or tries to get it, and reads which other nodes there are. Every second, on the store's thread; blocks.
    virtual Status renew() = 0;
    /// Sets what the other nodes learn about this one. By these reports renew() hands over to a fitter node. On the store's thread.
    virtual void report(const NodeReport &own) = 0;
    /// Takes the lead from the node that has it; state() shows that after the next renew(). Any thread; blocks.
    virtual Status grab() = 0;
    /// Takes the lead from the node that has it, and lets the nodes elect anew. Any thread; blocks.
    virtual Status reelect() = 0;

    /// `told` is called whenever this node has begun to lead or has ceased to, once each, on the thread that notices; it must
    /// not wait. Before the first renew().
    void onChange(std::function<void(bool leads)> told);
    /// Calls the listeners if this node has begun or ceased to lead by `now`: a lead that cannot be renewed ends by time alone. Any thread.
    void noticeChange(Mono now);

protected:
    /// Logs those that were not in the last call. On the store's thread.
    void logNewWarnings(const QStringList &warnings);

private:
    QStringList m_warnings;
    std::mutex m_mutex; ///< held while listeners are told, so that they hear it in order
    std::vector<std::function<void(bool)>> m_listeners;
    bool m_led = false; ///< what they were told last
};

} // namespace baton
