// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <sys/socket.h>

namespace baton {

/// The IP address at which a server was last reached. It tells a host that is gone, such as a stopped container, from a DNS fault.
class LastAddress
{
public:
    enum class Reply { Unknown, Accepts, Refuses, Silent };

    void remember(int connectedSocket);
    /// For an address that another connection, or an earlier process, has found.
    void remember(const QString &address, int port);
    /// Empty when there is none.
    const QString &text() const { return m_text; }
    /// What becomes of a connection there. Sends no data, and blocks for a moment.
    Reply tryConnect() const;

private:
    sockaddr_storage m_address{};
    socklen_t m_size = 0;
    int m_roundTripMs = 0;
    QString m_text;
};

} // namespace baton
