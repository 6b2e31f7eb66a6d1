// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/ha/leadership.h"
#include "server/store/raft/replicatedstore.h"
#include "tests/unit/store/tempstore.h"

#include <deque>

namespace baton::test {

/// What a killed process leaves: a copy of its store, and what it knew of the fleet.
struct MemoryRemains {
    MemoryRemains(const TempStore &original, FleetPtr known);
    QTemporaryDir folder;
    QString store;
    FleetPtr fleet;
};

/// The log of three raft nodes, and the stores of the two that follow. Elections and the network are left out: the test says when the leader
/// changes. Thread-safe.
class MemoryGroup
{
public:
    /// The log as one process sees it, which leads until it is killed or loses its quorum.
    class Leader final : public ReplicatedLog, public Leadership
    {
    public:
        Leader(MemoryGroup &group, TempStore &store, const Clock &clock, Node self,
               std::shared_ptr<const std::atomic<bool>> killed);
        Outcome commit(const StoreCommand &command) override;
        Outcome commitWhileLeading(const StoreCommand &command) override { return commit(command); }
        Status append(const StoreCommand &command) override;
        bool leads() const override { return !*m_killed && m_deposed.load() == kNever; }
        Wall now() const override { return m_clock.wall(); }

        LeaderState state() const override;
        Status renew() override;
        void report(const NodeReport &) override {}
        Status grab() override { return Done{}; }
        Status reelect() override { return Done{}; }

        /// That entry, counted from now, is not confirmed, and no later one is taken; 0: none. `isStored`: the next leader has it.
        void loseQuorumAt(int entry, bool isStored);
        /// kNever while it has a quorum.
        Mono deposed() const { return m_deposed; }
        /// The tables in which a follower differs once it has caught up, with their last rows.
        QStringList differences();

    private:
        Outcome propose(const StoreCommand &command);

        MemoryGroup &m_group;
        TempStore &m_store;
        ReplicatedStore m_machine;
        const Clock &m_clock;
        const Node m_self;
        std::atomic<bool> m_hasStoredLead = false;
        QSet<InstanceKey> m_listed; ///< used by renew() alone
        const std::shared_ptr<const std::atomic<bool>> m_killed;
        std::atomic<Mono> m_deposed{kNever};
        int m_entriesLeft = 0; ///< under the group's mutex, as the next
        bool m_isLastStored = false;
    };

    MemoryGroup();
    /// The former leader becomes a follower. Returns the store of the next leader, which has caught up.
    std::unique_ptr<MemoryRemains> elect(const MemoryRemains &former);
    /// A follower gets an empty store, and a snapshot.
    void replaceDisk();

    std::atomic<Duration> roundTrip{}; ///< how long a commit waits for the majority

private:
    struct Follower final : ReplicatedLog {
        explicit Follower(const QString &left = {}) : store(left) { store.db().replicateBy(*this); }
        Outcome commit(const StoreCommand & /*command*/) override
        {
            return {Outcome::State::Unknown, QStringLiteral("this node does not lead"), {}, false};
        }
        Outcome commitWhileLeading(const StoreCommand &command) override { return commit(command); }
        Status append(const StoreCommand &command) override
        {
            return Error{ErrorCode::Forbidden, commit(command).message};
        }
        bool leads() const override { return false; }
        Wall now() const override { return {}; }

        TempStore store;
        ReplicatedStore machine{store.db(), store.folder.path()};
    };
    void catchUp(Follower &follower);

    std::mutex m_mutex;
    QByteArrayList m_entries;
    std::deque<std::unique_ptr<Follower>> m_followers; ///< the first one leads next
};

} // namespace baton::test
