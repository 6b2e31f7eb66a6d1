// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"
#include "server/mysql/dialect.h"
#include "server/mysql/resultset.h"

namespace baton {

/// The question for the members of a server's group; empty for servers that know no groups (MariaDB, MySQL before 5.7).
QString groupMembersQuestion(const Dialect &dialect);

/// The question for semi-sync variables. Where a server may have groups it includes theirs, which show whether the plugin is loaded without
/// another question.
QString variablesQuestion(const Dialect &dialect);

/// Asks by name for those variables that an answer to variablesQuestion() has, or for nothing. A server answers that at once, while it
/// makes a list of all its variables for SHOW: half the time of a whole probe. (Measured on MariaDB 10.11 and MySQL 9.7.)
QString variablesByName(const ResultSet &variables);

/// Whether the answer to variablesQuestion() has the group plugin's variables.
bool hasGroupPlugin(const ResultSet &variables);

/// Reads name, mode, members, roles and states. A server is no member if it has no group name, does not list itself, or lists itself as
/// OFFLINE. An answer without any row says nothing of the members.
void readGroup(const ResultSet &variables, const ResultSet &members, Instance &to);

/// For when the members were not asked for, or may not be read: the known ones stay. Of a new group only name and mode are known then; its
/// member has no state and no role, and so is not taken for a master.
void readGroupWithoutMembers(const ResultSet &variables, Instance &to);

} // namespace baton
