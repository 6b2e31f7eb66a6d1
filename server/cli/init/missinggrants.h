// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/serverversion.h"

#include <QStringList>

namespace baton::init {

/// The argument of `baton grants` for a server.
QString grantFlavorOf(const ServerVersion &version);

/// The statements of `baton grants` that an account (`user@host`) still needs. `shown`: the lines of its SHOW GRANTS.
QStringList missingGrants(const QStringList &shown, const ServerVersion &version, const QString &account);

} // namespace baton::init
