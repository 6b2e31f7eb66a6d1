// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/measures.h"

#include <algorithm>
#include <tuple>

namespace baton {

/// Recoveries that have begun and not ended. The counters change while they are read one by one, so the difference may be below
/// zero.
static qint64 pendingRecoveries(const Counters &counters)
{
    qint64 pending = 0;
    for (const auto &[start, success, fail] :
         {std::tuple{Counter::MasterStart, Counter::MasterSuccess, Counter::MasterFail},
          std::tuple{Counter::CoMasterStart, Counter::CoMasterSuccess, Counter::CoMasterFail},
          std::tuple{Counter::IntermediateMasterStart, Counter::IntermediateMasterSuccess,
                     Counter::IntermediateMasterFail},
          std::tuple{Counter::GroupMemberStart, Counter::GroupMemberSuccess, Counter::GroupMemberFail}})
        pending += counters.value(start) - counters.value(success) - counters.value(fail);
    return std::max<qint64>(0, pending);
}

QList<Measure> measuresOf(const Metrics &metrics, const NodeFacts &node, Wall now)
{
    const QList<QueueSample> queue = metrics.queue.since(now - std::chrono::seconds(5));
    QList<Measure> measures{
        {QStringLiteral("discoveries.queue_length"), queue.isEmpty() ? 0 : queue.last().queued},
        {QStringLiteral("discoveries.recent_count"), metrics.discoveries.since(now - std::chrono::hours(1)).size()},
        {QStringLiteral("elect.is_elected"), node.isLeader},
        {QStringLiteral("health.is_healthy"), node.healthy},
        {QStringLiteral("raft.is_healthy"), node.isRaft && node.healthy && node.noQuorum.isEmpty()},
        {QStringLiteral("raft.is_leader"), node.isRaft && node.isLeader},
        {QStringLiteral("recover.clusters_not_ready"), metrics.clustersNotReady.load()},
        {QStringLiteral("recover.pending"), pendingRecoveries(metrics.counters)},
    };
    for (size_t i = 0; i < kCounterNames.size(); ++i)
        measures.append({QString::fromLatin1(kCounterNames[i].data()), metrics.counters.value(Counter(i)), true});
    std::sort(measures.begin(), measures.end(), [](const Measure &a, const Measure &b) { return a.name < b.name; });
    return measures;
}

} // namespace baton
