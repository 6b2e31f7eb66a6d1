// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/drains/drainorder.h"
#include "model/jobs/jobplanning.h"
#include "model/planning/plan/plan.h"
#include "server/core/mailbox.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/tables/audittable.h"

namespace baton {

/// The drains in the backend. Only the leader writes them, so it keeps them in memory, with its verdict on each. Any thread; functions
/// block unless they say otherwise.
class DrainBook
{
public:
    static constexpr qsizetype kMostDrains = 200;

    struct Parts {
        const Clock &clock;
        Database &database;
        DecisionLog &decisions;
        AuditTable &audit;
        QString nodeHost;
        std::function<FleetPtr()> fleet;
        std::function<bool()> leads;
        std::function<std::shared_ptr<const JobRules>()> rules;
        std::function<BatonHosts()> batonHosts;
        std::function<Result<Plan>(const ChangeOrder &)> previewChange;
    };
    explicit DrainBook(Parts parts) : m_parts(std::move(parts)) {}

    /// Once a second: reads the drains when this node has become the leader, and forgets them when it is not.
    void follow(bool leads);
    /// As this leader has them, the oldest first; empty on other nodes. Does not wait.
    QList<DrainStatus> held() const;
    /// The same, but an error on other nodes. It includes those that have ended within the last hour.
    Result<QList<DrainStatus>> list();

    /// See drainPreviewJson(). `ordered` has the selection as it was typed.
    Result<QJsonObject> preview(const Drain &ordered);
    /// Ordering a drain again lets it go on after a stop, and renews its consents. `confirmed`: the hash of a preview, or empty.
    Result<DrainStatus> submit(const Drain &ordered, bool allowsUnprotected, const QString &confirmed);
    /// Ends the drain of `owner`. Without one, it ends that of `by`, or else the only one. A repetition gives the same drain again.
    Result<DrainStatus> undrain(const DrainSelection &typed, const QString &by, bool isPreview,
                                const QString &owner = {});
    /// Stores what `change` makes of the drains. It must not add or remove any.
    Status update(const std::function<void(QList<DrainStatus> &)> &change);

private:
    Status load();
    Result<DrainStatus> plan(Drain ordered) const;
    void addWarningsOfServers(DrainedCluster &cluster) const;
    Result<qsizetype> indexToUndrain(const DrainSelection &typed, const QString &by, const QString &owner) const;
    Status store(const QList<DrainStatus> &drains);
    void audit(const Drain &drain, const QString &type, const QString &text);

    const Parts m_parts;
    Published<QList<DrainStatus>> m_held{nullptr}; ///< null: m_drains may be out of date
    std::mutex m_mutex;                            ///< guards m_drains, and is held while they are written
    QList<DrainStatus> m_drains;
};

QList<Drain> storedPartsOf(const QList<DrainStatus> &drains);

} // namespace baton
