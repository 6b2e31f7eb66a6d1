// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"
#include "server/mysql/session.h"

#include <QList>

namespace baton {

/// One option of CHANGE MASTER: how a link connects, whichever its master is.
struct LinkSetting {
    QString option;         ///< `%1` stands for MASTER or SOURCE: `%1_CONNECT_RETRY`
    QString value;          ///< as it stands in the statement
    bool ofAccount = false; ///< belongs to user and password: TLS, and the master's key
    bool ofMySql = false;   ///< MariaDB has no such option
    friend bool operator==(const LinkSetting &, const LinkSetting &) = default;
};
using LinkSettings = QList<LinkSetting>;

/// The settings of a link as SHOW REPLICA/SLAVE STATUS shows them, for a new link that is to be the same. Options that are off are
/// included, because the defaults depend on the server's version. Empty without such a link.
LinkSettings settingsOf(const ResultSet &status, const QString &channel);

/// The settings of a replica's channel that only performance_schema shows (MySQL 8.0.18 and later), as far as they are not the defaults.
Result<LinkSettings> channelSettingsOf(Session &session, const Instance &replica);

/// The settings for a new link when there is none to copy them from: the receiver tries to connect every second, for a day. By default
/// servers wait a minute between attempts, and MySQL 8.4 and later give up after ten. `lacksTls`: the master offers none, and MySQL 9 would
/// insist on it.
LinkSettings usualSettings(bool lacksTls);

/// `settings` with that one in place of any that it has of the same name.
void replaceSetting(LinkSettings &settings, const LinkSetting &setting);

} // namespace baton
