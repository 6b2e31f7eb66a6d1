// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/session.h"

#include <QStringList>

namespace baton {

// The user lock baton-change. A request that Baton has given up can still arrive, and the server runs it although its client has gone.
// Only KILL stops it. So the session that changes a server holds this lock, and whoever relies on the server takes the lock first.

/// Takes the lock, and ends the session that has it. False if the server has no user locks, as some versions of Galera. Forbidden if
/// `mayEndHolder` says no. Conflict if the holder does not end: KILL does not interrupt every statement.
Result<bool> takeChangeLock(Session &session, const std::function<bool()> &mayEndHolder = {});

/// The beginning of a request that takes the lock if it is free. Otherwise the server skips the rest of that request.
QStringList takeChangeLockOrFail();

Status releaseChangeLock(Session &session);

/// A statement that fails unless `condition` is true, so that the server skips the rest of its request.
QString failUnless(const QString &condition);

} // namespace baton
