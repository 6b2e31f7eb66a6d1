// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/ha/raftapplier.h"
#include "server/ha/raftfolder.h"
#include "server/ha/raftstatus.h"

namespace baton {

class RaftLoop;

/// One member of a raft group, with its threads. Any thread but those two; functions block unless they say otherwise.
class RaftNode
{
public:
    /// `changed` is called on the raft thread when the leader, the term or the quorum has changed; it must not wait.
    RaftNode(RaftOptions options, Database &database, const Clock &machineClock, Node self,
             std::function<void()> changed);
    ~RaftNode();

    Status start();
    void stop();

    const RaftOptions &options() const { return m_options; }
    /// Never waits.
    std::shared_ptr<const RaftStatus> status() const { return m_status.get(); }
    /// Why the backend does not follow the log; empty while it does. Never waits.
    QString trouble() const { return m_applier.trouble(); }

    /// For a leader that is new in `term`: returns when its store has run all that was committed before. In a new group it makes this
    /// store's tables those of all.
    Status catchUp(quint64 term);
    /// Returns when this node's store has run the entry; Unknown after 2 s.
    Outcome commit(const QByteArray &entry, quint64 term);
    /// Proposes it like commit(), and does not wait.
    void append(const QByteArray &entry, quint64 term);

    // Only on the leader.
    Status addMember(const QString &name);
    Status removeMember(const QString &name);
    Status transferTo(const QString &name);

    Status takeSnapshot();
    // These never wait; see RaftLoop.
    void greetUnheard(Mono since, const std::function<void()> &heard);
    void announce(const QList<ClosedMaster> &masters);
    void report(const NodeReport &own);
    /// For connections to come.
    void renewTls(const QSslConfiguration &tls);

private:
    using Job = std::function<void(RaftLoop &)>;
    void run(const StoreWeight &weight, std::promise<Status> &started);
    void publish(RaftStatus status);
    bool post(Job job);
    template<typename T>
    Result<T> ask(std::function<Result<T>(RaftLoop &)> question);
    bool await(const std::function<bool(const RaftStatus &)> &condition, Duration limit);
    Outcome commit(const QByteArray &entry, quint64 term, Duration limit);

    const RaftOptions m_options;
    const Clock &m_machineClock;
    const Node m_self;
    const std::function<void()> m_changed;
    ReplicatedStore m_store;
    RaftApplier m_applier{m_store};
    std::unique_ptr<RaftFolder> m_folder;
    Published<RaftStatus> m_status{std::make_shared<const RaftStatus>()};
    std::mutex m_mutex; ///< guards m_post, and is held for m_published
    std::condition_variable m_published;
    std::function<bool(Job)> m_post; ///< an empty job ends the thread
    std::thread m_thread;
};

} // namespace baton
