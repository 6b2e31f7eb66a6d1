// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/writes/semisyncsettings.h"

#include "server/mysql/dialect.h"
#include "server/steps/sessions/clientsessions.h"

#include <thread>

namespace baton {

using namespace Qt::StringLiterals;

static bool comesFrom(const ServerSession &session, const InstanceKey &key, const ServerPtr &server)
{
    const QString host = session.host.contains(u':') ? session.host.section(u':', 0, -2) : session.host;
    const QStringList names{key.host, server ? server->observation.address : QString(),
                            server ? server->instance.reportedHost : QString()};
    return names.contains(host, Qt::CaseInsensitive);
}

QStringList semiSyncStatements(const Instance &server, const SemiSyncSettings &wanted)
{
    const SemiSync &now = server.semiSync;
    const SemiSyncWords &words = semiSyncWords(now.sourceWords);
    QStringList statements;
    const auto set = [&statements](const char *variable, const QString &value) {
        statements << u"SET GLOBAL %1 = %2"_s.arg(QLatin1StringView(variable), value);
    };
    // A master that has fallen back to asynchronous replication waits again only when it is enabled again.
    const bool staysEnabled = now.masterEnabled && now.masterStatus && wanted.enabled;
    if (now.masterEnabled && !staysEnabled)
        statements << ReplicationWords::setSemiSyncMaster(now.sourceWords, false);
    if (now.masterTimeoutMs != wanted.timeoutMs)
        set(words.masterTimeout, QString::number(wanted.timeoutMs));
    if (now.isAfterSync != wanted.isAfterSync)
        set(words.waitPoint, wanted.isAfterSync ? u"AFTER_SYNC"_s : u"AFTER_COMMIT"_s);
    if (now.waitsWithoutReplicas != wanted.waitsWithoutReplicas)
        set(words.waitsWithoutReplicas, wanted.waitsWithoutReplicas ? u"ON"_s : u"OFF"_s);
    if (now.waitForReplicaCount != wanted.waitCount && !server.version.isMariaDb())
        statements << ReplicationWords::setSemiSyncCount(now.sourceWords, wanted.waitCount);
    if (wanted.enabled && !staysEnabled)
        statements << ReplicationWords::setSemiSyncMaster(now.sourceWords, true);
    return statements;
}

Status setSemiSync(ServerJob &job, const SemiSyncSettings &wanted)
{
    const QStringList statements = semiSyncStatements(job.instance, wanted);
    return statements.isEmpty() ? Status(Done{}) : job.link.execute(statements.join(u"; "));
}

/// On MySQL, a killed dump thread can last until its next heartbeat. Its replica has reconnected by then, and is counted twice.
static Status awaitEnded(ServerJob &job, const QList<ServerSession> &killed)
{
    constexpr int kTries = 30;
    const auto wasKilled = [&killed](const ServerSession &one) {
        return std::ranges::contains(killed, one.id, &ServerSession::id);
    };
    for (int tried = 0; tried < kTries; ++tried) {
        BATON_TRY(sessions, sessionsOf(job.link));
        if (std::ranges::none_of(sessions.list, wasKilled))
            break;
        std::this_thread::sleep_for(50ms);
    }
    return Done{};
}

Result<QSet<quint32>> connectedReplicas(ServerJob &job)
{
    const Answer answer = job.link.ask(QString::fromLatin1(dialectFor(job.instance.version).replicaHosts));
    if (answer.error)
        return *answer.error;
    const ResultSet &rows = answer.sets.first();
    QSet<quint32> ids;
    for (qsizetype row = 0; row < rows.size(); ++row)
        ids << rows.at(row, 0).value_or(QString()).toUInt();
    return ids;
}

Status endDumpThreads(ServerJob &job, const InstanceKey &key, const ServerPtr &replica, const QList<ServerPtr> &others)
{
    BATON_TRY(sessions, sessionsOf(job.link));
    QList<ServerSession> threads = sessions.list;
    QStringList users;
    for (const ServerPtr &one : replica ? QList{replica} : others)
        users << one->instance.replication.user;
    users.removeAll(QString());
    threads.removeIf([&users](const ServerSession &one) {
        return !one.command.startsWith(u"Binlog Dump") || (!users.isEmpty() && !users.contains(one.user));
    });
    const auto isOwn = [&](const ServerSession &one) { return comesFrom(one, key, replica); };
    const auto isOfOther = [&others](const ServerSession &one) {
        return std::ranges::any_of(others,
                                   [&one](const ServerPtr &other) { return comesFrom(one, other->key(), other); });
    };
    const bool isRecognised = std::ranges::any_of(threads, isOwn);
    // Any other program may read the binary log too. Only a known replica has a known account.
    const bool mayGuess = !isRecognised && replica && !users.isEmpty();
    threads.removeIf([&](const ServerSession &one) { return mayGuess ? isOfOther(one) : !isOwn(one); });
    for (const ServerSession &thread : std::as_const(threads))
        BATON_CHECK(killSession(job.link, thread.id));
    return threads.size() > 1 ? awaitEnded(job, threads) : Done{};
}

} // namespace baton
