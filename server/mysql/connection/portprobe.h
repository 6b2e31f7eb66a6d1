// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/topology/instancekey.h"

#include <sys/socket.h>
#include <vector>

namespace baton {

/// Tells whether a server's port accepts connections. For one thread.
class PortProbe
{
public:
    explicit PortProbe(InstanceKey key) : m_key(std::move(key)) {}
    ~PortProbe() { leave(); }
    PortProbe(const PortProbe &) = delete;
    PortProbe &operator=(const PortProbe &) = delete;

    /// Begins one more attempt to connect, and tells whether this or one of the last few before it succeeds within
    /// `pause`. A new attempt notices the end of an outage at once, where an older one would learn of it seconds
    /// later. One attempt is kept for a second, in case the server is far away. The name is looked up once a second.
    bool tryConnect(Duration pause);

private:
    using Steady = std::chrono::steady_clock;
    struct Attempt {
        int socket = -1;
        Steady::time_point begun;
    };
    struct Address {
        sockaddr_storage place{};
        socklen_t size = 0;
    };
    void lookUp();
    bool begin();
    bool listen(Duration pause);
    void leave();

    const InstanceKey m_key;
    std::vector<Address> m_addresses;
    size_t m_turn = 0; ///< addresses take turns: a name may have several, and the server listens on one
    Steady::time_point m_lookedUp;
    std::vector<Attempt> m_attempts; ///< oldest first
};

} // namespace baton
