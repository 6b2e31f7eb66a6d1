// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/durabilitypolicy.h"
#include "model/policy.h"
#include "model/topology/fleet.h"

namespace baton {

enum class ProtectionState { Protected, Alone, NotProtected };

/// `protected`, `alone`, `not-protected`
QString toString(ProtectionState state);

/// Whether the guarantee holds for a cluster now.
struct Protection {
    DurabilityPolicy configured = DurabilityPolicy::Unmanaged;
    DurabilityPolicy policy = DurabilityPolicy::Unmanaged; ///< in effect
    ProtectionState state = ProtectionState::NotProtected;
    QString reason{}; ///< a code that scripts may read; empty while it is protected
    QString why{};    ///< the same as a clause
    QString remedy{}; ///< empty if Baton ends that by itself, or nothing can
    QList<InstanceKey> acknowledgers{};
    bool survivesDataCenter = false; ///< it is protected, and only replicas in other data centres acknowledge

    bool operator==(const Protection &) const = default;
};

Protection protectionOf(const Cluster &cluster, const Server &master, const Policy &policy);

} // namespace baton
