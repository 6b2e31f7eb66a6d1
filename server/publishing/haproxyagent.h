// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"

#include <QTcpServer>
#include <functional>

namespace baton {

/// Answers HAProxy's agent checks: a connection names a cluster and a server in one line (`agent-send`), and gets `up` or `down`. Lives on the main
/// thread and never waits.
class HaProxyAgent
{
public:
    /// Whether a cluster's writes, or its reads, are to go to a server. Nothing: HAProxy is told to leave the server as it is.
    using HasRole = std::function<std::optional<bool>(const QString &cluster, const InstanceKey &)>;
    HaProxyAgent(int defaultPort, HasRole isMaster, HasRole isReader = {});

    /// `address`: HAProxyAgentAddress.
    Status listen(const QString &address);
    quint16 port() const { return m_server.serverPort(); }

private:
    void accept();
    void answer(QTcpSocket &socket) const;

    const int m_defaultPort;
    const HasRole m_isMaster, m_isReader;
    QTcpServer m_server;
};

} // namespace baton
