// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryanswers.h"

#include <algorithm>

namespace baton::test {

using namespace Qt::StringLiterals;

namespace {

using Thread = MemoryServer::Thread;

constexpr int kReceiverRuns = 3021;
constexpr int kApplierRuns = 3085;
constexpr int kThreadsRun = 3081;
constexpr int kReplicaRuns = 1198; // MariaDB's, for all of these

Cells factsOfMySql(const MemoryServer &server)
{
    return {{u"version"_s, u"9.7.4"_s},
            {u"version_comment"_s, u"MySQL Community Server - GPL"_s},
            {u"performance_schema"_s, u"1"_s},
            {u"server_uuid"_s, server.uuid},
            {u"gtid_mode"_s, u"ON"_s},
            {u"gtid_executed"_s, server.committed().toString()},
            {u"gtid_purged"_s, server.purged.toString()}};
}

Cells linkOfMySql(const MemoryServer &server)
{
    return {{u"Channel_Name"_s, server.link.channel},
            {u"Source_UUID"_s, server.link.sourceUuid},
            {u"Auto_Position"_s, server.link.usesGtid ? u"1"_s : u"0"_s},
            {u"Retrieved_Gtid_Set"_s, server.link.retrieved.toString()}};
}

/// Manual, "CHANGE REPLICATION SOURCE TO": some options need both threads stopped, the receiver's only the receiver, the applier's only the
/// applier.
int refusalOfMySql(const MemoryServer::Link &link, const QStringList &options)
{
    const auto isOfBoth = [](const QString &one) { return one == u"SOURCE_AUTO_POSITION" || one == u"GTID_ONLY"; };
    const auto isOfApplier = [](const QString &one) { return one == u"SOURCE_DELAY" || one.startsWith(u"RELAY_LOG_"); };
    const bool receives =
        link.receiver != Thread::Stopped && !std::all_of(options.cbegin(), options.cend(), isOfApplier);
    const bool applies = link.applier != Thread::Stopped && std::any_of(options.cbegin(), options.cend(), isOfApplier);
    if ((receives && applies) || (!link.stands() && std::any_of(options.cbegin(), options.cend(), isOfBoth)))
        return kThreadsRun;
    return receives ? kReceiverRuns : applies ? kApplierRuns : 0;
}

/// The last transaction of each server that has written, the newest last.
QString binlogState(const MemoryServer &server)
{
    QStringList last;
    const GtidSet logged = server.executed.united(setOf(server.lastLogged()));
    for (const GtidSet::Origin &origin : logged.origins())
        last << u"%1:%2"_s.arg(origin.uuid).arg(logged.newest(origin));
    if (last.removeAll(server.lastLogged()) > 0)
        last << server.lastLogged();
    for (QString &gtid : last)
        gtid = toMariaDb(gtid);
    return last.join(u',');
}

Cells factsOfMariaDb(const MemoryServer &server)
{
    return {{u"version"_s, u"10.11.19-MariaDB-log"_s},
            {u"version_comment"_s, u"MariaDB Server"_s},
            {u"gtid_current_pos"_s, toMariaDb(server.position())},
            {u"gtid_binlog_pos"_s, toMariaDb(server.lastLogged())},
            {u"gtid_binlog_state"_s, binlogState(server)},
            {u"gtid_slave_pos"_s, toMariaDb(server.applied)},
            {u"gtid_strict_mode"_s, server.isOn(u"gtid_strict_mode"_s) ? u"1"_s : u"0"_s},
            {u"strict"_s, server.isOn(u"gtid_strict_mode"_s) ? u"1"_s : u"0"_s},
            {u"pos"_s, toMariaDb(server.applied)},
            {u"start"_s, toMariaDb(newestOf(server.purged))}};
}

Cells linkOfMariaDb(const MemoryServer &server)
{
    const MemoryServer::Link &link = server.link;
    return {{u"Connection_name"_s, server.link.channel},
            {u"Using_Gtid"_s, link.usesGtid ? u"Slave_Pos"_s : u"No"_s},
            {u"Gtid_IO_Pos"_s, toMariaDb(link.newest)}};
}

int refusalOfMariaDb(const MemoryServer::Link &link, const QStringList &)
{
    return link.stands() ? 0 : kReplicaRuns;
}

constexpr MemoryWords kMySql{"REPLICA",
                             "SHOW REPLICA STATUS",
                             "SHOW REPLICAS",
                             "SHOW BINARY LOG STATUS",
                             "CHANGE REPLICATION SOURCE TO",
                             "SOURCE",
                             "SOURCE_POS_WAIT",
                             13114,
                             kThreadsRun,
                             factsOfMySql,
                             linkOfMySql,
                             refusalOfMySql};
constexpr MemoryWords kMariaDb{"SLAVE",
                               "SHOW ALL SLAVES STATUS",
                               "SHOW SLAVE HOSTS",
                               "SHOW MASTER STATUS",
                               "CHANGE MASTER TO",
                               "MASTER",
                               "MASTER_POS_WAIT",
                               1236,
                               kReplicaRuns,
                               factsOfMariaDb,
                               linkOfMariaDb,
                               refusalOfMariaDb};

} // namespace

const MemoryWords &memoryWords(const MemoryServer &server)
{
    return server.isMariaDb() ? kMariaDb : kMySql;
}

} // namespace baton::test
