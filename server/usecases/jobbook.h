// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/jobs/jobsteps.h"
#include "model/planning/plan/plan.h"
#include "server/core/mailbox.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/tables/audittable.h"

#include <atomic>

namespace baton {

class Session;

/// The jobs in the backend. Only the leader writes them, so it keeps them in memory. Any thread; functions block unless they say otherwise.
class JobBook
{
public:
    /// The oldest job that has ended makes room for a new one.
    static constexpr qsizetype kMostJobs = 200;

    struct Parts {
        const Clock &clock;
        Database &database;
        DecisionLog &decisions;
        AuditTable &audit;
        QString nodeHost;
        std::function<FleetPtr()> fleet;
        std::function<bool()> leads;
        std::function<Result<Plan>(const ChangeOrder &)> previewChange{};
        std::function<std::unique_ptr<Session>(const InstanceKey &)> connect{}; ///< for previews
    };
    JobBook(Parts parts, const JobRules &rules);
    void reconfigure(const JobRules &rules) { m_rules.set(std::make_shared<const JobRules>(rules)); }
    std::shared_ptr<const JobRules> rules() const { return m_rules.get(); }

    /// Once a second: reads the jobs when this node has become the leader, and forgets them when it is not.
    void follow(bool leads);
    /// As this leader has them; null on other nodes. Does not wait.
    std::shared_ptr<const QList<Job>> held() const { return m_held.get(); }
    /// Newest first, on any node.
    Result<QList<Job>> list();
    Result<Job> find(qint64 id);

    /// A job without an id.
    Result<Job> preview(const JobOrder &order) const;
    /// `confirmed`: the hash of a previewed plan, or empty. A repeated request id gives the job that it has made.
    Result<Job> submit(const JobOrder &order, const QString &confirmed);
    Result<Job> control(qint64 id, JobControl control, const QString &by);
    /// Stores what `change` makes of the job's present state.
    Result<Job> update(qint64 id, const std::function<Result<Job>(const Job &)> &change);
    void audit(const Job &job, const InstanceKey &server, const QString &text);

private:
    /// By their key in the backend.
    using Rows = QMap<QString, Job>;
    Result<Rows> read();
    Status load();
    Result<QString> freeKey(qint64 id) const;
    Result<Job> store(const QString &key, Job job);

    const Parts m_parts;
    Published<JobRules> m_rules;
    Published<QList<Job>> m_held{nullptr}; ///< null: m_rows may be out of date
    std::mutex m_mutex;                    ///< guards m_rows, and is held while they are written
    Rows m_rows;
    Mono m_nextRead = kNever; ///< Retention deletes old jobs in the backend
};

/// The id of an active job with the same cluster or servers; 0 if there is none.
qint64 otherActiveJob(const QList<Job> &jobs, const Job &job);

} // namespace baton
