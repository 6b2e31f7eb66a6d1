// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/serverversion.h"

#include <QStringList>

namespace baton {

/// The GRANT statements for what an account (`user@host`, as CURRENT_USER() tells it) lacks to promote a replica. `shown` are the
/// lines of its SHOW GRANTS, which name the rights of its active roles, too. Nothing where they tell of no rights at all.
QStringList rightsMissingForFailover(const QStringList &shown, const ServerVersion &version, const QString &account);

/// Whether those lines prove that the account may not run RESTART.
bool lacksShutdown(const QStringList &shown);

} // namespace baton
