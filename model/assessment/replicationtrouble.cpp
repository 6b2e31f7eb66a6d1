// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/replicationtrouble.h"

#include "model/analysis/receivererror.h"
#include "model/topology/stalledreplicas.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Phrase errorOf(int number, const QString &text)
{
    QString said = text.simplified();
    while (said.endsWith(u'.'))
        said.chop(1);
    return number > 0 ? Phrase(u"%1 (error %2)").arg(said, number) : Phrase(said);
}

Phrase applierTrouble(const QString &name, const QString &master, const Replication &link)
{
    if (link.lastSqlError.isEmpty())
        return Phrase(u"%1 applies nothing of what %2 writes: its SQL thread is stopped.").arg(name, master);
    return Phrase(u"%1 has stopped applying what %2 writes: %3.")
        .arg(name, master,
             errorOf(link.lastSqlErrno, link.workerError.isEmpty() ? link.lastSqlError : link.workerError));
}

Phrase receiverTrouble(const QString &name, const QString &master, const Replication &link)
{
    const bool isStopped = link.ioThread == ThreadState::Stopped;
    if (link.lastIoError.isEmpty())
        return isStopped ? Phrase(u"%1 receives nothing from %2: its IO thread is stopped.")
                               .arg(name,
                                    master)
                         : Phrase(); // it is connecting
    const Phrase why = errorOf(link.lastIoErrno, link.lastIoError);
    if (lacksKeyOfMaster(link))
        return Phrase(
                   u"%1 receives nothing from %2: %3. `baton start-replica %1` lets it log in with the master's public key.")
            .arg(name, master, why);
    if (!isStopped)
        return Phrase(u"%1 receives nothing from %2: %3. It tries again by itself.").arg(name, master, why);
    return Phrase(u"%1 has stopped receiving from %2: %3.").arg(name, master, why);
}

Phrase troubleOn(const QString &name, const Replication &link)
{
    const QString master = link.master.toString();
    if (link.master.host.startsWith(u"//"))
        return Phrase(u"%1 is detached from its master: `baton reattach-replica %1` undoes that.").arg(name);
    const Phrase applier = link.sqlThread == ThreadState::Stopped ? applierTrouble(name, master, link) : Phrase();
    const Phrase receiver = link.ioThread != ThreadState::Running ? receiverTrouble(name, master, link) : Phrase();
    // Threads that are both stopped without an error are started by the same command: one sentence is enough.
    const bool isOneStory = link.lastSqlError.isEmpty() && link.lastIoError.isEmpty();
    return applier.isEmpty() || (isOneStory && !receiver.isEmpty()) ? receiver
        : receiver.isEmpty()                                        ? applier
                                                                    : Phrases{applier, receiver}.join(u" ");
}

/// Baton's commands act on the main channel only, so the remedy for another one is SQL.
Phrase troubleOnOtherChannel(const Instance &server, const Replication &link)
{
    const bool hasSqlError = link.sqlThread == ThreadState::Stopped && !link.lastSqlError.isEmpty();
    const Phrase error =
        hasSqlError ? errorOf(link.lastSqlErrno, link.lastSqlError) : errorOf(link.lastIoErrno, link.lastIoError);
    const Phrase subject = Phrase(u"Channel '%1' of %2 does not replicate from %3")
                               .arg(link.channel, server.key.toString(), link.master.toString());
    if (link.ioThread != ThreadState::Stopped && link.sqlThread != ThreadState::Stopped)
        return error.isEmpty() ? Phrase() : Phrase(u"%1: %2. It tries again by itself.").arg(subject, error);
    const QString start = (server.version.isMariaDb()               ? u"START SLAVE '%1'"_s
                               : server.version.isAtLeast(8, 0, 22) ? u"START REPLICA FOR CHANNEL '%1'"_s
                                                                    : u"START SLAVE FOR CHANNEL '%1'"_s)
                              .arg(QString(link.channel).replace(u'\\', uR"(\\)"_s).replace(u'\'', u"''"_s));
    return error.isEmpty() ? Phrase(u"%1: it is stopped. Run there: %2;").arg(subject, start)
                           : Phrase(u"%1: %2. Fix that, and run there: %3;").arg(subject, error, start);
}

} // namespace

Phrase replicationTrouble(const Server &server)
{
    if (!server.observation.valid() || !server.instance.isReplica())
        return {};
    const Instance &instance = server.instance;
    Phrases troubles{describeStall(instance), troubleOn(server.key().toString(), instance.replication)};
    for (const Replication &link : instance.otherChannels)
        troubles << troubleOnOtherChannel(instance, link);
    troubles.removeAll(QString());
    return troubles.join(u" ");
}

bool lacksLogs(const Replication &link)
{
    return link.lastIoError.contains(u"fatal error 1236");
}

} // namespace baton
