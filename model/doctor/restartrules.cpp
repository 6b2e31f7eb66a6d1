// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a restart, or the return of an old master, would leave broken.
#include "model/analysis/analyzer.h"
#include "model/doctor/subject.h"
#include "model/planning/completehistory.h"
#include "model/topology/readonlyrights.h"

namespace baton::doctor {

using namespace Qt::StringLiterals;

namespace {

const QString kReadOnly = u"read_only"_s;
const QString kRepairKey = u"RecoverNonWriteableMaster"_s;

bool startsReadOnly(const ServerConfig &config)
{
    return config.variables.value(kReadOnly).atStart == u"ON"_s
        || config.variables.value(u"super_read_only"_s).atStart == u"ON"_s;
}

/// Whether `user` has an account on that server for connections from `client`. True in doubt.
bool admits(const ServerConfig &config, const QString &user, const Server &client)
{
    QList<AccountRights> accounts;
    for (const QString &account : config.accounts)
        accounts << AccountRights{account.section(u'@', 0, -2), account.section(u'@', -1)};
    return accounts.isEmpty() || accountOf({user, client.key().host}, accounts)
        || accountOf({user, client.observation.address}, accounts);
}

/// The user with which Baton would attach the master as a replica; empty when it has none. See accountOf() in attaching.cpp.
QString userForOldMaster(const Subject &s)
{
    const Policy &policy = s.all.policy;
    if (!policy.credentialsQuery.isEmpty())
        return s.config.queryUser;
    if (!policy.replicationUser.isEmpty()
        && (s.config.users.isEmpty() || s.config.users.contains(policy.replicationUser)))
        return policy.replicationUser;
    // After a failover, the account is copied from a replica that remains.
    const auto tells = [](const ServerPtr &one) {
        return !one->instance.version.isMariaDb() && one->instance.replicationCredentialsAvailable;
    };
    return s.all.cluster.replicasOf(s.instance.key).size() > 1 && std::ranges::all_of(s.all.replicas, tells)
        ? s.all.replicas.first()->instance.replication.user
        : QString();
}

} // namespace

Verdict readOnlyRestart(const Subject &s)
{
    if (s.instance.belongsToGroup() || startsReadOnly(s.config)
        || s.config.variables.value(kReadOnly).atStart != u"OFF"_s)
        return {};
    Remedy remedy = s.setAtStart(kReadOnly, u"ON"_s);
    if (!s.all.policy.recoverNonWriteableMaster && !s.all.isManaged)
        remedy.text = remedy.text + (remedy.text.contains(u" -- ") ? u"; "_s : u" -- "_s)
            + u"also set %1 in Baton"_s.arg(kRepairKey);
    for (const ProxyFacts &proxy : s.all.proxies) {
        if (proxy.followsReadOnly)
            return Advice{Phrase(u"It is writable after a restart, and %1 then sends it writes.").arg(proxy.name),
                          remedy, CheckSeverity::Critical};
    }
    return Advice{
        QStringLiteral("It is writable after a restart, which risks split brain while another server is the master."),
        remedy};
}

Verdict masterRestart(const Subject &s)
{
    if (!s.isMaster || !s.failsOver() || s.all.policy.recoverNonWriteableMaster || s.all.isManaged
        || std::ranges::none_of(s.all.cluster.servers,
                                [&s](const ServerPtr &one) { return startsReadOnly(s.all.configs.value(one->key())); }))
        return {};
    Remedy remedy;
    remedy.text = QStringLiteral("Set RecoverNonWriteableMaster to true.");
    remedy.keys = {enabledKey(kRepairKey)};
    return Advice{
        QStringLiteral(
            "With read_only=ON in my.cnf, a master that restarts without a failover stays read-only, so that no server is writable."),
        remedy};
}

Verdict noWriter(const Subject &s)
{
    if (!s.isMaster || !s.instance.readOnly || !countFacts(s.all.cluster, s.server, s.all.policy).nobodyWrites)
        return {};
    const QString consequence = QStringLiteral("The master is read-only, so no server accepts writes.");
    if (const Status complete = checkHasSentTransactions(s.all.cluster, s.server); !complete.ok())
        return Advice{consequence, Phrase(u"%1.").arg(complete.error().message), CheckSeverity::Critical};
    return Advice{consequence,
                  Phrase(u"If it is the right master, run: %1").arg(command(u"set-writeable"_s, s.instance.key)),
                  CheckSeverity::Critical};
}

Verdict splitBrain(const Subject &s)
{
    if (!s.isMaster || s.instance.readOnly || s.all.cluster.otherMasters.isEmpty())
        return {};
    return Advice{
        Phrase(u"%1 is a writable master of the same cluster (split brain), so their data diverges.")
            .arg(s.all.cluster.otherMasters.first().toString()),
        QStringLiteral("Make the one read-only that the applications do not use. `baton explain` has the command."),
        CheckSeverity::Critical};
}

Verdict detached(const Subject &s)
{
    if (s.all.cluster.servers.size() > 1 || !s.instance.readOnly || s.instance.isReplica()
        || s.instance.belongsToGroup())
        return {};
    return Advice{QStringLiteral("It is read-only and has neither a source nor replicas, so it gets no writes."),
                  Phrase(u"If it is an old master, run: %1").arg(command(u"rejoin"_s, s.instance.key)),
                  CheckSeverity::Critical};
}

Verdict oldMasterAccount(const Subject &s)
{
    if (!s.isMaster || s.all.candidates.isEmpty())
        return {};
    const QString init = command(u"init -admin-user root -i"_s, s.instance.key);
    const QString user = userForOldMaster(s);
    if (user.isEmpty())
        return Advice{
            QStringLiteral(
                "Baton has no replication account for it, so it can stay detached after a switchover or failover."),
            s.all.policy.credentialsQuery.isEmpty()
                ? init
                : QStringLiteral("Make ReplicationCredentialsQuery return a user and a password.")};
    for (const ServerPtr &candidate : s.all.candidates) {
        const ServerConfig config = s.all.configs.value(candidate->key());
        if (Subject{s.all, *candidate, candidate->instance, config}.isBehind())
            continue;
        if (config.deniedReplicationUser == user)
            return Advice{
                Phrase(
                    u"%1 denies the password that Baton has for %2, so this server stays detached after a switchover or failover.")
                    .arg(candidate->key().toString(), user),
                s.all.policy.credentialsQuery.isEmpty()
                    ? QStringLiteral(
                        "Correct the password in the file of ReplicationCredentialsConfigFile, and reload Baton.")
                    : QStringLiteral("Make ReplicationCredentialsQuery return the present password.")};
        const bool isMissing = !config.users.isEmpty() && !config.users.contains(user);
        // The addresses that Baton knows count only if they are those that the replicas connect from.
        if (isMissing || (!admits(config, user, s.server) && admits(s.config, user, *candidate)))
            return Advice{
                Phrase(u"It could not log in to %1 as %2, so it stays detached after a switchover or failover.")
                    .arg(candidate->key().toString(), user),
                QStringLiteral("Create that account for its address on the master, with REPLICATION SLAVE.")};
    }
    return {};
}

Verdict retryCount(const Subject &s)
{
    constexpr qint64 kShortest = 3600;
    const Replication &link = s.instance.replication;
    if (link.retryCount == 0 || link.retryCount * link.connectRetrySeconds >= kShortest || !s.instance.replicaRunning())
        return {};
    return Advice{Phrase(u"Its IO thread gives up when its source has been down for %1 s.")
                      .arg(link.retryCount * link.connectRetrySeconds),
                  s.changeSource(u"RETRY_COUNT=86400"_s)};
}

Verdict relayLogInfo(const Subject &s)
{
    const QString position = u"relay_log_info_repository"_s, account = u"master_info_repository"_s;
    if (s.config.value(position) != u"FILE" && s.config.value(account) != u"FILE")
        return {};
    const ServerConfig::Statements &sql = s.config.statements;
    return Advice{QStringLiteral("It keeps its replication position in a file, which a crash can leave out of date."),
                  s.set({{position, u"TABLE"_s}, {account, u"TABLE"_s}}, sql.stopReplication, sql.startReplication)};
}

Verdict memoryTables(const Subject &s)
{
    if (s.config.memoryTables.isEmpty())
        return {};
    return Advice{Phrase(u"A restart empties its MEMORY tables (%1), which gives a replica errant transactions.")
                      .arg(abridged(s.config.memoryTables)),
                  QStringLiteral("Convert them to InnoDB on the master.")};
}

Verdict clearTextPassword(const Subject &s)
{
    if (!s.config.getsClearTextPassword)
        return {};
    return Advice{
        QStringLiteral("It asks for the password in clear text, and Baton sends it without verified TLS."),
        QStringLiteral(
            "Set MySQLTopologySSLCAFile, or give the account another authentication plugin. Then set MySQLTopologyForbidClearTextPassword to true."),
        CheckSeverity::Critical};
}

Verdict nativePassword(const Subject &s)
{
    if (!s.isMaster || s.config.nativePasswordAccounts.isEmpty())
        return {};
    return Advice{Phrase(u"Accounts with mysql_native_password (%1) cannot log in after an upgrade to MySQL 8.4.")
                      .arg(abridged(s.config.nativePasswordAccounts)),
                  QStringLiteral("Before the upgrade, change them to caching_sha2_password."), CheckSeverity::Info};
}

} // namespace baton::doctor
