// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <QFloat16>
#include <mutex>

namespace baton {

/// The lag and the time of answer of one server: the highest values of each period, oldest first. NaN: not known then.
struct Curve {
    InstanceKey key;
    QList<float> lagSeconds, answerMs;
};

/// The curves of all servers over the last hours. They are kept in memory only. Any thread.
class Curves
{
public:
    static constexpr Duration kPeriod = 30s;
    static constexpr qsizetype kPeriods = 720;

    /// Every second.
    void note(const FleetSnapshot &fleet, Mono now);
    /// Of these servers, the `most` with the highest lag, then with the slowest answer. Each curve ends with the present period.
    QList<Curve> of(const QList<InstanceKey> &keys, qsizetype most) const;

private:
    /// Half precision, because there may be millions.
    struct Sample {
        qfloat16 lagSeconds = std::numeric_limits<qfloat16>::quiet_NaN(), answerMs = lagSeconds;
    };

    mutable std::mutex m_mutex;
    QHash<InstanceKey, QList<Sample>> m_samples;
    std::optional<qint64> m_period; ///< the number of the present one
};

} // namespace baton
