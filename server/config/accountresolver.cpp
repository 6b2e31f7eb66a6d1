// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/accountresolver.h"

#include "server/config/reading/textfile.h"

#include <QProcess>
#include <algorithm>
#include <csignal>
#include <fnmatch.h>
#include <unistd.h>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

bool namesServer(const ServerAccount &account, const InstanceKey &server)
{
    if (account.host.isEmpty() || (account.port != 0 && account.port != server.port))
        return false;
    if (!account.host.contains(u'*'))
        return account.host.compare(server.host, Qt::CaseInsensitive) == 0;
    return ::fnmatch(qUtf8Printable(account.host), qUtf8Printable(server.host), FNM_CASEFOLD) == 0;
}

bool namesCluster(const ServerAccount &account, const Cluster &cluster)
{
    const auto isNamed = [&account](const ServerPtr &member) { return namesServer(account, member->key()); };
    const auto wasNamed = [&account](const QString &name) {
        return namesServer(account, InstanceKey::parse(name).valueOr({}));
    };
    return !account.cluster.isEmpty()
        && (account.cluster == cluster.alias || std::ranges::any_of(cluster.servers, isNamed)
            || std::ranges::any_of(cluster.formerNames, wasNamed));
}

/// A server's own cluster and, after a failover, the one that it was part of. A server that Baton has never logged in to belongs to the
/// clusters of the servers that report it.
QList<ClusterPtr> clustersRelatedTo(const InstanceKey &key, const FleetSnapshot &fleet)
{
    const ServerPtr server = fleet.find(key);
    const bool isNew = !server || !server->everSeen;
    const QString own = server ? server->clusterName : key.toString();
    const auto reportsIt = [&key](const ServerPtr &other) {
        const Instance &is = other->instance;
        return is.replication.master == key || is.replicas.contains(key) || is.group.members.contains(key);
    };
    // A former master's name may be in use for the master of another cluster.
    const ClusterPtr current = fleet.clusters.value(own);
    const ServerPtr master = current ? current->master() : nullptr;
    const bool isLeftOver = !master || current->servers.size() == 1 || isLostInRecovery(master->marks);
    QList<ClusterPtr> related;
    for (const ClusterPtr &cluster : fleet.clusters) {
        if (cluster->name == own || (isLeftOver && cluster->formerNames.contains(own))
            || (isNew && std::any_of(cluster->servers.cbegin(), cluster->servers.cend(), reportsIt)))
            related << cluster;
    }
    return related;
}

Result<QStringList> passwordsIn(const QByteArray &bytes)
{
    constexpr qsizetype kMostPasswords = 2;
    const QStringList lines = TextFile::decode(bytes, u'a').text.split(u'\n', Qt::SkipEmptyParts);
    if (lines.isEmpty() || lines.size() > kMostPasswords)
        return Error{ErrorCode::InvalidArgument,
                     u"expected one or two lines with a password each, found %1"_s.arg(lines.size())};
    return lines;
}

/// The command and its output may hold secrets, so no error quotes them.
Result<QStringList> runPasswordCommand(const QString &command, std::chrono::milliseconds timeout)
{
    QProcess process;
    process.setStandardInputFile(QProcess::nullDevice());
    process.setStandardErrorFile(QProcess::nullDevice());
    process.setChildProcessModifier([] { ::setpgid(0, 0); });
    process.start(u"/bin/sh"_s, {u"-c"_s, command});
    if (!process.waitForStarted())
        return Error{ErrorCode::Internal, u"cannot start /bin/sh: "_s + process.errorString()};
    const auto group = pid_t(process.processId());
    if (!process.waitForFinished(int(timeout.count())) && process.state() != QProcess::NotRunning) {
        ::kill(-group, SIGKILL);
        process.waitForFinished();
        return Error{ErrorCode::Timeout, u"it did not end within %1"_s.arg(toHumanText(timeout))};
    }
    if (process.exitStatus() != QProcess::NormalExit || process.exitCode() != 0)
        return Error{ErrorCode::Refused, u"exit code %1; run it as Baton's user to see why"_s.arg(process.exitCode())};
    return passwordsIn(process.readAllStandardOutput());
}

} // namespace

QList<ServerAccount> accountsOf(const InstanceKey &server, const QList<ServerAccount> &accounts,
                                const FleetSnapshot &fleet)
{
    const bool usesClusters = std::any_of(accounts.cbegin(), accounts.cend(),
                                          [](const ServerAccount &one) { return !one.cluster.isEmpty(); });
    const QList<ClusterPtr> clusters = usesClusters ? clustersRelatedTo(server, fleet) : QList<ClusterPtr>();
    QList<ServerAccount> named;
    QList<ServerAccount> general;
    for (const ServerAccount &account : accounts) {
        const auto isNamed = [&account](const ClusterPtr &cluster) { return namesCluster(account, *cluster); };
        if (account.host.isEmpty() && account.cluster.isEmpty())
            general << account;
        else if (namesServer(account, server) || std::any_of(clusters.cbegin(), clusters.cend(), isNamed))
            named << account;
    }
    return named.isEmpty() ? general : named;
}

