// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/decisions/decisionhandlers.h"

namespace baton {

Result<Outcome> applyRegisterHostnameUnresolve(Database &database, const Decision &decision)
{
    const QString host = decision.body[u"host"].toString();
    const QString virtualName = decision.body[u"virtualName"].toString();
    if (host.isEmpty())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("no host is named")};
    database.count(Counter::WriteUnresolved);
    if (virtualName.isEmpty()) {
        BATON_TRY(written, database.write(QStringLiteral("delete from hostname_unresolve where hostname = ?"), {host}));
        return applied({{QStringLiteral("ended"), written.rows > 0}});
    }
    const QString hostname = QStringLiteral("hostname");
    const QString unresolved = QStringLiteral("unresolved_hostname");
    const QString registered = QStringLiteral("last_registered");
    BATON_CHECK(database.write(
        database.upsertSql(QStringLiteral("hostname_unresolve"), {hostname}, {hostname, unresolved, registered}),
        {host, virtualName, sqlTimeNotNull(decision.at)}));
    BATON_CHECK(database.write(database.upsertSql(QStringLiteral("hostname_unresolve_history"), {unresolved},
                                                  {unresolved, hostname, registered}),
                               {virtualName, host, sqlTimeNotNull(decision.at)}));
    return applied();
}

} // namespace baton
