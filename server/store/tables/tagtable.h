// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "model/topology/tag.h"
#include "server/store/sql/database.h"

#include <QHash>

namespace baton {

/// `database_instance_tags`. Any thread. Writing goes through DecisionLog.
class TagTable
{
public:
    explicit TagTable(Database &database) : m_database(database) {}
    Result<Tags> of(const InstanceKey &key);
    /// Servers with at least one tag; they need not be known otherwise.
    Result<QHash<InstanceKey, Tags>> all();

private:
    Database &m_database;
};

} // namespace baton
