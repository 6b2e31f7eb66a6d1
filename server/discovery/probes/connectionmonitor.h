// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"

#include <QHash>
#include <chrono>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

namespace baton {

/// Watches connections, in use or not: a server that dies closes them, and that is noticed here at once instead of at the next poll. Calls
/// `lost` with the key of a server that closed its connection, on its own thread, once for each watch().
class ConnectionMonitor
{
public:
    explicit ConnectionMonitor(std::function<void(const InstanceKey &)> lost);
    ~ConnectionMonitor();
    ConnectionMonitor(const ConnectionMonitor &) = delete;
    ConnectionMonitor &operator=(const ConnectionMonitor &) = delete;

    /// Begins to watch a server's connection instead of its former one, until it is closed on either side; a negative socket: none.
    /// From any thread.
    void watch(const InstanceKey &key, int socket);
    /// Ends it, whether the connection is still open or not. From any thread.
    void unwatch(const InstanceKey &key) { watch(key, -1); }

private:
    void run();

    const std::function<void(const InstanceKey &)> m_lost;
    int m_epoll = -1;
    int m_wake = -1;
    std::mutex m_mutex;
    // Connections are numbered: the next one to be opened may get a closed one's descriptor.
    quint64 m_last = 0;
    QHash<InstanceKey, quint64> m_numbers;
    QHash<quint64, InstanceKey> m_keys;
    std::thread m_thread;
};

/// Which connection of a server the monitor watches, and what its end means while a worker may be using it.
class WatchedConnection
{
public:
    /// When a connection was made, which names it; nothing: there is none.
    using Opened = std::optional<std::chrono::steady_clock::time_point>;
    enum class Next {
        Nothing,
        Watch, ///< it is another one than before
        Lost,  ///< it ended after the answer that came over it
    };
    /// The monitor reported that the connection ended. Returns whether to probe the server for that now: not while a worker uses the
    /// connection, since it may notice by itself.
    bool ended(bool inUse)
    {
        m_ended = inUse;
        return !inUse;
    }
    /// A worker gives back the connection that was made at `opened`.
    Next returned(Opened opened)
    {
        const bool ended = std::exchange(m_ended, false);
        if (std::exchange(m_watched, opened) != opened)
            return Next::Watch;
        return ended && opened ? Next::Lost : Next::Nothing;
    }

private:
    Opened m_watched;
    bool m_ended = false;
};

} // namespace baton
