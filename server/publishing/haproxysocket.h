// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/publishing/destination.h"

#include <QStringList>
#include <functional>

namespace baton {

/// A row of `show servers state`.
struct HaProxyServer {
    QString name;
    InstanceKey address;
    int adminState = 0;   ///< HAProxy's SRV_ADMF_* bits
    bool isUsable = true; ///< it has a weight, and has not failed a health check

    bool isDrained() const { return (adminState & 0x08) != 0; }
    /// SRV_ADMF_HMAINT (0x40) only says that the FQDN was set.
    bool isInMaintenance() const { return (adminState & 0x23) != 0; }
};

struct HaProxyAddress {
    /// `term`: see ChangePermit; 0 for a line that changes nothing.
    using Ask = std::function<Result<QString>(const QString &line, quint64 term)>;
    QString socket;                   ///< its master socket or a stats socket: a path, or `host:port`
    QString node{};                   ///< the raft node on whose host that path is; empty without raft
    std::function<Ask()> openRelay{}; ///< through that node, unless it is this one

    QString toString() const { return node.isEmpty() ? socket : socket + QStringLiteral(" on ") + node; }
};

/// HAProxy's runtime API. Every function blocks. For one thread.
class HaProxySocket
{
public:
    explicit HaProxySocket(const HaProxyAddress &address)
        : m_address(address.socket)
        , m_relay(address.openRelay ? address.openRelay() : nullptr)
    {
    }

    /// The prefixes by which the master socket passes a command on. A stats socket has none.
    struct Workers {
        QString current;
        QStringList old; ///< from before a reload
    };
    void permitBy(const ChangePermit &permit) { m_permit = permit; }
    /// For a line that only reads.
    Result<QString> ask(const QString &line) const { return send(line, 0); }
    /// For a line that changes where clients go, or ends their sessions.
    Result<QString> change(const QString &line) const;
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
    Result<QString> send(const QString &line, quint64 term) const;

    QString m_address;
    HaProxyAddress::Ask m_relay;
    ChangePermit m_permit;
};

} // namespace baton
