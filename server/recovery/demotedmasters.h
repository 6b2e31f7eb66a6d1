// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/core/workerpool.h"
#include "server/recovery/demotedmasterguard.h"

#include <QHash>
#include <QSet>
#include <mutex>

namespace baton {

/// Why a server is to be made read-only.
enum class FenceReason {
    Replacement, ///< this process is replacing it, so the cluster's record may still name it as the master
    Records,     ///< marks or records show that it was replaced, which an adoption can end at any moment
};

/// The work on servers and records that keeping demoted masters read-only takes. Any thread; every function may block.
class DemotedMasterWork
{
public:
    virtual ~DemotedMasterWork() = default;
    /// Whether the server may take writes by the record: it is a replica that a recovery lost, or a master in office.
    virtual bool isHarmless(const Server &demoted) const = 0;
    /// Whether a plan has given up promoting it, so that it may still become writable. It is then treated as an old master.
    virtual bool isPromotionInDoubt(const InstanceKey &server) const = 0;
    /// Begins to make it read-only, even while it is away. That goes on until it holds or the guard is finished.
    virtual std::unique_ptr<MasterGuard> guard(const ServerPtr &demoted, FenceReason reason,
                                               MasterGuard::Callbacks callbacks) const = 0;
    /// Records that it was made read-only, and which transactions it has that its successor lacks.
    virtual void recordClosed(const InstanceKey &demoted, const WritingEnded &ended) const = 0;
    /// The same for a master that was read-only when this process saw it first, unless an earlier process has recorded it.
    virtual void recordFound(const Server &demoted) const = 0;
    /// Makes it writeable again, because no server took over from it after all.
    virtual void reopen(const InstanceKey &master) const = 0;
    /// The server that took over from it; an invalid key when there is none, or it is not known.
    virtual InstanceKey successorOf(const InstanceKey &master) const = 0;
};

/// Knows which masters were replaced, and keeps them from taking writes until an operator makes them masters again. Any thread.
class DemotedMasters
{
public:
    /// Runs blocking work on another thread.
    using Post = std::function<void(std::function<void()>)>;
    /// `work` outlives it. Without `post` there is a pool of its own.
    DemotedMasters(const Clock &clock, DemotedMasterWork &work, Post post = {});

    /// A master was replaced, and is kept read-only from now on; `false`: it was not replaced after all.
    void replaced(const ServerPtr &master, bool is);
    /// Begins or ends the work on this cluster's servers, by their newest answers and marks. `isOurs`: this node does it.
    void look(const Cluster &cluster, bool isOurs, Mono now);
    /// Ends the work on servers that were forgotten: a new one may be built under the same name.
    void forgetOthersThan(const FleetSnapshot &fleet);
    /// Ends all work, and waits for it.
    void stop();

    struct State {
        bool isReplaced = false; ///< by this process, and not seen read-only since
        bool wasClosed =
            false;        ///< seen read-only since it was replaced: if it takes writes again, an operator wants it so
        QString inTheWay; ///< what keeps it from becoming read-only; empty for nothing
    };
    State stateOf(const InstanceKey &key) const;
    /// The masters replaced by `successor` that something keeps from becoming read-only.
    QList<InstanceKey> writersBeside(const QString &successor) const;

private:
    enum class Wish { Nothing, Guard, Record, Release };
    Wish wishFor(const Cluster &cluster, const Server &server, bool isOurs, Mono now);
    void examine(const Server &server, bool isOurs);
    void begin(const ServerPtr &demoted);
    void startGuard(const ServerPtr &demoted);
    std::shared_ptr<MasterGuard> takeGuard(const InstanceKey &key);
    void release(const InstanceKey &key);
    void closed(const InstanceKey &key);
    void hindered(const InstanceKey &key, const QString &why);

    const Clock &m_clock;
    DemotedMasterWork &m_work;
    const Post m_post;
    struct Hindrance {
        QString why; ///< empty while there is none
        InstanceKey successor;
    };
    mutable std::mutex m_mutex;   ///< guards what follows
    QSet<InstanceKey> m_replaced; ///< by this process, and not seen since
    /// The servers that a recovery has lost: whether a guard has yet to end a promotion in doubt. No probe can show that.
    QHash<InstanceKey, bool> m_isInDoubt;
    QHash<InstanceKey, Hindrance> m_closing;                   ///< servers that are being made read-only
    QHash<InstanceKey, Mono> m_harmless;                       ///< when demoted masters were seen read-only
    QHash<InstanceKey, std::shared_ptr<MasterGuard>> m_guards; ///< those that are over stay until the next one
    QHash<InstanceKey, Mono> m_complaints;                     ///< when it was last logged what is in the way
    bool m_stopped = false;
    WorkerPool m_pool{32, "demoted"}; ///< its jobs use everything above
};

} // namespace baton
