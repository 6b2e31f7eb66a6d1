// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/failovertrials.h"

#include "server/mysql/dialect.h"
#include "server/mysql/heldrights.h"
#include "server/mysql/logs/logorder.h"
#include "server/mysql/servererror.h"
#include "server/recovery/hooktrial.h"
#include "server/steps/clientsessions.h"
#include "server/steps/endwriting.h"
#include "server/steps/sourcelist.h"
#include "server/steps/startupreadonly.h"

namespace baton {

namespace {

constexpr Duration kSuccessorAgain = 60s;
constexpr Duration kMasterAgain = 60s;
constexpr Duration kOtherAgain = 600s;
constexpr Duration kTroubleAgain = 30s;

/// The accounts that the server lacks; empty where Baton's account may not see which there are.
QStringList missingAmong(const QStringList &accounts, Session &session)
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

void readReplicaSettings(Session &session, const Instance &replica, ServerTrial &trial)
{
    trial.usesSourceList = !sourceListOf(session, replica).valueOr({}).isEmpty();
    if (!replica.usesGtid())
        trial.reordering = reorderingSetting(session, replica.version).valueOr({});
}

QString textOf(const InstanceKey &server, const ServerTrial &trial)
{
    QStringList parts;
    if (!trial.refusal.isEmpty())
        parts << QStringLiteral("refuses new connections (%1)").arg(trial.refusal);
    if (!trial.missingRights.isEmpty())
        parts << QStringLiteral("lets Baton's account promote no replica (%1)")
                     .arg(trial.missingRights.join(QStringLiteral("; ")));
    if (!trial.missingAccounts.isEmpty())
        parts << QStringLiteral("lacks accounts that replicas log in with (%1)")
                     .arg(trial.missingAccounts.join(QStringLiteral(", ")));
    return parts.isEmpty() ? QString()
                           : QStringLiteral("A failover would fail or be incomplete: %1 %2.")
                                 .arg(server.toString(), parts.join(QStringLiteral(", ")));
}

} // namespace

std::optional<ServerTrial> trialOf(Session &session, const ServerVersion &version, const QStringList &accounts)
{
    const Answer answer = session.ask(QStringLiteral("SELECT CURRENT_USER() AS account; SHOW GRANTS"));
    if (answer.error && contactOf(*answer.error) != Contact::Alive)
        return std::nullopt; // the probes tell of that
    ServerTrial trial;
    if (answer.sets.size() < 2) {
        trial.refusal = answer.error ? answer.error->message : QString();
        return trial;
    }
    QStringList shown;
    for (qsizetype row = 0; row < answer.sets.at(1).size(); ++row)
        shown << answer.sets.at(1).at(row, 0).value_or(QString());
    trial.missingRights = rightsMissingForFailover(shown, version, answer.sets.first().text(u"account"));
    trial.missingAccounts = missingAmong(accounts, session);
    return trial;
}

FailoverTrials::FailoverTrials(const Clock &clock, Connect connect, const HookSettings &hooks)
    : m_connect(std::move(connect))
    , m_hooks(std::make_shared<const HookSettings>(hooks))
    , m_attempts(clock, 4, "trials")
{
}

void FailoverTrials::reconfigure(const HookSettings &hooks)
{
    m_hooks.set(std::make_shared<const HookSettings>(hooks));
    m_attempts.forgetPauses();
}

void FailoverTrials::tryServer(const ClusterPtr &cluster, const ServerPtr &replica, bool isSuccessor)
{
    m_attempts.begin(replica->key(), [this, cluster, replica, isSuccessor]() -> Attempts::End {
        if (m_stopping)
            return {};
        const InstanceKey key = replica->key();
        const auto session = m_connect(key);
        auto trial = trialOf(*session, replica->instance.version, accountsNeededAt(*cluster, *replica));
        const bool hasTrouble = trial && !trial->isGood();
        if (trial && trial->refusal.isEmpty())
            readReplicaSettings(*session, replica->instance, *trial);
        // An account that is locked or has expired is so on all servers, and the others may not be due for ten minutes.
        if (trial && !trial->refusal.isEmpty() && !refusing().contains(key)) {
            for (const ServerPtr &other : cluster->servers)
                m_attempts.isWell(other->key());
        }
        note(key, trial);
        if (hasTrouble)
            return {kTroubleAgain, textOf(key, *trial)};
        return {isSuccessor ? kSuccessorAgain : kOtherAgain};
    });
}

void FailoverTrials::tryMaster(const Server &master)
{
    m_attempts.begin(master.key(), [this, key = master.key(), version = master.instance.version]() -> Attempts::End {
        if (m_stopping)
            return {};
        const std::unique_ptr<Session> session = m_connect(key);
        ServerTrial trial;
        if (!closesToAll(version))
            trial.ignoringReadOnly = accountsIgnoringReadOnly(*session, version).valueOr({});
        trial.startsWritable = startsWritable(*session, version);
        note(key, trial);
        return {kMasterAgain};
    });
}

/// Hooks run on this machine, so they are tried under no server's name.
void FailoverTrials::tryHooks()
{
    m_attempts.begin({}, [this]() -> Attempts::End {
        const QStringList troubles = troublesBeforeFailover(*m_hooks.get());
        const std::lock_guard lock(m_mutex);
        m_found.hooks = troubles;
        return {kTroubleAgain, troubles.join(QStringLiteral("; "))};
    });
}

void FailoverTrials::note(const InstanceKey &server, const std::optional<ServerTrial> &trial)
{
    const std::lock_guard lock(m_mutex);
    // The copies that found() has given out share this table, and other threads read them: a new one takes its place.
    QHash<InstanceKey, ServerTrial> servers = m_found.servers;
    if (trial && !trial->isGood())
        servers.insert(server, *trial);
    else
        servers.remove(server);
    m_found.servers = std::move(servers);
}

Rehearsal FailoverTrials::found() const
{
    const std::lock_guard lock(m_mutex);
    return m_found;
}

QSet<InstanceKey> FailoverTrials::refusing() const
{
    const Rehearsal trials = found();
    QSet<InstanceKey> keys;
    for (const auto &[key, trial] : trials.servers.asKeyValueRange()) {
        if (!trial.refusal.isEmpty())
            keys << key;
    }
    return keys;
}

} // namespace baton
