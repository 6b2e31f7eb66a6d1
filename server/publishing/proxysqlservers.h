// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"

#include <QMap>
#include <QStringList>
#include <functional>

/// ProxySQL's tables of servers as values, and the changes that Baton makes to them.
namespace baton::proxysql {

/// By column. The columns differ between versions.
using Row = QMap<QString, QString>;
using Table = QList<Row>;

int hostgroupOf(const Row &row);
InstanceKey serverOf(const Row &row);
/// Whether it is neither offline nor without weight.
bool getsTraffic(const Row &row);
/// Whether Baton has taken it out of service, as its comment says.
bool hasWithdrawalNote(const Row &row);
/// The rows of a hostgroup that get traffic or that Baton has withdrawn; all of its rows if there is no such row.
Table activeRows(const Table &table, int hostgroup);

/// What `mysql_servers` must hold for a load to change nothing.
Table asLoaded(const Table &runtime, const Table &memory);
/// The statements that turn `mysql_servers` from one table into the other. Each can be repeated.
QStringList statementsBetween(const Table &from, const Table &to);

/// A cluster's master in one ProxySQL.
struct Writer {
    InstanceKey master;
    std::function<bool(const InstanceKey &)> isMaster; ///< by any of its names
    int hostgroup = 0;
    int readerHostgroup = 0; ///< that a new master leaves; 0: none
};

/// Takes the master out of service by a ProxySQLPreFailoverAction. Its status and weight are noted in the row's comment, so that any node
/// can restore them.
Table withdrawn(Table table, const Writer &writer, const QString &action);
Table restored(Table table, const Writer &writer);
/// Makes the master the only server of the hostgroup. Settings that `table` has no row for come from `fallback`.
Table withOnlyWriter(const Table &table, const Writer &writer, const Table &fallback);

/// For a writer hostgroup in mysql_replication_hostgroups, whose monitor makes a writer of each writable server that is online in
/// `readerHostgroup`. To be applied before the writer is changed: the other servers of the writer hostgroup get a reader row, as from the
/// monitor, and those that may be writable are kept offline there until `isReplica`. So is the master while `isWithdrawn`. `memory` has the
/// writer rows that the monitor has deleted at runtime.
Table besideMonitor(Table table, const Writer &writer, int readerHostgroup, bool isWithdrawn,
                    const std::function<bool(const InstanceKey &)> &isReplica, const Table &memory);
/// Deletes the master's row in `writer.readerHostgroup`, unless it is the last reader.
void leaveReaders(Table &table, const Writer &writer);

/// Makes all rows of replaced masters OFFLINE_HARD, which ends their sessions. Their comments note the former status, and the writer
/// hostgroup of their cluster.
Table withoutReplaced(Table table, int writerHostgroup, const std::function<bool(const Row &)> &isReplaced);
/// Undoes that for the servers that are back in the same cluster.
Table withRejoined(Table table, int writerHostgroup, const std::function<bool(const InstanceKey &)> &isBack);

/// Makes that row OFFLINE_HARD, which ends its sessions.
Table withoutSessions(Table table, const Row &row);

struct Reader {
    InstanceKey key;
    std::function<bool(const InstanceKey &)> isReader; ///< by any of its names
};
/// Makes the readers the only servers of the hostgroup that get traffic. The others become OFFLINE_SOFT, so that their transactions end
/// normally and their settings stay.
Table withOnlyReaders(Table table, int hostgroup, const QList<Reader> &readers);

} // namespace baton::proxysql
