// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/probe/probescript.h"

namespace baton {

/// True when the account lacks a right for what it asked; false when the server does not have it at all.
bool isMissingPrivilege(int number);

/// The right that a section of the probe needs, as written after GRANT (`SLAVE MONITOR ON *.*`); empty where none is needed.
QString privilegeFor(Section section, const ServerVersion &version);

/// `GRANT PROCESS ON *.* TO 'user'@'host'` for `PROCESS ON *.*` and `user@host`.
QString grantStatement(const QString &privilege, const QString &account);

/// The statement that lets `account` (`user@host`, as CURRENT_USER() tells it) ask a section; empty where no right is needed.
QString grantFor(Section section, const ServerVersion &version, const QString &account);

/// What a person can do about a client or server error; empty where the error speaks for itself.
QString remedyFor(int number);

} // namespace baton
