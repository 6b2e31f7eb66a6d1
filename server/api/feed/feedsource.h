// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/api/feed/feedhub.h"
#include "server/api/feed/recoveryboard.h"
#include "server/api/format/fragments.h"
#include "server/usecases/clusters.h"

namespace baton {

/// The feed's messages, made from what the service can see (resources/docs/reference/api.md).
class FeedMessages final : public FeedSource
{
public:
    FeedMessages(const FleetView &fleet, const NodeView &node, const Clusters &clusters, const RecoveryBoard &board,
                 Fragments &fragments, std::function<const WireContext &()> context)
        : m_fleet(fleet)
        , m_node(node)
        , m_clusters(clusters)
        , m_board(board)
        , m_fragments(fragments)
        , m_context(std::move(context))
    {
    }

    QByteArray snapshot(bool isSummary) const override;
    QByteArray change(const Event &event) const override;
    /// What a summary leaves out of that cluster, as a JSON object.
    QByteArray detailsOf(const QString &clusterName) const;

private:
    void writeServer(JsonWriter &out, const ServerPtr &server) const;
    void writeCluster(JsonWriter &out, const Cluster &cluster) const;

    const FleetView &m_fleet;
    const NodeView &m_node;
    const Clusters &m_clusters;
    const RecoveryBoard &m_board;
    Fragments &m_fragments;
    const std::function<const WireContext &()> m_context;
};

} // namespace baton
