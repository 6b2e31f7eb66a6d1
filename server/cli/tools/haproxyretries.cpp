// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/haproxyretries.h"

#include "server/mysql/connection/portprobe.h"

#include <QElapsedTimer>

#include <future>

namespace baton {

static constexpr Duration kShortestTimeout = 50ms;

/// The shorter of two attempts, because one may lose a packet. Zero if both fail.
static Duration connectTime(const InstanceKey &server)
{
    constexpr Duration kLimit = 2s;
    PortProbe port(server);
    Duration shortest = Duration::max();
    for (int attempt = 0; attempt < 2; ++attempt) {
        QElapsedTimer timer;
        timer.start();
        if (port.tryConnect(kLimit))
            shortest = std::min<Duration>(shortest, std::chrono::milliseconds(timer.elapsed()));
    }
    return shortest == Duration::max() ? Duration::zero() : shortest;
}

Duration longestConnectTime(const Cluster &cluster)
{
    std::vector<std::future<Duration>> times;
    for (const ServerPtr &server : cluster.servers) {
        if (server->observation.latency > kShortestTimeout / 2)
            times.push_back(std::async(std::launch::async, connectTime, server->key()));
    }
    Duration longest{};
    for (std::future<Duration> &time : times)
        longest = std::max(longest, time.get());
    return longest;
}

QString haProxyRetries(Duration connectTime)
{
    constexpr Duration kWait = 10s;
    constexpr Duration kLongestPause = 1s; // of HAProxy, whatever the timeout
    const Duration timeout = (2 * connectTime / kShortestTimeout + 1) * kShortestTimeout;
    return QStringLiteral("  retries %1\n  timeout connect %2ms\n")
        .arg(kWait / std::min(timeout, kLongestPause))
        .arg(timeout / 1ms);
}

} // namespace baton
