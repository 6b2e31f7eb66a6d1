// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/sql/database.h"

#include <QHash>
#include <QList>
#include <optional>

namespace baton {

/// One running process as registered in node_health.
struct Node {
    QString host;
    QString token; ///< random per process start
    QString mode;  ///< `HttpMode` or `CLIMode`
    QString command;
    QString version;
    QString backend;
    Wall firstSeen;
    Wall lastSeen;
};

/// The process that holds the lease.
struct LeaseHolder {
    QString host;
    QString token;
};

/// `node_health` and the lease in `active_node`, as upstream's nodes use them. Any thread. Where several nodes share a backend
/// `now` must be the same clock for all of them: see now().
class NodeTable
{
public:
    static constexpr Duration kLease = std::chrono::seconds(5); ///< a lease not renewed for longer is free
    /// The holder itself relies on the lease no longer than this after it asked for it.
    static constexpr Duration kTrusted = kLease * 4 / 5;
    static constexpr Duration kAvailable = std::chrono::seconds(2); ///< a node not heard for longer is not available
    explicit NodeTable(Database &database) : m_database(database) {}

    /// The clock that nodes share: a server's own, in whole seconds; `ours` where the backend is a file.
    Result<Wall> now(Wall ours);
    /// Upserts the node's row (call it every second); its first time also goes to node_health_history.
    Status heartbeat(const Node &node, Wall now);
    /// Nodes heard within kAvailable of `now`, by host and token.
    Result<QList<Node>> available(Wall now);
    /// True when this process holds the lease after the call: free, overdue or its own.
    Result<bool> attemptElection(const QString &host, const QString &token, Wall now);
    /// Renews the lease unless another process has it: then false. Within a transaction, no other process takes it before the end.
    Result<bool> renew(const LeaseHolder &holder);
    /// Takes the lease, also from another holder.
    Status grabElection(const QString &host, const QString &token, Wall now);
    /// Does nothing unless `from` holds the lease.
    Status passLease(const LeaseHolder &from, const LeaseHolder &to, Wall now);
    /// Frees the lease, also that of another holder.
    Status reelect();
    /// The holder of the lease, overdue or not; nothing when there is none.
    Result<std::optional<Node>> active();
    /// What the nodes report of themselves, by token. Kept in `raft_store`, which a shared backend has no other use for.
    Result<QHash<QString, QString>> reports();
    /// Also deletes the reports of nodes that are no longer registered.
    Status storeReport(const QString &token, const QString &report);
    /// Deletes nodes not heard since `before`.
    Status purge(Wall before);

private:
    Result<bool> elect(const QString &host, const QString &token, Wall now);

    Database &m_database;
};

} // namespace baton
