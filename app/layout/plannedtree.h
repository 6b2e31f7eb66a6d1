// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/state/facts.h"

namespace baton {

/// A cluster's tree as a plan will leave it.
class PlannedTree
{
public:
    PlannedTree() = default;
    /// `servers` is a preview's `afterwards.servers`. The tree is empty if the plan moves no server of the cluster.
    PlannedTree(const QVariantList &servers, const FleetState &state, const QString &cluster);

    bool isEmpty() const { return m_servers.isEmpty(); }
    /// The servers that will be in it.
    QList<InstanceKey> keys() const { return m_servers.keys(); }
    /// Whether every server already has its planned source.
    bool isReached() const { return m_isReached; }
    /// The source that a server will have; invalid for none.
    InstanceKey sourceOf(const KnownServer &known) const;
    /// `source` (it gets another one), `master` (it becomes the master), `leaves` (the tree), or empty.
    QString moveOf(const InstanceKey &key) const;
    /// The facts of a server afterwards. The service grades no future server, so those in the tree have no verdict.
    ServerFacts foreseen(ServerFacts facts) const;

private:
    struct Planned {
        InstanceKey source;
        bool isRoot = false, readOnly = false, moved = false;
    };
    QHash<InstanceKey, Planned> m_servers;
    QSet<InstanceKey> m_sources, m_leaving;
    bool m_isReached = true;
};

/// The server that it replicates from now; invalid for none.
InstanceKey presentSourceOf(const KnownServer &known);

} // namespace baton
