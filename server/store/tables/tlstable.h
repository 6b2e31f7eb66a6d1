// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/store/sql/database.h"

#include <QList>

namespace baton {

/// `database_instance_tls`: which servers refuse connections without TLS. Any thread.
class TlsTable
{
public:
    explicit TlsTable(Database &database) : m_database(database) {}

    /// The servers that do.
    Result<QList<InstanceKey>> required();
    Status save(const InstanceKey &key, bool required);

private:
    Database &m_database;
};

} // namespace baton
