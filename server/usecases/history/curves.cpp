// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/history/curves.h"

#include <cmath>
#include <map>
#include <numeric>

namespace baton {

static void raiseTo(qfloat16 &highest, float value)
{
    highest = qfloat16(std::fmax(float(highest), std::min(value, float(std::numeric_limits<qfloat16>::max()))));
}

static float peakOf(const QList<float> &values)
{
    return std::accumulate(values.cbegin(), values.cend(), -1.0F, [](float a, float b) { return std::fmax(a, b); });
}

void Curves::note(const FleetSnapshot &fleet, Mono now)
{
    const std::lock_guard lock(m_mutex);
    const qint64 period = now.time_since_epoch() / kPeriod;
    if (const qint64 passed = period - std::exchange(m_period, period).value_or(period); passed > 0) {
        m_samples.removeIf([&fleet](const auto &one) { return !fleet.servers.contains(one.key()); });
        for (QList<Sample> &samples : m_samples) {
            const qsizetype more = std::min<qint64>(passed, kPeriods);
            samples.remove(0, std::max<qsizetype>(0, samples.size() + more - kPeriods));
            samples.insert(samples.size(), more, Sample());
        }
    }
    for (const ServerPtr &server : fleet.servers) {
        if (!server->observation.valid())
            continue;
        QList<Sample> &samples = m_samples[server->key()];
        if (samples.isEmpty())
            samples << Sample();
        raiseTo(samples.last().answerMs, std::chrono::duration<float, std::milli>(server->observation.latency).count());
        const Instance &instance = server->instance;
        if (instance.isReplica() && instance.lagSeconds)
            raiseTo(samples.last().lagSeconds,
                    float(std::max<qint64>(0, *instance.lagSeconds - instance.replication.sqlDelay)));
    }
}

QList<Curve> Curves::of(const QList<InstanceKey> &keys, qsizetype most) const
{
    std::unique_lock lock(m_mutex);
    const auto all = m_samples;
    lock.unlock();
    std::multimap<std::pair<float, float>, Curve, std::greater<>> highest;
    for (const InstanceKey &key : keys) {
        Curve curve{key, {}, {}};
        for (const Sample &sample : all.value(key)) {
            curve.lagSeconds << float(sample.lagSeconds);
            curve.answerMs << float(sample.answerMs);
        }
        highest.emplace(std::pair(peakOf(curve.lagSeconds), peakOf(curve.answerMs)), curve);
        if (qsizetype(highest.size()) > most)
            highest.erase(std::prev(highest.end()));
    }
    QList<Curve> curves;
    for (const auto &[peaks, curve] : highest)
        curves << curve;
    std::sort(curves.begin(), curves.end(), [](const Curve &a, const Curve &b) { return a.key < b.key; });
    return curves;
}

} // namespace baton
