// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/serverjobs.h"

namespace baton {

/// Whether the server has SET PERSIST.
bool canPersist(const ServerVersion &version);

/// For a writable server: whether it is known to be so after a restart, too. Once read_only was set at run time, servers do not tell
/// what their files say; MySQL 5 never does.
bool startsWritable(Session &session, const ServerVersion &version);

/// Whether it is known to be read-only after a restart: MySQL has that persisted, or MariaDB still has it from its start.
bool startsReadOnly(Session &session, const ServerVersion &version);

/// Whether somebody has switched read_only off since the server started. MySQL 5 does not tell.
bool wasMadeWritable(Session &session, const ServerVersion &version);

/// For a server that is no longer the master: replaces read_only=OFF from SET PERSIST by ON. Returns an addition to the step's result,
/// empty when nothing was persisted.
QString persistReadOnly(ServerJob &job);

} // namespace baton
