// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// With a shorter semi-sync timeout, a master may fall back to asynchronous replication unnoticed.
constexpr quint64 kLosslessTimeoutMs = 3'600'000;

/// Whether the master commits nothing before a replica has acknowledged it.
bool hasLosslessSettings(const Server &master);

struct LossReason {
    QStringView rule; ///< the doctor's rule that reports the same, if there is one
    QString text;
};
LossReason lossReasonOf(const Cluster &cluster, const Server &master);

/// Why a failover of this master can lose acknowledged writes; empty when semi-sync rules that out.
QString whyWritesMayBeLost(const Cluster &cluster, const Server &master);

} // namespace baton
