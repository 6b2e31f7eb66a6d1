// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/serverversion.h"
#include "server/mysql/session.h"

#include <QStringList>

namespace baton {

/// The GRANT statements for what an account (`user@host`, as CURRENT_USER() tells it) lacks to promote a replica. `shown` are the
/// lines of its SHOW GRANTS, which name the rights of its active roles, too. Nothing where they tell of no rights at all.
QStringList rightsMissingForFailover(const QStringList &shown, const ServerVersion &version, const QString &account);

/// The GRANT statement for a global privilege that the session's account lacks. Empty if it has it, or if the server does not tell.
QString missingGrant(Session &session, const QString &privilege);

} // namespace baton
