// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/workerpool.h"
#include "server/mysql/session.h"
#include "server/plans/serverclaims.h"
#include "server/recovery/hooks.h"
#include "server/usecases/jobbook.h"
#include "server/usecases/ports.h"

namespace baton {

class Marking;

/// Carries out the steps of rolling restarts and scheduled switchovers on the leader, one at a time for each job. It claims the
/// server that it restarts, which keeps other changes away; a failover never waits for it.
class JobRunner
{
public:
    /// Callable from any thread.
    struct Parts {
        const Clock &clock;
        JobBook &book;
        ChangesByHand &changes;
        Marking &marking;
        const HookRunner &hooks;
        ServerClaims claims;
        QString nodeHost;
        std::function<FleetPtr()> fleet;
        std::function<void(const QList<InstanceKey> &)> lookAgain; ///< probes them, and waits for the results
        std::function<bool(const InstanceKey &master, const InstanceKey &server)> isDrained;
        std::function<std::unique_ptr<Session>(const InstanceKey &)> connect;
    };
    explicit JobRunner(Parts parts) : m_parts(std::move(parts)) {}

    /// Once a second. Any thread; may wait for the backend, but not for a step.
    void tick(bool leads);
    /// When this node has begun or ceased to lead, which no tick may see. Any thread; does not wait.
    void noteLeaderChange();
    /// Begins nothing more.
    void beginStopping() { m_stoppingSince = m_parts.clock.now(); }
    /// After beginStopping(): waits for the steps that run. A restart hook is killed after a minute.
    void stop() { m_pool.stop(); }

private:
    /// A step that has been carried out.
    struct StepResult {
        JobStep step;
        Status status = Done{};
        bool hasBegun = false; ///< see afterEffect()
        QString hookOutput{};
        QStringList leftUndone{};
    };
    bool isStopping() const { return m_stoppingSince.load() != kNever; }
    Wall wall() const;
    /// True if the next step need not wait for the next tick.
    bool advance(qint64 id);
    Status updateClaim(qint64 id);
    Status updateUnprotectedTag(const Claim &claim, bool isAllowed);
    bool storeResult(qint64 id);
    ChangeEnd carryOut(const JobStep &step, QString &hookOutput);
    Status restart(const Job &job, const InstanceKey &server, QString &hookOutput);
    void closeIfWritable(const Job &job);
    QString whyHookMustStop(const Job &job) const;

    const Parts m_parts;
    std::atomic<Mono> m_leadsSince{m_parts.clock.now()};
    std::atomic<Mono> m_stoppingSince{kNever};
    std::mutex m_mutex;
    QSet<qint64> m_busy;                               ///< guarded by m_mutex
    QHash<qint64, StepResult> m_unstored;              ///< by job, until the backend has it; guarded by m_mutex
    WorkerPool m_pool{int(JobBook::kMostJobs), "job"}; ///< last: its work uses everything above
};

} // namespace baton