Result<QStringList> readPasswordFile(const QString &path)
{
    BATON_TRY(bytes, readSmallFile(path));
    return passwordsIn(bytes);
}

void AccountResolver::useFleet(std::function<FleetPtr()> fleet)
{
    const std::lock_guard lock(m_mutex);
    m_fleet = std::move(fleet);
}

FleetPtr AccountResolver::fleet() const
{
    const std::lock_guard lock(m_mutex);
    const FleetPtr known = m_fleet ? m_fleet() : nullptr;
    return known ? known : std::make_shared<const FleetSnapshot>();
}

std::optional<ServerCredentials> AccountResolver::lastAccepted(const InstanceKey &server) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_accepted.constFind(server);
    return found == m_accepted.cend() ? std::nullopt : std::optional(*found);
}

void AccountResolver::tryAccountOf(const InstanceKey &server, const InstanceKey &other)
{
    const std::lock_guard lock(m_mutex);
    if (m_accepted.contains(server) && !m_accepted.contains(other))
        m_accepted.insert(other, m_accepted.value(server));
}

void AccountResolver::Command::takeResult()
{
    if (run.valid() && run.wait_for(0s) == std::future_status::ready)
        output = std::exchange(run, {}).get();
}

/// The command has a thread of its own, because a probe that waited for a slow one would miss its deadline. Only the first result is
/// always waited for.
AccountResolver::CommandOutput AccountResolver::outputOf(const QString &command, bool refresh)
{
    using Steady = std::chrono::steady_clock;
    std::unique_lock lock(m_mutex);
    Command &known = m_commands[command];
    known.takeResult();
    const bool isFirst = !known.output.ended;
    if (!known.run.valid()
        && (isFirst || Steady::now() - *known.output.ended >= (refresh ? m_limits.interval : m_limits.lifetime))) {
        known.run = std::async(std::launch::async, [command, timeout = m_limits.timeout, old = known.output.passwords] {
            const Result<QStringList> passwords = runPasswordCommand(command, timeout);
            return CommandOutput{passwords.valueOr(old), passwords ? QString() : passwords.error().message,
                                 Steady::now()};
        });
    }
    if (const auto run = known.run; run.valid() && (isFirst || refresh)) {
        lock.unlock();
        if (isFirst)
            run.wait();
        else
            run.wait_for(m_limits.patience);
        lock.lock();
        known.takeResult();
    }
    return known.output;
}

QList<ServerCredentials> AccountResolver::credentialsOf(const QList<ServerAccount> &accounts, bool refresh,
                                                        QStringList &errors)
{
    QList<ServerCredentials> all;
    for (const ServerAccount &account : accounts) {
        QStringList passwords{account.password};
        if (!account.passwordFile.isEmpty()) {
            const Result<QStringList> read = readPasswordFile(account.passwordFile);
            passwords = read.valueOr({});
            if (!read)
                errors << u"passwordFile %1: %2"_s.arg(account.passwordFile, read.error().message);
        } else if (!account.passwordCommand.isEmpty()) {
            const CommandOutput output = outputOf(account.passwordCommand, refresh);
            passwords = output.passwords;
            if (!output.error.isEmpty())
                errors << u"passwordCommand of user %1: %2"_s.arg(account.user, output.error);
        }
        for (const QString &password : std::as_const(passwords))
            all << ServerCredentials{account.user, password};
    }
    return all;
}

QStringList AccountResolver::logIn(const InstanceKey &server, const QList<ServerAccount> &accounts,
                                   const ServerCredentials &fallback, const Attempt &attempt)
{
    const QList<ServerAccount> own = accountsOf(server, accounts, *fleet());
    // The server may still have the previous password, or be between two clusters. A user that is no longer configured is not tried.
    std::optional<ServerCredentials> previous = lastAccepted(server);
    if (previous && std::none_of(accounts.cbegin(), accounts.cend(), [&previous](const ServerAccount &one) {
            return one.user == previous->user;
        }))
        previous.reset();
    QList<ServerCredentials> tried;
    QStringList errors;
    for (const bool refresh : {false, true}) {
        errors.clear();
        QList<ServerCredentials> candidates = own.isEmpty() ? QList{fallback} : credentialsOf(own, refresh, errors);
        if (previous && own.isEmpty() && fallback.user.isEmpty())
            candidates.clear(); // that would be the operating system's user, without a password
        if (previous)
            candidates << *previous;
        if (candidates.isEmpty()) // the refusal still shows that the server is up
            candidates << ServerCredentials{own.first().user, {}};
        for (const ServerCredentials &candidate : std::as_const(candidates)) {
            if (tried.contains(candidate))
                continue;
            tried << candidate;
            const Login result = attempt(candidate);
            if (result == Login::Accepted) {
                const std::lock_guard lock(m_mutex);
                m_accepted.insert(server, candidate);
            }
            if (result != Login::Denied)
                return errors;
        }
    }
    return errors;
}

} // namespace baton
