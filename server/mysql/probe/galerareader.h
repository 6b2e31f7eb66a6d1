// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"
#include "server/mysql/resultset.h"

namespace baton {

/// Reads the wsrep status variables into Instance::group, in the terms of Group Replication: a node that is synced or a donor is ONLINE,
/// one that is joining is RECOVERING, and one outside the primary component has the state ERROR. Every node is a PRIMARY.
void readGalera(const ResultSet &status, Instance &to);

} // namespace baton
