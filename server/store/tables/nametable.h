// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/store/sql/database.h"

#include <QList>
#include <QString>
#include <optional>
#include <utility>

namespace baton {

/// A row of hostname_resolve: a host name, and the name that it resolves to. Or, both with ports: another address of a server, and
/// the one under which that is known.
struct ResolvedName {
    QString host;
    QString resolved;
    Wall at; ///< when it was resolved
    friend bool operator==(const ResolvedName &, const ResolvedName &) = default;
};

/// The row that says that `address` leads to the server known as `key`.
ResolvedName ledName(const InstanceKey &address, const InstanceKey &key, Wall at);
/// What such a row says; nothing for a row about a host.
std::optional<std::pair<InstanceKey, InstanceKey>> ledBy(const ResolvedName &name);

/// A row of hostname_unresolve: the virtual name (VIP, CNAME) to replicate from instead of the real host.
struct VirtualName {
    QString host;
    QString virtualName;
    Wall at; ///< when it was registered
    friend bool operator==(const VirtualName &, const VirtualName &) = default;
};

/// A row of hostname_ips; an address that the host does not have is empty.
struct HostAddresses {
    QString host;
    QString ipv4;
    QString ipv6;
    friend bool operator==(const HostAddresses &, const HostAddresses &) = default;
};

/// `hostname_resolve`, `hostname_unresolve`, their histories, and `hostname_ips`. Any thread; virtual names are written
/// through DecisionLog (register-hostname-unresolve).
class NameTable
{
public:
    explicit NameTable(Database &database) : m_database(database) {}

    /// By host name.
    Result<QList<ResolvedName>> resolves();
    /// Writes them, and the history of those that differ from the name they were resolved from.
    Status saveResolves(const QList<ResolvedName> &names);
    Status clearResolves();
    /// Deletes what was resolved before `before`, and of two names that resolve to each other the older row.
    Status expireResolves(Wall before);

    /// By host name.
    Result<QList<VirtualName>> virtualNames();
    /// The virtual name of a host; nothing when it has none.
    Result<std::optional<QString>> virtualName(const QString &host);
    Status expireVirtualNames(Wall before);

    Status saveAddresses(const QList<HostAddresses> &hosts, Wall now);
    /// By host name.
    Result<QList<HostAddresses>> addresses();

private:
    Database &m_database;
};

} // namespace baton
