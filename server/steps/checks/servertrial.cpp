// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/checks/servertrial.h"

#include "server/mysql/dialect.h"
#include "server/mysql/heldrights.h"
#include "server/mysql/logs/logorder.h"
#include "server/mysql/servererror.h"
#include "server/steps/replication/sourcelist.h"
#include "server/steps/sessions/clientsessions.h"
#include "server/steps/sessions/lockholders.h"
#include "server/steps/writes/endwriting.h"
#include "server/steps/writes/startupreadonly.h"

namespace baton {

/// The accounts that the server lacks; empty where Baton's account may not see which there are.
static QStringList missingAmong(const QStringList &accounts, Session &session)
{
    if (accounts.isEmpty())
        return {};
    QStringList names;
    for (const QString &account : accounts)
        names << sqlQuoted(account);
    const Answer answer = session.ask(QStringLiteral("SELECT User AS account FROM mysql.user WHERE User IN (%1)")
                                          .arg(names.join(QStringLiteral(", "))));
    if (answer.error || answer.sets.isEmpty())
        return {};
    QStringList missing = accounts;
    for (qsizetype row = 0; row < answer.sets.first().size(); ++row)
        missing.removeAll(answer.sets.first().text(u"account", row));
    return missing;
}

std::optional<ServerTrial> trialOf(Session &session, const ServerVersion &version, const QStringList &accounts)
{
    const Answer answer = session.ask(QStringLiteral("SELECT CURRENT_USER() AS account; SHOW GRANTS"));
    if (answer.error && contactOf(*answer.error) != Contact::Alive)
        return std::nullopt; // the probes tell of that
    ServerTrial trial;
    if (answer.sets.size() < 2) {
        trial.refusal = answer.error ? answer.error->message : Phrase();
        return trial;
    }
    QStringList shown;
    for (qsizetype row = 0; row < answer.sets.at(1).size(); ++row)
        shown << answer.sets.at(1).at(row, 0).value_or(QString());
    trial.missingRights = rightsMissingForFailover(shown, version, answer.sets.first().text(u"account"));
    trial.missingAccounts = missingAmong(accounts, session);
    return trial;
}

bool mayBeBlocked(const Instance &replica)
{
    constexpr qint64 kLongLag = 5;
    return replica.replication.secondsBehindMaster.value_or(0) >= replica.replication.sqlDelay + kLongLag;
}

std::optional<ServerTrial> trialOfReplica(Session &session, const Instance &replica, const QStringList &accounts)
{
    std::optional<ServerTrial> trial = trialOf(session, replica.version, accounts);
    if (!trial || !trial->refusal.isEmpty())
        return trial;
    trial->usesSourceList = !sourceListOf(session, replica).valueOr({}).isEmpty();
    const SqlThreadState thread =
        mayBeBlocked(replica) ? settledSqlThreadStateOf(session, replica.version) : SqlThreadState();
    if (thread.wait == LockWait::Waits && !thread.isWorking)
        trial->lockHolders = describeHolders(thread.blockers);
    if (!replica.usesGtid())
        trial->reordering = reorderingSetting(session, replica.version).valueOr({});
    return trial;
}

ServerTrial trialOfMaster(Session &session, const ServerVersion &version)
{
    ServerTrial trial;
    if (!closesToAll(version))
        trial.ignoringReadOnly = accountsIgnoringReadOnly(session, version).valueOr({});
    trial.startsWritable = startsWritable(session, version);
    return trial;
}

} // namespace baton
