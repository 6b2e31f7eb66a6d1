// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/store/sql/database.h"

#include <QList>

namespace baton {

/// `[{"Hostname":"db1","Port":3306},…]`, upstream's form of a set of servers in database_instance.
QString keysToJson(const QList<InstanceKey> &keys);
/// `db1:3306`, an IPv6 address in brackets so that it can be read back; empty for no server.
QString keyToText(const InstanceKey &key);
InstanceKey keyFromText(const QString &text);
/// `db1:3306,db2:3306`, its form in topology_recovery.
QString keysToList(const QList<InstanceKey> &keys);
/// Reads either form; what is no key is left out.
QList<InstanceKey> keysFromText(const QString &text);

/// The number in a column of thread states.
ThreadState threadState(qint64 number);

/// A column of database_instance: how a server fills it and is filled from it. The times last_seen, last_checked and
/// last_attempted_check are columns like the others but are updated by their own rule.
struct InstanceColumn {
    const char *name;
    QVariant (*get)(const Server &server);
    void (*set)(Server &server, const Row &row, int column);
    bool moves = false; ///< changes from one answer to the next while the server just works
};
const QList<InstanceColumn> &instanceColumns();
/// Whether the newer look at a server differs from the older one in nothing but columns that move.
bool hasOnlyMoved(const Server &older, const Server &newer);

} // namespace baton
