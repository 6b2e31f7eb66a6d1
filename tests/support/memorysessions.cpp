// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryanswers.h"

namespace baton::test {

using namespace Qt::StringLiterals;

/// A thread that waits for a metadata lock wakes once a second, and shows its former state until it waits again (seen on MariaDB 10.11).
/// Here every fourth list of sessions meets that moment.
static QString stateOfApplier(const MemoryServer &server)
{
    if (!server.waitsForLock())
        return u"Applying batch of row changes (update)"_s;
    return server.listsOfSessions++ % 4 == 0 ? u"Opening tables"_s : u"Waiting for table metadata lock"_s;
}

static QString secondsSince(SteadyTime then)
{
    return QString::number((steadyNow() - then) / 1s);
}

/// Only the leader of the oldest group shows that it waits for semi-sync.
static QString stateOfCommit(const MemoryServer &server, qint64 session, const QString &otherwise)
{
    if (server.waiting.isEmpty() || server.waiting.first().session != session)
        return otherwise;
    return server.isMariaDb() ? u"Waiting for semi-sync ACK from slave"_s : u"Waiting for semi-sync ACK from replica"_s;
}

static QList<ResultSet::Row> rowsOfSessions(const MemoryServer &server)
{
    QList<ResultSet::Row> rows;
    for (const auto &one : server.connections) {
        const bool runs = one->runs() && one->next < one->request.size();
        const QString busy = one->isEnded ? u"Killed"_s : u"Query"_s;
        rows << ResultSet::Row{QString::number(one->id),
                               one->origin.user,
                               u"10.0.0.9:4713"_s,
                               runs ? busy : u"Sleep"_s,
                               secondsSince(one->since),
                               stateOfCommit(server, one->id, one->state),
                               runs ? std::optional(one->request.at(one->next).text) : std::nullopt};
    }
    const QString queued = server.isMariaDb() ? u"Commit"_s : u"waiting for handler commit"_s;
    for (const MemoryServer::Commit &one : server.waiting) {
        if (one.isOfApplication)
            rows << ResultSet::Row{QString::number(one.session),
                                   u"app"_s,
                                   u"10.0.0.8:4715"_s,
                                   one.isKilled ? u"Killed"_s : u"Query"_s,
                                   secondsSince(one.since),
                                   stateOfCommit(server, one.session, queued),
                                   u"COMMIT"_s};
    }
    return rows;
}

qsizetype sessionCountOf(const MemoryServer &server, const Neighbours &others)
{
    return server.connections.size() + qsizetype(server.clients.size()) + others.replicas.size()
        + std::ranges::count(server.waiting, true, &MemoryServer::Commit::isOfApplication);
}

ResultSet processListOf(const MemoryServer &server, const Neighbours &others)
{
    QList<ResultSet::Row> rows = rowsOfSessions(server);
    if (server.locksTables)
        rows << ResultSet::Row{u"7"_s, u"app"_s, u"10.0.0.7:4711"_s, u"Sleep"_s, u"5"_s, QString(), std::nullopt};
    for (const auto &[id, user] : server.clients)
        rows << ResultSet::Row{QString::number(id), user,        u"10.0.0.8:4712"_s, u"Sleep"_s, u"5"_s,
                               QString(),           std::nullopt};
    for (const MemoryServer *replica : others.replicas)
        rows << ResultSet::Row{QString::number(replica->link.dumpThread),
                               u"repl"_s,
                               replica->ip + u":4714"_s,
                               u"Binlog Dump"_s,
                               secondsSince(replica->link.connectedAt),
                               QString(),
                               std::nullopt};
    if (server.isClosing && server.diskIsFull)
        rows << ResultSet::Row{u"9"_s,
                               u"baton"_s,
                               u"10.0.0.9:4713"_s,
                               u"Query"_s,
                               u"5"_s,
                               u"Waiting for commit lock"_s,
                               u"SET GLOBAL read_only = 'ON'"_s};
    const bool applies = server.link.applier == MemoryServer::Thread::Running && !server.link.relayLog.isEmpty();
    if (server.waitsForLock() || (applies && others.now < server.appliesAt))
        rows << ResultSet::Row{u"5"_s, u"system user"_s,       QString(),   u"Connect"_s,
                               u"5"_s, stateOfApplier(server), std::nullopt};
    return ResultSet({u"Id"_s, u"User"_s, u"Host"_s, u"Command"_s, u"Time"_s, u"State"_s, u"Info"_s}, rows);
}

ResultSet eventsOf(const MemoryServer &server)
{
    QList<ResultSet::Row> rows;
    for (const auto &[title, event] : server.events) {
        if (event.status != u"DISABLED")
            rows << ResultSet::Row{title.section(u'.', 0, 0),
                                   title.section(u'.', 1),
                                   u"app@%"_s,
                                   event.status,
                                   event.comment,
                                   u"utf8mb4"_s,
                                   u"utf8mb4_bin"_s,
                                   u"1"_s,
                                   event.isOwn ? u"1"_s : u"0"_s};
    }
    return ResultSet({u"db"_s, u"name"_s, u"definer"_s, u"status"_s, u"comment"_s, u"charset"_s, u"collation"_s,
                      u"plain"_s, u"own"_s},
                     rows);
}

} // namespace baton::test
