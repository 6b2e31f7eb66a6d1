// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <sys/socket.h>

namespace baton {

/// The IP address at which a server was last reached. It tells a host that is gone, such as a stopped container, from a DNS fault.
class LastAddress
{
public:
    void remember(int connectedSocket);
    /// Whether there is one, and it refuses a connection or has ignored three in a row. Sends no data, and blocks for a moment.
    bool isGone();

private:
    sockaddr_storage m_address{};
    socklen_t m_size = 0;
    int m_roundTripMs = 0;
    int m_timeouts = 0;
};

} // namespace baton
