// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// The tag that takes a server out of the readers.
constexpr QStringView kDrainedTag = u"baton-drained";

/// By the name that a cluster is published under; each list is ordered and not empty.
using Readers = QMap<QString, QList<InstanceKey>>;

struct ReaderRules {
    qint64 mostLagSeconds = 0;
    bool fallsBackToMaster = true; ///< otherwise the best replica is kept
};

/// Whether it is no reader however healthy it is.
bool isExcludedFromReads(const Cluster &cluster, const Server &server, const ReaderRules &rules);

/// Chooses the servers of one cluster that applications read from. A replica leaves and returns after the same delays as for
/// `replica.lost`, but at once when an operator takes it out or puts it back.
class ReaderChoice
{
public:
    /// To be called about once a second. `before`: the published readers, empty at first. The result is empty only if `before` is, and the
    /// cluster has not been probed.
    QList<InstanceKey> choose(const FleetSnapshot &fleet, const InstanceKey &master, const QList<InstanceKey> &before,
                              const ReaderRules &rules, Mono now);

private:
    struct Condition {
        bool isExcluded = false; ///< by downtime, a drain, the tag, filters or a delay
        bool isHealthy = false;
        Mono since = kNever;
    };
    Condition conditionOf(const Cluster &cluster, const Server &server, bool isFirst, const ReaderRules &rules,
                          Mono now) const;

    QHash<InstanceKey, Condition> m_conditions;
};

} // namespace baton
