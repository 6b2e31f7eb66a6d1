// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/background/checks/assessmentkeeper.h"
#include "server/background/checks/readinesskeeper.h"
#include "server/discovery/watch.h"
#include "server/recovery/failuremonitor.h"
#include "server/store/tables/instancetable.h"
#include "server/store/writebehind.h"
#include "server/usecases/ports.h"

namespace baton {

/// The fleet and its analysis as the use cases see them.
class WatchedFleet final : public FleetView, public Discovery
{
public:
    /// Tells other nodes of a server that was discovered and stored; on the store's thread.
    using Share = std::function<Status(const InstanceKey &)>;
    using DrainProblems = std::function<QHash<QString, QList<ClusterProblem>>()>;
    using FailingRepairs = std::function<QHash<InstanceKey, QString>()>;
    WatchedFleet(Watch &watch, const FailureMonitor &monitor, const ReadinessKeeper &readiness,
                 const AssessmentKeeper &assessments, const PublishingView &publisher, DrainProblems drainProblems,
                 FailingRepairs failingRepairs, WriteBehind &store, InstanceTable &instances, Share share = {})
        : m_watch(watch)
        , m_monitor(monitor)
        , m_readiness(readiness)
        , m_assessments(assessments)
        , m_publisher(publisher)
        , m_drainProblems(std::move(drainProblems))
        , m_failingRepairs(std::move(failingRepairs))
        , m_store(store)
        , m_instances(instances)
        , m_share(std::move(share))
    {
    }
    FleetPtr fleet() const override { return m_watch.fleet(); }
    QList<FindingView> findings(const QString &clusterName) const override { return m_monitor.findings(clusterName); }
    QList<Readiness> readiness() const override { return m_readiness.all(); }
    QList<Assessment> assessments() const override { return m_assessments.all(); }
    QList<DestinationState> destinations() const override { return m_publisher.publishing().destinations; }
    QHash<QString, QList<ClusterProblem>> drainProblems() const override { return m_drainProblems(); }
    QHash<InstanceKey, QString> failingRepairs() const override { return m_failingRepairs(); }
    void discover(const InstanceKey &key, std::function<void(Result<ServerPtr>)> done) override
    {
        m_watch.discover(key, [this, done = std::move(done)](const Result<ServerPtr> &found) { keep(found, done); });
    }

private:
    /// A discovered server is reported only once it is stored, so that a crash does not forget it.
    void keep(const Result<ServerPtr> &found, const std::function<void(Result<ServerPtr>)> &done);

    Watch &m_watch;
    const FailureMonitor &m_monitor;
    const ReadinessKeeper &m_readiness;
    const AssessmentKeeper &m_assessments;
    const PublishingView &m_publisher;
    const DrainProblems m_drainProblems;
    const FailingRepairs m_failingRepairs;
    WriteBehind &m_store;
    InstanceTable &m_instances;
    const Share m_share;
};

} // namespace baton
