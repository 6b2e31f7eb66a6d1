// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/api/edge/http.h"
#include "server/usecases/ports.h"

#include <QObject>
#include <QUrl>

namespace baton {

class RaftLeadership;

/// Passes requests on to the raft leader, and its answers back. While the nodes elect one, a request waits for it. Main thread.
class LeaderProxy
{
public:
    /// All three outlive the proxy.
    LeaderProxy(const RaftLeadership &raft, const NodeView &node, const Clock &clock)
        : m_raft(raft)
        , m_node(node)
        , m_clock(clock)
    {
    }

    /// Calls `here` if this node leads, or for a read that no leader answers. A write is sent once, unless it certainly was not begun.
    void route(const HttpRequest &request, bool writes, const Responder &responder, std::function<void()> here);

private:
    struct Routed;
    void attempt(const std::shared_ptr<Routed> &routed);
    void tryAgain(const std::shared_ptr<Routed> &routed, const QString &why);
    void forward(const std::shared_ptr<Routed> &routed, const QString &leader, const QUrl &url);
    void conclude(const std::shared_ptr<Routed> &routed, const QString &leader, bool wasSent,
                  const Result<HttpReply> &reply);

    const RaftLeadership &m_raft;
    const NodeView &m_node;
    const Clock &m_clock;
    QObject m_connections; ///< the parent of sockets and timers
};

} // namespace baton
