// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/drains/drainround.h"
#include "server/core/workerpool.h"
#include "server/usecases/drainbook.h"
#include "server/usecases/ports.h"

namespace baton {

class Marking;

/// On the leader, judges each drain once a second, keeps the tags of its servers, and carries out its actions.
class DrainRunner
{
public:
    /// Callable from any thread.
    struct Parts {
        const Clock &clock;
        DrainBook &book;
        ChangesByHand &changes;
        Marking &marking;
        DecisionLog &decisions;
        QString nodeHost;
        std::function<FleetPtr()> fleet;
        std::function<std::shared_ptr<const JobRules>()> rules;
        /// Adds all that this class does not know itself.
        std::function<Status(DrainView &)> complete;
        std::function<void(const QList<InstanceKey> &)> lookAgain; ///< probes them, and waits for the results
        std::function<void()> showTags;                            ///< returns when the fleet has the stored ones
        std::function<Status(const QString &member)> handOver;
        std::function<void(const QList<DrainStatus> &)> tellPublisher; ///< at each tick, with those that have not ended
    };
    explicit DrainRunner(Parts parts) : m_parts(std::move(parts)) {}

    /// Once a second. Any thread; may wait for the backend, but not for an action.
    void tick(bool leads);
    /// When this node has begun or ceased to lead, which no tick may see. Any thread; does not wait.
    void noteLeaderChange();
    /// Begins nothing more.
    void beginStopping() { m_isStopping = true; }
    /// After beginStopping(): waits for the actions that run.
    void stop() { m_pool.stop(); }

private:
    struct Refusal {
        QString why;
        Mono until;
    };
    void runRound();
    void addOwnKnowledge(DrainView &view);
    Status storeTags();
    void begin(const DrainAction &action);
    Status carryOut(const DrainAction &action);
    Status move(const DrainAction &action);
    Status stopAcknowledging(const InstanceKey &key);
    Status restoreSemiSync(const InstanceKey &key);

    const Parts m_parts;
    std::atomic<Mono> m_leadsSince{m_parts.clock.now()};
    std::atomic<bool> m_isStopping{false};
    std::atomic<bool> m_isInRound{false};
    std::mutex m_mutex;                                   ///< guards the next three
    QSet<InstanceKey> m_busy;                             ///< the servers of the actions that run
    QHash<InstanceKey, Refusal> m_refusals;               ///< the action is tried again when this has expired
    WorkerPool m_pool{2 * Drain::kMostParallel, "drain"}; ///< last: its work uses everything above
};

} // namespace baton
