// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/topology/instancekey.h"
#include "server/core/counters.h"

#include <QList>
#include <atomic>
#include <deque>
#include <mutex>

namespace baton {

/// One finished probe, as `discovery-metrics-raw` tells it.
struct DiscoverySample {
    Wall at;
    InstanceKey key;
    Duration total = Duration::zero();    ///< from the moment the probe was due
    Duration backend = Duration::zero();  ///< spent waiting for the backend: none, since rows are written later
    Duration instance = Duration::zero(); ///< spent talking to the server
    QString error;                        ///< empty for a probe that was answered
};

/// The load of discovery, sampled once a second.
struct QueueSample {
    Wall at;
    int active = 0; ///< probes under way
    int queued = 0; ///< probes that are due and wait for a worker
};

/// One statement or transaction on the backend.
struct BackendSample {
    Wall at;
    Duration wait = Duration::zero(); ///< for the connection
    Duration execute = Duration::zero();
    QString error;
};

/// One batch of observations written.
struct FlushSample {
    Wall at;
    int instances = 0;
    Duration wait = Duration::zero(); ///< of the oldest observation in it
    Duration write = Duration::zero();
};

/// The newest samples: at most `most` of them, and none older than `keep`. Any thread.
template<typename Sample>
class SampleRing
{
public:
    explicit SampleRing(Duration keep = 120s, size_t most = 200'000) : m_keep(keep), m_most(most) {}
    /// Samples beyond the new limits are dropped when the next one is added.
    void configure(Duration keep, size_t most)
    {
        const std::lock_guard lock(m_mutex);
        m_keep = keep;
        m_most = most;
    }
    void add(Sample sample)
    {
        const std::lock_guard lock(m_mutex);
        while (!m_samples.empty() && (m_samples.size() >= m_most || m_samples.front().at < sample.at - m_keep))
            m_samples.pop_front();
        m_samples.push_back(std::move(sample));
    }
    /// Samples taken at `from` or later, oldest first.
    QList<Sample> since(Wall from) const
    {
        const std::lock_guard lock(m_mutex);
        QList<Sample> list;
        for (const Sample &sample : m_samples) {
            if (sample.at >= from)
                list.append(sample);
        }
        return list;
    }

private:
    mutable std::mutex m_mutex;
    Duration m_keep;
    size_t m_most;
    std::deque<Sample> m_samples;
};

/// Completed rounds of the service's loops. A count that stands still shows which loop is stalled.
struct Rounds {
    std::atomic<qint64> analysis{0}; ///< of the observed servers
    std::atomic<qint64> jobs{0};     ///< background jobs, after the backend has been read
    std::atomic<qint64> store{0};    ///< all observations from before the round are in the backend
};

/// What the service measures of itself. One object per process, passed; readers are the metrics routes.
struct Metrics {
    std::atomic<qint64> clustersNotReady{0}; ///< clusters in which no server would replace a dead master
    SampleRing<DiscoverySample> discoveries;
    SampleRing<QueueSample> queue;
    SampleRing<BackendSample> backend;
    SampleRing<FlushSample> flushes;
    Counters counters;
    Rounds rounds;
};

/// Mean, median, 95th percentile and maximum of a list of numbers; all 0 for an empty list.
struct Distribution {
    double mean = 0, median = 0, p95 = 0, max = 0;
};
Distribution distributionOf(QList<double> values);

/// AggregatedDiscoveryMetrics of the wire.
struct DiscoverySummary {
    Wall firstSeen, lastSeen;
    int distinctKeys = 0, distinctOkKeys = 0, distinctFailedKeys = 0;
    int failed = 0, all = 0;
    Distribution total, backend, instance; ///< of probes that were answered, in seconds
    Distribution failedTotal, failedBackend, failedInstance;
};
DiscoverySummary summaryOf(const QList<DiscoverySample> &samples);

/// AggregatedQueueMetrics. The least value is 9e9 without samples (upstream's).
struct QueueSummary {
    double activeMin = 9e9, queuedMin = 9e9;
    Distribution active, queued;
};
QueueSummary summaryOf(const QList<QueueSample> &samples);

/// AggregatedQueryMetrics, in seconds.
struct BackendSummary {
    int count = 0;
    Distribution execute, wait;
};
BackendSummary summaryOf(const QList<BackendSample> &samples);

/// AggregatedWriteBufferMetric without the two settings it repeats, in seconds.
struct FlushSummary {
    int countInstances = 0;
    Distribution instances, wait, write;
};
FlushSummary summaryOf(const QList<FlushSample> &samples);

} // namespace baton
