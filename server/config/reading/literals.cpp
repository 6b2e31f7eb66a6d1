// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/reading/literals.h"

#include "server/config/keys/settingsrows.h"

namespace baton {

using namespace Qt::StringLiterals;

static bool namesAFile(const QString &key)
{
    return key.endsWith(u"File") || key == u"ListenSocket" || key == u"RaftDataDir"
        || key == u"SavedTransactionsDirectory";
}

/// Whether adjust() has replaced `${NAME}` by the environment's value.
static bool isExpanded(const QString &key)
{
    return key == u"MySQLTopologyPassword" || key == u"MySQLOrchestratorPassword" || key == u"EtcdPassword"
        || key == u"ProxySQLAdminPassword" || key == u"WebhookSecret" || key == u"ApplicationPassword";
}

QString literalNote(const QString &path)
{
    if (path.startsWith(u'~'))
        return u"; ~ is not expanded here, write the whole path"_s;
    return path.contains(u'$') ? u"; variables are not expanded here, write the whole path"_s : QString();
}

void warnOfLiterals(Draft &draft)
{
    const QString advice = u"${…} is not expanded here, but taken as the secret itself; write that instead"_s;
    for (const SettingRow &row : settingRows()) {
        const auto *member = std::get_if<QString Settings::*>(&row.member);
        if (!member || !draft.settings.isGiven(row.name()))
            continue;
        const QString &text = draft.settings.**member;
        if (row.secret && !isExpanded(row.name()) && text.contains(u"${"))
            draft.warn(row.name(), advice);
        else if (const QString note = literalNote(text); namesAFile(row.name()) && !note.isEmpty())
            draft.warn(row.name(), u"\"%1\" is taken literally%2"_s.arg(text, note));
    }
    for (const ServerAccount &account : draft.settings.serverAccounts) {
        if (account.password.contains(u"${"))
            draft.warn(u"mysqlTopologyCredentials"_s,
                       u"%1: "_s.arg(account.host.isEmpty() ? account.cluster : account.host) + advice);
    }
}

} // namespace baton
