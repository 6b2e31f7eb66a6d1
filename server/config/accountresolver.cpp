// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/accountresolver.h"

#include "server/config/reading/textfile.h"
#include "server/core/childprocess.h"
#include "server/core/log.h"

#include <algorithm>
#include <fnmatch.h>
#include <thread>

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
Result<QStringList> runPasswordCommand(const ServerAccount &account, std::chrono::milliseconds timeout)
{
    // Every user of the machine can read the arguments of a process, but not its environment.
    ChildProcess shell{u"/bin/sh"_s,
                       {u"-c"_s, u"eval \"unset PASSWORD_COMMAND; $PASSWORD_COMMAND\""_s},
                       timeout,
                       account.hiddenVariables,
                       {{u"PASSWORD_COMMAND"_s, account.passwordCommand}}};
    shell.output = ChildProcess::Output::StandardOnly;
    shell.outputLimit = qsizetype(64) * 1024;
    BATON_TRY(exit, runChildProcess(shell));
    if (exit.printedTooMuch)
        return Error{ErrorCode::InvalidArgument, u"it printed more than the limit of 64 KiB"_s};
    if (!exit.code)
        return Error{ErrorCode::Timeout, u"it did not end within %1"_s.arg(toHumanText(timeout))};
    if (*exit.code != 0)
        return Error{ErrorCode::Refused, u"exit code %1; run it as Baton's user to see why"_s.arg(*exit.code)};
    return passwordsIn(exit.output);
}

/// Nothing can interrupt a read from a mount that hangs, so its thread is detached and does not delay Baton's exit.
std::shared_future<Result<QStringList>> startReading(const QString &path)
{
    std::packaged_task<Result<QStringList>()> task([path]() -> Result<QStringList> {
        BATON_TRY(bytes, readSmallFile(path));
        return passwordsIn(bytes);
    });
    std::shared_future<Result<QStringList>> result = task.get_future();
    std::thread(std::move(task)).detach();
    return result;
}

constexpr std::chrono::seconds kFileTimeout{2};

QString fileHangs()
{
    return u"cannot be read within %1; see whether its mount hangs"_s.arg(toHumanText(kFileTimeout));
}

bool hasSource(const ServerAccount &account)
{
    return !account.passwordFile.isEmpty() || !account.passwordCommand.isEmpty();
}

QString sourceName(const ServerAccount &account)
{
    return account.passwordFile.isEmpty() ? u"passwordCommand of user %1"_s.arg(account.user)
                                          : u"passwordFile %1"_s.arg(account.passwordFile);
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
    const auto reading = startReading(path);
    if (reading.wait_for(kFileTimeout) != std::future_status::ready)
        return Error{ErrorCode::Timeout, fileHangs()};
    return reading.get();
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

void AccountResolver::Source::takeResult()
{
    if (!run.valid() || run.wait_for(0s) != std::future_status::ready)
        return;
    const Result<QStringList> passwords = std::exchange(run, {}).get();
    last = {passwords.valueOr(last.passwords), passwords ? Phrase() : passwords.error().message, Steady::now()};
}

/// A source has a thread of its own, because a probe that waited for a slow one would miss its deadline. Needs the mutex.
AccountResolver::Source &AccountResolver::startIfDue(const ServerAccount &account, bool refresh)
{
    Source &source = m_sources[{account.passwordFile, account.passwordCommand}];
    source.takeResult();
    const bool isFile = !account.passwordFile.isEmpty();
    const auto pause = refresh || !source.last.error.isEmpty() ? m_limits.interval : m_limits.lifetime;
    if (source.run.valid() || (!isFile && source.last.ended && Steady::now() - *source.last.ended < pause))
        return source;
    source.started = Steady::now();
    source.run = isFile ? startReading(account.passwordFile)
                        : std::async(std::launch::async, runPasswordCommand, account, m_limits.timeout).share();
    return source;
}

AccountResolver::Reading AccountResolver::read(const ServerAccount &account, bool refresh)
{
    std::unique_lock lock(m_mutex);
    Source &source = startIfDue(account, refresh);
    const bool isFile = !account.passwordFile.isEmpty();
    const bool isFirst = !source.last.ended;
    if (const auto run = source.run; run.valid() && (isFile || isFirst || refresh)) {
        const bool waitsToTheEnd = isFirst && !m_isChecked;
        const auto until = source.started + (waitsToTheEnd ? kFileTimeout : m_limits.patience);
        lock.unlock();
        if (waitsToTheEnd && !isFile)
            run.wait();
        else
            run.wait_until(until);
        lock.lock();
        source.takeResult();
    }
    Reading reading = source.last;
    if (isFile && source.run.valid() && Steady::now() - source.started >= kFileTimeout)
        reading.error = fileHangs();
    return reading;
}

void AccountResolver::check(const QList<ServerAccount> &accounts)
{
    QList<ServerAccount> withSource = accounts;
    withSource.removeIf([](const ServerAccount &account) { return !hasSource(account); });
    std::unique_lock lock(m_mutex);
    for (const ServerAccount &account : std::as_const(withSource))
        (void)startIfDue(account, false);
    for (const ServerAccount &account : std::as_const(withSource)) {
        lock.unlock();
        const Reading reading = read(account, false);
        lock.lock();
        QString &logged = m_sources[{account.passwordFile, account.passwordCommand}].logged;
        if (std::exchange(logged, reading.error) == reading.error)
            continue;
        if (reading.error.isEmpty())
            logInfo(u"%1 works again"_s.arg(sourceName(account)));
        else
            logWarning(u"%1: %2. %3"_s.arg(
                sourceName(account), reading.error,
                reading.passwords.isEmpty() ? u"Baton does not log in with this account, and cannot watch its servers"_s
                                            : u"Baton uses the last password, but will not have it after a restart"_s));
    }
    m_isChecked = true;
}

QList<ServerCredentials> AccountResolver::credentialsOf(const QList<ServerAccount> &accounts, bool refresh,
                                                        QStringList &errors)
{
    QList<ServerCredentials> all;
    for (const ServerAccount &account : accounts) {
        const Reading reading = hasSource(account) ? read(account, refresh) : Reading{{account.password}, {}, {}};
        if (!reading.error.isEmpty() || reading.passwords.isEmpty())
            errors << u"%1: %2"_s.arg(sourceName(account),
                                      reading.error.isEmpty() ? u"it has not given a password yet"_s : reading.error);
        for (const QString &password : reading.passwords)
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
    const auto isDenied = [&](const ServerCredentials &candidate) {
        const Login result = attempt(candidate);
        if (result == Login::Accepted) {
            const std::lock_guard lock(m_mutex);
            m_accepted.insert(server, candidate);
        }
        return result == Login::Denied;
    };
    QList<ServerCredentials> candidates, tried;
    QStringList errors;
    for (const bool refresh : {false, true}) {
        errors.clear();
        candidates = own.isEmpty() ? QList{fallback} : credentialsOf(own, refresh, errors);
        if (previous && own.isEmpty() && fallback.user.isEmpty())
            candidates.clear(); // that would be the operating system's user, without a password
        if (previous)
            candidates << *previous;
        for (const ServerCredentials &candidate : std::as_const(candidates)) {
            if (tried.contains(candidate))
                continue;
            tried << candidate;
            if (!isDenied(candidate))
                return errors;
        }
    }
    // ALTER USER may have come between the attempt with the new password and that with the old one.
    if (candidates.size() > 1 && candidates.first() != tried.last())
        isDenied(candidates.first());
    return errors;
}

} // namespace baton
