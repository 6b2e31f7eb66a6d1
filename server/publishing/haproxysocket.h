// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"

#include <QStringList>

namespace baton {

/// A row of `show servers state`.
struct HaProxyServer {
    QString name;
    InstanceKey address;
    int adminState = 0; ///< HAProxy's SRV_ADMF_* bits

    bool isDrained() const { return (adminState & 0x08) != 0; }
    /// SRV_ADMF_HMAINT (0x40) only says that the FQDN was set.
    bool isInMaintenance() const { return (adminState & 0x23) != 0; }
};

/// HAProxy's runtime API. Every function blocks, on a connection of its own.
class HaProxySocket
{
public:
    /// Its master socket or a stats socket: a path, or `host:port`.
    explicit HaProxySocket(QString address) : m_address(std::move(address)) {}

    /// The prefixes by which the master socket passes a command on. A stats socket has none.
    struct Workers {
        QString current;
        QStringList old; ///< from before a reload
    };
    Result<QString> ask(const QString &line) const;
    Result<Workers> workers() const;
    /// NotFound, with HAProxy's response, if it has no such backend.
    Result<QList<HaProxyServer>> servers(const QString &worker, const QString &backend) const;
    /// Ends the sessions of `backend/server` one by one, because an old worker refuses every command on a server with "Proxy is disabled".
    Status endSessions(const QString &worker, const QString &server) const;
    Status shutDown(const QString &worker, const QStringList &sessionIds) const;
    /// Lets baton.lua save the address of `backend/server`, or which servers of `backend` are drained. Without a name, it only checks that
    /// it could. False if the script is not loaded.
    Result<bool> save(const QString &worker, const QString &name) const;

private:
    QString m_address;
};

} // namespace baton
