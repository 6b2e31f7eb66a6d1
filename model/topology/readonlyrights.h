// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"

#include <QStringList>

namespace baton {

/// An account of a server. `host` may have wildcards, or be a network.
struct AccountRights {
    QString user, host;
    bool ignoresReadOnly = false;
};

/// The account of a session, as the process list tells it.
struct SessionOwner {
    QString user;
    QString host; ///< `10.0.0.3:4711`, `localhost`
};

/// The account that a server uses for a session: of all that match the one with the most specific host. Null when none matches.
const AccountRights *accountOf(const SessionOwner &owner, const QList<AccountRights> &accounts);

/// What is wrong with an account (`'app'@'%'`) that has sessions on a master and may write there although it is read-only.
Phrase warnOfAccount(const QString &account, const Instance &master);

} // namespace baton
