// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/failovertrials.h"

#include "model/durability/serverrecord.h"
#include "server/mysql/logs/logcoverage.h"
#include "server/recovery/hooktrial.h"
#include "server/steps/checks/servertrial.h"
#include "server/steps/writes/startupreadonly.h"

namespace baton {

namespace {

constexpr Duration kSuccessorAgain = 60s;
constexpr Duration kMasterAgain = 60s;
constexpr Duration kOtherAgain = 600s;
constexpr Duration kTroubleAgain = 30s;

/// Under a policy, a server that starts writable is a problem. SET PERSIST ends that without any sign that a probe could see.
Duration untilNextTrial(Duration usual, bool startsWritable, const Instance &server, const Server &master)
{
    constexpr Duration kPersistAgain = 2s;
    return startsWritable && canPersist(server.version) && durabilityOf(master) ? kPersistAgain : usual;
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

FailoverTrials::FailoverTrials(const Clock &clock, Connect connect, const HookSettings &hooks, NoteStart noteStart)
    : m_connect(std::move(connect))
    , m_noteStart(std::move(noteStart))
    , m_hooks(std::make_shared<const HookSettings>(hooks))
    , m_attempts(clock, 4, "trials")
{
}

void FailoverTrials::reconfigure(const HookSettings &hooks)
{
    m_hooks.set(std::make_shared<const HookSettings>(hooks));
    m_attempts.forgetPauses();
}

bool FailoverTrials::noteLag(const InstanceKey &server, bool lags)
{
    const std::lock_guard lock(m_mutex);
    const bool lagged = m_lagging.remove(server);
    if (lags)
        m_lagging << server;
    return lags != lagged;
}

/// A restart can change the binlog filters. A server shows that it has started writable only until somebody sets read_only.
void FailoverTrials::hurryAfterRestart(const Instance &server)
{
    if (server.startedAt == 0)
        return;
    const std::lock_guard lock(m_mutex);
    const auto [startedAt, wasWritable] = m_starts.value(server.key);
    if (isSameRun(startedAt, server.startedAt) && (wasWritable || server.readOnly))
        return;
    m_starts.insert(server.key, {server.startedAt, !server.readOnly});
    m_attempts.isWell(server.key);
}

/// Whether the server is known to start writable. `isShown`: it shows that now.
bool FailoverTrials::settleStart(Session &session, const Server &server, bool isShown) const
{
    const bool wasKnown = server.observation.past.startsWritable;
    const bool isKnown =
        (isShown || wasKnown) && !server.instance.belongsToGroup() && !startsReadOnly(session, server.instance.version);
    if (isKnown != wasKnown && m_noteStart)
        m_noteStart(server.key(), &ServerPast::startsWritable, isKnown);
    return isKnown;
}

/// Asks once for each run of the server, because only a restart changes its binlog filters.
bool FailoverTrials::logsInPart(Session &session, const Instance &replica)
{
    std::unique_lock lock(m_mutex);
    if (const auto [startedAt, isPartial] = m_partialLogs.value(replica.key); isSameRun(startedAt, replica.startedAt))
        return isPartial;
    lock.unlock();
    const bool isPartial = readLogCoverage(session, replica).inPart;
    lock.lock();
    m_partialLogs.insert(replica.key, {replica.startedAt, isPartial});
    return isPartial;
}

void FailoverTrials::tryServer(const ClusterPtr &cluster, const ServerPtr &replica, bool isSuccessor)
{
    if (noteLag(replica->key(), mayBeBlocked(replica->instance)))
        m_attempts.isWell(replica->key());
    hurryAfterRestart(replica->instance);
    m_attempts.begin(replica->key(), [this, cluster, replica, isSuccessor]() -> Attempts::End {
        if (m_stopping)
            return {};
        const InstanceKey key = replica->key();
        const Instance &instance = replica->instance;
        const std::unique_ptr<Session> session = m_connect(key);
        auto trial = trialOfReplica(*session, instance, accountsNeededAt(*cluster, *replica));
        const bool hadFilters = replica->observation.past.filtersBinlog;
        if (trial && trial->refusal.isEmpty() && m_noteStart && logsInPart(*session, instance) != hadFilters)
            m_noteStart(key, &ServerPast::filtersBinlog, !hadFilters);
        const bool isWritableAtStart = trial && trial->refusal.isEmpty()
            && settleStart(*session, *replica, !instance.readOnly && startsWritable(*session, instance.version));
        const bool hasTrouble = trial && !textOf(key, *trial).isEmpty();
        // An account that is locked or has expired is so on all servers, and the others may not be due for ten minutes.
        if (trial && !trial->refusal.isEmpty() && !refusing().contains(key)) {
            for (const ServerPtr &other : cluster->servers)
                m_attempts.isWell(other->key());
        }
        note(key, trial);
        if (hasTrouble)
            return {kTroubleAgain, textOf(key, *trial)};
        if (mayBeBlocked(replica->instance))
            return {kTroubleAgain};
        return {untilNextTrial(isSuccessor || isWritableAtStart ? kSuccessorAgain : kOtherAgain, isWritableAtStart,
                               instance, *cluster->master())};
    });
}

void FailoverTrials::tryMaster(const Server &master)
{
    hurryAfterRestart(master.instance);
    m_attempts.begin(master.key(), [this, master]() -> Attempts::End {
        if (m_stopping)
            return {};
        const std::unique_ptr<Session> session = m_connect(master.key());
        ServerTrial trial = trialOfMaster(*session, master.instance.version);
        trial.startsWritable = settleStart(*session, master, trial.startsWritable);
        note(master.key(), trial);
        return {untilNextTrial(kMasterAgain, trial.startsWritable, master.instance, master)};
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
