// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/sharedclock.h"
#include "server/ha/leadership.h"
#include "server/ha/raftnode.h"

#include <shared_mutex>

namespace baton {

/// Leadership among nodes that each have a backend of their own, and the log that keeps those alike. The node that raft has elected leads
/// once its backend has caught up and a majority has stored that it leads; it stores that again every second.
class RaftLeadership final : public Leadership, public ReplicatedLog
{
public:
    /// From now on `database` commits its changes here. `clock` is made to follow the majority's time. `wake` is called on the raft thread
    /// when renew() should be called at once; it must not wait.
    RaftLeadership(RaftOptions options, Database &database, SharedClock &clock, const Clock &machineClock, Node self,
                   std::function<void()> wake);
    ~RaftLeadership() override;

    Status start() { return m_node.start(); }
    /// Hands the lead over, if this node has it, and leaves the group's work.
    void stop();

    LeaderState state() const override;
    Status renew() override;
    void report(const NodeReport &own) override { m_node.report(own); }
    Status grab() override;
    Status reelect() override { return yieldTo({}); }

    Outcome commit(const StoreCommand &command) override;
    Outcome commitWhileLeading(const StoreCommand &command) override;
    Status append(const StoreCommand &command) override;
    bool leads() const override { return state().leads(m_clock.now()); }
    Wall now() const override { return m_clock.wall(); }

    /// Makes a server known to all nodes now; those that this node finds by itself follow with the next renew().
    Status listServer(const InstanceKey &key);

    // What operators ask for. Any thread; they block. A name without a port gets DefaultRaftPort.
    /// Hands the lead to that member; to any that is well for an empty name. Refused while a plan runs.
    Status yieldTo(const QString &name);
    /// The same for a member whose host name or raft name contains the text.
    Status yieldByHint(const QString &hint);
    /// Both return the name with its port.
    Result<QString> addPeer(const QString &name);
    Result<QString> removePeer(const QString &name);
    Status takeSnapshot() { return m_node.takeSnapshot(); }

    // These never wait.
    std::shared_ptr<const RaftStatus> status() const { return m_node.status(); }
    const RaftOptions &options() const { return m_node.options(); }
    QString trouble() const { return m_node.trouble(); }
    /// What an operator should fix on other nodes: settings that differ, and rival groups.
    QStringList warnings() const;
    /// RaftStatus::allHeard. If that is before `wanted`, the nodes are greeted now, and `heard` is called on the raft thread if all answer.
    Mono allHeard(Mono wanted, const std::function<void()> &heard);
    void announce(const QList<ClosedMaster> &masters) { m_node.announce(masters); }
    /// Why this node takes no writes, and where they go.
    QString whyNotLeading() const;
    std::shared_ptr<const std::optional<QSslConfiguration>> tls() const { return m_tls.get(); }
    /// Takes over certificate and key, for connections to come.
    void renewCertificate(const QSslConfiguration &renewed);

private:
    struct Lease {
        quint64 term = 0;
        Mono until = kNever;
        Wall since{};           ///< when the first one of this term began
        quint64 leaderTerm = 0; ///< `term` as the other nodes count it
    };
    void noticeStatus();
    Status lead(quint64 term);
    Status listServers();
    bool mayPropose(const RaftStatus &status) const;
    Outcome pulse(quint64 term);
    void watchOwnHealth();
    void handOverIfUnfit(const RaftStatus &status);
    QString whyUnfit(const RaftStatus &status) const;
    void followClock(const RaftStatus &status);
    void tell(const RaftStatus &status);
    Status yieldToOne(const std::function<bool(const Greeting &)> &fits, const QString &wanted);
    Result<QString> withPort(const QString &name) const;

    Database &m_database;
    SharedClock &m_clock;
    const Clock &m_machineClock;
    const Node m_self;
    const std::function<void()> m_wake;
    Published<std::optional<QSslConfiguration>> m_tls;
    Published<Lease> m_lease{std::make_shared<const Lease>()};
    /// The members that were of version 0.10.0 or earlier when they last responded.
    Published<QStringList> m_oldMembers{std::make_shared<const QStringList>()};
    std::shared_timed_mutex m_handover;     ///< held alone while the lead is handed over, and shared by commits
    std::atomic<Mono> m_wellAt{kNever};     ///< when this node last could lead, or did not have to
    std::atomic<bool> m_cannotStore{false}; ///< it leads, and has stored nothing for too long
    // The store's thread only.
    HandoverRule m_handoverRule;
    quint64 m_caughtUpTerm = 0;
    std::pair<quint64, quint64> m_listedFor; ///< term and version of the members
    QSet<InstanceKey> m_listed;
    QString m_toldLeader;
    QString m_toldNoQuorum;
    Mono m_noQuorumSince = kNever;
    RaftNode m_node;
    Mailbox<Done> m_stopWatching;
    std::thread m_healthWatch;
};

} // namespace baton
