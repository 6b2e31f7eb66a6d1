// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/store/sql/database.h"

#include <QSet>

namespace baton {

/// `database_instance_coordinates_history` (where each server's logs stood, once a minute) and
/// `database_instance_stale_binlog_coordinates` (masters whose semi-sync commits wait). Any thread.
class CoordinatesTable
{
public:
    explicit CoordinatesTable(Database &database) : m_database(database) {}

    /// A sample of each server that has a binary or a relay log.
    Status record(const QList<ServerPtr> &servers, Wall now);
    /// The first sample since which a server's place in its relay log has been `relay`; Wall{} where the newest one says otherwise.
    Result<Wall> stoodSince(const InstanceKey &server, const Coordinates &relay);
    /// Deletes samples taken before `before`.
    Status purge(Wall before);

    /// A master whose commits wait at these coordinates since `firstSeen`.
    struct Stuck {
        InstanceKey key;
        Coordinates binlog;
        Wall firstSeen;
        friend bool operator==(const Stuck &, const Stuck &) = default;
    };
    /// Makes the table say exactly this.
    Status replaceStuck(const QList<Stuck> &all);
    /// By key.
    Result<QList<Stuck>> stuck();

private:
    Database &m_database;
};

} // namespace baton
